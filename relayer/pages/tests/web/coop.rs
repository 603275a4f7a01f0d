//! A co-op that Eve creates in the wizard, for the tests of invitations, privacy, recovery and the books.

use folkmoot_group::msg::{GroupView, QueryMsg};
use harness::club::{NewClub, link_in};
use harness::setup::{Part, Parts, Setup, array};

use super::{Browser, Club, DAY, between};

pub(super) const LIST: &str =
    "Name\tEmail\nAda Quill\tada@example.org\nBo Marsh\tbo@example.org\nCy Núñez\tcy@example.org";

pub(super) struct Coop {
    pub(super) club: Club,
    pub(super) group: String,
    /// The founder, whose name is Evelyn Oakes.
    pub(super) eve: Browser,
}

impl Parts for Coop {
    fn into_parts(self) -> Vec<Part> {
        let mut parts = self.club.into_parts();
        parts[0].groups.push(self.group);
        parts[0].browsers.push(self.eve);
        parts
    }

    fn from_parts(mut parts: Vec<Part>) -> Self {
        Self {
            group: parts[0].groups.remove(0),
            eve: parts[0].browsers.remove(0),
            club: Club::from_parts(parts),
        }
    }
}

/// A consumer co-op with books in euros. Eve is its treasurer and secretary, and Bo its chair.
pub(super) fn corner_shop(privacy: &str) -> NewClub {
    let people = ["Evelyn Oakes", "Ada Quill", "Bo Marsh", "Cy Núñez"];
    NewClub::new("Corner Shop", &people).with(&[
        ("preset", "consumer-cooperative"),
        ("budget", "100"),
        ("currency", "EUR"),
        ("privacy", privacy),
    ])
}

impl Coop {
    /// Creates the group with an invitation for each row. Only the list can name officers.
    pub(super) async fn create(privacy: &str, list: &str) -> Self {
        Self::from_answers(&corner_shop(privacy).with(&[("members", list)])).await
    }

    pub(super) async fn from_answers(answers: &NewClub) -> Self {
        let club = Club::open().await;
        let mut eve = club.member("Eve").await;
        let group = club.create(answers, &mut eve).await;
        Self { club, group, eve }
    }

    /// Returns the [`corner_shop`] with the browsers of Ada, Bo and Cy, who were invited by email and have seats 2 to 4.
    pub(super) async fn with_members(privacy: &str) -> (Self, [Browser; 3]) {
        Self::gathered(corner_shop(privacy)).await
    }

    /// Like [`Self::with_members`], but Eve has named no officers. Every member may then keep the books.
    pub(super) async fn with_vacant_offices(privacy: &str) -> (Self, [Browser; 3]) {
        Self::gathered(corner_shop(privacy).without_officers()).await
    }

    pub(super) async fn gathered(answers: NewClub) -> (Self, [Browser; 3]) {
        let setup = Setup::named(format!("co-op with {:?}", answers.fields()));
        let build = async move || {
            let Self {
                club,
                group,
                mut eve,
            } = Self::from_answers(&answers).await;
            let mut members = club.invite(&mut eve, &group, &["Ada", "Bo", "Cy"]).await;
            club.confirm_officers(&group, &mut members).await;
            (Self { club, group, eve }, array(members))
        };
        setup.copy(build).await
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
        browser
            .open(&self.at(page))
            .await
            .prepare(form, fields)
            .await;
        self.club.while_polling(browser.sign()).await;
    }

    /// Has Eve, the treasurer, record income. Another member has yet to confirm it.
    pub(super) async fn record_income(&self, fields: &[(&str, &str)]) {
        let mut eve = self.eve.copy_for(&self.club.relay);
        self.act(&mut eve, "books", "record-income", fields).await;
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
        mails.iter().map(|mail| link_in(mail)).collect()
    }

    pub(super) async fn try_to_join(&self, link: &str, name: &'static str) -> Browser {
        self.club.try_to_join(&self.group, link, name).await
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
                voter
                    .prepare(form, &[("choice", "yes"), ("reason", reason)])
                    .await;
                self.club.while_polling(voter.sign()).await;
            }
        }
        self.wait(14 * DAY).await;
        self.at(&page)
    }
}
