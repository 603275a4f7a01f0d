//! A group can't escape its houses: a change to the rules or the code goes through every one of them.

use folkmoot_group::charter::{CharterSpec, LaterStage, Procedure, Stage};
use folkmoot_rules::Status;

use super::*;

impl Partners {
    /// Passes a charter amendment or an upgrade in the cell.
    fn agrees_on(&self, action: Action) -> Proposal {
        self.tlc
            .passes(&self.everybody(), "Other rules", vec![action])
    }

    /// Builds an amendment that applies `change` to the current charter.
    fn changed(&self, change: impl FnOnce(&mut CharterSpec)) -> Action {
        let mut next = self.tlc.charter().charter;
        change(&mut next);
        actions::amend(self.tlc.charter().version, next)
    }
}

/// Returns the mode and window of each of a proposal's reviews.
fn guards(proposal: &Proposal) -> Vec<(ReviewMode, Seconds)> {
    let stages = proposal.view().stages;
    let refers = stages.into_iter().filter_map(|stage| match stage.stage {
        LaterStage::Refer(refer) => Some((refer.mode, refer.window)),
        LaterStage::Delay { .. } => None,
    });
    refers.collect()
}

fn refer_of(procedure: &mut Procedure) -> &mut folkmoot_group::charter::Refer {
    let found = procedure.stages.iter_mut().find_map(|stage| match stage {
        Stage::Refer(refer) => Some(refer),
        _ => None,
    });
    found.unwrap()
}

/// Any change that removes, shortens or bypasses a review needs the house's approval.
#[test]
fn a_charter_change_that_weakens_oversight_needs_ratification() {
    let partners = Partners::new();
    let weaker: Vec<(&str, Action)> = vec![
        (
            "removed",
            partners.changed(|charter| {
                charter.procedures[0].stages.pop();
            }),
        ),
        (
            "shorter",
            partners.changed(|charter| {
                refer_of(&mut charter.procedures[0]).window = WEEK;
            }),
        ),
        (
            "no yes needed",
            partners.changed(|charter| {
                refer_of(&mut charter.procedures[1]).mode = ReviewMode::Optimistic;
            }),
        ),
        (
            "gone round",
            partners.changed(|charter| {
                let mut quick = charter.procedures[0].clone();
                quick.name = "quick".into();
                quick.stages.pop();
                charter.procedures.insert(0, quick);
            }),
        ),
        (
            "never reached",
            partners.changed(|charter| {
                charter.procedures[0].covers = Covers::SpendsAbove(money(1_000_000));
            }),
        ),
        (
            "other order",
            partners.changed(|charter| charter.procedures.swap(0, 1)),
        ),
        (
            "other deciders",
            partners.changed(|charter| {
                charter.procedures[0].electorate =
                    folkmoot_group::charter::ElectorateKind::GroupSeats;
            }),
        ),
    ];
    let weaker = weaker.into_iter().chain([
        (
            "no time to deliver a veto",
            partners.changed(|charter| charter.relay_buffer = Seconds(1)),
        ),
        (
            "an end that pays everything out",
            partners.changed(|charter| {
                charter.sunset = Some(partners.world.now() + Seconds::days(300).0);
                charter.heir = Some(partners.builder.to_string());
            }),
        ),
    ]);
    for (how, action) in weaker {
        let proposal = partners.agrees_on(action);
        assert_eq!(
            guards(&proposal),
            [(ReviewMode::Ratify, FORTNIGHT)],
            "{how}"
        );
        proposal.execution().refused("is under review by a house");
        proposal.refer().ok();
        let mirror = partners.shg.ratification_of(&proposal);
        mirror.is_voted([], &partners.holders);
        mirror.roll_up().ok();
        assert_eq!(proposal.status(), Status::Lapsed, "{how}");
        proposal.execution().refused("is lapsed");
    }
    assert_eq!(partners.tlc.charter().version, 2);
}

#[test]
fn an_overseer_can_ratify_the_end_of_its_oversight() {
    let partners = Partners::new();
    let action = partners.changed(|charter| *charter = bare_charter().spec());
    let proposal = partners.agrees_on(action);
    proposal.refer().ok();
    let mirror = partners.shg.ratification_of(&proposal);
    mirror.is_voted(&partners.holders, []);
    mirror.roll_up().ok();
    proposal.executes();
    assert_eq!(partners.tlc.charter().charter, bare_charter().spec());
}

/// New code could do anything.
#[test]
fn an_upgrade_needs_ratification() {
    let partners = Partners::new();
    let code = partners.world.store_group_code(b"other code");
    let upgrade = partners.agrees_on(Action::Upgrade { code_id: code });
    assert_eq!(guards(&upgrade), [(ReviewMode::Ratify, FORTNIGHT)]);
    upgrade.execution().refused("is under review by a house");
    partners.world.advance(Seconds::days(1));
    assert_eq!(upgrade.status(), Status::Lapsed);
}

/// An amendment that keeps every review is still reviewed, under the strongest stage that the charter gives the house.
#[test]
fn other_charter_changes_are_reviewed_under_the_strongest_stage() {
    let optimistic =
        |shg: &Group| bare_charter().then("budget", refer(shg, ReviewMode::Optimistic, FORTNIGHT));
    let partners = Partners::with(optimistic, &shg_charter());
    let action = partners.changed(|charter| {
        charter.key_notice = Seconds::days(1);
        refer_of(&mut charter.procedures[0]).window = Seconds::days(21);
    });
    let proposal = partners.agrees_on(action);
    assert_eq!(guards(&proposal), [(ReviewMode::Optimistic, FORTNIGHT)]);
    proposal.refer().ok();
    partners
        .world
        .advance_to(partners.shg.notice_of(&proposal).ends.at);
    proposal.executes();
    assert_eq!(partners.tlc.charter().version, 3);
    // A proposal that doesn't change the rules isn't reviewed.
    partners.cell_decides(vec![actions::spend(&partners.builder, 10)]);
    // For a weaker charter, the house gets its response time plus the relay buffer.
    let weak = partners.changed(|charter| *charter = bare_charter().spec());
    let proposal = partners.agrees_on(weak);
    assert_eq!(guards(&proposal), [(ReviewMode::Ratify, Seconds::days(21))]);
}

/// A proposal's stages are fixed when it opens.
#[test]
fn a_later_charter_does_not_change_an_open_proposals_reviews() {
    let partners = Partners::new();
    let weak = partners.changed(|charter| *charter = bare_charter().spec());
    let budget = partners.noticed_budget(20_000);
    let first = partners.agrees_on(weak.clone());
    first.refer().ok();
    let second = partners.agrees_on(weak);
    let mirror = partners.shg.ratification_of(&first);
    mirror.is_voted(&partners.holders, []);
    mirror.roll_up().ok();
    first.executes();
    assert_eq!(partners.tlc.charter().charter, bare_charter().spec());
    // Both proposals opened under the charter that names the house.
    assert!(matches!(budget.status(), Status::Referred { .. }));
    assert!(matches!(second.status(), Status::Referred { .. }));
    budget.execution().refused("is under review by a house");
}

/// A weaker review can't be smuggled in next to another action.
#[test]
fn a_proposal_that_also_weakens_oversight_needs_ratification_as_a_whole() {
    let partners = Partners::new();
    let weak = partners.changed(|charter| *charter = bare_charter().spec());
    let seats = actions::admit(partners.world.cosmos("Ann").seat());
    let proposal = partners
        .tlc
        .passes(&partners.everybody(), "Ann and rules", vec![seats, weak]);
    assert_eq!(guards(&proposal), [(ReviewMode::Ratify, FORTNIGHT)]);
}
