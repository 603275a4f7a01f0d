//! Searches for dead ends in which nobody attacks: after any history, the members can still replace their board.

mod club;
mod history;
mod rules;

use folkmoot_api::bylaws::Method;
use folkmoot_api::special_rules::{SpecialRules, Topic};
use folkmoot_group::action::Action;
use folkmoot_presets::Preset;
use folkmoot_presets::officers::BOARD;
use folkmoot_rules::Seconds;
use test_support::dice::Dice;

use self::club::{Club, some_of};
pub(super) use self::rules::presets;
use self::rules::{REVIEW, majority_for};
use super::search;
use crate::bylaws::boards::applied;
use crate::world::roles::{appoint, release};
use crate::world::{CODE, Tale, World, wasm};

/// An error describes the dead end.
type Property = fn(&Club, &Dice) -> Result<(), String>;

#[test]
fn an_election_can_be_called_once_terms_end_and_powers_do_not_change_its_winners() {
    let expected = ["election", "run-off", "too many holders", "co-option"];
    search(presets(), 5, &expected, elections_ignore_powers);
}

#[test]
fn voters_who_satisfy_their_own_rule_elect_and_recall_unless_overseers_veto() {
    let expected = [
        "election",
        "too many holders",
        "co-option",
        "fallback",
        "handover",
        "early handover",
        "new holder",
        "review",
        "veto",
    ];
    search(presets(), 5, &expected, voters_succeed);
}

/// Earlier contracts have these faults, so a search that misses them there proves nothing.
#[test]
#[ignore = "interprets an old wasm: run `.ci/full promises`"]
fn the_search_finds_the_dead_ends_of_an_earlier_contract() {
    const V0_4_2: &str = "releases/0.4.2/folkmoot_group.wasm";
    const V0_4_4: &str = "releases/0.4.4/folkmoot_group.wasm";
    let known: [(Property, &str, &str); 5] = [
        (powers_change_no_winner, V0_4_2, "no election can be called"),
        (powers_change_no_winner, V0_4_2, "without powers"),
        (a_majority_elects, V0_4_2, "instead of"),
        (an_earlier_handover_is_a_recall, V0_4_4, "without a recall"),
        (
            decisions_follow_the_person,
            V0_4_4,
            "reached the new holder",
        ),
    ];
    for (property, file, dead_end) in known {
        let is_found = (0..100)
            .zip(presets().collect::<Vec<_>>().into_iter().cycle())
            .any(|(seed, preset)| {
                let code = wasm::alone(file, CODE);
                let dice = Dice::new(seed);
                let events = [(); 20].map(|()| dice.roll());
                let club = history::live(World::with_code(code), preset, &dice, &events);
                property(&club, &dice).is_err_and(|found| found.contains(dead_end))
            });
        assert!(is_found, "no history led to: {dead_end}");
    }
}

pub(super) fn elections_ignore_powers(preset: Preset, dice: &Dice, events: &[u64]) -> Tale<String> {
    check(&[powers_change_no_winner], preset, dice, events)
}

pub(super) fn voters_succeed(preset: Preset, dice: &Dice, events: &[u64]) -> Tale<String> {
    let properties: [Property; 7] = [
        a_majority_elects,
        voters_appoint,
        voters_hand_over,
        an_earlier_handover_is_a_recall,
        decisions_follow_the_person,
        voters_recall,
        voters_elect_in_mid_term,
    ];
    check(&properties, preset, dice, events)
}

fn check(properties: &[Property], preset: Preset, dice: &Dice, events: &[u64]) -> Tale<String> {
    let club = history::live(World::new(), preset, dice, events);
    for property in properties {
        club.then_undo(|| {
            if let Err(dead_end) = property(&club, dice) {
                panic!("dead end: {dead_end}\n{}", club.log.borrow().join("\n"));
            }
        });
    }
    club.tale.take()
}

fn powers_change_no_winner(club: &Club, dice: &Dice) -> Result<(), String> {
    club.end_terms(dice);
    let method = history::any_method(club, dice);
    let ballots = history::any_ballots(club, dice);
    let elect = || club.elect(method, &ballots).map(|()| club.board());
    let with_powers = club.then_undo(elect)?;
    let no_powers = club
        .coop
        .editing(|special| special.rules.retain(|rule| rule.office.is_none()));
    club.all_decide(vec![no_powers])?;
    let without_powers = elect()?;
    if with_powers != without_powers {
        return Err(format!(
            "the board is {with_powers:?}, but {without_powers:?} without powers"
        ));
    }
    Ok(())
}

/// Everybody votes, so the election satisfies any rule, and each winner needs more than half of the ballots.
fn a_majority_elects(club: &Club, dice: &Dice) -> Result<(), String> {
    club.end_terms(dice);
    supporters_elect(club, dice, club.voters().len() / 2 + 1)
}

fn voters_elect_in_mid_term(club: &Club, dice: &Dice) -> Result<(), String> {
    let voters = club.voters().len();
    let electing = majority_for(&club.rules.electing, voters);
    let recalling = majority_for(&club.rules.recalling, voters);
    supporters_elect(club, dice, electing.max(recalling))
}

/// All other voters support rivals.
fn supporters_elect(club: &Club, dice: &Dice, supporters: usize) -> Result<(), String> {
    let voters = club.voters();
    let slate = some_of(dice, &voters, club.places());
    let rivals = some_of(dice, &voters, club.places());
    let mut ballots = vec![slate.clone(); supporters];
    ballots.resize(voters.len(), rivals);
    let method = dice.pick(&[Method::Approval, Method::UpTo(club.places() as u32)]);
    club.elect(method, &ballots)?;
    require_board(club, slate)
}

fn voters_appoint(club: &Club, dice: &Dice) -> Result<(), String> {
    club.end_terms(dice);
    let voters = club.voters();
    let slate = some_of(dice, &voters, club.places());
    let actions: Vec<_> = slate.iter().map(|seat| appoint(*seat, BOARD)).collect();
    club.decide(actions, majority_for(&club.rules.electing, voters.len()))?;
    require_board(club, slate)
}

/// The rule for electing is enough from the first day on which a handover can open, however strict the rule for recalls.
fn voters_hand_over(club: &Club, dice: &Dice) -> Result<(), String> {
    let world = &club.coop.world;
    let mut max_lead = u64::MAX;
    let special = club.rules.settings.special_rules.as_ref().unwrap();
    if special.members_rule(&Topic::Elect).is_some() {
        if dice.one_in(2) {
            club.all_decide(vec![club.coop.editing(allow_handovers)])?;
        } else {
            max_lead = Seconds::days(7).0;
        }
    }
    for holder in club.coop.group.role(BOARD).holders {
        let first_day = holder.until.unwrap() - max_lead.min(club.fifth_of_term(&holder));
        world.advance_to(first_day.max(world.now()));
    }
    let voters = club.voters();
    let slate = some_of(dice, &voters, club.places());
    let mut losers = club.board();
    losers.retain(|seat| !slate.contains(seat));
    if !losers.is_empty() {
        club.note("handover");
    }
    let releases = losers.iter().map(|seat| release(*seat, BOARD));
    let appointments = slate.iter().map(|seat| appoint(*seat, BOARD));
    let actions = releases.chain(appointments).collect();
    club.decide(actions, majority_for(&club.rules.electing, voters.len()))?;
    require_board(club, slate)
}

/// However the role's term has changed, a holder is safe from the rule for electing until the last fifth of her own term.
fn an_earlier_handover_is_a_recall(club: &Club, _: &Dice) -> Result<(), String> {
    let board = club.board();
    let rival = club.voters().into_iter().find(|seat| !board.contains(seat));
    club.all_decide(vec![club.coop.editing(allow_handovers)])?;
    for holder in club.coop.group.role(BOARD).holders {
        let last_safe_day =
            holder.until.unwrap() - club.fifth_of_term(&holder) - Seconds::days(1).0;
        if last_safe_day < club.coop.world.now() || club.was_co_opted(&holder) {
            continue;
        }
        let rules = club.then_undo(|| {
            club.coop.world.advance_to(last_safe_day);
            let actions = vec![release(holder.seat, BOARD), appoint(rival.unwrap(), BOARD)];
            club.propose(actions)
                .map(|handover| applied(&handover).map(|applied| applied.rules))
        })?;
        if !rules.is_some_and(|rules| rules.iter().any(|rule| rule == "recall")) {
            return Err(format!("{holder:?} can be replaced without a recall"));
        }
        club.note("early handover");
    }
    Ok(())
}

/// A decision about a member doesn't reach the next holder of her seat, and the members can still decide about that holder.
fn decisions_follow_the_person(club: &Club, dice: &Dice) -> Result<(), String> {
    let group = &club.coop.group;
    let everybody = club.coop.people.len();
    let seat = dice.pick(&club.voters()[1..]);
    let removal = Action::RemoveSeat { seat: seat.into() };
    let mut choices = vec![removal.clone()];
    if club.board().contains(&seat) {
        choices.extend([release(seat, BOARD), appoint(seat, BOARD)]);
    }
    let earlier = club.put_to_vote(vec![dice.pick(&choices)], everybody)?;
    club.all_decide(vec![Action::ChangeSeat {
        seat: seat.into(),
        revision: group.seat(seat).revision,
        name: None,
        standing: None,
        holder: Some(club.new_holder().seat().holder),
        weight: None,
    }])?;
    let state = || (group.seat(seat).left_at, group.role(BOARD).holders);
    let before = state();
    if earlier.execution().outcome().is_ok() {
        club.note("new holder");
    }
    if state() != before {
        return Err(format!(
            "proposal {} reached the new holder of seat {seat}",
            earlier.id
        ));
    }
    club.all_decide(vec![removal])?;
    let left_at = group.seat(seat).left_at;
    left_at
        .map(drop)
        .ok_or_else(|| format!("the new holder of seat {seat} can't be removed"))
}

fn allow_handovers(special: &mut SpecialRules) {
    for rule in &mut special.rules {
        if rule.has(&Topic::Elect) {
            rule.topics.push(Topic::Handover);
        }
    }
}

/// A recall must also take effect in time, because the directors keep their powers until then.
fn voters_recall(club: &Club, _: &Dice) -> Result<(), String> {
    let world = &club.coop.world;
    let actions: Vec<_> = club
        .board()
        .into_iter()
        .map(|seat| release(seat, BOARD))
        .collect();
    if actions.is_empty() {
        return Ok(());
    }
    let supporters = majority_for(&club.rules.recalling, club.voters().len());
    club.then_undo(|| club.veto_if_overseen(actions.clone(), supporters))?;
    let latest = REVIEW.after(club.rules.recalling.period.after(world.now()));
    club.decide(actions, supporters)?;
    if world.now() > latest {
        return Err(format!(
            "the recall was {} late",
            Seconds(world.now() - latest)
        ));
    }
    require_board(club, Vec::new())
}

fn require_board(club: &Club, mut expected: Vec<u32>) -> Result<(), String> {
    expected.sort_unstable();
    match club.board() {
        board if board == expected => Ok(()),
        board => Err(format!("the board is {board:?} instead of {expected:?}")),
    }
}
