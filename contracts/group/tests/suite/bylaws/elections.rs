//! Elections, from nominations to taking office.

mod random;

use folkmoot_api::bylaws::{Election, Method};
use folkmoot_rules::{Rule, Status};

use super::*;
use crate::world::roles::appoint;

fn elect(places: u32, method: Method, outgoing: &[u32]) -> Action {
    let (role, outgoing) = ("board".into(), seats(outgoing.to_vec()));
    Action::Elect(Box::new(Election {
        role,
        places,
        method,
        outgoing,
    }))
}

fn vote(seat: u32, revision: u32, candidates: &[u32]) -> Request {
    Request::Vote {
        seat: SeatId(seat),
        revision,
        candidates: seats(candidates.to_vec()),
    }
}

impl Coop {
    fn election(&self, action: Action, candidates: impl IntoIterator<Item = u32>) -> Proposal {
        let election = self.proposes(vec![action]);
        for seat in candidates {
            self.accepts(&election, seat, Request::Stand(String::new()));
        }
        self.starts_voting(&election);
        election
    }

    /// Casts the open ballots of the first members, and carries out the result.
    fn elects(&self, election: &Proposal, ballots: &[&[u32]]) {
        for (seat, candidates) in (1..).zip(ballots) {
            self.accepts(election, seat, vote(seat, 1, candidates));
        }
        election.execution().refused("until");
        self.ends_voting(election);
        election.executes();
        assert_eq!(election.view().failure, None);
    }

    fn board(&self) -> Vec<u32> {
        let mut board: Vec<_> = self
            .group
            .holders("board")
            .iter()
            .map(|seat| seat.0)
            .collect();
        board.sort_unstable();
        board
    }
}

#[test]
fn a_secret_election_seats_three_of_seven() {
    let coop = Coop::new(9, |bylaws| bylaws.secret_elections = true).with_tellers();
    let election = coop.election(elect(3, Method::UpTo(3), &[]), 3..=9);
    let ballots: [&[u32]; 6] = [
        &[3, 5, 9],
        &[5, 7, 9],
        &[5, 6, 7],
        &[4, 7, 9],
        &[5, 7, 9],
        &[],
    ];
    let marks = ballots.map(|marked| {
        (3..=9)
            .map(|seat| marked.contains(&seat))
            .collect::<Vec<_>>()
    });
    coop.votes_in_secret(&election, &marks.each_ref().map(Vec::as_slice));
    coop.refuses(&election, 7, vote(7, 1, &[3]), "is secret");
    let asked = coop.vote(&election).question.unwrap();
    let lenient = Question::new(asked.id(), &asked.key, 7, 4).unwrap();
    let overfull = lenient
        .encrypt(
            7,
            1,
            &[true, true, true, true, false, false, false],
            [7; 32],
        )
        .unwrap();
    coop.refuses(&election, 7, secret_vote(7, 1, &overfull), "ballot");
    coop.counts(&election);
    assert_eq!(coop.vote(&election).totals, [1, 1, 4, 1, 4, 0, 4]);
    election.executes();
    assert_eq!(coop.board(), [5, 7, 9]);
}

#[test]
fn only_members_who_accept_are_on_the_ballot() {
    let coop = Coop::new(5, |_| {});
    let election = coop.proposes(vec![elect(2, Method::Approval, &[])]);
    let nominate = |seat| Request::Nominate(SeatId(seat));
    coop.accepts(&election, 1, nominate(2));
    coop.accepts(&election, 1, nominate(3));
    coop.refuses(&election, 1, nominate(4), "at most 2 unanswered");
    coop.refuses(&election, 4, nominate(3), "already");
    coop.refuses(&election, 4, nominate(9), "seat 9");
    coop.refuses(
        &election,
        2,
        Request::Stand("x".repeat(1_001)),
        "at most 1000 bytes in a statement are allowed, not 1001",
    );
    coop.accepts(&election, 2, Request::Stand("Longer opening hours".into()));
    coop.accepts(&election, 5, Request::Stand(String::new()));
    coop.accepts(&election, 5, Request::Decline);
    coop.refuses(
        &election,
        1,
        vote(1, 1, &[2]),
        "not during the notice period",
    );
    coop.starts_voting(&election);
    coop.refuses(
        &election,
        3,
        Request::Stand(String::new()),
        "not while voting is open",
    );
    coop.refuses(
        &election,
        1,
        vote(1, 1, &[3]),
        "member 3 is not a candidate",
    );
    let candidates = coop.vote(&election).candidates;
    assert_eq!(
        candidates
            .iter()
            .map(|one| (one.seat, one.nominated_by))
            .collect::<Vec<_>>(),
        [(SeatId(2), Some(SeatId(1)))]
    );
}

#[test]
fn a_new_ballot_replaces_the_old_and_a_missed_quorum_elects_nobody() {
    let coop = Coop::new(5, |_| {});
    let election = coop.election(elect(2, Method::UpTo(2), &[]), 1..=3);
    coop.refuses(
        &election,
        1,
        vote(1, 1, &[1, 2, 3]),
        "at most 2 marks are allowed, not 3",
    );
    coop.refuses(&election, 1, vote(1, 1, &[2, 2]), "twice");
    coop.accepts(&election, 1, vote(1, 1, &[1, 2]));
    let by_transaction = ExecuteMsg::BallotBox {
        proposal: election.id,
        request: vote(1, 2, &[2, 3]),
    };
    coop.member(1).sends(&coop.group, &by_transaction).ok();
    let view = coop.vote(&election);
    assert_eq!((view.turnout, view.totals), (1, vec![0, 1, 1]));
    coop.ends_voting(&election);
    assert_eq!(election.status(), Status::NoQuorum);
}

#[test]
fn an_outgoing_holder_stays_if_no_successor_has_enough_support() {
    let coop = Coop::new(6, |_| {});
    for seat in 1..=3 {
        coop.decides(appoint(seat, "board"));
    }
    coop.cannot_propose(
        vec![elect(3, Method::Approval, &[1, 2])],
        "from 2 to 2, not 3",
    );
    let other = coop.proposes(vec![elect(1, Method::Approval, &[1])]);
    coop.refuses(
        &other,
        3,
        Request::Stand(String::new()),
        "only if their place is up",
    );
    // The holders have no term, so a successor needs half of the ballots instead of a quarter.
    let election = coop.election(elect(2, Method::Approval, &[1, 2]), 4..=5);
    coop.elects(&election, &[&[4], &[4, 5], &[4, 5], &[], &[]]);
    assert_eq!(coop.board(), [1, 3, 4]);
}

#[test]
fn a_tie_opens_one_runoff_between_the_tied() {
    for (last_ballot, board) in [(3, vec![1, 3]), (2, vec![1])] {
        let coop = Coop::new(5, |_| {});
        let election = coop.election(elect(2, Method::Approval, &[]), 1..=4);
        coop.elects(&election, &[&[1, 2], &[1, 3], &[1, 2, 3], &[4]]);
        assert_eq!(coop.board(), [1]);
        let runoff = coop.group.newest();
        assert_eq!(coop.formalities(&runoff).runoff_of, Some(election.id));
        coop.refuses(&runoff, 1, vote(1, 1, &[4]), "not a candidate");
        coop.refuses(&runoff, 1, vote(1, 1, &[2, 3]), "at most 1");
        coop.elects(&runoff, &[&[2], &[3], &[3], &[last_ballot]]);
        assert_eq!((coop.board(), coop.group.newest().id), (board, runoff.id));
    }
}

#[test]
fn the_runoff_of_a_secret_election_is_secret() {
    let coop = Coop::new(6, |bylaws| bylaws.secret_elections = true).with_tellers();
    let (first, second) = (YES, NO);
    let election = coop.election(elect(1, Method::UpTo(1), &[]), 5..=6);
    coop.votes_in_secret(&election, &[first, first, first, second, second, second]);
    coop.counts(&election);
    election.executes();
    let runoff = coop.group.newest();
    coop.votes_in_secret(&runoff, &[first, first, second, second, second]);
    coop.counts(&runoff);
    runoff.executes();
    assert_eq!(coop.board(), [6]);
}

#[test]
fn stv_transfers_the_votes_of_an_excluded_candidate() {
    let coop = Coop::new(10, |bylaws| bylaws.min_support = Ratio::LEAST);
    let election = coop.election(elect(1, Method::ScottishStv, &[]), 1..=3);
    coop.elects(
        &election,
        &[
            &[1],
            &[1],
            &[1],
            &[1],
            &[2, 1],
            &[2, 1],
            &[2],
            &[3, 2],
            &[3, 2],
            &[],
        ],
    );
    assert_eq!(coop.board(), [2]);
}

#[test]
fn impossible_elections_are_refused() {
    let coop = Coop::new(5, |bylaws| bylaws.secret_elections = true).with_tellers();
    for (actions, reason) in [
        (vec![elect(4, Method::Approval, &[])], "from 1 to 3, not 4"),
        (vec![elect(1, Method::UpTo(0), &[])], "from 1 to 40, not 0"),
        (vec![elect(1, Method::Approval, &[2])], "seat 2"),
        (
            vec![elect(1, Method::ScottishStv, &[])],
            "marks instead of rankings",
        ),
        (
            vec![elect(1, Method::Approval, &[]), appoint(1, "board")],
            "only action",
        ),
    ] {
        coop.cannot_propose(actions, reason);
    }
    let empty = coop.election(elect(1, Method::Approval, &[]), []);
    coop.refuses(&empty, 1, secret_vote(1, 1, b""), "no candidates");
}

#[test]
fn a_tied_holder_stays_until_the_runoff() {
    let coop = Coop::new(5, |_| {});
    coop.decides(appoint(1, "board"));
    coop.decides(appoint(2, "board"));
    let election = coop.election(elect(2, Method::Approval, &[1, 2]), 2..=4);
    coop.elects(&election, &[&[2, 3], &[2, 3], &[3, 4], &[3, 4]]);
    assert_eq!(coop.board(), [2, 3]);
}

#[test]
fn under_consent_an_election_needs_more_than_half_of_the_voters() {
    let charter = charter().decides(Rule::sociocratic_circles(), Seconds::days(3));
    let coop = Coop::with_charter(charter, 6, |_| {});
    let election = coop.election(elect(1, Method::Approval, &[]), [1]);
    for seat in 1..=3 {
        coop.accepts(&election, seat, vote(seat, 1, &[1]));
    }
    coop.ends_voting(&election);
    assert_eq!(election.status(), Status::NoQuorum);
    coop.elects(
        &coop.election(elect(1, Method::Approval, &[]), [2]),
        &[&[2_u32][..]; 6],
    );
    assert_eq!(coop.board(), [2]);
}
