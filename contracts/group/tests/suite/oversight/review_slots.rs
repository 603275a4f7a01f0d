//! A full list of notices never permanently stops a house from being asked, and an ended notice frees its slot
//! immediately.

use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{HouseWord, Status};

use super::*;

const FULL: usize = 5;

impl Partners {
    /// Opens as many notices as a link allows.
    fn filled(&self) -> Vec<Proposal> {
        (0..FULL).map(|_| self.noticed_budget(20_000)).collect()
    }

    /// Asserts that the house refuses one more notice.
    fn is_full(&self, proposal: &Proposal) {
        proposal.refer().ok();
        assert_eq!(self.shg.notice(proposal), None);
    }
}

#[test]
fn a_ratification_is_accepted_when_all_review_slots_are_taken() {
    let partners = Partners::new();
    partners.filled();
    let rules = actions::amend(2, bare_charter().spec());
    let weaker = partners
        .tlc
        .passes(&partners.everybody(), "Other rules", vec![rules]);
    for proposal in [weaker, partners.cell_state("Our cell")] {
        proposal.refer().ok();
        let mirror = partners.shg.ratification_of(&proposal);
        mirror.is_voted(&partners.holders, []);
        mirror.roll_up().ok();
        proposal.executes();
        assert_eq!(proposal.status(), Status::Executed);
    }
}

#[test]
fn ratifications_take_no_optimistic_review_slots() {
    let partners = Partners::new();
    for number in 0..=FULL {
        let state = partners.cell_state(&format!("Our cell {number}"));
        state.refer().ok();
        assert!(partners.shg.notice_of(&state).runs);
    }
    partners.filled();
}

/// A ratification that became a notice because the house is asleep waits for a slot like any other notice.
#[test]
fn a_ratification_that_became_optimistic_waits_for_a_free_slot() {
    let partners = Partners::new();
    let Partners { world, shg, .. } = &partners;
    for _ in 0..2 {
        let state = partners.cell_state("Our cell");
        state.refer().ok();
        let mirror = shg.ratification_of(&state);
        world.advance_to(mirror.deadline());
        mirror.roll_up().ok();
        assert_eq!(state.review().word, Some(HouseWord::Silent));
        world.advance(Seconds::days(8));
    }
    let open = partners.filled();
    let third = partners.cell_state("Our cell");
    partners.is_full(&third);
    world.advance_to(shg.notice_of(&open[FULL - 1]).ends.at);
    third.refer().ok();
    assert_eq!(shg.notice_of(&third).mode, ReviewMode::Optimistic);
}

#[test]
fn a_rescinded_decision_frees_its_review_slot_at_once() {
    let partners = Partners::new();
    let Partners { shg, tlc, .. } = &partners;
    let open = partners.filled();
    let next = partners.budget(20_000);
    partners.is_full(&next);
    let rescind = vec![Action::Rescind {
        proposal: open[2].id,
    }];
    tlc.decides(&partners.everybody(), "Not that one", rescind);
    assert!(!shg.notice_of(&open[2]).runs);
    next.refer().ok();
    assert!(shg.notice_of(&next).runs);
    // An unreachable house can't prevent a rescission.
    let rescind = vec![Action::Rescind {
        proposal: open[3].id,
    }];
    let passed = tlc.passes(&partners.everybody(), "Nor that one", rescind);
    shg.out_of_reach(|| passed.executes());
    assert_eq!(open[3].status(), Status::Rescinded);
    // Anybody can notify the house again.
    assert!(shg.notice_of(&open[3]).runs);
    shg.out_of_reach(|| open[3].refer().ok());
    assert!(shg.notice_of(&open[3]).runs);
    open[3].refer().ok();
    assert!(!shg.notice_of(&open[3]).runs);
    partners.noticed_budget(30_000);
    // Nobody else can drop a notice.
    let drop = ExecuteMsg::DropNotice {
        proposal: open[0].id,
    };
    partners.cell[0]
        .sends(shg, &drop)
        .refused("there is no link with");
}
