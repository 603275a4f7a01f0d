//! A co-op that Eve creates in the wizard, for the tests of invitations, privacy, recovery and the books.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use folkmoot_group::invitation::claim_text;
use folkmoot_group::msg::{GroupView, QueryMsg};
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use serde_json::Value;

use super::{Browser, Club, DAY, between, ethereum};

pub(super) const LIST: &str =
    "Name\tEmail\nAda Quill\tada@example.org\nBo Marsh\tbo@example.org\nCy Núñez\tcy@example.org";

pub(super) struct Coop {
    pub(super) club: Club,
    pub(super) group: String,
    /// The founder, whose name is Evelyn Oakes.
    pub(super) eve: Browser,
}

impl Coop {
    /// Creates the group, with books in euros and an invitation for each row.
    pub(super) async fn create(privacy: &str, list: &str) -> Self {
        Self::from_preset("consumer-cooperative", privacy, list).await
    }

    pub(super) async fn from_preset(preset: &str, privacy: &str, list: &str) -> Self {
        let club = Club::open().await;
        let mut eve = club.member("Eve").await;
        let fields = [
            ("name", "Corner Shop"),
            ("preset", preset),
            ("budget", if preset == "association" { "" } else { "100" }),
            ("currency", "EUR"),
            ("privacy", privacy),
            ("own-name", "Evelyn Oakes"),
            ("members", list),
            ("button", "found"),
        ];
        club.while_polling(eve.open("/found/group").await.send("plan", &fields))
            .await;
        let group = between(&eve.shows(200, "Corner Shop").path, "/groups/", "/").to_owned();
        Self { club, group, eve }
    }

    /// Creates the group, and returns it with the browsers of Ada, Bo and Cy, who have seats 2 to 4.
    pub(super) async fn with_members(privacy: &str) -> (Self, [Browser; 3]) {
        let (mut coop, mut members) = (Self::create(privacy, LIST).await, Vec::new());
        let links = coop.mail_invitations(1, &[], 3).await;
        for (link, name) in links.iter().zip(["Ada", "Bo", "Cy"]) {
            members.push(coop.join(link, name).await);
        }
        coop.club.mails(3).await;
        coop.wait(1).await;
        (coop, members.try_into().ok().unwrap())
    }

    pub(super) fn at(&self, page: &str) -> String {
        format!("/groups/{}/{page}", self.group)
    }

    pub(super) fn api(&self, route: &str) -> String {
        format!("/api/v1{}", self.at(route))
    }

    pub(super) async fn wait(&self, seconds: u64) {
        self.club.world.advance(seconds).await;
        self.club.settles().await;
    }

    /// Sends a form on one of the group's pages, and signs what it prepares.
    pub(super) async fn act(
        &self,
        browser: &mut Browser,
        page: &str,
        form: &str,
        fields: &[(&str, &str)],
    ) {
        browser.open(&self.at(page)).await.send(form, fields).await;
        self.club.while_polling(browser.sign()).await;
    }

    /// Has Eve mail invitations, and returns their links in the order of the addresses.
    pub(super) async fn mail_invitations(
        &mut self,
        batch: u32,
        more: &[(&str, &str)],
        count: usize,
    ) -> Vec<String> {
        let (page, fields) = (
            self.at(&format!("invitations/{batch}")),
            [&[("button", "mail")], more].concat(),
        );
        self.eve.open(&page).await.send("issue", &fields).await;
        self.club.while_polling(self.eve.sign()).await;
        let mut mails = self.club.mails(count).await;
        mails.sort_by_key(|mail| between(mail, "To: ", "\n").to_owned());
        Vec::from_iter(
            mails
                .iter()
                .map(|mail| format!("/join/{}", between(mail, "/join/", "\n"))),
        )
    }

    /// Signs in, and sends what `assets/join.js` would.
    pub(super) async fn try_to_join(&self, link: &str, name: &'static str) -> Browser {
        let (path, secret) = link.split_once('#').unwrap();
        let mut browser = Browser::of(&self.club.relay, name).await;
        browser
            .sign_in("/my-data")
            .await
            .open(&format!("{path}?format=json"))
            .await;
        let published: Value = serde_json::from_str(&browser.html).unwrap_or_default();
        let number = |value: &Value| u32::try_from(value.as_u64().unwrap_or_default()).unwrap();
        let (batch, index) = (
            number(&published["batch"]),
            number(&published["invitation"]["index"]),
        );
        let text = claim_text(
            self.club.world.client.chain_id(),
            &self.group,
            batch,
            index,
            &ethereum(name).address(),
        );
        let key = SigningKey::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(secret).unwrap()).unwrap();
        let signature: Signature = key.sign(text.as_bytes());
        let fields = [("signature", &*hex::encode(signature.to_bytes()))];
        self.club
            .while_polling(browser.open(path).await.send("claim", &fields))
            .await;
        browser
    }

    pub(super) async fn join(&self, link: &str, name: &'static str) -> Browser {
        let mut browser = self.try_to_join(link, name).await;
        browser.shows(200, "You have joined Corner Shop");
        browser
    }

    pub(super) async fn view(&self) -> GroupView {
        let client = &self.club.world.client;
        client
            .smart(&self.group, &QueryMsg::Group {})
            .await
            .unwrap()
    }

    /// Has these members vote yes on the newest proposal, and waits until it has been executed.
    pub(super) async fn passes(&self, voters: &mut [Browser], reason: &str) -> String {
        let number = self.view().await.proposals;
        let page = format!("proposals/{number}");
        // The form names the proposal's version.
        let form = "vote1";
        for voter in voters {
            voter.open(&self.at(&page)).await;
            if voter.html.contains("id=\"form-vote\"") {
                self.act(voter, &page, form, &[("choice", "yes"), ("reason", reason)])
                    .await;
            }
        }
        self.wait(14 * DAY).await;
        self.at(&page)
    }
}

impl Club {
    /// Waits for mail that the web app sends in the background.
    pub(super) async fn mails(&self, count: usize) -> Vec<String> {
        let mut all = Vec::new();
        let arriving = async {
            while all.len() < count {
                all.extend(self.mailbox.new_mail());
                tokio::time::sleep(std::time::Duration::from_millis(5)).await;
            }
        };
        let limit = std::time::Duration::from_secs(120);
        tokio::time::timeout(limit, arriving).await.unwrap();
        all
    }
}
