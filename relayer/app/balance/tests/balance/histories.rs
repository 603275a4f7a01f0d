//! Properties of random histories, which have far more late entries than a real venture.

use std::collections::BTreeSet;

use test_support::dice::Dice;
use test_support::effort::cases;

use crate::contract::cents;
use crate::venture::{Amounts, CLUBS, Change, Simulation};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Receive,
    Record,
    Spend,
    Return,
    Pay,
    Overpay,
    Correct,
    Join,
    TopUp,
    Leave,
    Remove,
    HandOver,
    Close,
    Audit,
    Bounce,
    PayAgain,
    PayOldClaim,
}

const ORDINARY: [Step; 19] = [
    Step::Receive,
    Step::Receive,
    Step::Receive,
    Step::Record,
    Step::Record,
    Step::Spend,
    Step::Return,
    Step::Pay,
    Step::Pay,
    Step::Overpay,
    Step::Correct,
    Step::Join,
    Step::Join,
    Step::TopUp,
    Step::Leave,
    Step::Remove,
    Step::HandOver,
    Step::Close,
    Step::Audit,
];

fn up_to(dice: &Dice, most: i64) -> i64 {
    (dice.roll() % (most.unsigned_abs() + 1)).cast_signed() * most.signum()
}

/// Returns false if the step isn't possible now.
fn take(venture: &mut Simulation, dice: &Dice, step: Step) -> bool {
    let amount = 1 + up_to(dice, 40_000);
    let club = dice.pick(&CLUBS);
    let partners = venture.contract.partners();
    let is_running = !partners.is_empty();
    let is_partner = partners.iter().any(|partner| partner == club);
    let can_go = is_partner && partners.len() > 1;
    let has_left = venture.fair().figures(club).has_left;
    let unpaid = cents(venture.contract.books.unpaid(club));
    match step {
        Step::Receive => venture.receive(dice.pick(&[amount, amount, -amount])),
        Step::Record if !venture.unrecorded.is_empty() => {
            venture.record(dice.below(venture.unrecorded.len()))
        }
        Step::Spend if is_running => {
            let free = venture.contract.cash() + venture.correction().min(0);
            venture.book(-dice.pick(&[free, up_to(dice, free)]));
            assert!(
                free == 0 || venture.fair().shortfall == 0,
                "a payment took a leaver's money"
            );
        }
        Step::Return if !venture.movements.is_empty() => {
            let original = dice.pick(&venture.movements);
            venture.receive_for(original.at, -up_to(dice, original.amount));
        }
        Step::Pay => venture.send(club, up_to(dice, venture.balance(club))),
        Step::Overpay if has_left => venture.send(club, amount),
        Step::Correct if is_running => correct(venture),
        Step::Join if is_running && !is_partner => venture.change(Change::Join(club, amount)),
        Step::TopUp if is_partner => venture.change(Change::TopUp(club, amount)),
        Step::Leave if can_go => venture.change(Change::Leave(club)),
        Step::Remove if can_go => venture.change(Change::Remove(club)),
        Step::HandOver if is_partner => venture.change(Change::HandOver(club)),
        Step::Close if is_running && dice.one_in(4) => venture.change(Change::Close),
        Step::Audit if is_running => check_that_the_books_reach_the_bank(venture),
        Step::Bounce if is_partner => {
            let put_in = cents(
                venture
                    .contract
                    .accounts
                    .current
                    .partner(club)
                    .unwrap()
                    .put_in,
            );
            venture.bounce(club, (put_in - unpaid).clamp(0, venture.contract.cash()));
        }
        Step::PayAgain if unpaid > 0 => venture.bounce(club, -up_to(dice, unpaid)),
        Step::PayOldClaim if is_running && (is_partner || has_left) => {
            venture.pay_old_claim(&dice.pick(&partners), club, amount)
        }
        _ => return false,
    }
    true
}

fn correct(venture: &mut Simulation) {
    let figures = |venture: &Simulation| (venture.parts(), CLUBS.map(|club| venture.balance(club)));
    let before = figures(venture);
    venture.correct(venture.correction());
    assert_eq!(
        figures(venture),
        before,
        "a correction changed a part or a debt"
    );
    assert_eq!(venture.correction(), 0, "one correction wasn't enough");
}

fn check_that_the_books_reach_the_bank(venture: &mut Simulation) {
    venture.catch_up();
    for club in CLUBS {
        venture.pay(club);
    }
    correct(venture);
    let fair = venture.fair();
    let holder = venture.holder();
    let figures = fair.figures(&holder);
    let paid_in = venture.approved[&holder] - cents(venture.contract.books.unpaid(&holder));
    let received = venture.paid_directly[&holder] + fair.deferred(&holder, &venture.transfers);
    let own = figures.booked_refunds + figures.gain() + received - paid_in;
    let at_bank = venture.bank[&holder] - own - fair.kept_back(&venture.transfers).max(0);
    assert_eq!(
        venture.contract.cash(),
        at_bank.max(0),
        "the books differ from the bank"
    );
}

fn check_that_a_current_partner_owes_only_shares(venture: &Simulation) {
    let fair = venture.fair();
    for club in venture.contract.partners() {
        if !fair.figures(&club).has_left && !venture.holders.contains(&club) {
            let allowed = -venture.paid_directly[&club]..=0;
            assert!(
                allowed.contains(&venture.balance(&club)),
                "{club} has a debt"
            );
        }
    }
}

/// Plays the real events again, and records each at once.
fn on_time(venture: &Simulation) -> Amounts {
    let mut prompt = Simulation::new(&venture.shares);
    for now in 0..=venture.now {
        for movement in venture
            .movements
            .iter()
            .filter(|movement| movement.at == now)
        {
            prompt.book(movement.amount);
        }
        for (_, change) in venture.changes.iter().filter(|(at, _)| *at == now) {
            prompt.change(*change);
        }
    }
    prompt.finish();
    prompt.bank
}

fn check_the_end(venture: &Simulation) {
    let fair = venture.fair();
    assert_eq!(fair.surplus(), 0, "closed books have money left");
    let right = on_time(venture);
    // A direct debt takes capital out of the venture, and so changes who bears a later deficit.
    let is_comparable = venture.paid_directly.values().all(|amount| *amount == 0);
    for club in CLUBS {
        let figures = fair.figures(club);
        let gain = venture.bank[club];
        let refunds = figures.booked_refunds + figures.gain() + venture.paid_directly[club];
        assert!(
            gain.abs_diff(refunds - venture.approved[club]) <= ROUNDING,
            "{club} wasn't paid its refunds"
        );
        assert!(
            refunds + figures.borne >= 0,
            "{club} lost more than it approved"
        );
        assert!(
            !is_comparable || gain.abs_diff(right[club]) <= ROUNDING,
            "{club} has {gain}, and would have had {right:?}"
        );
    }
}

/// Closed books round each income by itself, and never take a cent back.
const ROUNDING: u64 = 1;

fn search(further: &[Step]) {
    let steps = [&ORDINARY, further].concat();
    let mut taken = BTreeSet::new();
    for seed in 0..cases(100, 2_000) {
        let history = std::panic::catch_unwind(|| live(seed, &steps));
        taken.extend(history.unwrap_or_else(|_| panic!("seed {seed} failed")));
    }
    assert_eq!(taken, BTreeSet::from_iter(steps));
}

/// Returns the steps that were taken.
fn live(seed: u64, steps: &[Step]) -> Vec<Step> {
    let dice = Dice::new(seed);
    let has_shares = !dice.one_in(4);
    let shares = CLUBS.map(|club| {
        (
            club,
            i64::from(has_shares) * (10_000 + up_to(&dice, 50_000)),
        )
    });
    let mut venture = Simulation::new(&shares[..2 + dice.below(2)]);
    let mut taken = Vec::new();
    for _ in 0..50 {
        let step = dice.pick(steps);
        taken.extend(take(&mut venture, &dice, step).then_some(step));
        check_that_a_current_partner_owes_only_shares(&venture);
    }
    venture.finish();
    check_the_end(&venture);
    taken
}

#[test]
fn every_club_ends_as_if_everything_had_been_recorded_on_time() {
    search(&[]);
}

#[test]
fn the_properties_hold_with_unpaid_and_bounced_shares() {
    search(&[Step::Bounce, Step::Bounce, Step::PayAgain]);
}

#[test]
fn the_properties_hold_after_any_claims_of_the_earlier_release_were_paid() {
    search(&[Step::PayOldClaim]);
}
