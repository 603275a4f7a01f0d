//! The steps with which the members of a set-up are invited by email, and join.

use folkmoot_group::invitation::claim_text;
use folkmoot_wallets::InvitationKey;
use harness::keys::key_of;
use serde_json::Value;

use super::outbox::eventually;
use super::{Browser, Club, between};

/// Returns the address at which a person is invited.
pub(super) fn email_of(name: &str) -> String {
    format!("{}@example.org", name.to_lowercase())
}

/// Returns the path and the secret of the link in an invitation.
pub(super) fn link_in(mail: &str) -> String {
    format!("/join/{}", between(mail, "/join/", "\n"))
}

impl Club {
    /// Has the founder mail a new group's invitations, and these people join in this order.
    pub(super) async fn invite(
        &self,
        founder: &mut Browser,
        group: &str,
        people: &[&'static str],
    ) -> Vec<Browser> {
        self.invite_batch(founder, group, 1, people).await
    }

    /// Like [`Self::invite`], for any batch and its inviter.
    pub(super) async fn invite_batch(
        &self,
        founder: &mut Browser,
        group: &str,
        batch: u32,
        people: &[&'static str],
    ) -> Vec<Browser> {
        let page = format!("/groups/{group}/invitations/{batch}");
        founder.open(&page).await;
        founder.send("issue", &[("button", "mail")]).await;
        self.while_polling(founder.sign()).await;
        let mut invitations = Vec::new();
        while invitations.len() < people.len() {
            invitations.extend(self.mails(1).await);
            invitations.retain(|mail| mail.contains("/join/"));
        }
        // A member is subscribed only if the site has recorded that the link was mailed.
        let batch = format!("/api/v1{page}");
        let is_recorded = async || founder.api_get(&batch).await.1["counts"]["sending"] == 0;
        eventually("the mailing to end", is_recorded).await;
        let mut members = Vec::new();
        for name in people {
            let mail = invitations.iter().find(|mail| is_for(mail, name)).unwrap();
            let mut member = self.try_to_join(group, &link_in(mail), name).await;
            member.shows(200, "You have joined");
            members.push(member);
        }
        // Each address is told that its invitation was used.
        self.mails(people.len()).await;
        self.world.advance(1).await;
        self.settles().await;
        members
    }

    /// Signs in, and sends what `assets/join.js` would.
    pub(super) async fn try_to_join(&self, group: &str, link: &str, name: &'static str) -> Browser {
        let (path, key) = InvitationKey::from_link(link).unwrap();
        let mut browser = Browser::of(&self.relay, name).await;
        browser.sign_in("/my-data").await;
        browser.open(&format!("{path}?format=json")).await;
        let published: Value = serde_json::from_str(&browser.html).unwrap_or_default();
        let number = |value: &Value| u32::try_from(value.as_u64().unwrap_or_default()).unwrap();
        let text = claim_text(
            self.world.client.chain_id(),
            group,
            number(&published["batch"]),
            number(&published["invitation"]["index"]),
            &key_of(name),
        );
        let fields = [("signature", &*hex::encode(key.sign(&text)))];
        self.while_polling(browser.open(path).await.send("claim", &fields))
            .await;
        browser
    }

    /// Sends the mail that is due, and returns the text of all that went to one person.
    pub(super) async fn mail_for(&self, name: &str) -> String {
        let mut mails = self.mail().await;
        mails.retain(|mail| is_for(mail, name));
        mails.concat()
    }

    /// Like [`Self::mail_for`], and then waits for the next summary.
    pub(super) async fn news_for(&self, name: &str) -> String {
        let mut mails = self.mail_by_morning().await;
        mails.retain(|mail| is_for(mail, name));
        mails.concat()
    }
}

fn is_for(mail: &str, name: &str) -> bool {
    between(mail, "To: ", "\n").contains(&email_of(name))
}
