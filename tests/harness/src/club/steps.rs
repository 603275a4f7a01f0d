//! The steps in the browser that found a club. Each one waits for a block, so the site must be following its chain.

use folkmoot_group::invitation::claim_text;
use folkmoot_wallets::InvitationKey;
use serde_json::Value;

use super::NewClub;
use crate::browser::{Browser, between};
use crate::keys::key_of;

impl NewClub {
    /// Has a signed-in founder send the wizard, and returns the club's address.
    pub async fn create(&self, founder: &mut Browser) -> String {
        self.create_at("/found/group", founder).await
    }

    /// Like [`Self::create`], with the path of a founder's link.
    pub async fn create_at(&self, wizard: &str, founder: &mut Browser) -> String {
        let fields = self.fields();
        let fields: Vec<_> = fields
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .collect();
        founder.open(wizard).await.send("plan", &fields).await;
        founder.shows(200, "has been created");
        between(&founder.path, "/groups/", "/").to_owned()
    }
}

/// Has the inviter mail a link to everybody who needs one. The founding members are batch 1.
pub async fn mail_invitations(inviter: &mut Browser, group: &str, batch: u32) {
    let page = format!("/groups/{group}/invitations/{batch}");
    inviter.open(&page).await;
    inviter.send("issue", &[("button", "mail")]).await;
    inviter.sign().await;
}

/// Returns the path and the secret of the link in an invitation.
pub fn link_in(mail: &str) -> String {
    format!("/join/{}", between(mail, "/join/", "\n"))
}

/// Opens an invitation's page with the proof of its secret, as `assets/join.js` does.
pub async fn open_invitation<'b>(person: &'b mut Browser, link: &str) -> &'b mut Browser {
    let (path, key) = InvitationKey::from_link(link).unwrap();
    let proof = hex::encode(key.sign("Folkmoot: show my invitation"));
    let cookie = "folkmoot-invitation".to_owned();
    person.cookies.insert(cookie, proof);
    person.open(path).await
}

/// Has a signed-in person send what `assets/join.js` would. The browser then shows whether they have joined.
pub async fn join(person: &mut Browser, chain_id: &str, group: &str, link: &str) {
    let (path, key) = InvitationKey::from_link(link).unwrap();
    person.open(&format!("{path}?format=json")).await;
    let published: Value = serde_json::from_str(&person.html).unwrap_or_default();
    let number = |value: &Value| u32::try_from(value.as_u64().unwrap_or_default()).unwrap();
    let text = claim_text(
        chain_id,
        group,
        number(&published["batch"]),
        number(&published["invitation"]["index"]),
        &key_of(person.name()),
    );
    let signature = hex::encode(key.sign(&text));
    open_invitation(person, link).await;
    person.send("claim", &[("signature", &signature)]).await;
}

/// Has a member confirm every officer who still needs it. Each officer needs two other members.
pub async fn confirm_officers(member: &mut Browser, group: &str) {
    member.open(&format!("/groups/{group}/officers")).await;
    let html = member.shows(200, "").html.clone();
    let boxes = html.split("type=\"checkbox\" name=\"").skip(1);
    let ticks: Vec<_> = boxes.map(|rest| (between(rest, "", "\""), "on")).collect();
    if !ticks.is_empty() {
        member.send("confirm-officers", &ticks).await;
        member.sign().await.shows(200, "");
    }
}
