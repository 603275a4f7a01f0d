//! The venture puts a share into a league with the Rowers. The Swimmers see that league only through the venture's site.

use std::sync::OnceLock;

use folkmoot_services::books::ObligationKind;
use harness::setup::Setup;
use serde_json::{Value, json};
use test_support::dice::Dice;

use super::bank::Bank;
use super::clubs::{ClubName, Member};
use super::partners::propose_plan;
use super::{CALM_SEED, History};

const LEAGUE: &str = "League";

/// The positions of the league's partners in its terms.
const ROWERS: usize = 0;
const VENTURE: usize = 1;

impl Member<'_> {
    /// Returns the league's address on this member's site.
    async fn league(self) -> String {
        let (_, groups) = self.browser.api_get("/api/v1/groups").await;
        let mut all = groups["items"].as_array().unwrap().iter();
        let league = all
            .find(|group| group["name"] == LEAGUE)
            .unwrap_or_else(|| panic!("{groups}"));
        league["address"].as_str().unwrap().to_owned()
    }
}

impl History {
    /// Returns whether the venture has put a share into a league, whose money the Rowers hold.
    pub(super) async fn perhaps_nest(&mut self) -> bool {
        if self.fair.partners() != [ClubName::Hikers, ClubName::Swimmers]
            || self.late_dice.one_in(3)
        {
            return false;
        }
        self.slow_payer = None;
        self.catch_up().await;
        let Some(share) = self.late_amount(self.free_money().await / 2) else {
            return false;
        };
        Box::pin(self.nest([0, share], ROWERS)).await;
        true
    }

    async fn nest(&mut self, shares: [i64; 2], holder: usize) {
        println!("the venture puts {} into a league", shares[VENTURE]);
        let hana = self.clubs.treasurer(ClubName::Hikers);
        let ria = self.clubs.treasurer(ClubName::Rowers);
        let terms = json!({
            "name": LEAGUE,
            "share": shares[ROWERS].to_string(),
            "partners": [{ "name": "Summer", "share": shares[VENTURE].to_string() }],
            "account_holder": holder,
        });
        let plan = ria.post(ria.home, "ventures", terms).await;
        let id = plan["id"].as_str().unwrap();
        let (_, secret) = plan["links"][0]["link"]
            .as_str()
            .unwrap()
            .rsplit_once('/')
            .unwrap();
        hana.post(hana.venture, "partner-links", json!({ "secret": secret }))
            .await;
        self.clubs.sync().await;
        propose_plan(hana, hana.venture, id).await;
        propose_plan(ria, ria.home, id).await;
        self.clubs.decide().await;
        self.catch_up().await;
    }

    pub(super) async fn leave_league(&mut self) {
        println!("the venture leaves the league");
        let member = self.any_partner();
        let decision = json!({ "leave": { "venture": member.league().await } });
        Box::pin(self.adopt(member, member.venture, decision)).await;
        self.catch_up().await;
    }

    async fn adopt(&self, proposer: Member<'_>, group: &str, decision: Value) {
        let request = json!({ "decision": decision });
        proposer.act(group, "books/decisions", request).await;
        self.clubs.decide().await;
    }

    /// Does all tasks, and compares the debts on both sites and each club's money with the models.
    async fn check_after_league(&mut self) {
        self.check_same_debts().await;
        self.catch_up().await;
        self.check_same_debts().await;
        for club in ClubName::ALL {
            self.check_nothing_is_left(club).await;
            self.check_amounts(club).await;
        }
    }
}

/// The Swimmers hold the venture's $600. It puts $150 into the league, and the Rowers put in $50.
async fn in_league(holder: usize) -> History {
    static SETUPS: [Setup; 2] = [Setup::new(), Setup::new()];
    static BANKS: [OnceLock<Bank>; 2] = [OnceLock::new(), OnceLock::new()];
    let build = move || async move {
        let mut history = Box::pin(History::calm(ClubName::Swimmers, None)).await;
        Box::pin(history.nest([5_000, 15_000], holder)).await;
        BANKS[holder].get_or_init(|| history.bank.clone());
        *history.clubs
    };
    let clubs = SETUPS[holder].copy(build).await;
    let mut history = History::with_clubs(CALM_SEED, Dice::new(CALM_SEED), clubs);
    history.bank = BANKS[holder].get().unwrap().clone();
    history.slow_payer = None;
    history.fair.add_own(ClubName::Rowers, -5_000);
    history
}

#[tokio::test]
async fn a_holder_on_another_site_settles_with_a_league_that_the_venture_has_left() {
    let mut history = Box::pin(in_league(ROWERS)).await;
    Box::pin(history.leave_league()).await;
    Box::pin(history.check_after_league()).await;

    // The venture bears three quarters of an earlier cost, and learns nothing of later income.
    let ria = history.clubs.treasurer(ClubName::Rowers);
    let league = ria.league().await;
    let cost = json!({ "amount": 4_000, "description": "Hall", "date": "2025-12-31" });
    ria.act(&league, "books/charges", cost).await;
    history.bank.add(ClubName::Rowers, -4_000);
    history.fair.add_joint(-3_000);
    Box::pin(history.check_after_league()).await;
    let ria = history.clubs.treasurer(ClubName::Rowers);
    let income = json!({ "amount": 77_123, "description": "Regatta" });
    ria.act(&league, "books/income", income).await;
    history.clubs.sync().await;
    let shared = history.clubs.sites.town.shared_json().await;
    assert!(shared.contains(&format!("books/{league}")));
    assert!(!shared.contains("\"77123\"") && !shared.contains("Regatta"));
    history.clubs.stop().await;
}

#[tokio::test]
#[ignore = "slow: a_holder_on_another_site_settles_with_a_league_that_the_venture_has_left is the quick test"]
async fn a_holder_on_another_site_hands_over_the_money_of_a_league_that_the_venture_has_left() {
    let mut history = Box::pin(in_league(VENTURE)).await;
    Box::pin(history.leave_league()).await;
    Box::pin(history.check_after_league()).await;
    history.clubs.stop().await;
}

#[tokio::test]
async fn a_holder_on_another_site_receives_a_leagues_refund_after_either_has_closed() {
    for closes_league in [true, false] {
        let mut history = Box::pin(in_league(ROWERS)).await;
        let hana = history.clubs.treasurer(ClubName::Hikers);
        let league = hana.league().await;
        let close = json!({ "close": {} });
        if closes_league {
            let ria = history.clubs.treasurer(ClubName::Rowers);
            Box::pin(history.adopt(ria, &league, close)).await;
            history.fair.add_own(ClubName::Rowers, 5_000);
        } else {
            Box::pin(history.adopt(hana, hana.venture, close)).await;
            history.fair.close();
        }
        Box::pin(history.check_after_league()).await;
        history.clubs.stop().await;
    }
}

#[tokio::test]
#[ignore = "slow: a_holder_on_another_site_receives_a_leagues_refund_after_either_has_closed is the quick test"]
async fn a_former_holder_on_another_site_keeps_its_paid_share_and_learns_of_no_later_refund() {
    let mut history = Box::pin(in_league(ROWERS)).await;
    let league = history.clubs.treasurer(ClubName::Rowers).league().await;
    history.vote_to_leave(ClubName::Swimmers).await;
    history.fair.leave(ClubName::Swimmers);
    history.catch_up().await;
    history.clubs.wait(1).await;
    Box::pin(history.leave_league()).await;
    Box::pin(history.check_after_league()).await;

    let sam = history.clubs.treasurer(ClubName::Swimmers);
    let mut debts = sam.obligations().await;
    debts.retain(|debt| debt.heading.contains(LEAGUE));
    let kinds: Vec<_> = debts.iter().map(|debt| debt.kind).collect();
    assert_eq!(kinds, [ObligationKind::Share], "{debts:#?}");
    let mut page = json!(history.clubs.sites.town.shared_page().await);
    let items = page["items"].as_array_mut().unwrap();
    items.retain(|item| item["body"]["key"] == format!("books/{league}"));
    let books = items[0].to_string();
    assert!(!books.contains("partner_settled"), "{books}");
    history.clubs.stop().await;
}
