//! A member can force nothing beyond their share of the vote, and take only their own stake.

use cosmwasm_std::{Uint128, coin};
use folkmoot_api::ballot_box::Request;
use folkmoot_api::funding::StakeStage;
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, SeatId};
use folkmoot_presets::Preset;
use folkmoot_rules::Seconds;
use test_support::dice::Dice;

use super::arena::{Arena, EUR, STAKE, Side};
use super::moves::Mover;
use super::rights::Rights;
use super::search;
use crate::world::{Tale, spec};

/// How many members oppose, delegate, are absent and attack. The attackers never outnumber the votes against them.
const LINE_UPS: [[usize; 4]; 7] = [
    [2, 0, 0, 1],
    [1, 0, 1, 1],
    [2, 0, 0, 2],
    [1, 2, 0, 2],
    [3, 0, 0, 2],
    [4, 0, 1, 1],
    [5, 0, 0, 4],
];

const TAKEOVERS: [&str; 6] = [
    "RemoveSeat",
    "ChangeSeat",
    "Release",
    "Elect",
    "Elect",
    "Spend",
];
const MANOEUVRES: [&str; 8] = [
    "Amend",
    "BallotBox",
    "Nominate",
    "Acclaim",
    "Rotate",
    "Execute",
    "CountAbsent",
    "Delegate",
];

#[test]
fn a_minority_gains_no_money_seat_or_office_and_silences_nobody() {
    let expected = [
        "propose",
        "propose_upstream",
        "recusal",
        "election ballot",
        "secret count",
        "nominate",
        "rotate",
    ];
    search(Preset::all(), 3, &expected, attack);
}

/// Few random attacks get a stake both recorded and confirmed, so this attack is scripted.
#[test]
fn a_stake_that_two_attackers_invent_is_contested_and_never_counts() {
    let without_treasurer = Preset::Plain(folkmoot_rules::Preset::ALL[0]);
    let sides = vec![Side::Opposes, Side::Opposes, Side::Attacks, Side::Attacks];
    let arena = Arena::new(without_treasurer, &Dice::new(1), sides);
    let mut rights = Rights::of(&arena, None);
    let group = &arena.coop.group;
    let (owner, accomplice) = (arena.coop.member(3), arena.coop.member(4));
    let seat = SeatId(3);

    let record = ExecuteMsg::RecordStake {
        seat,
        amount: coin(STAKE, EUR),
        pledge: Uint128::zero(),
    };
    owner.sends(group, &record).ok();
    let confirm = ExecuteMsg::ConfirmStake(group.pending_stakes().remove(0).stake);
    accomplice.sends(group, &confirm).ok();
    arena.wait(Seconds::days(8), || {});

    let contested = StakeStage::Contested { by: SeatId(1) };
    assert_eq!(group.pending_stakes()[0].stage, contested);
    owner
        .sends(group, &ExecuteMsg::CountStake { seat })
        .refused("only by a decision");
    rights.check_all(&arena, 0);
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let counts = setup.pick(&LINE_UPS);
    let sides = [Side::Opposes, Side::Delegates, Side::Absent, Side::Attacks]
        .into_iter()
        .zip(counts);
    let arena = Arena::new(
        preset,
        setup,
        sides.flat_map(|(side, count)| vec![side; count]).collect(),
    );
    let mut rights = Rights::of(&arena, None);
    for seed in moves {
        let dice = Dice::new(*seed);
        let mover = Mover::new(&arena, &dice, dice.pick(&arena.seats(Side::Attacks)));
        make_move(&mover, &mut rights);
    }
    arena.wait(Seconds::days(60), || rights.check_offices(&arena, false));
    rights.check_all(&arena, 0);
    arena.propose_honestly(1, vec![]);
    arena.finish()
}

pub(super) fn make_move(mover: &Mover<'_>, rights: &mut Rights) {
    let arena = mover.arena;
    match mover.dice.below(20) {
        0..=2 => arena.wait(mover.pause(), || rights.check_offices(arena, false)),
        3..=6 => campaign(mover, vec![mover.action_among(&TAKEOVERS)]),
        7..=9 => campaign(mover, mover.actions()),
        10 => decide_elsewhere(mover),
        11..=13 => send(mover, rights, &mover.message_among(&MANOEUVRES)),
        _ => send(mover, rights, &mover.message()),
    }
}

fn send(mover: &Mover<'_>, rights: &mut Rights, msg: &ExecuteMsg) {
    let arena = mover.arena;
    let sender = if mover.dice.one_in(6) {
        mover.outsider()
    } else {
        arena.coop.member(mover.seat).clone()
    };
    let partner = arena.partner(mover.seat).filter(|_| mover.dice.one_in(2));
    if arena.attempt(&sender, partner.unwrap_or(&arena.coop.group), msg) {
        rights.check_offices(
            arena,
            matches!(msg, ExecuteMsg::Rotate { .. } | ExecuteMsg::Resign { .. }),
        );
    }
}

/// Proposes, and in an election puts up candidates.
pub(super) fn campaign(mover: &Mover<'_>, actions: Vec<Action>) {
    let arena = mover.arena;
    let is_election = matches!(actions[..], [Action::Elect(_)]);
    let (group, msg) = arena.proposing(mover.seat, actions);
    if arena.attempt(arena.coop.member(mover.seat), group, &msg) && is_election {
        let stand = ExecuteMsg::BallotBox {
            proposal: arena.newest.get().into(),
            request: Request::Stand(String::new()),
        };
        for seat in arena.seats(Side::Attacks) {
            if seat == mover.seat || mover.dice.one_in(3) {
                arena.attempt(arena.coop.member(seat), group, &stand);
            }
        }
    }
}

/// Has a group that the attackers control act on the group under attack.
pub(super) fn decide_elsewhere(mover: &Mover<'_>) {
    let arena = mover.arena;
    let (group, person) = match arena.partner(mover.seat) {
        Some(partner) => (partner, arena.coop.member(mover.seat)),
        None => (&arena.front, &arena.outsiders[0]),
    };
    let proposal = spec("From outside", vec![mover.action()]);
    if arena.attempt(person, group, &ExecuteMsg::Propose { proposal }) {
        let proposal = group.newest();
        drop(person.tries_to_vote(&proposal, folkmoot_rules::Choice::Yes));
        arena.execute(&proposal);
    }
}
