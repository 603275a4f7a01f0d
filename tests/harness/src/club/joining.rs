//! Runs the steps that found a club on a site whose clock is stopped.

use super::{Club, NewClub, confirm_officers, join, link_in, mail_invitations};
use crate::browser::Browser;
use crate::site::mail::is_for;
use crate::wait::wait_for;

impl Club {
    /// Has a signed-in founder send the wizard, and returns the new group's address.
    pub async fn create(&self, club: &NewClub, founder: &mut Browser) -> String {
        self.while_polling(Box::pin(club.create(founder))).await
    }

    /// Has each of these members confirm every officer who still needs it.
    pub async fn confirm_officers(&self, group: &str, members: &mut [Browser]) {
        for member in members {
            self.while_polling(Box::pin(confirm_officers(member, group)))
                .await;
        }
        self.world.advance(1).await;
        self.settles().await;
    }

    /// Has the founder mail a new group's invitations, and these people join in this order.
    pub async fn invite(
        &self,
        founder: &mut Browser,
        group: &str,
        people: &[&'static str],
    ) -> Vec<Browser> {
        self.invite_batch(founder, group, 1, people).await
    }

    /// Like [`Self::invite`], for any batch and its inviter.
    pub async fn invite_batch(
        &self,
        founder: &mut Browser,
        group: &str,
        batch: u32,
        people: &[&'static str],
    ) -> Vec<Browser> {
        self.while_polling(mail_invitations(founder, group, batch))
            .await;
        let mut invitations: Vec<String> = Vec::new();
        while invitations.len() < people.len() {
            invitations.extend(self.mails(1).await);
            invitations.retain(|mail| {
                mail.contains("/join/") && people.iter().any(|name| is_for(mail, name))
            });
        }
        // A member is subscribed only if the site has recorded that the link was mailed.
        let batch = format!("/api/v1/groups/{group}/invitations/{batch}");
        let is_recorded = async || founder.api_get(&batch).await.1["counts"]["sending"] == 0;
        wait_for("the mailing to end", is_recorded).await;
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
    pub async fn try_to_join(&self, group: &str, link: &str, name: &'static str) -> Browser {
        let mut browser = Browser::of(&self.relay, name).await;
        browser.sign_in("/my-data").await;
        let chain_id = self.world.client.chain_id();
        self.while_polling(join(&mut browser, chain_id, group, link))
            .await;
        browser
    }
}
