//! Which amendment a motion takes.

use folkmoot_group::msg::Resolution;

use super::*;

#[test]
fn the_best_supported_amendment_wins_in_any_order_of_filing_and_voting() {
    for (filed, voted) in [
        ([0, 1], [0, 1]),
        ([0, 1], [1, 0]),
        ([1, 0], [0, 1]),
        ([1, 0], [1, 0]),
    ] {
        let coop = Coop::of_preset("association", 12);
        let motion = coop.moves(coop.meeting_in(20), coop.roof_for(450));
        let amendments = filed.map(|index| {
            let (author, amount, backers) = [(2, 400, 7), (3, 300, 12)][index];
            (
                coop.amendment_by(author, &motion, coop.roof_for(amount)),
                backers,
            )
        });
        coop.starts_voting(&amendments[0].0);
        for index in voted {
            let (amendment, backers) = &amendments[index];
            amendment.is_voted(&coop.people[..*backers], &coop.people[*backers..]);
            assert!(amendment.execution().outcome().is_err());
        }
        coop.ends_voting(&amendments[0].0);
        for index in voted {
            amendments[index].0.executes();
            let view = motion.view();
            assert_eq!((view.title.as_str(), view.version), ("Wording of 3", 2));
        }
    }
}

#[test]
fn of_two_amendments_with_equal_support_the_less_opposed_wins() {
    let coop = Coop::of_preset("association", 5);
    let motion = coop.moves(coop.meeting_in(20), vec![]);
    let [opposed, unopposed] = [2, 3].map(|seat| coop.amendment_by(seat, &motion, vec![]));
    coop.starts_voting(&opposed);
    opposed.is_voted(&coop.people[..3], &coop.people[3..]);
    coop.votes_yes(&unopposed, 3);
    let withdraw = ExecuteMsg::Withdraw {
        proposal: unopposed.id,
    };
    coop.member(3)
        .sends(&coop.group, &withdraw)
        .refused("voting has started");
    coop.runs_to_end(&opposed);
    assert_eq!(coop.motion(&motion).adopted, Some(unopposed.id));
}

#[test]
fn a_short_vote_on_an_amendment_needs_most_voters_unless_the_rules_allow_short_votes() {
    for (has_rules, voters, version) in [(false, 3, 1), (false, 6, 1), (false, 7, 2), (true, 3, 2)]
    {
        let mut coop = Coop::of_preset("consumer-cooperative", 12);
        if has_rules {
            coop = coop.with_meeting_rules();
        }
        let motion = coop.moves(coop.meeting_in(35), coop.roof_for(5_000));
        let amendment = coop.amendment_by(12, &motion, coop.roof_for(1));
        coop.starts_voting(&amendment);
        coop.votes_yes(&amendment, voters);
        coop.runs_to_end(&amendment);
        assert_eq!(motion.view().version, version, "{voters} voters");
    }
}

#[test]
fn the_first_ballot_applies_an_amendment_that_nobody_has_executed() {
    let coop = Coop::of_preset("association", 5);
    let motion = coop.moves(coop.meeting_in(35), coop.roof_for(450));
    let amendment = coop.amendment_by(2, &motion, coop.roof_for(300));
    coop.starts_voting(&amendment);
    amendment.is_voted(&coop.people[1..3], &coop.people[..1]);
    coop.starts_voting(&motion);
    coop.votes_yes(&motion, 1);
    assert_eq!(motion.view().title, "Wording of 2");
    amendment.executes();
    assert_eq!(amendment.status(), Status::Executed);
    coop.passes_if_possible(&motion, &coop.people[1..3], &[]);
    assert_eq!(coop.paid_for_roof(), 300);
}

#[test]
fn a_secret_motion_takes_a_late_amendment_and_no_ballot_for_its_old_wording() {
    for is_executed in [true, false] {
        let coop = Coop::new(5, secret_statements).with_tellers();
        let motion = coop.moves(coop.meeting_in(35), vec![]);
        let amendment = coop.amendment_by(2, &motion, vec![]);
        coop.starts_voting(&amendment);
        coop.votes_yes(&amendment, 3);
        coop.starts_voting(&motion);
        let outdated = coop.secret_vote(&motion, 1, 1, YES);
        if is_executed {
            amendment.executes();
        }
        assert!(!coop.can_request(&motion, 1, outdated));
        coop.votes_in_secret(&motion, &[YES; 5]);
        coop.counts(&motion);
        assert_eq!(motion.view().title, "Wording of 2");
        assert_eq!(motion.status(), Status::Passed);
    }
}

#[test]
fn a_member_who_leaves_before_the_meeting_neither_stops_an_amendment_nor_counts_twice() {
    let coop = Coop::of_preset("association", 5);
    let motion = coop.moves(coop.meeting_in(35), vec![]);
    let amendment = coop.amendment_by(2, &motion, vec![]);
    coop.member(5)
        .sends(&coop.group, &ExecuteMsg::Leave {})
        .ok();
    let count_absent = ExecuteMsg::CountAbsent {
        proposal: motion.id,
        seats: seats([5]),
    };
    coop.member(1).sends(&coop.group, &count_absent).ok();
    coop.starts_voting(&amendment);
    coop.votes_yes(&amendment, 3);
    coop.starts_voting(&motion);
    amendment.executes();
    coop.member(1).sends(&coop.group, &count_absent).ok();
    let view = motion.view();
    assert_eq!((view.version, view.tally.seats.not_cast), (2, 1));
}

#[test]
fn a_blocked_amendment_does_not_overwrite_a_later_version() {
    let coop = Coop::of_preset("sociocratic-circle", 4);
    let motion = coop.moves(coop.meeting_in(14), coop.roof_for(900));
    let amendment = coop.amendment_by(2, &motion, coop.roof_for(800));
    for proposal in [&amendment, &motion] {
        coop.starts_voting(proposal);
        coop.votes_yes(proposal, 3);
        coop.member(4).blocks(proposal, "Too much");
    }
    motion.moves_on().ok();
    coop.member(1)
        .amends(&motion, spec("A compromise", coop.roof_for(100)))
        .ok();
    coop.member(4)
        .resolves(&amendment, Resolution::Integrated)
        .refused("ended");
    assert!(amendment.execution().outcome().is_err());
    assert_eq!(motion.view().title, "A compromise");
}

#[test]
fn recusal_in_a_motion_does_not_let_half_expel_the_rest() {
    let coop = Coop::of_preset("worker-cooperative", 4);
    let motion = coop.moves(coop.meeting_in(14), vec![attempts::remove(4)]);
    coop.suggests(2, &motion, vec![])
        .refused("can't be amended");
    coop.starts_voting(&motion);
    coop.passes_if_possible(&motion, &coop.people[..2], &coop.people[2..]);
    assert_eq!(motion.status(), Status::Rejected);
}
