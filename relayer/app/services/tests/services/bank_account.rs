//! Nobody redirects the money that a club is owed alone, or without notice.

use folkmoot_rules::Choice;
use folkmoot_services::books::bank_account::{self, BankAccounts};
use folkmoot_services::books::{self, DuesTerms, bank_details};
use folkmoot_services::{Caller, Context, Error, restores};
use folkmoot_wallets::normalize_text_signature;
use harness::club::{HIKERS, NewClub};
use harness::keys::Passkey;
use harness::site::{DefaultSite, input};
use serde_json::{Value, json};

const DAY: u64 = 86_400;

struct Treasury {
    site: DefaultSite,
    address: String,
}

fn dues(details: &str) -> Value {
    let rate = json!({ "amount": 1_200, "every": "year", "first_day": "2026-01-01" });
    json!({ "rate": rate, "bank_details": details })
}

impl Treasury {
    async fn new() -> Self {
        let (site, address) = Box::pin(DefaultSite::with_club()).await;
        Self { site, address }
    }

    /// Returns a club in which every member may enter an account.
    async fn without_treasurer() -> Self {
        let (site, address) = Box::pin(DefaultSite::with_vacant_offices()).await;
        Self { site, address }
    }

    /// Returns a club whose confirmed account is "First".
    async fn with_account() -> Self {
        let club = Self::new().await;
        let id = club.request("Hana", "First").await.unwrap();
        club.sign("Hugo", &id).await.unwrap();
        club
    }

    async fn request(&self, name: &str, details: &str) -> Result<String, Error> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        bank_account::request(cx, group, details).await
    }

    /// Returns the ID of a change to "Second", which Hana and Hugo have signed.
    async fn agree_on_change(&self) -> String {
        let id = self.request("Hana", "Second").await.unwrap();
        self.sign("Hana", &id).await.unwrap();
        self.sign("Hugo", &id).await.unwrap();
        id
    }

    async fn sign(&self, name: &str, id: &str) -> Result<(), Error> {
        let passkey = Passkey::of(name);
        let assertion = passkey.assertion(id, "https://clubs.example.org");
        let signature = normalize_text_signature(&passkey.wallet(), &assertion, id).unwrap();
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        bank_account::sign(cx, group, id, id, &[signature]).await
    }

    async fn object(&self, name: &str, id: &str) -> Result<(), Error> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        bank_account::object(cx, group, id).await
    }

    async fn withdraw(&self, name: &str, id: &str) -> Result<(), Error> {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        bank_account::withdraw(cx, group, id).await
    }

    /// Has the members vote, and Hugo then try to apply the decision.
    async fn vote(&self, id: &str, choice: Choice) -> Result<(), Error> {
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let order = bank_account::put_to_vote(cx, group, id).await.unwrap();
        self.site.sign("Hana", &order.group, order.message).await;
        self.site.decide(&self.address, &HIKERS, choice).await;
        self.site.wait(200 * DAY).await;
        let visit = self.site.visit("Hugo").await;
        let (cx, group) = visit.in_group(&self.address);
        bank_account::apply_decision(cx, group, id).await
    }

    async fn set_dues(&self, name: &str, details: &str) -> DuesTerms {
        let visit = self.site.visit(name).await;
        let (cx, group) = visit.in_group(&self.address);
        books::set_dues(cx, group, input(dues(details)))
            .await
            .unwrap();
        books::own_dues(cx, group).await.unwrap().terms.unwrap()
    }

    async fn accounts(&self) -> BankAccounts {
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        bank_account::show(cx, group).await.unwrap()
    }

    /// Lets days pass, and returns the details that another group is then given.
    async fn shown_after(&self, days: u64) -> String {
        self.site.wait(days * DAY + 1).await;
        let visit = self.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&self.address);
        let account = bank_account::pay_to(cx, group).await.unwrap();
        if account.is_known {
            account.text
        } else {
            String::new()
        }
    }
}

#[tokio::test]
async fn a_first_account_serves_only_dues_until_a_second_member_signs() {
    let club = Treasury::new().await;
    let terms = club.set_dues("Hana", "First").await;
    assert_eq!(terms.bank_details, "First");
    assert!(terms.bank_warning.unwrap().contains("unconfirmed"));
    let id = club.accounts().await.current.unwrap().id;
    assert_eq!(
        club.sign("Hana", &id).await.unwrap_err().code,
        "bank-account-step"
    );
    assert_eq!(club.shown_after(60).await, "");
    club.sign("Hedy", &id).await.unwrap();
    assert_eq!(club.shown_after(0).await, "First");
    for unchanged in ["", " First\n"] {
        let terms = club.set_dues("Hana", unchanged).await;
        assert_eq!(
            (terms.bank_details.as_str(), terms.bank_warning),
            ("First", None)
        );
    }
}

#[tokio::test]
async fn a_change_waits_seven_days_after_its_second_signature() {
    let club = Treasury::with_account().await;
    assert_eq!(club.set_dues("Hana", "Second").await.bank_details, "First");
    let id = club.accounts().await.change.unwrap().id;
    club.sign("Hana", &id).await.unwrap();
    assert_eq!(club.shown_after(60).await, "First");
    club.sign("Hugo", &id).await.unwrap();
    assert_eq!(
        club.request("Hana", "Third").await.unwrap_err().code,
        "bank-account-changing"
    );
    assert_eq!(club.shown_after(6).await, "First");
    assert_eq!(club.shown_after(1).await, "Second");
    assert!(club.object("Hedy", &id).await.is_err());
    assert!(
        club.set_dues("Hana", "")
            .await
            .bank_warning
            .unwrap()
            .contains("is new since")
    );
}

#[tokio::test]
async fn a_token_can_ask_for_a_change_but_counts_as_nobody() {
    let club = Treasury::new().await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let caller = Caller::Token {
        wallet: cx.wallet().unwrap(),
        group: &club.address,
    };
    let script = Context { caller, ..cx };
    for details in ["First", "Second"] {
        books::set_dues(script, group, input(dues(details)))
            .await
            .unwrap();
    }
    let accounts = club.accounts().await;
    for account in [accounts.current.unwrap(), accounts.change.unwrap()] {
        let refused = bank_account::to_sign(script, group, &account.id).await;
        assert_eq!(refused.unwrap_err().code, "session-required");
        club.sign("Hugo", &account.id).await.unwrap();
    }
    assert_eq!(club.shown_after(60).await, "");
    assert_eq!(club.accounts().await.current.unwrap().details, "First");
}

#[tokio::test]
async fn only_a_vote_overrules_an_objection() {
    let club = Treasury::with_account().await;
    let id = club.agree_on_change().await;
    club.object("Hedy", &id).await.unwrap();
    assert!(club.withdraw("Hedy", &id).await.is_err());
    assert!(club.vote(&id, Choice::No).await.is_err());
    assert_eq!(club.shown_after(30).await, "First");
    club.vote(&id, Choice::Yes).await.unwrap();
    assert!(club.object("Hedy", &id).await.is_err());
    assert!(club.withdraw("Hedy", &id).await.is_err());
    assert_eq!(club.shown_after(6).await, "First");
    assert_eq!(club.shown_after(1).await, "Second");
}

#[tokio::test]
async fn a_withdrawn_change_leaves_no_signature_behind() {
    let club = Treasury::with_account().await;
    let id = club.agree_on_change().await;
    club.withdraw("Hana", &id).await.unwrap();
    club.request("Hana", "Second").await.unwrap();
    assert_eq!(
        club.sign("Hedy", &id).await.unwrap_err().code,
        "not-waiting"
    );
    assert_eq!(club.shown_after(30).await, "First");
}

#[tokio::test]
async fn objecting_to_a_first_account_does_not_let_another_apply_at_once() {
    let club = Treasury::without_treasurer().await;
    let id = club.request("Hana", "First").await.unwrap();
    club.object("Hedy", &id).await.unwrap();
    club.withdraw("Hedy", &id).await.unwrap();
    assert_eq!(club.set_dues("Hedy", "Hedy's own").await.bank_details, "");
}

#[tokio::test]
async fn one_member_suffices_alone_and_after_fourteen_days_in_a_pair() {
    let mut club = Treasury::new().await;
    for (name, size, days) in [("Solo", 1, 7), ("Pair", 2, 21)] {
        let small = NewClub::new(name, &HIKERS).without_officers();
        club.address = Box::pin(club.site.found(&small, size)).await;
        let id = club.request("Hana", "First").await.unwrap();
        club.sign("Hana", &id).await.unwrap();
        assert_eq!(club.accounts().await.is_confirmed, size == 1);
        let id = club.request("Hana", "Second").await.unwrap();
        club.sign("Hana", &id).await.unwrap();
        assert_eq!(club.shown_after(days - 1).await, "First", "{name}");
        assert_eq!(club.shown_after(1).await, "Second", "{name}");
    }
    let id = club.request("Hana", "Third").await.unwrap();
    club.sign("Hana", &id).await.unwrap();
    club.object("Hugo", &id).await.unwrap();
    assert_eq!(club.shown_after(30).await, "Second");
}

#[tokio::test]
async fn the_account_that_release_0_1_1_kept_with_the_dues_stays_unconfirmed() {
    let club = Treasury::without_treasurer().await;
    let stored = json!({ "rates": [dues("")["rate"]], "bank_details": "Old", "counts_from": "2026-01-01", "set_by": 1, "set_at": 1 });
    let visit = club.site.visit("Hana").await;
    let insert = sqlx::query("INSERT INTO books_settings VALUES ($1, 'dues', $2)");
    let insert = insert.bind(&club.address).bind(stored.to_string());
    insert.execute(visit.context().db.writer()).await.unwrap();
    crate::site::migrate(visit.context()).await;

    let id = club.accounts().await.current.unwrap().id;
    assert_eq!(
        club.set_dues("Hedy", "Hedy's own").await.bank_details,
        "Old"
    );
    assert!(club.sign("Hana", &id).await.is_err());
    assert_eq!(club.shown_after(30).await, "");
    club.sign("Hugo", &id).await.unwrap();
    assert_eq!(club.shown_after(0).await, "Old");
}

#[tokio::test]
async fn a_restore_gives_members_the_whole_wait_to_object_again() {
    let club = Treasury::with_account().await;
    club.agree_on_change().await;
    club.site.wait(8 * DAY).await;
    let visit = club.site.visit("Hana").await;
    let cx = visit.context();
    let lost = cx.now() - 5 * DAY..cx.now();
    restores::record(cx.db, lost, true).await.unwrap();
    assert_eq!(club.shown_after(6).await, "First");
    assert_eq!(club.shown_after(1).await, "Second");
}

#[tokio::test]
async fn an_outage_gives_members_the_lost_time_to_object() {
    let club = Treasury::with_account().await;
    club.agree_on_change().await;
    club.site.wait(8 * DAY).await;
    let visit = club.site.visit("Hana").await;
    let cx = visit.context();
    club.site
        .world
        .site_clock
        .set_outage(cx.now() - 5 * DAY..cx.now());
    assert_eq!(club.shown_after(3).await, "First");
    assert_eq!(club.shown_after(2).await, "Second");
}

#[tokio::test]
async fn an_outage_gives_a_member_the_lost_time_to_cancel_her_new_details() {
    let club = Treasury::new().await;
    let passkey = Passkey::of("Hana");
    let assertion = passkey.assertion("text", "https://clubs.example.org");
    let signed = [normalize_text_signature(&passkey.wallet(), &assertion, "text").unwrap()];
    for details in ["Hana's bank", "A thief"] {
        let visit = club.site.visit("Hana").await;
        let (cx, group) = visit.in_group(&club.address);
        let seat = bank_details::check_change(cx, group, details).unwrap().seat;
        let saved = bank_details::save(cx, &club.address, seat, details, ("text", &signed));
        saved.await.unwrap();
    }
    club.site.wait(8 * DAY).await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    club.site
        .world
        .site_clock
        .set_outage(cx.now() - 8 * DAY..cx.now());

    let waiting = bank_details::own(cx, group).await.unwrap();
    assert_eq!(waiting.current.as_deref(), Some("Hana's bank"));
    assert!(waiting.changes_at > Some(cx.now() + 6 * DAY));
    bank_details::cancel_change(cx, group).await.unwrap();
    club.site.wait(8 * DAY).await;
    let visit = club.site.visit("Hana").await;
    let (cx, group) = visit.in_group(&club.address);
    let kept = bank_details::own(cx, group).await.unwrap();
    assert_eq!(kept.current.as_deref(), Some("Hana's bank"));
}
