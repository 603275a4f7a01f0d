//! Three clubs on two sites live through random years, using only what the pages offer.
//!
//! `bank` and `fair` are the test's own models of the bank accounts and of each club's fair amount. `events` and
//! `partners` decide what happens, `treasurer` does the listed tasks, and `checks` compares the sites with the models.
//! `docs/development/testing.md` lists the environment variables.

#![expect(clippy::print_stdout, reason = "a failed history shows its events")]

mod bank;
mod checks;
mod clubs;
mod dues;
mod events;
mod exports;
mod fair;
mod late_money;
mod league;
mod partners;
mod paying;
mod repeats;
mod restores;
mod treasurer;
mod unpaid_shares;

use std::panic::AssertUnwindSafe;

use futures::FutureExt;
use test_support::dice::Dice;

use self::bank::{Bank, Purpose};
use self::clubs::{ClubName, Clubs};
use self::dues::Dues;
use self::fair::Fair;

/// Its history has an invitation, a silent partner and a restore.
const DEFAULT_SEED: u64 = 10;
/// Nothing goes wrong in its history.
const CALM_SEED: u64 = 0;
const EVENTS: usize = 6;

/// Amounts are in cents.
struct History {
    seed: u64,
    dice: Dice,
    /// Chooses the late money, the duplicates and the nested venture.
    late_dice: Dice,
    /// The amount and the day of money that has moved, and that nobody has recorded yet.
    unrecorded: Option<(i64, String)>,
    /// Boxed, because a restore moves the history through several stack frames.
    clubs: Box<Clubs>,
    bank: Bank,
    fair: Fair,
    dues: Dues,
    /// In a calm history, people are late, but nothing goes wrong.
    is_calm: bool,
    /// Until this is set, no page may show a warning.
    has_had_mishap: bool,
    /// Whether the Rowers have refused to join, so that nobody asks them again.
    has_been_refused: bool,
    /// A club that keeps its books, but puts off paying its shares.
    slow_payer: Option<ClubName>,
    /// The amounts of the waiting entries that the bank never had.
    wrong_entries: Vec<i64>,
    /// The refunds that earlier changes of partners have caused.
    refunds: Vec<Purpose>,
    /// The clubs whose site has been restored.
    restored: Vec<ClubName>,
}

impl History {
    async fn start(seed: u64) -> Self {
        let dice = Dice::new(seed);
        let holder = dice.pick(&[ClubName::Hikers, ClubName::Swimmers]);
        Self::with_holder(seed, dice, holder).await
    }

    /// Every club but the slow payer has paid its share, and nobody makes a mistake.
    async fn calm(holder: ClubName, slow_payer: Option<ClubName>) -> Self {
        let dice = Dice::new(CALM_SEED);
        let mut history = Box::pin(Self::with_holder(CALM_SEED, dice, holder)).await;
        history.slow_payer = slow_payer;
        history.catch_up().await;
        history
    }

    async fn with_holder(seed: u64, dice: Dice, holder: ClubName) -> Self {
        println!("the {holder:?} hold the account");
        Self::with_clubs(seed, dice, Clubs::with_venture(holder).await)
    }

    fn with_clubs(seed: u64, dice: Dice, clubs: Clubs) -> Self {
        Self {
            clubs: Box::new(clubs),
            bank: Bank::new(100_000),
            fair: Fair::new(
                100_000,
                &[(ClubName::Hikers, 40_000), (ClubName::Swimmers, 20_000)],
            ),
            dues: Dues::of(dice.pick(&ClubName::ALL)),
            is_calm: seed.is_multiple_of(4),
            has_had_mishap: false,
            has_been_refused: false,
            slow_payer: dice.maybe(dice.pick(&ClubName::ALL)),
            wrong_entries: Vec::new(),
            refunds: Vec::new(),
            restored: Vec::new(),
            late_dice: Dice::new(!seed),
            unrecorded: None,
            seed,
            dice,
        }
    }

    /// Returns an amount from `least` to `most`.
    fn amount(&self, least: i64, most: i64) -> i64 {
        least + (self.dice.roll() % (most - least + 1).cast_unsigned()).cast_signed()
    }

    /// Decides whether something goes wrong, with a probability of `1 / chances`.
    fn has_mishap(&mut self, chances: usize) -> bool {
        let happens = !self.is_calm && self.dice.one_in(chances);
        self.has_had_mishap |= happens;
        happens
    }
}

async fn live(seed: u64) {
    let mut history = Box::pin(History::start(seed)).await;
    history.set_rate().await;
    for _ in 0..EVENTS {
        Box::pin(history.live_through_dues()).await;
        Box::pin(history.let_some_work()).await;
        if history.has_mishap(EVENTS) {
            history = Box::pin(history.lose_an_event()).await;
        } else {
            Box::pin(history.live_through_event()).await;
        }
        history.check_same_debts().await;
    }
    Box::pin(history.end()).await;
    history.clubs.stop().await;
}

fn number_from(variable: &str) -> Option<u64> {
    Some(std::env::var(variable).ok()?.parse().expect(variable))
}

fn seeds() -> Vec<u64> {
    let first = number_from("FOLKMOOT_YEARS_SEED");
    let count = number_from("FOLKMOOT_YEARS_HISTORIES");
    if first.is_none() && count.is_none() {
        return vec![DEFAULT_SEED];
    }
    let first = first.unwrap_or(0);
    (first..first + count.unwrap_or(1)).collect()
}

#[tokio::test]
async fn doing_the_tasks_brings_every_club_to_its_bank_balance_and_its_fair_amount() {
    let mut failed = Vec::new();
    for seed in seeds() {
        println!("seed {seed}");
        let history = AssertUnwindSafe(Box::pin(live(seed)));
        if history.catch_unwind().await.is_err() {
            failed.push(seed);
        }
    }
    assert!(failed.is_empty(), "these seeds failed: {failed:?}");
}
