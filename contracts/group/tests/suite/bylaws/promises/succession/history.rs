//! The events in a board's history. An event that the contract refuses is skipped.

use folkmoot_api::bylaws::Method;
use folkmoot_api::changes::RuleChange;
use folkmoot_group::action::Action;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_presets::Preset;
use folkmoot_presets::officers::BOARD;
use folkmoot_rules::{Choice, Seconds};
use test_support::dice::Dice;

use super::club::{Club, some_of};
use super::rules::{PLACES, Rules};
use crate::world::World;
use crate::world::roles::{appoint, release};

/// Enough for the largest board and some rivals.
const MIN_MEMBERS: usize = 9;

/// Founds a club, and turns every fourth seed into an event. Longer histories would only repeat the same states.
pub(super) fn live(world: World, preset: Preset, setup: &Dice, events: &[u64]) -> Club {
    let members = setup.pick(&[MIN_MEMBERS, 12, 13]);
    let mut club = Club::found(world, Rules::any(preset, setup), members);
    club.note_new_terms(false);
    if setup.one_in(3) {
        club.accept_overseers();
    }
    for seed in events.iter().step_by(4) {
        let outcome = happen(&club, &Dice::new(*seed));
        club.note_new_terms(false);
        club.record(format!("{outcome:?}, and the board is {:?}", club.board()));
    }
    club
}

fn happen(club: &Club, dice: &Dice) -> Result<(), String> {
    let coop = &club.coop;
    let member = dice.pick(&club.voters());
    let director = some_of(dice, &club.board(), 1).pop().unwrap_or(member);
    let resign = || {
        coop.member(director)
            .resigns(&coop.group, BOARD)
            .outcome()
            .map(drop)
    };
    match dice.below(12) {
        0..=2 => {
            let mut role = coop.group.role(BOARD).role;
            role.places = dice.pick(&PLACES);
            role.term = Some(Seconds::days(dice.pick(&[365, 730])));
            let version = coop.group.charter().version;
            let changes = vec![RuleChange::Role(role)];
            club.all_decide(vec![Action::ChangeRules { version, changes }])
        }
        3 => resign(),
        4..=5 => resign().and_then(|()| co_opt(club, member)),
        6 => club.all_decide(vec![appoint(member, BOARD)]),
        7 => club.all_decide(vec![release(director, BOARD)]),
        8 => club.elect(any_method(club, dice), &any_ballots(club, dice)),
        9 if club.voters().len() > MIN_MEMBERS => {
            let leaver = coop.member(dice.pick(&[member, director]));
            leaver
                .sends(&coop.group, &ExecuteMsg::Leave {})
                .outcome()
                .map(drop)
        }
        _ => {
            coop.world
                .advance(Seconds::days(dice.pick(&[30, 200, 350, 600])));
            Ok(())
        }
    }
}

fn co_opt(club: &Club, member: u32) -> Result<(), String> {
    let coop = &club.coop;
    coop.tries_under(member, BOARD, vec![appoint(member, BOARD)])
        .outcome()?;
    let decision = coop.group.newest();
    for director in club.board() {
        coop.member(director)
            .tries_to_vote(&decision, Choice::Yes)
            .outcome()?;
    }
    club.finish(&decision)?;
    club.note_new_terms(true);
    club.note("co-option");
    Ok(())
}

pub(super) fn any_method(club: &Club, dice: &Dice) -> Method {
    let marks = dice.pick(&[1, club.places() as u32]);
    dice.pick(&[Method::Approval, Method::UpTo(marks), Method::ScottishStv])
}

/// Splits the voters into blocs, each with its own candidates. A few voters may stay away.
pub(super) fn any_ballots(club: &Club, dice: &Dice) -> Vec<Vec<u32>> {
    let voters = club.voters();
    let slate = |_| some_of(dice, &voters, 1 + dice.below(club.places()));
    let slates: Vec<_> = (0..dice.pick(&[2, 3])).map(slate).collect();
    let turnout = voters.len() - dice.pick(&[0, 0, 2]);
    (0..turnout).map(|_| dice.pick(&slates)).collect()
}
