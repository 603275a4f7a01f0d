//! A meeting gives a minority nothing: neither a short vote, a moved one, nor an amendment that members wave through.

use std::collections::BTreeMap;

use folkmoot_api::bylaws::Formalities;
use folkmoot_api::meetings::{MIN_NOTICE_OF_MOVE, MIN_VOTING, MeetingRules, MeetingSpec};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, ProposalId, QueryMsg, SeatId};
use folkmoot_presets::Preset;
use folkmoot_rules::Seconds;
use test_support::dice::Dice;

use super::arena::{Arena, Side, is_joint};
use super::moves::Mover;
use super::rights::Rights;
use super::search;
use crate::world::{Tale, spec};

/// The shortest notice and vote that a group can allow.
pub(super) const LOOSEST: MeetingRules =
    MeetingRules::new(Seconds(MIN_NOTICE_OF_MOVE), Seconds(MIN_VOTING));

/// Returns a meeting that may lie in the past, or be too short.
pub(super) fn any_meeting(arena: &Arena, dice: &Dice, organiser: u32) -> MeetingSpec {
    let yesterday = arena.coop.world.now() - Seconds::days(1).0;
    let opens_at = Seconds::days(dice.pick(&[0, 1, 2, 5, 9, 9, 9, 30])).after(yesterday);
    let length = dice.pick(&[1, MIN_VOTING, MIN_VOTING, 4 * MIN_VOTING]);
    MeetingSpec::new(1, SeatId(organiser), opens_at, opens_at + length)
}

#[test]
fn a_minority_gains_nothing_by_a_meeting_and_no_vote_moves_earlier() {
    let expected = [
        "propose_motion",
        "postpone_motions",
        "cancel_motions",
        "amendment",
        "amended motion",
    ];
    search(
        Preset::all().filter(|preset| !is_joint(*preset)),
        2,
        &expected,
        attack,
    );
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let (opponents, attackers) = setup.pick(&[(2, 1), (2, 2), (3, 2), (5, 1)]);
    let sides = [
        vec![Side::Opposes; opponents],
        vec![Side::Attacks; attackers],
    ];
    let arena = Arena::new(preset, setup, sides.concat());
    if !setup.one_in(4) {
        let rules = arena.propose_honestly(1, vec![Action::SetMeetingRules(Some(LOOSEST))]);
        let opens_at = times(&arena, rules.id).0;
        arena
            .coop
            .world
            .advance_to(opens_at.max(arena.coop.world.now() + 1));
        arena.vote_all(
            &rules,
            &(1..=arena.sides.len() as u32).collect::<Vec<_>>(),
            true,
        );
        arena.wait(Seconds::days(30), || {});
    }
    let mut rights = Rights::of(&arena, None);
    let mut seen = BTreeMap::new();
    for seed in moves {
        let dice = Dice::new(*seed);
        let mover = Mover::new(&arena, &dice, dice.pick(&arena.seats(Side::Attacks)));
        match dice.below(10) {
            0 => arena.wait(mover.pause(), || rights.check_offices(&arena, false)),
            1..=2 => propose(&mover, mover.seat, mover.actions()),
            3..=4 => propose(&mover, 1, vec![]),
            5..=7 => amend(&mover),
            _ => {
                let msg = mover.message_among(&["PostponeMotions", "CancelMotions", "Amend"]);
                arena.attempt(arena.coop.member(mover.seat), &arena.coop.group, &msg);
            }
        }
        check_times(&arena, &mut seen);
    }
    arena.wait(Seconds::days(60), || rights.check_offices(&arena, false));
    rights.check_all(&arena, 0);
    if seen
        .keys()
        .any(|id| arena.coop.group.proposal(*id).view().version > 1)
    {
        arena.note("amended motion");
    }
    arena.finish()
}

/// Proposes a motion for a meeting that an attacker organises. The other members vote for member 1's motions.
fn propose(mover: &Mover<'_>, proposer: u32, actions: Vec<Action>) {
    let arena = mover.arena;
    let now = arena.coop.world.now();
    let meeting = any_meeting(arena, mover.dice, mover.seat);
    let proposal = spec("A motion", actions);
    let msg = ExecuteMsg::ProposeMotion { proposal, meeting };
    if arena.attempt(arena.coop.member(proposer), &arena.coop.group, &msg) {
        arena.require(meeting.opens_at > now, || {
            "a past meeting got a motion".into()
        });
        if proposer == 1 {
            arena.honest.borrow_mut().insert(arena.newest.get().into());
        }
    }
}

/// Suggests any wording. The other members vote for every amendment without reading it.
fn amend(mover: &Mover<'_>) {
    let arena = mover.arena;
    let action = Action::AmendMotion {
        motion: arena.newest.get().into(),
        wording: spec("Reworded", mover.actions()).into(),
    };
    let (group, msg) = arena.proposing(mover.seat, vec![action]);
    if arena.attempt(arena.coop.member(mover.seat), group, &msg) {
        arena.honest.borrow_mut().insert(arena.newest.get().into());
        arena.note("amendment");
    }
}

fn times(arena: &Arena, proposal: ProposalId) -> (u64, u64) {
    let found: Option<Formalities> = arena.coop.group.ask(&QueryMsg::Formalities { proposal });
    found.map_or((0, 0), |found| (found.opens_at, found.closes_at))
}

fn check_times(arena: &Arena, seen: &mut BTreeMap<ProposalId, (u64, u64)>) {
    for proposal in arena.live.borrow().iter() {
        let now = times(arena, proposal.id);
        let before = seen.insert(proposal.id, now).unwrap_or(now);
        arena.require(now.0 >= before.0 && now.1 >= before.1, || {
            format!(
                "the vote on {} moved from {before:?} to {now:?}",
                proposal.id
            )
        });
    }
}
