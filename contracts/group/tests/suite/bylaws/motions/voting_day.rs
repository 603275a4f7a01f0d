//! A vote that had notice uses the proxies, officers and tellers of the day of the vote.

use super::*;

const FIVE_PROXIES: &[(u32, u32)] = &[(5, 1), (6, 1), (7, 2), (8, 3), (9, 4)];

fn give_proxies(coop: &Coop, proxies: &[(u32, u32)], days: u64) {
    for &(absent, delegate) in proxies {
        coop.member(absent)
            .tries_to_delegate(&coop.group, delegate, &[], days * DAY)
            .ok();
    }
}

#[test]
fn a_proxy_given_after_the_notice_counts_in_every_kind_of_vote() {
    let coop = Coop::of_preset("association", 6);
    let proposal = coop.proposes(vec![]);
    let motion = coop.moves(coop.meeting_in(35), vec![]);
    let amendment = coop.amendment_by(2, &motion, vec![]);
    let election = coop.moves(
        coop.meeting_in(60),
        vec![elect("board", 1, Method::Approval, &[])],
    );
    coop.accepts(&election, 1, Request::Stand(String::new()));
    give_proxies(&coop, &[(3, 1), (4, 1), (5, 2), (6, 2)], 90);
    for vote in [proposal, amendment, motion] {
        coop.starts_voting(&vote);
        coop.passes_if_possible(&vote, &coop.people[..2], &[]);
        assert_eq!(
            (vote.status(), vote.view().tally.seats.yes),
            (Status::Executed, 6)
        );
    }
    coop.starts_voting(&election);
    coop.accepts(&election, 1, marks(3, &[1]));
    assert!(!coop.can_request(&election, 1, marks(5, &[1])));
}

#[test]
fn a_proxy_that_ended_before_the_meeting_does_not_count() {
    let coop = Coop::of_preset("association", 5);
    give_proxies(&coop, &[(2, 1)], 2);
    give_proxies(&coop, &[(3, 1)], 300);
    let motion = coop.moves(coop.meeting_in(35), vec![]);
    coop.member(3).ends_delegation(&coop.group).ok();
    coop.starts_voting(&motion);
    coop.passes_if_possible(&motion, &coop.people[..1], &coop.people[3..]);
    assert_eq!(
        (motion.status(), motion.view().tally.seats.yes),
        (Status::Rejected, 1)
    );
}

#[test]
fn proxies_cannot_change_hands_after_the_first_ballot() {
    let coop = Coop::of_preset("association", 9);
    let motion = coop.moves(coop.meeting_in(35), vec![]);
    coop.starts_voting(&motion);
    give_proxies(&coop, &[(3, 1)], 1);
    coop.votes_yes(&motion, 1);
    give_proxies(&coop, &[(3, 2), (4, 2)], 1);
    coop.member(2).votes(&motion, Choice::No);
    let tally = motion.view().tally.seats;
    assert_eq!((tally.yes, tally.no), (2, 1));
}

#[test]
fn a_recalled_officers_successor_decides_the_motion() {
    let coop = Coop::with_manager();
    let motion = coop.moves(coop.meeting_in(50), coop.roof_for(10_000));
    let recall = vec![release(1, "manager"), appoint(2, "manager")];
    coop.decides_if_possible(recall, &coop.people[1..], &[]);
    let amendment = coop.amendment_by(2, &motion, coop.roof_for(100));
    for proposal in [&amendment, &motion] {
        coop.starts_voting(proposal);
        assert!(
            coop.member(1)
                .tries_to_vote(proposal, Choice::Yes)
                .outcome()
                .is_err()
        );
        coop.passes_if_possible(proposal, &coop.people[1..2], &[]);
    }
    assert_eq!(coop.paid_for_roof(), 100);
}

#[test]
fn an_officer_whose_term_has_ended_does_not_decide_a_motion() {
    let coop = Coop::with_manager();
    let motion = coop.moves(coop.meeting_in(119), coop.roof_for(10_000));
    coop.starts_voting(&motion);
    coop.passes_if_possible(&motion, &coop.people, &[]);
    assert_eq!(motion.status(), Status::NoQuorum);
}

#[test]
fn a_secret_election_uses_the_tellers_who_have_a_key_at_its_first_ballot() {
    for is_key_ready in [true, false] {
        let mut coop = Coop::new(9, |bylaws| bylaws.secret_elections = true).with_tellers();
        let election = coop.moves(
            coop.meeting_in(35),
            vec![elect("board", 1, Method::Approval, &[])],
        );
        coop.accepts(&election, 6, Request::Stand(String::new()));
        let mut tellers = coop.bylaws().appointed_by;
        if is_key_ready {
            coop = coop.with_tellers();
            tellers = coop.bylaws().appointed_by;
        } else {
            coop.decides(appoint_tellers(5..=9, 3));
        }
        coop.starts_voting(&election);
        coop.votes_in_secret(&election, &[&[true][..]; 5]);
        let coop = coop.with_tellers();
        assert_eq!(coop.vote(&election).formalities.tellers, Some(tellers));
        assert_eq!(coop.formalities(&election).tellers, Some(tellers));
        coop.counts(&election);
        election.executes();
        assert_eq!(coop.holders("board"), [6]);
    }
}

#[test]
fn a_demand_for_secrecy_is_no_veto_where_members_use_proxies() {
    let coop = Coop::of_preset("association", 10).with_tellers();
    give_proxies(&coop, FIVE_PROXIES, 90);
    let proposal = coop.proposes(vec![]);
    coop.refuses(&proposal, 10, Request::DemandSecrecy, "have delegated");
    coop.starts_voting(&proposal);
    coop.passes_if_possible(&proposal, &coop.people[..4], &[]);
    assert_eq!(proposal.status(), Status::Executed);
}

#[test]
fn a_demand_for_secrecy_lapses_if_later_proxies_would_make_it_a_veto() {
    let coop = Coop::of_preset("association", 10).with_tellers();
    let meeting = coop.meeting_in(35);
    let motion = coop.moves(meeting, vec![]);
    let election = coop.moves(meeting, vec![elect("board", 1, Method::Approval, &[])]);
    coop.accepts(&election, 1, Request::Stand(String::new()));
    give_proxies(&coop, &FIVE_PROXIES[..1], 90);
    for vote in [&motion, &election] {
        coop.accepts(vote, 10, Request::DemandSecrecy);
        assert!(coop.formalities(vote).secret);
    }
    give_proxies(&coop, FIVE_PROXIES, 90);
    coop.starts_voting(&motion);
    for &(seat, cast_by) in FIVE_PROXIES.iter().chain(&[(1, 1), (2, 2)]) {
        coop.accepts(&election, cast_by, marks(seat, &[1]));
    }
    coop.passes_if_possible(&motion, &coop.people[..4], &[]);
    assert_eq!(motion.status(), Status::Executed);
    coop.runs_to_end(&election);
    assert_eq!(coop.holders("board"), [1]);
}

#[test]
fn proxies_never_open_a_vote_that_the_bylaws_make_secret() {
    let coop = Coop::new(10, secret_statements).with_tellers();
    let motion = coop.moves(coop.meeting_in(35), vec![]);
    give_proxies(&coop, FIVE_PROXIES, 90);
    coop.starts_voting(&motion);
    coop.member(1)
        .tries_to_vote(&motion, Choice::Yes)
        .refused("go to the ballot box");
}

#[test]
fn a_recusal_does_not_silence_proxies_that_were_given_after_the_notice() {
    let coop = Coop::of_preset("association", 6);
    let motion = coop.moves(coop.meeting_in(35), vec![attempts::remove(6)]);
    assert_eq!(motion.view().electorate.seats, 5);
    give_proxies(&coop, &[(4, 6), (5, 6)], 90);
    coop.starts_voting(&motion);
    coop.passes_if_possible(&motion, &coop.people[..3], &coop.people[5..]);
    let view = motion.view();
    assert_eq!((view.electorate.seats, view.tally.seats.no), (6, 3));
    assert_eq!(view.status, Status::Rejected);
}
