//! Delegated votes count towards the quorum and the threshold, but can be overridden until the deadline.

use folkmoot_group::charter::{Delegating, Round};
use folkmoot_group::msg::{ObjectionState, Resolution};
use folkmoot_rules::{
    Choice, Fallback, Outcome, Phase, Resolving, Rule, SeatId, Seconds, Silence, Status,
};

use super::{DAY, Five, in_votes};
use crate::world::CharterBuilder;

/// An early decision requires that no ballot can change the outcome, and a delegator can still vote.
#[test]
fn delegated_votes_do_not_decide_a_proposal_early() {
    let five = Five::delegating();
    let (group, ann) = (&five.group, &five.ann);
    for one in [&five.cleo, &five.dan, &five.eve] {
        one.delegates(group, ann);
    }
    let proposal = ann.proposes(group, "Bread", vec![]);
    ann.votes(&proposal, Choice::Yes);
    assert_eq!(proposal.weights(), [4, 0, 0, 0]);
    assert_eq!(proposal.view().outcome, Outcome::Undecided);
    proposal.moves_on().refused("is undecided");
    five.cleo.votes(&proposal, Choice::Yes);
    assert_eq!(proposal.view().outcome, Outcome::Undecided);
    five.dan.votes(&proposal, Choice::Yes);
    // Three of five have now voted themselves, which is final.
    assert_eq!(proposal.view().outcome, Outcome::Passed);
    proposal.moves_on().ok();
    // At the deadline, a delegated vote counts like any other.
    let other = ann.proposes(group, "Butter", vec![]);
    ann.votes(&other, Choice::Yes);
    five.world.advance_to(other.deadline());
    assert_eq!(other.status(), Status::Passed);
    assert_eq!(other.receipt().tally.carried.seats.yes, 3);
}

/// A delegator counts as a seat, both in the quorum and in a head count.
#[test]
fn delegated_votes_count_towards_the_quorum() {
    let rules = in_votes().decides(Rule::double_majority(), Seconds::days(3));
    let five = Five::with(&rules);
    let (group, ann) = (&five.group, &five.ann);
    let alone = ann.proposes(group, "Alone", vec![]);
    ann.votes(&alone, Choice::Yes);
    five.dan.delegates(group, ann);
    five.eve.delegates(group, ann);
    let together = ann.proposes(group, "Together", vec![]);
    ann.votes(&together, Choice::Yes);
    five.world.advance_to(together.deadline());
    assert_eq!(alone.view().outcome, Outcome::NoQuorum);
    assert_eq!(together.view().outcome, Outcome::Passed);
}

fn by_consent(rule: Rule, delegation: Delegating) -> CharterBuilder {
    let fallback = Fallback::Rule {
        rule: Rule::majority(),
        period: Seconds::days(2),
    };
    let round = Round {
        resolving: Some(Resolving {
            period: Seconds::days(2),
            fallback,
        }),
        ..Round::new(rule, Seconds::days(3))
    };
    in_votes().decides_in(round).delegation(delegation)
}

/// Delegation doesn't apply in the consent round, but does in the fallback vote.
#[test]
fn delegation_applies_in_the_fallback_but_not_in_the_consent_round() {
    let five = Five::with(&by_consent(Rule::consensus(), Delegating::InVotes));
    let (group, ann) = (&five.group, &five.ann);
    five.eve.delegates(group, ann);
    let proposal = ann.proposes(group, "Bread", vec![]);
    ann.votes(&proposal, Choice::Yes);
    assert_eq!(proposal.weights(), [1, 0, 0, 0]);
    five.cleo.votes(&proposal, Choice::Yes);
    five.dan.blocks(&proposal, "no flour");
    five.eve.votes(&proposal, Choice::StandAside);
    five.world.advance_to(proposal.deadline());
    five.world.advance(Seconds::days(2));
    assert_eq!(proposal.view().consent.unwrap().phase, Phase::Fallback);
    ann.votes(&proposal, Choice::Yes);
    assert_eq!(proposal.weights(), [2, 0, 0, 0]);
    // Eve's next revision skips one, just as it would without Ann's vote.
    assert_eq!(proposal.ballot_of(5).unwrap().revision, 2);
    five.eve.votes(&proposal, Choice::No);
    assert_eq!(proposal.weights(), [1, 1, 0, 0]);
    assert_eq!(proposal.ballot_of(5).unwrap().revision, 3);
}

/// If the charter allows delegation everywhere, delegates also consent and block for their delegators.
#[test]
fn delegation_applies_in_consent_rounds_if_the_charter_allows_it_everywhere() {
    let mut rule = Rule::consensus();
    if let Rule::Consent(consent) = &mut rule {
        consent.silence = Silence::AllMustAnswer;
    }
    let five = Five::with(&by_consent(rule, Delegating::Everywhere));
    let (group, ann, ben) = (&five.group, &five.ann, &five.ben);
    five.cleo.delegates(group, ann);
    five.dan.delegates(group, ben);
    five.eve.delegates(group, ben);
    let proposal = ann.proposes(group, "Bread", vec![]);
    ann.votes(&proposal, Choice::Yes);
    ben.blocks(&proposal, "no flour");
    let seats = proposal.view().tally.seats;
    assert_eq!((seats.yes, seats.block), (2, 3));
    // Everybody has answered, but delegators can still vote themselves.
    proposal.moves_on().refused("is undecided");
    five.dan.votes(&proposal, Choice::Yes);
    assert_eq!(proposal.view().tally.seats.block, 2);
    five.world.advance_to(proposal.deadline());
    assert!(matches!(proposal.status(), Status::Resolving { .. }));
    assert_eq!(
        proposal.objections(),
        [(SeatId(2), 1, ObjectionState::Raised)]
    );
    five.world.advance(DAY);
    // Eve lifts only the block cast for her. Ben then lifts his own and the rest.
    five.eve.resolves(&proposal, Resolution::Withdrawn).ok();
    assert!(matches!(proposal.status(), Status::Resolving { .. }));
    ben.resolves(&proposal, Resolution::Integrated).ok();
    assert_eq!(proposal.status(), Status::Passed);
    let seats = proposal.receipt().tally.seats;
    assert_eq!((seats.yes, seats.abstain, seats.block), (4, 1, 0));
    assert_eq!(
        proposal.objections(),
        [(SeatId(2), 1, ObjectionState::Integrated)]
    );
}

/// When a delegate resolves an objection, that also lifts the delegators' blocks.
#[test]
fn resolving_a_delegates_objection_lifts_the_delegators_blocks() {
    let five = Five::with(&by_consent(Rule::consensus(), Delegating::Everywhere));
    let (group, ann, ben) = (&five.group, &five.ann, &five.ben);
    five.dan.delegates(group, ben);
    let proposal = ann.proposes(group, "Bread", vec![]);
    ann.votes(&proposal, Choice::Yes);
    five.cleo.votes(&proposal, Choice::Yes);
    ben.blocks(&proposal, "no flour");
    five.world.advance_to(proposal.deadline());
    ben.resolves(&proposal, Resolution::Withdrawn).ok();
    assert_eq!(proposal.status(), Status::Passed);
    let seats = proposal.receipt().tally.seats;
    assert_eq!((seats.yes, seats.abstain, seats.block), (2, 2, 0));
}
