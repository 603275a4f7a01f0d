//! A co-op whose board decides within limits. Maya, Luis and Tom are its directors, and Priya, Wes and Kim are not.

mod any_two;
mod bank_account;
pub(crate) mod choosing;
mod journal;
pub(crate) mod membership;
mod officers;
mod outdated;
mod payees;
mod replacing;
mod representatives;
mod sole_officer;
mod terms;

use folkmoot_api::charter::Round;
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_rules::{Rule, Seconds};
use harness::setup::{Part, Parts, Setup, array};
use harness::venture::{Venture, at};
use serde_json::{Value, json};

use super::complete_group::found_complete;
use crate::every_proposal::form::fill_in;
use crate::first_officers::{role, site};
use crate::{Browser, between};

/// The chain starts on 1 January 2026.
const LIST: &str = "Name;Email;Role;Term ends\n\
    Maya Okafor;maya@example.org;Board;2026-05-31\n\
    Luis Ortega;luis@example.org;Board;2027-05-31\n\
    Tom Becker;tom@example.org;Treasurer, board;2028-05-31\n\
    Priya Shah;priya@example.org;;\n\
    Wes Hill;wes@example.org;;\n\
    Kim Ode;kim@example.org;;";
/// Indexes into the members' browsers. A member's seat is one more.
const MAYA: usize = 0;
const LUIS: usize = 1;
const TOM: usize = 2;
const PRIYA: usize = 3;
const WES: usize = 4;
const KIM: usize = 5;

const BOARD_DECIDES: &str = "This is for the board to decide";
const MEMBERS_DECIDE: &str = "The members decide this";

struct Shop {
    site: Venture,
    group: String,
    members: Vec<Browser>,
}

impl Parts for Shop {
    fn into_parts(mut self) -> Vec<Part> {
        self.site.hikers = self.group;
        vec![self.site.into_part(self.members)]
    }

    fn from_parts(parts: Vec<Part>) -> Self {
        let [part] = array(parts);
        let (site, members) = Venture::from_part(part);
        let group = site.hikers.clone();
        Self {
            site,
            group,
            members,
        }
    }
}

/// The board pays $200 at a time and $300 a month, and admits or removes two people a year.
fn rules() -> String {
    let topics = vec![
        Topic::pay("books~USD", 20_000, 30_000, Seconds::days(30)),
        Topic::Admit,
        Topic::Suspend,
        Topic::Expel,
        Topic::Statement,
        Topic::Vacancies,
        Topic::Officers(vec!["secretary".to_owned()]),
    ];
    let majority = Round::new(Rule::majority(), Seconds::days(3));
    let board = SpecialRule::for_office("board", "board", topics, majority);
    let strict = Round::new(Rule::three_quarters(), Seconds::days(7));
    let major = SpecialRule::for_members("major", Vec::new(), strict);
    json!([{ "special_rule": board.with_people_per_year(2) }, { "special_rule": major }])
        .to_string()
}

impl Shop {
    async fn open() -> Self {
        static SETUP: Setup = Setup::new();
        let build = async || {
            let site = site().await;
            let (group, mut members) = found_complete(&site, &[("rules", &rules())], LIST).await;
            site.fund(&group, &mut members[TOM..]).await;
            Self {
                site,
                group,
                members,
            }
        };
        SETUP.copy(build).await
    }

    async fn page(&mut self, member: usize, page: &str) -> &mut Browser {
        self.members[member].open(&at(&self.group, page)).await
    }

    async fn home(&mut self, member: usize) -> &mut Browser {
        self.members[member].open("/").await
    }

    /// Sends a proposal's form as the page fills it in, apart from `answers`.
    async fn review(
        &mut self,
        member: usize,
        page: &str,
        answers: &[(&str, &str)],
    ) -> &mut Browser {
        let browser = self.page(member, page).await;
        send_filled_in(browser, "review", answers).await
    }

    async fn request_payment(&mut self, title: &str, amount: &str) -> &mut Browser {
        let answers = [
            ("title", title),
            ("amount", amount),
            ("supplier", "Hinge Ltd"),
        ];
        self.review(PRIYA, "payments/new?payee=supplier", &answers)
            .await
    }

    /// Signs the proposal that the member has open, and returns its page.
    async fn sign(&mut self, member: usize) -> String {
        let before = self.site.view(&self.group).await.proposals;
        self.site
            .club
            .while_polling(self.members[member].sign())
            .await;
        self.site.wait(1).await;
        assert_eq!(self.site.view(&self.group).await.proposals, before + 1);
        format!("proposals/{}", before + 1)
    }

    /// Has everybody who is offered a ballot on the newest proposal vote.
    async fn vote(&mut self, choice: &str) {
        self.site
            .decide(&self.group, &mut self.members, choice)
            .await;
    }

    async fn get(&self, route: &str) -> Value {
        let path = format!("/api/v1{}", at(&self.group, route));
        let (status, body) = self.members[MAYA].api_get(&path).await;
        assert_eq!(status, 200, "{body}");
        body
    }

    async fn post(&self, member: usize, route: &str, body: Value) -> Value {
        let path = format!("/api/v1{}", at(&self.group, route));
        let (status, answer) = self.members[member].api_post(&path, &body).await;
        assert!(status < 300, "{route}: {answer}");
        answer
    }

    async fn propose_places(&mut self, role: &str, places: &str) {
        let wes = self.page(WES, &format!("propose/role?role={role}")).await;
        send_filled_in(wes, "save-rule", &[("places", places)]).await;
        send_filled_in(wes, "review", &[]).await;
        self.sign(WES).await;
    }

    /// Gives Kim and Tom $100 of share capital each.
    async fn enter_shares(&mut self) {
        let shares = [
            ("capital-parts", "Kim Ode: 100\nTom Becker: 100"),
            ("correction-reason", "From the old register"),
        ];
        self.page(TOM, "dues/capital")
            .await
            .send("opening-capital", &shares)
            .await
            .shows(200, "");
        let waiting = self.get("books/corrections").await;
        let answer = json!({ "id": waiting["items"][0]["id"], "confirm": true });
        self.post(LUIS, "books/corrections/answer", answer).await;
    }

    async fn holders(&self, name: &str) -> Vec<u32> {
        let view = role(&self.site, &self.group, name).await;
        let mut seats: Vec<_> = view.holders.iter().map(|holder| holder.seat.0).collect();
        seats.sort_unstable();
        seats
    }
}

pub(super) async fn send_filled_in<'b>(
    browser: &'b mut Browser,
    form: &str,
    answers: &[(&str, &str)],
) -> &'b mut Browser {
    let answers: Vec<_> = answers
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect();
    let values = fill_in(&browser.shows(200, "").html, form, &answers).unwrap();
    let values: Vec<_> = values
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect();
    browser.send(form, &values).await
}

/// Presses the button with this label.
async fn press<'b>(browser: &'b mut Browser, label: &str) -> &'b mut Browser {
    let html = browser.shows(200, label).html.clone();
    let (before, _) = html.split_once(label).unwrap();
    let (_, form) = before.rsplit_once("id=\"form-").unwrap();
    send_filled_in(browser, between(form, "", "\""), &[]).await
}

/// Returns the recipients of the mails that have a text, in alphabetical order.
fn recipients(mails: &[String], text: &str) -> String {
    let matching = mails.iter().filter(|mail| mail.contains(text));
    let mut names: Vec<_> = matching.map(|mail| between(mail, "To: ", "@")).collect();
    names.sort_unstable();
    names.join(" ")
}
