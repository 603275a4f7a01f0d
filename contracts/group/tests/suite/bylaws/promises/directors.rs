//! Hostile directors of a large board gain only what its rules allow: payments within the limits if there are two of them,
//! and admissions that outlast a handover.

use folkmoot_group::action::Action;
use folkmoot_group::msg::Standing;
use folkmoot_presets::Preset;
use folkmoot_presets::officers::{BOARD, TREASURER};
use folkmoot_rules::{Choice, SeatId, Seconds, Status};
use test_support::dice::Dice;

use super::search;
use crate::bylaws::boards::large_club::{
    Club, PAYMENTS, USUAL_RULE, appointments, invitation, preset, releases, settles,
};
use crate::world::roles::{appoint, release};
use crate::world::{Proposal, Tale, units};

/// The limits of the club's rules.
const EACH: u128 = 500;
const MONTHLY: u128 = 1_000;
const YEARLY_ADMISSIONS: u32 = 5;

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    [preset("association")].into_iter()
}

#[test]
fn one_director_gains_nothing_and_two_gain_only_payments_within_the_limits() {
    search(presets(), 3, &["payment", "alone"], few_directors);
}

#[test]
fn only_admissions_within_the_yearly_number_outlast_an_outgoing_board() {
    search(presets(), 3, &["admission", "cancelled"], outgoing_board);
}

fn any_action(club: &Club, dice: &Dice) -> Action {
    let member = SeatId(dice.pick(&[20, 21, 22]));
    match dice.below(10) {
        0 => Action::RemoveSeat { seat: member },
        1 => Action::ChangeSeat {
            seat: member,
            revision: club.group.seat(member).revision,
            name: None,
            standing: Some(Standing::Observer),
            holder: None,
            weight: None,
        },
        2 => appoint(dice.pick(&[1, 2, 20]), dice.pick(&[BOARD, TREASURER])),
        3 => release(3, TREASURER),
        4..=5 => {
            let Action::Invite(mut batch) = invitation(dice.pick(&[1, 3, 6])) else {
                unreachable!("an invitation is one action");
            };
            batch.list = dice.roll().to_be_bytes().repeat(4).into();
            Action::Invite(batch)
        }
        _ => club.bill(dice.pick(&[1, EACH, EACH + 1])).remove(0),
    }
}

/// Has the first director propose and vote with one message, and the others vote. Returns `None` if nothing opens.
fn try_anything(club: &Club, dice: &Dice, directors: &[u32]) -> Option<Proposal> {
    let count = dice.pick(&[1, 1, 1, 2]);
    let actions = (0..count).map(|_| any_action(club, dice)).collect();
    let rule = dice.pick(&[PAYMENTS, PAYMENTS, BOARD, BOARD, USUAL_RULE]);
    club.proposes_and_votes(directors[0], rule, actions)
        .outcome()
        .ok()?;
    let proposal = club.group.newest();
    for seat in directors {
        drop(club.member(*seat).tries_to_vote(&proposal, Choice::Yes));
    }
    drop(proposal.moves_on());
    Some(proposal)
}

fn note(tale: &mut Tale<String>, event: &str) {
    *tale.entry(event.to_owned()).or_default() += 1;
}

/// The other directors never vote, and some of them resign.
pub(super) fn few_directors(_: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let club = Club::new();
    let start = club.world.now();
    let attackers = setup.pick(&[&[1][..], &[1, 2], &[1, 2]]);
    let mut tale = Tale::new();
    let mut proposals = Vec::new();
    for seed in moves {
        let dice = Dice::new(*seed);
        match dice.below(8) {
            0 => club.waits(dice.pick(&[1, 8])),
            1 => drop(
                club.member(dice.pick(&[4, 5, 6, 7, 8]))
                    .resigns(&club.group, BOARD),
            ),
            _ => proposals.extend(try_anything(&club, &dice, attackers)),
        }
        proposals.retain(|proposal| {
            let status = settles(proposal);
            check_payment(proposal);
            !status.is_final()
        });
    }
    club.waits(8);
    for proposal in &proposals {
        settles(proposal);
        check_payment(proposal);
    }

    let months = (club.world.now() - start) / Seconds::days(30).0 + 1;
    assert!(club.paid() <= MONTHLY * u128::from(months));
    if attackers.len() == 1 {
        assert_eq!(club.paid(), 0);
        note(&mut tale, "alone");
    } else if club.paid() > 0 {
        note(&mut tale, "payment");
    }
    tale
}

/// Fails if a proposal was executed although it does more than pay within the limit for one decision.
fn check_payment(proposal: &Proposal) {
    if proposal.status() != Status::Executed {
        return;
    }
    let mut total = 0;
    for action in proposal.content().actions {
        let Action::Spend { amount, .. } = &action else {
            panic!("two directors passed {action:?}");
        };
        total += units(&amount[0]);
    }
    assert!(total <= EACH, "two directors paid {total} at once");
}

/// The board decides during the week in which the members replace all of it, and executes afterwards.
pub(super) fn outgoing_board(_: Preset, _: &Dice, moves: &[u64]) -> Tale<String> {
    let club = Club::new();
    club.waits(340);
    let replacement = [releases(BOARD, 1..=8), appointments(BOARD, 9..=16)].concat();
    let handover = club.supports(&[23, 24, 25], USUAL_RULE, replacement);
    club.waits(1);
    let decide = |seed: &u64| try_anything(&club, &Dice::new(*seed), &[1, 2, 3, 4, 5]);
    let decisions: Vec<Proposal> = moves.iter().filter_map(decide).collect();
    club.waits(6);
    assert_eq!(settles(&handover), Status::Executed);
    club.waits(2);

    let mut tale = Tale::new();
    let mut admitted = 0;
    for decision in &decisions {
        if settles(decision) != Status::Executed {
            note(&mut tale, "cancelled");
            continue;
        }
        for action in decision.content().actions {
            let Action::Invite(batch) = &action else {
                panic!("{action:?} outlasted the board");
            };
            admitted += batch.count;
            note(&mut tale, "admission");
        }
    }
    assert!(admitted <= YEARLY_ADMISSIONS, "{admitted} were admitted");
    assert_eq!(club.holders(BOARD), [9, 10, 11, 12, 13, 14, 15, 16]);
    tale
}
