//! One proposal replaces the holders whose terms are ending, and counts as an election instead of a recall.

use std::collections::BTreeSet;

use folkmoot_api::changes::RuleChange;
use folkmoot_api::meetings::MeetingSpec;
use folkmoot_api::special_rules::{SpecialRules, Topic};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg};
use folkmoot_presets::officers::{BOARD, CHAIR, SECRETARY, TREASURER};
use folkmoot_rules::{Rule, SeatId, Seconds, Status};

use super::large_club::{
    Club, PAYMENTS, USUAL_RULE, appointments, invitation, officers, releases, settles,
};
use crate::world::roles::{appoint, release};
use crate::world::spec;

/// Replaces the chair and the treasurer, and elects seven directors for all eight places.
fn results() -> Vec<Action> {
    [
        vec![release(1, CHAIR), release(3, TREASURER)],
        releases(BOARD, [1, 3, 8]),
        officers(9, 2, 10),
        appointments(BOARD, [2, 4, 5, 6, 7, 9, 10]),
    ]
    .concat()
}

fn assert_results(club: &Club) {
    let officers = [CHAIR, SECRETARY, TREASURER].map(|role| club.holders(role));
    assert_eq!(officers, [[9], [2], [10]]);
    assert_eq!(club.holders(BOARD), [2, 4, 5, 6, 7, 9, 10]);
    let holders = club.group.roles().into_iter().flat_map(|role| role.holders);
    assert_eq!(
        holders
            .map(|holder| holder.until)
            .collect::<BTreeSet<_>>()
            .len(),
        1
    );
}

#[test]
fn one_confirmation_leaves_only_the_winners_whether_the_meeting_is_early_or_late() {
    for day in [293, 330, 358, 365, 400, 560] {
        let club = Club::new();
        club.waits(day);
        assert_eq!(club.three_confirm(results()), Status::Executed, "{day}");
        assert_results(&club);
    }
}

#[test]
fn terms_follow_the_meetings_over_the_years() {
    let club = Club::new();
    let (mut outgoing, mut incoming) = (8, 9);
    for days_between in [330, 400, 365, 320, 320] {
        club.waits(days_between - 7);
        let winners = (1..=7).chain([incoming]);
        let actions = [releases(BOARD, [outgoing]), appointments(BOARD, winners)].concat();
        assert_eq!(club.three_confirm(actions), Status::Executed);
        assert_eq!(club.holders(BOARD)[7], incoming);
        (outgoing, incoming) = (incoming, incoming + 1);
    }
}

#[test]
fn a_whole_meeting_takes_effect_in_eight_days_with_ten_signatures_after_the_minutes() {
    let club = Club::new();
    club.waits(344);
    let elections = club.supports(&[2, 9, 10], USUAL_RULE, results());
    let payment = club.supports(&[3, 4], PAYMENTS, club.bill(400));
    assert_eq!(settles(&payment), Status::Executed);
    club.waits(1);
    let admissions = club.board_passes(vec![invitation(2)]);
    club.waits(6);
    assert_eq!(settles(&elections), Status::Executed);
    assert_results(&club);
    club.waits(1);
    assert_eq!(settles(&admissions), Status::Executed);
}

#[test]
fn the_loser_leaves_and_a_co_opted_director_stays() {
    let club = Club::new();
    club.waits(200);
    club.member(7).resigns(&club.group, BOARD).ok();
    assert_eq!(
        settles(&club.board_passes(appointments(BOARD, [11]))),
        Status::Executed
    );
    club.waits(170);
    let actions = vec![release(8, BOARD), appoint(9, BOARD)];
    assert_eq!(club.three_confirm(actions), Status::Executed);
    assert_eq!(club.holders(BOARD), [1, 2, 3, 4, 5, 6, 9, 11]);
    let actions = vec![release(11, BOARD), appoint(10, BOARD)];
    assert_eq!(club.three_confirm(actions), Status::Executed);
}

#[test]
fn a_late_winner_follows_and_a_retired_director_can_be_co_opted() {
    let club = Club::new();
    club.waits(340);
    club.three_confirm(results());
    assert_eq!(
        settles(&club.board_passes(appointments(BOARD, [1]))),
        Status::Executed
    );
    club.waits(21);
    let late = club.supports(&[23, 24, 25], USUAL_RULE, appointments(BOARD, [11]));
    club.waits(2);
    let admission = club.board_passes(vec![invitation(2)]);
    club.waits(5);
    assert_eq!(settles(&late), Status::Executed);
    assert_eq!(club.holders(BOARD), [2, 4, 5, 6, 7, 9, 10, 11]);
    club.waits(2);
    assert_eq!(settles(&admission), Status::Executed);
    club.waits(328);
    let next_year = vec![release(11, BOARD), appoint(12, BOARD)];
    assert_eq!(club.three_confirm(next_year), Status::Executed);
}

#[test]
fn a_repeated_confirmation_and_a_resignation_do_no_harm() {
    let club = Club::new();
    club.waits(340);
    let [first, second] = [0, 1].map(|_| club.supports(&[23, 24, 25], USUAL_RULE, results()));
    club.member(8).resigns(&club.group, BOARD).ok();
    club.waits(7);
    assert_eq!(
        [first, second].each_ref().map(settles),
        [Status::Executed; 2]
    );
    assert_results(&club);
}

#[test]
fn three_voters_remove_nobody_in_mid_term_or_without_a_successor() {
    let club = Club::new();
    club.waits(291);
    assert_eq!(club.three_confirm(results()), Status::NoQuorum);
    club.waits(100);
    for actions in [
        releases(BOARD, [8]),
        vec![release(3, TREASURER), appoint(25, BOARD)],
        vec![release(8, BOARD), appoint(25, BOARD), invitation(9)],
        [vec![release(8, BOARD), appoint(25, BOARD)], club.bill(1)].concat(),
    ] {
        assert_eq!(club.three_confirm(actions), Status::NoQuorum);
    }
}

/// The chair's first term has been renewed four times, so that her time in office is as long as the new term.
#[test]
fn a_longer_term_for_the_role_does_not_shorten_the_protection_of_its_holder() {
    for renewals in [0, 4] {
        let club = Club::new();
        for _ in 0..renewals {
            club.waits(350);
            let renewal = club.three_confirm(appointments(CHAIR, [1]));
            assert_eq!(renewal, Status::Executed);
        }
        let mut role = club.group.role(CHAIR).role;
        role.term = Some(Seconds::days(5 * 365));
        let version = club.group.charter().version;
        let changes = vec![RuleChange::Role(role)];
        let amendment = club.opens(
            1,
            USUAL_RULE,
            vec![Action::ChangeRules { version, changes }],
        );
        amendment.is_voted(&club.people, []);
        club.waits(30);
        assert_eq!(settles(&amendment), Status::Executed);

        let handover = || vec![release(1, CHAIR), appoint(25, CHAIR)];
        assert_eq!(club.three_confirm(handover()), Status::NoQuorum);
        let until = club.group.role(CHAIR).holders[0].until.unwrap();
        club.world.advance_to(until - Seconds::days(73).0);
        assert_eq!(club.three_confirm(handover()), Status::Executed);
    }
}

#[test]
fn a_group_that_has_not_opted_in_hands_over_only_in_the_last_week() {
    let club = Club::with_rules(|rules| rules[0].topics = vec![Topic::Elect]);
    club.waits(351);
    assert_eq!(club.three_confirm(results()), Status::NoQuorum);
    assert_eq!(club.three_confirm(results()), Status::Executed);
    assert_results(&club);
}

#[test]
fn two_voters_or_an_objection_leave_the_holders_in_office() {
    let club = Club::new();
    club.waits(340);
    let by_two = club.supports(&[24, 25], USUAL_RULE, results());
    let [weak, strong] = [0, 1].map(|_| club.supports(&[23, 24, 25], USUAL_RULE, results()));
    for proposal in [&weak, &strong] {
        club.member(1).blocks(proposal, "I didn't lose");
    }
    club.waits(8);
    weak.is_voted(&club.people[22..], []);
    strong.is_voted(&club.people[17..], &club.people[..5]);
    club.waits(14);
    assert_eq!(
        [by_two, weak].each_ref().map(settles),
        [Status::NoQuorum; 2]
    );
    assert_eq!(club.holders(CHAIR), [1]);
    assert_eq!(settles(&strong), Status::Executed);
    assert_results(&club);
}

#[test]
fn a_rival_handover_cannot_remove_a_re_elected_holder() {
    let club = Club::new();
    club.waits(340);
    let rival = vec![release(2, SECRETARY), appoint(25, SECRETARY)];
    let rival = club.supports(&[23, 24, 25], USUAL_RULE, rival);
    assert_eq!(club.three_confirm(results()), Status::Executed);
    assert_eq!(settles(&rival), Status::ExecutionFailed);
    assert!(rival.view().failure.unwrap().contains("no free place"));
    assert_results(&club);
}

#[test]
fn the_outgoing_board_cannot_keep_a_loser_or_act_after_the_handover() {
    let club = Club::new();
    club.waits(340);
    let elections = club.supports(&[23, 24, 25], USUAL_RULE, results());
    club.proposes_and_votes(1, BOARD, vec![appoint(3, TREASURER)])
        .refused("already in office");
    club.member(3).resigns(&club.group, TREASURER).ok();
    club.member(8).resigns(&club.group, BOARD).ok();
    let again = club.board_passes(vec![appoint(3, TREASURER), appoint(8, BOARD)]);
    assert_eq!(settles(&again), Status::Executed);
    club.waits(1);
    let expulsion = club.board_passes(vec![Action::RemoveSeat { seat: SeatId(25) }]);
    let crony = vec![invitation(1), release(2, SECRETARY), appoint(1, SECRETARY)];
    let crony = club.board_passes(crony);
    let bill = club.supports(&[1, 3], PAYMENTS, club.bill(500));
    club.waits(6);
    assert_eq!(settles(&elections), Status::Executed);
    club.waits(1);
    for decision in [expulsion, crony, bill] {
        assert_eq!(settles(&decision), Status::ExecutionFailed);
    }
    assert_results(&club);
}

#[test]
fn a_recall_still_cancels_an_admission() {
    let club = Club::new();
    let admission = club.board_passes(vec![invitation(2)]);
    let recall = club.supports(
        &(13..=25).collect::<Vec<_>>(),
        USUAL_RULE,
        releases(BOARD, [8]),
    );
    assert_eq!(settles(&recall), Status::Executed);
    club.waits(7);
    assert_eq!(settles(&admission), Status::ExecutionFailed);
}

#[test]
fn an_officer_whom_the_board_chose_in_mid_year_is_not_handed_over() {
    let club = Club::new();
    club.waits(180);
    settles(&club.board_passes(vec![release(3, TREASURER), appoint(4, TREASURER)]));
    club.waits(180);
    let replacement = vec![release(4, TREASURER), appoint(10, TREASURER)];
    assert_eq!(club.three_confirm(replacement.clone()), Status::NoQuorum);
    assert_eq!(settles(&club.board_passes(replacement)), Status::Executed);
}

#[test]
fn a_winner_who_leaves_during_the_week_stops_nobody_else() {
    let club = Club::new();
    club.waits(340);
    let elections = club.supports(&[23, 24, 25], USUAL_RULE, results());
    club.sends(10, ExecuteMsg::Leave {}).ok();
    club.waits(7);
    assert_eq!(settles(&elections), Status::Executed);
    assert_eq!(club.holders(BOARD), [2, 4, 5, 6, 7, 9]);
    assert!(club.holders(TREASURER).is_empty());
}

#[test]
fn a_handover_of_over_20_actions_is_split_by_role() {
    let club = Club::new();
    club.waits(340);
    let leaving = vec![
        release(1, CHAIR),
        release(2, SECRETARY),
        release(3, TREASURER),
    ];
    let directors = [releases(BOARD, 1..=8), appointments(BOARD, 9..=16)].concat();
    let all = [leaving.clone(), directors.clone(), officers(9, 10, 11)].concat();
    club.proposes_and_votes(23, USUAL_RULE, all).refused("20");
    let parts = [[leaving, officers(9, 10, 11)].concat(), directors]
        .map(|actions| club.supports(&[23, 24, 25], USUAL_RULE, actions));
    club.waits(7);
    assert_eq!(parts.each_ref().map(settles), [Status::Executed; 2]);
}

#[test]
fn a_group_that_elects_by_a_majority_hands_over_without_its_rule_for_recalls() {
    let club = Club::new();
    let mut rules: SpecialRules = club.group.ask(&QueryMsg::SpecialRules {});
    let before = rules.clone();
    rules.rules.remove(0);
    rules.rules[0].round.rule = Rule::three_quarters();
    let change = Action::ChangeRules {
        version: club.group.charter().version,
        changes: vec![RuleChange::replace_special_rules(before, rules)],
    };
    let everybody: Vec<_> = club.people.iter().collect();
    club.group.decides(&everybody, "No option", vec![change]);
    for (days, status) in [(200, Status::Rejected), (120, Status::Executed)] {
        club.waits(days);
        let elections = club.supports(&(17..=25).collect::<Vec<_>>(), USUAL_RULE, results());
        elections.is_voted([], &club.people[..6]);
        club.waits(7);
        assert_eq!(settles(&elections), status);
    }
}

#[test]
fn the_members_can_still_appeal_against_the_outgoing_boards_admission() {
    let club = Club::new();
    club.waits(340);
    let elections = club.supports(&[23, 24, 25], USUAL_RULE, results());
    club.waits(6);
    let friends = club.board_passes(vec![invitation(5)]);
    club.waits(1);
    assert_eq!(settles(&elections), Status::Executed);
    let appeal = vec![Action::Rescind {
        proposal: friends.id,
    }];
    let appeal = club.supports(&(13..=25).collect::<Vec<_>>(), USUAL_RULE, appeal);
    assert_eq!(settles(&appeal), Status::Executed);
    assert_eq!(friends.status(), Status::Rescinded);
}

#[test]
fn an_amendment_cannot_drop_the_successor_from_a_handover() {
    let club = Club::new();
    club.waits(340);
    let opens_at = Seconds::days(20).after(club.world.now());
    let meeting = MeetingSpec::new(7, SeatId(2), opens_at, opens_at + 7_200);
    let proposal = spec("Elections", vec![release(8, BOARD), appoint(9, BOARD)]);
    club.sends(23, ExecuteMsg::ProposeMotion { proposal, meeting })
        .ok();
    let amendment = Action::AmendMotion {
        motion: club.group.newest().id,
        wording: spec("A recall", releases(BOARD, [8])).into(),
    };
    club.member(24)
        .tries_to_propose(&club.group, spec("An amendment", vec![amendment]))
        .refused("an amendment");
}
