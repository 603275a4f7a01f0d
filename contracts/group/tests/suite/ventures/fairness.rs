//! Plays random histories, in which the books must always equal the bank accounts. Each property then plays one or two
//! futures of that history, and compares what the clubs end up with.
//!
//! `FOLKMOOT_MACHINE_SEED` and `FOLKMOOT_MACHINE_CASES` change the seed and the number of histories.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::history::{CLUBS, History, Model};
use super::*;
use crate::world::Plays;

const PLAYS: Plays = Plays {
    called: "ventures",
    cases: 24,
    seed: 600,
    shrinks: 30,
};
/// Two futures may round differently by this many cents.
const ROUNDING: i128 = 2;

#[derive(Clone, Copy, Debug)]
enum Step {
    Income,
    Charge,
    Payment,
    Execute,
    Rescind,
    Share,
    Approve,
    TopUp,
    Bounce,
    Join,
    Leave,
    Remove,
    Confirm,
    Discard,
    Accept,
    Wait,
}

fn step() -> impl Strategy<Value = Step> {
    use Step::*;
    let common = vec![Payment, Share, Confirm];
    let others = vec![
        Income, Charge, Execute, Rescind, Approve, TopUp, Bounce, Join, Leave, Remove, Discard,
        Accept, Wait,
    ];
    prop_oneof![1 => select(common), 2 => select(others)]
}

fn pick<T: Clone>(choices: &[T], roll: usize) -> Option<T> {
    choices.get(roll % choices.len().max(1)).cloned()
}

/// Returns `None` if the step isn't possible now. `top_ups` collects the shares that can bounce.
fn take(
    history: &mut History,
    top_ups: &mut Vec<(usize, Entry)>,
    (step, roll, cents): (Step, usize, u128),
) -> Option<()> {
    let partners = history.partners();
    let club = pick(&partners, roll)?;
    let cost = cents.min(history.spendable());
    let is_open = partners.contains(&history.model.holder);
    let is_waiting = |history: &History, share: &Entry| {
        history
            .model
            .items
            .iter()
            .any(|item| item.entry.reference == share.reference)
    };
    match step {
        Step::Income if is_open => drop(history.record(club, cents as i128, None)),
        Step::Charge if cost > 0 => drop(history.record(club, -(cost as i128), None)),
        Step::Payment if cost > 0 => history.pass_payment(cost),
        Step::Execute => {
            history.accept_handovers();
            history.end_payment(true);
        }
        Step::Rescind => history.end_payment(false),
        Step::Share if is_open => {
            let share = history
                .due(club)
                .pop()
                .filter(|share| !is_waiting(history, share))?;
            let due = units(&share.amount);
            let sent = pick(&[due, due, due.div_ceil(2), due * 2], cents as usize)?;
            history.record(club, sent as i128, Some(&share.reference));
        }
        Step::Approve if history.due(club).len() < 2 => history.approve(club, cents),
        Step::TopUp if is_open => top_ups.push((club, history.top_up(club, cents))),
        Step::Bounce if cost > 0 => {
            let (club, share) = top_ups
                .pop()
                .filter(|(club, _)| partners.contains(club) && history.due(*club).len() < 2)?;
            let returned = cost.min(units(&share.amount)) as i128;
            let entry = history.record(club, -returned, Some(&share.reference));
            history.confirm(&entry);
        }
        Step::Join if history.model.joined < CLUBS - 1 => {
            let newcomer = history.admit();
            history.approve(newcomer, cents);
        }
        Step::Leave if partners.len() > 2 => history.leave(club),
        Step::Remove if partners.len() > 2 => history.remove(club),
        Step::Confirm => history.confirm(&pick(&history.model.items, roll)?.entry),
        Step::Discard => history.discard(&pick(&history.model.items, roll)?.entry),
        Step::Accept => history.accept_handovers(),
        Step::Wait => history.wait(cents as u32 % 40),
        _ => return None,
    }
    history.note(&format!("{step:?}"));
    Some(())
}

#[track_caller]
fn assert_same(first: &Model, second: &Model, clubs: impl IntoIterator<Item = usize>) {
    for club in clubs {
        let difference = first.bank[club] - second.bank[club];
        assert!(
            difference.abs() <= ROUNDING,
            "club {club}: {:?} or {:?}",
            first.bank,
            second.bank
        );
    }
}

fn it_finishes_although_nobody_confirms(history: &mut History, roll: usize) {
    history.imagine(|history| {
        while let Some(club) = pick(&history.partners(), roll) {
            history.leave(club);
        }
        history.wait(120);
        history.check_settled();
        nobody_loses_more_than_it_approved(&history.model);
    });
}

fn nobody_loses_more_than_it_approved(end: &Model) {
    for club in 0..CLUBS {
        assert!(end.bank[club] - end.disputed[club] >= -end.approved[club]);
    }
}

fn a_newcomer_shares_nothing_earlier(history: &mut History, cents: u128) {
    let end = history.outcome(|history| {
        if !history.partners().contains(&history.model.holder) {
            history.catch_up();
        }
        let newcomer = history.admit();
        history.top_up(newcomer, cents);
    });
    assert_eq!(end.bank[end.joined - 1], 0);
}

/// The exception is a payer whose account is used up: it first makes up its deficit.
fn a_top_up_stays_the_payers(history: &mut History, closed: &Model, cents: u128) {
    let period = history.venture.accounts().current;
    let mut parts = period.accounts.iter().zip(period.parts());
    if let Some((account, _)) =
        parts.find(|(account, part)| account.stays() && !part.kept.is_zero())
    {
        let payer = history.club_at(&account.group).unwrap();
        let end = history.outcome(|history| drop(history.top_up(payer, cents)));
        assert_same(&end, closed, 0..CLUBS);
    }
}

fn paying_late_gains_nothing(history: &mut History, closed: &Model) {
    let end = history.outcome(|history| {
        for club in history.partners() {
            for share in history.due(club) {
                history.pay(club, &share);
            }
        }
    });
    assert_same(&end, closed, 0..CLUBS);
}

fn topping_up_before_income_gains_nothing(history: &mut History, club: usize) {
    let before = history.outcome(|history| {
        history.top_up(club, 1_000);
        history.earn(500_000);
    });
    let after = history.outcome(|history| {
        history.earn(500_000);
        history.top_up(club, 1_000);
    });
    assert_same(&before, &after, 0..CLUBS);
}

fn a_returned_payment_changes_nothing(history: &mut History, club: usize) {
    let cost = history.spendable();
    let [returned, unpaid] = [cost, 0].map(|cost| {
        history.outcome(|history| {
            history.spend(cost);
            history.top_up(club, 10_000);
            history.earn(cost);
        })
    });
    assert_same(&returned, &unpaid, 0..CLUBS);
}

fn confirming_after_a_departure_gains_nothing(history: &mut History, leaver: usize, cents: u128) {
    history.imagine(|history| {
        history.record(leaver, cents as i128, None);
        let charge = cents % (history.spendable() + 1);
        if charge > 0 {
            history.record(leaver, -(charge as i128), None);
        }
        history.pass_payment(history.spendable() / 2);
        let prompt = history.outcome(|history| {
            history.end_payment(false);
            history.catch_up();
            history.leave(leaver);
        });
        let late = history.outcome(|history| {
            history.leave(leaver);
            history.end_payment(false);
            history.spend(history.spendable());
        });
        assert_same(&prompt, &late, [leaver]);
    });
}

fn leaving_first_takes_no_more_cash(history: &mut History, closed: &Model, leaver: usize) {
    let first = history.outcome(|history| history.leave(leaver));
    let cash = |end: &Model| end.bank[leaver] - end.from_debtors[leaver];
    assert!(history.venture.accounts().keeps_reserves || cash(&first) <= cash(closed) + ROUNDING);
}

fn removing_a_partner_before_closing_gains_nothing(
    history: &mut History,
    closed: &Model,
    club: usize,
) {
    assert_same(
        &history.outcome(|history| history.remove(club)),
        closed,
        0..CLUBS,
    );
}

/// The holder records a charge for everything, removes its only partner, and spends all that it can.
fn removing_a_silent_partner_takes_nothing(history: &mut History, silent: usize) {
    let holder = history.model.holder;
    for club in history.partners() {
        if club != holder && club != silent {
            history.leave(club);
        }
    }
    let closed = history.outcome(|_| {});
    let removed = history.outcome(|history| {
        let everything = history.spendable() as i128;
        if everything > 0 {
            history.record(holder, -everything, None);
        }
        history.remove(silent);
        history.spend(history.spendable());
        history.wait(30);
        history.earn(1_000);
    });
    assert_same(&removed, &closed, [silent]);
}

fn check_properties(history: &mut History, roll: usize, cents: u128) {
    it_finishes_although_nobody_confirms(history, roll);
    a_newcomer_shares_nothing_earlier(history, cents);
    history.catch_up();
    let closed = &history.outcome(|_| {});
    let mut partners = history.partners();
    let club = pick(&partners, roll).unwrap();
    partners.retain(|club| *club != history.model.holder);
    let not_holder = pick(&partners, roll).unwrap();
    nobody_loses_more_than_it_approved(closed);
    a_top_up_stays_the_payers(history, closed, cents);
    paying_late_gains_nothing(history, closed);
    topping_up_before_income_gains_nothing(history, club);
    a_returned_payment_changes_nothing(history, club);
    confirming_after_a_departure_gains_nothing(history, club, cents);
    leaving_first_takes_no_more_cash(history, closed, not_holder);
    removing_a_partner_before_closing_gains_nothing(history, closed, club);
    removing_a_silent_partner_takes_nothing(history, not_holder);
}

#[test]
fn the_books_equal_the_banks_and_nobody_gains_by_timing() {
    let plays = PLAYS.or_first(4).or_as_chosen();
    let sizes = select(vec![
        vec![0_u128],
        vec![30_000],
        vec![0, 100, 20_000, 40_000],
        vec![20_000, 33_333, 40_000],
    ]);
    let shares = sizes.prop_flat_map(|sizes| vec(select(sizes), 2..=4));
    let steps = vec((step(), 0..60_usize, 1..90_000_u128), 0..70);
    let story = (shares, any::<bool>(), steps, 0..60_usize, 1..90_000_u128);
    let tale = plays.play(&story, |(shares, starts_later, steps, roll, cents)| {
        let mut history = History::new(&shares, starts_later);
        let mut top_ups = Vec::new();
        for step in steps {
            if take(&mut history, &mut top_ups, step).is_some() {
                history.check_banks();
            }
        }
        check_properties(&mut history, roll, cents);
        history.tale
    });
    let steps =
        "Income Charge Payment Share Approve TopUp Bounce Join Leave Remove Confirm Discard";
    let events = [
        "rescind",
        "share_cancelled",
        "share_overpaid",
        "debt_assigned",
        "handover_accepted",
    ];
    for case in steps.split(' ').chain(events).chain(PLAYED_IN_HISTORIES) {
        assert!(
            plays != PLAYS || tale.contains_key(case),
            "no history reached {case}"
        );
    }
}
