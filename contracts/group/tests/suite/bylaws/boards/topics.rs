//! The members decide different matters by different votes.

use folkmoot_api::meetings::{MeetingRules, MeetingSpec, Motion};
use folkmoot_group::invitation::MEMBERSHIP_ROLE;

use super::*;

/// Admitting is unanimous, expelling takes two thirds, recalling 75% and anything else a majority.
fn strict() -> Coop {
    let rules = SpecialRules::new(vec![
        members_rule("admit", vec![Topic::Admit], Rule::unanimity()),
        members_rule("expel", vec![Topic::Expel], Rule::two_thirds()),
        members_rule("recall", vec![Topic::Recall], Rule::three_quarters()),
        members_rule("major", vec![], Rule::two_thirds()),
    ]);
    Coop::with_charter(charter().role(role(MEMBERSHIP_ROLE)), 9, |_| {}).under(rules)
}

/// Asserts the fewest Yes votes with which a proposal passes when all nine vote.
#[track_caller]
fn needs(coop: &Coop, actions: &[Action], yes: usize) {
    let result = |yes| coop.splits(&coop.proposes(actions.to_vec()), yes, 9 - yes);
    assert_eq!(
        [result(yes - 1), result(yes)],
        [Status::Rejected, Status::Passed]
    );
}

#[test]
fn admitting_expelling_electing_and_recalling_differ() {
    let coop = strict();
    needs(&coop, &[coop.admission("Ana")], 9);
    needs(&coop, &[remove(2)], 6);
    needs(&coop, &[appoint(2, "treasurer")], 5);
    needs(&coop, &[release(7, BOARD)], 7);
}

#[test]
fn no_other_action_avoids_a_stricter_rule() {
    let coop = strict();
    let friend = coop.world.cosmos("Friend");
    needs(&coop, &[remove(7)], 7);
    needs(&coop, &[coop.seat_change(2, Some(&friend), None)], 9);
    needs(&coop, &[appoint(2, MEMBERSHIP_ROLE)], 9);
    needs(&coop, &[coop.bill(1), remove(2)], 6);

    coop.decides(Action::RecoverSeat {
        seat: SeatId(2),
        wallet: friend.wallet(),
    });
    coop.member(2)
        .sends(&coop.group, &ExecuteMsg::ContestRecovery {})
        .ok();
    needs(
        &coop,
        &[Action::SettleRecovery {
            seat: SeatId(2),
            wallet: Some(friend.wallet()),
        }],
        6,
    );
}

#[test]
fn an_easier_rule_carries_no_other_action() {
    let easy = members_rule("admit", vec![Topic::Admit], Rule::majority());
    let rules = charter().decides(Rule::three_quarters(), WEEK);
    let coop = Coop::with_charter(rules, 9, |_| {}).under(SpecialRules::new(vec![easy]));
    needs(&coop, &[coop.admission("Ana")], 5);
    needs(&coop, &[coop.admission("Ana"), coop.bill(1)], 7);
    coop.tries_under(1, "admit", vec![coop.bill(1)]).ok();
    assert_eq!(coop.group.newest().view().rule, Rule::three_quarters());
}

#[test]
fn a_proposer_chooses_a_stricter_rule_which_also_protects_the_decision() {
    let coop = strict();
    coop.tries_under(1, "major", vec![coop.bill(1)]).ok();
    assert_eq!(coop.splits(&coop.group.newest(), 5, 4), Status::Rejected);
    coop.tries_under(1, "major", vec![coop.bill(1)]).ok();
    let decision = coop.group.newest();
    assert_eq!(coop.splits(&decision, 6, 3), Status::Passed);
    needs(&coop, &[rescind(&decision)], 6);
    coop.tries_under(
        1,
        "major",
        vec![elect("treasurer", 1, Method::Approval, &[])],
    )
    .refused("doesn't cover");
}

#[test]
fn an_amendment_cannot_move_to_a_stricter_topic() {
    let admit = members_rule("admit", vec![Topic::Admit], Rule::unanimity());
    let coop = Coop::with_charter(charter().decides_in(consent_round()), 9, |_| {})
        .under(SpecialRules::new(vec![admit]));
    let proposal = coop.proposes(vec![coop.bill(2)]);
    proposal.is_voted(&coop.people[..5], []);
    coop.member(9).blocks(&proposal, "Too much");
    coop.world.advance_to(proposal.deadline());
    let amend = |action| {
        coop.member(1)
            .amends(&proposal, spec("Another", vec![action]))
    };
    amend(coop.admission("Friend")).refused("other rules");
    amend(coop.bill(1)).ok();
}

#[test]
fn a_secret_ballot_is_counted_by_the_special_rule() {
    let rule = members_rule("policy", vec![Topic::Statement], Rule::three_quarters());
    let coop = Coop::new(9, secret_statements)
        .under(SpecialRules::new(vec![rule]))
        .with_tellers();
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    coop.votes_in_secret(&proposal, &[YES, YES, YES, YES, NO, NO]);
    coop.counts(&proposal);
    assert_eq!(proposal.status(), Status::Rejected);
}

#[test]
fn ten_members_are_a_quorum_if_half_would_be_more() {
    for (members, quorum) in [(31, 10), (12, 6), (7, 4)] {
        let coop = Coop::new(members, |_| {});
        coop.decides(coop.editing(|rules| rules.quorum_cap = Some(10)));
        let result = |yes| coop.splits(&coop.proposes(vec![]), yes, 0);
        assert_eq!(
            [result(quorum - 1), result(quorum)],
            [Status::NoQuorum, Status::Passed]
        );
    }
}

#[test]
fn a_few_members_get_no_surprise_vote() {
    let coop = Coop::new(9, |_| {});
    coop.cannot_propose(
        vec![coop.editing(|rules| rules.quorum_cap = Some(9))],
        "must be from 10",
    );
    let no_quorum = with_quorum(Rule::majority(), Some(Ratio::LEAST));
    let rule = members_rule("policy", vec![Topic::Statement], no_quorum);
    coop.decides(coop.editing(|rules| rules.rules.push(rule)));
    coop.decides(Action::SetMeetingRules(Some(MeetingRules::new(
        WEEK,
        Seconds(3_600),
    ))));

    let opens_at = MONTH.after(coop.world.now());
    let meeting = MeetingSpec::new(1, SeatId(1), opens_at, opens_at + 3_600);
    let proposal = spec("At night", vec![]);
    coop.member(1)
        .sends(
            &coop.group,
            &ExecuteMsg::ProposeMotion { proposal, meeting },
        )
        .ok();
    let proposal = coop.group.newest();
    let motion: Motion = coop.group.ask(&QueryMsg::Motion {
        proposal: proposal.id,
    });
    assert!(!motion.closes_with_meeting);
    assert_eq!(coop.splits(&proposal, 1, 0), Status::Passed);
}

#[test]
fn choosing_consent_cannot_prevent_a_demand_for_secrecy() {
    let rules = SpecialRules::new(vec![
        SpecialRule::for_members("consent", vec![], consent_round()),
        members_rule("major", vec![], Rule::two_thirds()),
    ]);
    let coop = Coop::new(20, |bylaws| bylaws.secret_on_demand = Some(Ratio::HALF))
        .under(rules)
        .with_tellers();
    coop.tries_under(1, "consent", vec![])
        .refused("right to a secret ballot");
    coop.tries_under(1, "major", vec![]).ok();
    assert!(
        coop.formalities(&coop.group.newest())
            .secret_on_demand
            .is_some()
    );

    // A payment has no notice here, so nobody could demand secrecy.
    coop.tries_under(1, "consent", vec![coop.bill(1)]).ok();
    coop.member(2).blocks(&coop.group.newest(), "Too much");
}
