//! Counts the subscribers and the lists that a round of mail checks after each everyday event.

use folkmoot_services::founding::links::ANYBODY;
use harness::browser::form;
use harness::venture::{Venture, at};
use serde_json::json;

use super::rowers::Rowers;

const TREASURER: usize = 0;
const ROB: usize = 1;
const CHAIR: usize = 2;
const RUE: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Visits {
    subscribers: u64,
    lists: u64,
}

const EVERYBODY: Visits = Visits {
    subscribers: 4,
    lists: 1,
};

const fn only(subscribers: u64) -> Visits {
    Visits {
        subscribers,
        lists: 0,
    }
}

struct Story {
    site: Venture,
    rowers: Rowers,
}

impl Story {
    async fn start() -> Self {
        let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
        let rowers = Box::pin(Rowers::found(&site)).await;
        let story = Self { site, rowers };
        story.round().await;
        assert_eq!(story.round().await, only(0));
        story
    }

    fn totals(&self) -> (u64, u64) {
        let pages = self.site.club.relay.site().unwrap();
        (pages.mailer.visits(), pages.mailer.list_visits())
    }

    async fn round(&self) -> Visits {
        let before = self.totals();
        self.site.club.mail().await;
        let after = self.totals();
        Visits {
            subscribers: after.0 - before.0,
            lists: after.1 - before.1,
        }
    }

    /// Has a member send a form on one of the club's pages, and sign if the site asks her to. Then runs a round.
    async fn after(
        &mut self,
        member: usize,
        page: &str,
        form: &str,
        fields: &[(&str, &str)],
    ) -> Visits {
        let path = if page.starts_with('/') {
            page.to_owned()
        } else {
            at(&self.rowers.group, page)
        };
        let member = &mut self.rowers.members[member];
        member
            .open(&path)
            .await
            .send(form, fields)
            .await
            .shows(200, "");
        if member.path.starts_with("/sign/") {
            self.site.club.while_polling(member.sign()).await;
        }
        self.round().await
    }

    /// Has the chair confirm the waiting entry, or discard it.
    async fn after_answer(&mut self, fields: &[(&str, &str)]) -> Visits {
        let books = at(&self.rowers.group, "books");
        let id = form(
            self.rowers.members[CHAIR].open(&books).await,
            "confirm-entry",
        );
        self.after(CHAIR, "books", &id, fields).await
    }
}

#[tokio::test]
async fn a_comment_costs_a_visit_for_its_author_and_each_addressee() {
    let mut story = Story::start().await;
    let title = [("title", "Sundays")];
    let proposing = story.after(TREASURER, "propose/statement", "review", &title);
    assert_eq!(proposing.await, EVERYBODY);

    let page = "proposals/1";
    let plain = [("words", "I like it")];
    assert_eq!(story.after(ROB, page, "post", &plain).await, only(2));
    let reply = [("words", "So do I"), ("reply-to", "1")];
    assert_eq!(story.after(RUE, page, "post", &reply).await, only(3));
    let mention = [("words", "And you, @Roy?")];
    assert_eq!(
        story.after(TREASURER, page, "post", &mention).await,
        only(2)
    );

    let comments = format!("/api/v1{}/comments", at(&story.rowers.group, page));
    let comment = json!({ "text": "Agreed" });
    let (status, _) = story.rowers.members[CHAIR]
        .api_post(&comments, &comment)
        .await;
    assert_eq!(status, 200);
    assert_eq!(story.round().await, only(2));
}

#[tokio::test]
async fn income_costs_a_visit_for_the_officers_and_the_payer() {
    let mut story = Story::start().await;
    let dues = [
        ("amount", "10"),
        ("income-for", "Dues"),
        ("date", "2026-01-01"),
        ("payer", "2"),
    ];
    assert_eq!(
        story
            .after(TREASURER, "books", "record-income", &dues)
            .await,
        only(2)
    );
    assert_eq!(story.after_answer(&[]).await, only(3));

    // Every member is told of money that leaves without a vote.
    let fee = [
        ("amount", "2"),
        ("income-for", "Fee"),
        ("date", "2026-01-01"),
    ];
    story.after(TREASURER, "books", "record-charge", &fee).await;
    assert_eq!(story.after_answer(&[]).await, EVERYBODY);
}

#[tokio::test]
async fn a_new_member_costs_a_visit_for_her_and_the_officers() {
    let mut story = Story::start().await;
    let mut totals = Vec::new();
    while story.rowers.admit_next(&story.site).await {
        totals.push(story.round().await);
    }
    assert_eq!(totals, [only(3), only(3)]);
}

#[tokio::test]
async fn a_members_own_choices_cost_no_visit_for_the_others() {
    let mut story = Story::start().await;
    let poll = [
        ("poll-question", "Where to?"),
        ("choices", "Lake\nSea"),
        ("period", "2"),
    ];
    assert_eq!(story.after(CHAIR, "polls", "poll", &poll).await, EVERYBODY);
    let answer = [("poll-answer", "0")];
    assert_eq!(
        story.after(ROB, "polls/1", "answer", &answer).await,
        only(1)
    );

    let digest = [("mail", "rob@example.org"), ("often", "digest")];
    assert_eq!(
        story
            .after(ROB, "/notifications", "subscribe", &digest)
            .await,
        only(1)
    );
    let language = [("language", "es"), ("zone", "UTC")];
    assert_eq!(
        story
            .after(ROB, "/preferences", "preferences", &language)
            .await,
        only(1)
    );
    assert_eq!(story.after(ROB, "/account", "forget", &[]).await, only(1));
}

#[tokio::test]
async fn changing_a_delegation_costs_a_visit_for_both_sides() {
    let mut story = Story::start().await;
    let mut totals = Vec::new();
    for (page, fields) in [
        ("do/delegate", &[("seat", "4"), ("until", "2026-03-01")][..]),
        ("do/delegate", &[("seat", "3"), ("until", "2026-03-01")]),
        ("do/undelegate", &[]),
    ] {
        totals.push(story.after(ROB, page, "review", fields).await);
    }
    // A first delegation also gives the seat a record of its keys, which counts as a change for everybody.
    assert_eq!(totals, [EVERYBODY, only(3), only(2)]);
}
