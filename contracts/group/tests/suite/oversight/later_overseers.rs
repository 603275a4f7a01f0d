//! A guard also applies to proposals that opened before it was added. No order of opening, amending, passing and
//! executing bypasses the house.

use folkmoot_group::charter::{CharterSpec, LaterStage, Round, Stage};
use folkmoot_rules::{Choice, Fallback, Resolving, Status};

use super::*;
use crate::world::houses::end_review;
use crate::world::spec;

const REFUSED: &str = "open it again";

/// A consent charter for the cell, so that a blocked proposal can be amended.
fn by_consent() -> CharterBuilder {
    let consent = Round {
        resolving: Some(Resolving {
            period: Seconds::days(5),
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus(), Seconds::days(3))
    };
    bare_charter().decides_in(consent)
}

/// Returns the mode and window of each of a proposal's reviews.
fn reviews(proposal: &Proposal) -> Vec<(ReviewMode, Seconds)> {
    let stages = proposal.view().stages;
    let refers = stages.into_iter().filter_map(|stage| match stage.stage {
        LaterStage::Refer(refer) => Some((refer.mode, refer.window)),
        LaterStage::Delay { .. } => None,
    });
    refers.collect()
}

/// A cell with a linked house that its charter doesn't name yet.
struct Before {
    partners: Partners,
    bare: CharterSpec,
}

impl Before {
    fn new(bare: &CharterBuilder) -> Self {
        let partners = Partners::founded(&shg_charter());
        partners.link();
        let before = Self {
            partners,
            bare: bare.spec(),
        };
        before.puts_in_force(before.bare.clone());
        before
    }

    fn version(&self) -> u32 {
        self.partners.tlc.charter().version
    }

    fn amendment(&self, next: CharterSpec) -> Action {
        actions::amend(self.version(), next)
    }

    fn puts_in_force(&self, next: CharterSpec) {
        let amend = self.amendment(next.clone());
        self.partners.cell_decides(vec![amend]);
        assert_eq!(self.partners.tlc.charter().charter, next);
    }

    fn with(&self, mode: ReviewMode, window: Seconds) -> CharterSpec {
        let stage = refer(&self.partners.shg, mode, window);
        let mut next = self.bare.clone();
        let procedures = next.procedures.iter_mut();
        let budget = procedures.into_iter().find(|one| one.name == "budget");
        budget.unwrap().stages.push(stage);
        next
    }

    /// Passes an action in the cell without executing it.
    fn passes(&self, action: Action) -> Proposal {
        let everybody = self.partners.everybody();
        self.partners.tlc.passes(&everybody, "Before", vec![action])
    }

    /// Asserts that a passed proposal fails to execute because a house hasn't reviewed it.
    fn does_nothing(&self, proposal: &Proposal) {
        let before = self.partners.tlc.charter();
        proposal.executes();
        assert_eq!(proposal.status(), Status::ExecutionFailed);
        let told = self.partners.world.meter().refusals();
        assert!(told.iter().any(|told| told.contains(REFUSED)), "{told:?}");
        assert_eq!(self.partners.tlc.charter(), before);
    }

    fn is_voted(&self, proposal: &Proposal) {
        for person in &self.partners.cell {
            person.votes(proposal, Choice::Yes);
        }
    }

    /// Blocks the first member's proposal, amends it to these actions, and has everybody agree.
    fn amended(&self, proposal: &Proposal, actions: Vec<Action>) {
        let [first, second, ..] = self.partners.cell.as_slice() else {
            panic!("a cell of seven");
        };
        second.blocks(proposal, "as agreed between us");
        for person in self
            .partners
            .cell
            .iter()
            .filter(|one| one.name != second.name)
        {
            person.votes(proposal, Choice::Yes);
        }
        proposal.moves_on().ok();
        first.amends(proposal, spec("Anew", actions)).ok();
        self.is_voted(proposal);
        if proposal.status() == Status::Open {
            self.partners.world.advance_to(proposal.deadline());
        }
    }

    fn ratifies(&self, proposal: &Proposal) {
        proposal.refer().ok();
        let mirror = self.partners.shg.ratification_of(proposal);
        mirror.is_voted(&self.partners.holders, []);
        mirror.roll_up().ok();
    }
}

#[test]
fn an_amendment_must_name_the_current_charter_version() {
    let before = Before::new(&bare_charter());
    let first = &before.partners.cell[0];
    for version in [before.version() + 1, before.version() - 1] {
        let amend = actions::amend(version, before.bare.clone());
        first
            .tries_to_propose(&before.partners.tlc, spec("Tidy up", vec![amend]))
            .refused("written on charter version");
    }
}

#[test]
fn an_upgrade_that_passed_before_oversight_began_must_be_proposed_again() {
    let before = Before::new(&bare_charter());
    let code = before.partners.world.store_group_code(b"other code");
    let upgrade = before.passes(Action::Upgrade { code_id: code });
    assert_eq!(upgrade.status(), Status::Passed);
    before.puts_in_force(before.with(ReviewMode::Optimistic, FORTNIGHT));
    before.does_nothing(&upgrade);
    // Retrying doesn't help.
    before.does_nothing(&upgrade);
    let anew = before.passes(Action::Upgrade { code_id: code });
    before.ratifies(&anew);
    anew.executes();
    assert_eq!(anew.status(), Status::Executed);
}

/// A guard is stronger if it has a longer window or waits for more blocks.
#[test]
fn an_upgrade_reviewed_under_weaker_oversight_cannot_be_executed() {
    for (window, min_height_delta) in [(Seconds::days(21), 0), (FORTNIGHT, 5)] {
        let before = Before::new(&bare_charter());
        before.puts_in_force(before.with(ReviewMode::Ratify, FORTNIGHT));
        let code = before.partners.world.store_group_code(b"other code");
        let upgrade = before.passes(Action::Upgrade { code_id: code });
        assert_eq!(reviews(&upgrade), [(ReviewMode::Ratify, FORTNIGHT)]);
        let mut next = before.with(ReviewMode::Ratify, window);
        let stages = next.procedures.iter_mut().flat_map(|one| &mut one.stages);
        for stage in stages {
            if let Stage::Refer(refer) = stage {
                refer.min_height_delta = min_height_delta;
            }
        }
        let strengthen = before.passes(before.amendment(next));
        before.ratifies(&strengthen);
        strengthen.executes();
        assert_eq!(strengthen.status(), Status::Executed);
        before.ratifies(&upgrade);
        before.does_nothing(&upgrade);
    }
}

/// A house that was released and then reappointed guards proposals that passed in between.
#[test]
fn a_reappointed_overseer_blocks_changes_that_passed_in_between() {
    let before = Before::new(&bare_charter());
    let Partners { shg, tlc, .. } = &before.partners;
    before.puts_in_force(before.with(ReviewMode::Ratify, FORTNIGHT));
    let code = before.partners.world.store_group_code(b"other code");
    let under_the_guard = before.passes(Action::Upgrade { code_id: code });
    let all = before.partners.stakeholders();
    shg.decides(&all, "No more", vec![end_review(tlc)]);
    under_the_guard.refer().ok();
    assert_eq!(under_the_guard.status(), Status::Passed);
    let in_between = before.passes(Action::Upgrade { code_id: code });
    assert_eq!(reviews(&in_between), []);
    before.partners.link();
    before.does_nothing(&under_the_guard);
    before.does_nothing(&in_between);
}

/// The proposal opened as a harmless text. Its new version must pass the guard that was added meanwhile.
#[test]
fn an_amended_proposal_is_reviewed_by_the_overseers_of_both_charters() {
    for upgrades in [false, true] {
        let before = Before::new(&by_consent());
        let Partners { tlc, cell, .. } = &before.partners;
        let harmless = cell[0].proposes(tlc, "We like barbecues", vec![]);
        before.puts_in_force(before.with(ReviewMode::Optimistic, FORTNIGHT));
        let version = before.version();
        let action = if upgrades {
            Action::Upgrade {
                code_id: before.partners.world.store_group_code(b"other code"),
            }
        } else {
            before.amendment(before.bare.clone())
        };
        before.amended(&harmless, vec![action]);
        assert_eq!(reviews(&harmless), [(ReviewMode::Ratify, FORTNIGHT)]);
        harmless.execution().refused("is under review by a house");
        harmless.refer().ok();
        let mirror = before.partners.shg.ratification_of(&harmless);
        mirror.is_voted([], &before.partners.holders);
        mirror.roll_up().ok();
        assert_eq!(harmless.status(), Status::Lapsed);
        assert_eq!(tlc.charter().version, version);
    }
}

/// A budget introduced by an amendment can't bypass the house either.
#[test]
fn an_amended_proposal_is_reviewed_according_to_its_new_actions() {
    // Use one procedure for everything, so that a text can be amended into a budget.
    let before = Before::new(&by_consent().with(|charter| {
        charter
            .procedures
            .retain(|one| !["budget", "state"].contains(&one.name.as_str()));
    }));
    let Partners { shg, tlc, cell, .. } = &before.partners;
    let harmless = cell[0].proposes(tlc, "We like barbecues", vec![]);
    let mut next = before.bare.clone();
    let mut budget = bare_charter().spec().procedures.remove(0);
    budget
        .stages
        .push(refer(shg, ReviewMode::Optimistic, FORTNIGHT));
    next.procedures.insert(0, budget);
    before.puts_in_force(next);
    let spend = |amount| vec![actions::spend(&before.partners.builder, amount)];
    before.amended(&harmless, spend(20_000));
    assert_eq!(reviews(&harmless), [(ReviewMode::Optimistic, FORTNIGHT)]);
    harmless.execution().refused("is under review by a house");
}

/// A house added later must review the change too, whatever the first house said.
#[test]
fn a_change_that_one_overseer_ratified_cannot_bypass_a_later_overseer() {
    let before = Before::new(&bare_charter());
    let Partners { world, tlc, .. } = &before.partners;
    let elders = world.crowd("elder", 3);
    let all: Vec<&Person> = elders.iter().collect();
    let second = world.group("Elders").people(&elders).found();
    before.puts_in_force(before.with(ReviewMode::Ratify, FORTNIGHT));
    let code = world.store_group_code(b"other code");
    let upgrade = before.passes(Action::Upgrade { code_id: code });
    before
        .partners
        .cell_decides(vec![appoint_house(&second, WEEK)]);
    second.decides(&all, "Look at it", vec![become_house(tlc, WEEK)]);
    let mut both = before.with(ReviewMode::Ratify, FORTNIGHT);
    both.procedures[1]
        .stages
        .push(refer(&second, ReviewMode::Optimistic, WEEK));
    let amend = before.passes(before.amendment(both));
    before.ratifies(&amend);
    amend.executes();
    assert_eq!(amend.status(), Status::Executed);
    before.ratifies(&upgrade);
    assert_eq!(upgrade.status(), Status::Passed);
    before.does_nothing(&upgrade);
    // Once the second house has ended its link, the first one's approval is enough.
    second.decides(&all, "No more", vec![end_review(tlc)]);
    upgrade.executes();
    assert_eq!(upgrade.status(), Status::Executed);
}
