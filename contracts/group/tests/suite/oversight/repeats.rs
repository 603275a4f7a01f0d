//! A veto holds for one window, against anything that repeats one of its actions.

use cosmwasm_std::coin;
use folkmoot_group::action::Ground;
use folkmoot_group::books::Entry;
use folkmoot_group::msg::{ExecuteMsg, Hindrance};
use folkmoot_rules::Status;
use test_support::dice::Dice;
use test_support::effort;

use super::*;
use crate::governance::preflight::opens;

const EUR: &str = "books~EUR";

/// What a proposal pays, and whether that repeats the payment that the tests veto.
type Variant = (Vec<Action>, bool);

impl Partners {
    fn with_books() -> Self {
        let partners = Self::new();
        let entry = Entry {
            amount: coin(10_000_000, EUR),
            reference: "A grant".into(),
            reversal: false,
        };
        let [first, second, ..] = partners.everybody()[..] else {
            panic!("two members");
        };
        first
            .sends(&partners.tlc, &ExecuteMsg::RecordEntry(entry.clone()))
            .ok();
        second
            .sends(&partners.tlc, &ExecuteMsg::ConfirmEntry(entry))
            .ok();
        partners
    }

    fn pays_from_books(&self, payee: &str, cents: u128) -> Action {
        Action::Spend {
            to: self.world.account(payee).into(),
            amount: vec![coin(cents, EUR)],
            cycle: None,
        }
    }

    fn under_review(&self, title: &str, actions: Vec<Action>) -> Proposal {
        let proposal = self.tlc.passes(&self.everybody(), title, actions);
        proposal.refer().ok();
        proposal
    }

    fn opens_veto(&self, decision: &Proposal) -> Proposal {
        let veto = self.holders[0].vetoes(&self.shg, decision, Ground::BreachOfAgreement);
        self.agree(&veto, 3);
        veto
    }

    fn hot_tub(&self) -> Proposal {
        self.under_review(
            "A hot tub",
            vec![self.pays_from_books("Timber Yard", 2_500)],
        )
    }

    fn variants(&self) -> Vec<Variant> {
        let pay = |payee, cents| self.pays_from_books(payee, cents);
        let coins = actions::spend(&self.world.account("Timber Yard"), 10_001);
        vec![
            (vec![pay("Timber Yard", 2_500)], true),
            (vec![pay("Timber Yard", 7)], true),
            (vec![coins], true),
            (vec![pay("another salt", 2_250)], true),
            (vec![pay("another salt", 2_750)], true),
            (vec![pay("one half", 1_200), pay("the other", 1_250)], true),
            (
                vec![pay("the landlord", 9_000), pay("another salt", 2_500)],
                true,
            ),
            (vec![pay("another salt", 2_249)], false),
            (vec![pay("another salt", 2_751)], false),
        ]
    }
}

#[test]
fn a_repeat_is_announced_and_does_not_go_ahead_on_silence() {
    for index in 0..Partners::with_books().variants().len() {
        let partners = Partners::with_books();
        let (actions, is_repeat) = partners.variants().remove(index);
        partners.opens_veto(&partners.hot_tub()).executes();
        let warnings = opens(&partners.cell[0], &partners.tlc, actions.clone());
        let again = partners.under_review("A water feature", actions);
        partners.world.advance(FORTNIGHT);
        if is_repeat {
            assert_eq!(again.status(), Status::Lapsed, "variant {index}");
            assert_eq!(warnings[0].what, Hindrance::Vetoed);
        } else {
            assert_eq!(again.status(), Status::Passed, "variant {index}");
            assert!(warnings.is_empty());
        }
    }
}

#[test]
fn a_repeat_goes_ahead_with_a_yes_even_if_it_is_referred_late() {
    let partners = Partners::new();
    partners
        .opens_veto(&partners.noticed_budget(20_000))
        .executes();
    let again = partners.budget(20_000);
    partners.world.advance(Seconds::days(20));
    again.refer().ok();
    let mirror = partners.shg.ratification_of(&again);
    mirror.is_voted(&partners.holders, []);
    mirror.roll_up().ok();
    again.executes();
    assert_eq!(partners.paid(), 20_000);
}

#[test]
fn silence_approves_the_same_payment_after_one_window() {
    let partners = Partners::new();
    partners
        .opens_veto(&partners.noticed_budget(20_000))
        .executes();
    partners.world.advance(FORTNIGHT);
    let again = partners.noticed_budget(20_000);
    partners.world.advance(FORTNIGHT);
    again.executes();
}

#[test]
fn a_copy_under_review_waits_for_the_veto_and_is_stopped_with_it() {
    let partners = Partners::with_books();
    let original = partners.hot_tub();
    let copy = partners.under_review(
        "A pond",
        vec![partners.pays_from_books("another salt", 2_400)],
    );
    let rent = partners.under_review("Rent", vec![partners.pays_from_books("the landlord", 900)]);
    partners.world.advance(Seconds::days(13));
    let veto = partners.opens_veto(&original);
    let second_veto = partners.opens_veto(&copy);
    partners.world.advance(Seconds::days(2));
    rent.executes();
    veto.executes();
    assert_eq!(copy.status(), Status::Vetoed);
    assert!(!partners.shg.notice_of(&copy).runs);
    second_veto.executes();
    assert_eq!(second_veto.status(), Status::Executed);
}

#[test]
fn a_copy_goes_ahead_after_a_failed_veto() {
    let partners = Partners::new();
    let original = partners.noticed_budget(20_000);
    let copy = partners.noticed_budget(15_000);
    partners.world.advance(Seconds::days(13));
    let veto = partners.holders[0].vetoes(&partners.shg, &original, Ground::CaptureOrMalice);
    partners.world.advance(VETO);
    copy.execution().refused("is under review");
    veto.report_veto().ok();
    original.executes();
    partners.world.advance(WEEK);
    copy.executes();
}

#[test]
fn a_reworded_document_needs_a_yes_and_another_kind_does_not() {
    let optimistic =
        |shg: &Group| bare_charter().then("state", refer(shg, ReviewMode::Optimistic, FORTNIGHT));
    let partners = Partners::with(optimistic, &shg_charter());
    let adopt = |kind, title| partners.under_review(title, vec![actions::adopt(kind, title)]);
    partners
        .opens_veto(&adopt(DocumentKind::CellState, "Our cell"))
        .executes();
    let reworded = adopt(DocumentKind::CellState, "Our fine cell");
    let other = adopt(DocumentKind::Other("Rota".into()), "The rota");
    partners.world.advance(FORTNIGHT);
    assert_eq!(reworded.status(), Status::Lapsed);
    assert_eq!(other.status(), Status::Passed);
}

/// The team passes repeats before, during and after the veto, refers them whenever it likes, and tries to execute them
/// every day. The funders veto the original, and do nothing else.
#[test]
fn no_timing_gets_a_repeat_past_a_veto() {
    for seed in 0..effort::cases(3, 60) {
        let dice = Dice::new(seed);
        let partners = Partners::with_books();
        let original = partners.hot_tub();
        let veto_opens = dice.below(13);
        let veto_passes = veto_opens + dice.below(5);
        let mut veto = None;
        let mut repeats: Vec<Proposal> = Vec::new();
        for day in 0..60 {
            if day < veto_passes + 13 && dice.below(4) == 0 {
                let mut variants = partners.variants();
                variants.retain(|(_, is_repeat)| *is_repeat);
                let (actions, _) = dice.pick(&variants);
                repeats.push(partners.tlc.passes(&partners.everybody(), "Again", actions));
            }
            if day == veto_opens {
                veto = Some(partners.opens_veto(&original));
            }
            if let Some(veto) = veto.as_ref().filter(|_| day == veto_passes) {
                veto.executes();
            }
            for repeat in &repeats {
                if dice.below(3) == 0 {
                    drop(repeat.refer());
                }
                assert_ne!(repeat.status(), Status::Passed, "seed {seed}, day {day}");
            }
            partners.world.advance(Seconds::days(1));
        }
    }
}
