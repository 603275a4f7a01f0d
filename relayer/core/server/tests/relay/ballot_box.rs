//! Bylaws, elections and secret ballots, through the relayer and in the journal.

mod cooperative;
mod deployment;

use std::sync::Arc;

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::Method;
use folkmoot_engine::GroupSize;
use folkmoot_engine::faults::NoFaults;
use folkmoot_engine::intake::ListedProposal;
use folkmoot_journal::{NewsKind, PrivateTexts, Record};
use folkmoot_rules::{ProposalId, SeatId, Status};
use folkmoot_server::{Extension, Server};
use harness::world::{DAY, World};
use serde_json::{Value, json};

use self::cooperative::{Cooperative, act};
use super::budgets::{HOUR, paying_config, settled_relay};
use super::orders::submit;

fn vote(seat: u32, revision: u32, candidate: u32) -> Request {
    Request::Vote {
        seat: SeatId(seat),
        revision,
        candidates: vec![SeatId(candidate)],
    }
}

/// Members 1 and 2 stand in an election, and voting has started.
async fn open_election(coop: &Cooperative) -> ProposalId {
    let id = coop.call_election(Method::Approval).await;
    for seat in [1, 2] {
        coop.request(seat, id, Request::Stand(format!("statement {seat}")))
            .await;
    }
    coop.advance(7 * DAY).await;
    id
}

struct NoSite;

impl Extension for NoSite {}

/// Starts a second relayer to get its intake, because only the daemon serves the list over HTTP.
async fn newest_listed(coop: &Cooperative) -> ListedProposal {
    let config = coop.world.relayer_config("list.db");
    let signers = World::signers(&[("shop", &coop.group)]);
    let clock = coop.world.clock.clone();
    let opening = Server::open(config, signers, clock, Arc::new(NoFaults), None);
    let mut server = opening.await.unwrap();
    let connection = server.connector(String::new()).connect(None);
    connection.links.load().await;
    let intake = connection.intake.clone();
    let api = server.api(connection, Arc::new(NoSite));
    let relay = server.start(api, axum::Router::new());
    relay.settle().await.unwrap();
    let found = intake.proposals(&coop.group, None, 1, |_| true).await;
    relay.stop().await.unwrap();
    found.unwrap().0.remove(0)
}

#[tokio::test]
async fn a_secret_election_among_40_candidates_seats_its_winner() {
    let mut coop = Cooperative::founded(40, |_| {}).await;
    let tellers = coop.appoint_tellers().await;
    let id = coop.call_election(Method::UpTo(20)).await;
    coop.request(1, id, Request::Nominate(SeatId(40))).await;
    assert_eq!(coop.inbox(40).await, ["candidacy"]);
    coop.request_all(1..=40, id, |_| Request::Stand(String::new()))
        .await;
    assert!(coop.inbox(40).await.is_empty());

    coop.advance(7 * DAY).await;
    for seat in 1..=10 {
        assert_eq!(coop.inbox(seat).await, ["vote"]);
        let ballot = coop.secret_ballot(seat, id, if seat < 4 { 0 } else { 39 });
        coop.request(seat, id, ballot.await).await;
        assert!(coop.inbox(seat).await.is_empty());
    }
    coop.assert_consistent().await;
    coop.relay.settle().await.unwrap();
    let listed = Box::pin(newest_listed(&coop)).await;
    assert_eq!(listed.voted, 10);
    assert_eq!(listed.closes_at, coop.proposal(id).await.closes_at());

    coop.advance(7 * DAY).await;
    assert!(coop.inbox(11).await.is_empty());
    coop.count(1, &tellers[0], id).await;
    coop.count(3, &tellers[2], id).await;
    assert!(coop.inbox(2).await.is_empty());
    let election = coop.proposal(id).await;
    assert_eq!(election.view.status, Status::Executed);
    assert_eq!(election.election_result().unwrap().support[39], 7);
    let now = coop.world.now().await;
    assert_eq!(coop.model().await.holders_of("chair", now), [SeatId(40)]);
    coop.assert_consistent().await;
}

#[tokio::test]
async fn a_removal_becomes_secret_on_demand_and_its_subject_has_no_vote() {
    let mut coop = Cooperative::founded(10, |_| {}).await;
    let tellers = coop.appoint_tellers().await;
    coop.require_notice_for(ActionKind::Seats).await;
    let id = coop.propose(Action::RemoveSeat { seat: SeatId(7) }).await;
    assert_eq!(
        coop.open_ballot_problem(1, id).await,
        "/problems/notice-period"
    );
    assert!(coop.inbox(1).await.is_empty());
    coop.request(2, id, Request::DemandSecrecy).await;
    let early = coop.sign(1, act(id, vote(1, 1, 1))).await.unwrap_err();
    assert_eq!(early["type"], "/problems/notice-period");

    coop.advance(7 * DAY).await;
    assert_eq!(
        coop.open_ballot_problem(1, id).await,
        "/problems/ballot-box-vote"
    );
    assert_eq!(coop.inbox(7).await, ["seat-removal"]);
    for seat in 1..=5 {
        let ballot = coop.secret_ballot(seat, id, u8::from(seat == 5)).await;
        coop.request(seat, id, ballot).await;
    }
    let closes_at = coop.proposal(id).await.closes_at();
    let group = coop.model().await;
    let is_reminded = |seat| {
        let news = group.news(Some(SeatId(seat)), closes_at - DAY);
        news.iter()
            .any(|one| matches!(one.what, NewsKind::Closing(_)))
    };
    assert_eq!([5, 6, 7].map(is_reminded), [false, true, false]);

    let late = act(id, coop.secret_ballot(6, id, 1).await);
    let late = coop.sign(6, late).await.unwrap();
    coop.advance(closes_at - coop.world.now().await - 2).await;
    let (_, problem) = submit(&coop.world, &coop.relay, &coop.group, &late).await;
    assert_eq!(problem["type"], "/problems/too-late");
    assert_eq!(problem["until"], closes_at);

    coop.advance(60).await;
    coop.count(1, &tellers[0], id).await;
    coop.count(2, &tellers[1], id).await;
    let closed = coop.open_ballot_problem(1, id).await;
    assert_eq!(closed, "/problems/ballot-box-vote");
    let (group, removal) = (coop.model().await, coop.proposal(id).await);
    assert_eq!(removal.view.status, Status::Executed);
    let mut record = Record::of(&coop.journal.model(), &group, &removal).unwrap();
    assert!(record.is_from_ballot_box());
    assert_eq!(record.check_result(), Ok(()));
    record.content.actions.clear();
    assert!(record.check_result().is_err());
    coop.assert_consistent().await;
}

#[tokio::test]
async fn the_journal_follows_proxies_changed_votes_and_a_run_off() {
    let mut coop = Cooperative::founded(6, |bylaws| bylaws.secret_elections = false).await;
    let until = coop.world.now().await + 60 * DAY;
    let delegation = json!({ "to": 3, "procedures": [], "until": until });
    coop.order(4, json!({ "delegate": delegation })).await;
    let id = open_election(&coop).await;
    coop.order(6, json!({ "leave": {} })).await;
    for (sender, seat, revision, candidate) in [
        (1, 1, 1, 1),
        (2, 2, 1, 2),
        (3, 3, 1, 1),
        (3, 4, 1, 1),
        (3, 4, 2, 2),
    ] {
        coop.request(sender, id, vote(seat, revision, candidate))
            .await;
        let election = coop.proposal(id).await;
        let ballot = election.box_ballot(SeatId(seat)).unwrap();
        assert_eq!(ballot.candidates, Some(vec![SeatId(candidate)]));
    }
    // A job that counted the member who left as absent would have stored a ballot in the group.
    assert_eq!(coop.proposal(id).await.ballots, []);
    coop.assert_consistent().await;

    coop.advance(7 * DAY).await;
    let (first, run_off) = (
        coop.proposal(id).await,
        coop.proposal(ProposalId(id.0 + 1)).await,
    );
    assert_eq!(first.election_result().unwrap().tied, [1, 2].map(SeatId));
    assert!(run_off.electorate.iter().eq(first.electorate.iter()));
    assert_eq!(coop.inbox(1).await, ["vote"]);
    coop.request(1, run_off.view.proposal, vote(1, 1, 2)).await;
    coop.request(2, run_off.view.proposal, vote(2, 1, 2)).await;
    coop.advance(7 * DAY).await;
    let (group, now) = (coop.model().await, coop.world.now().await);
    assert_eq!(group.holders_of("chair", now), [SeatId(2)]);
    for election in group.proposals() {
        let record = Record::of(&coop.journal.model(), &group, election).unwrap();
        assert_eq!(record.check_result(), Ok(()));
    }
    coop.assert_consistent().await;
}

#[tokio::test]
async fn the_journals_queries_for_a_ballot_do_not_grow_with_the_turnout() {
    let mut coop = Cooperative::founded(102, |bylaws| bylaws.secret_elections = false).await;
    let id = open_election(&coop).await;
    let mut queries = Vec::new();
    // The second turnout is more than a page of ballots.
    for (earlier, seat) in [(1..=2, 3), (4..=101, 102)] {
        coop.request_all(earlier, id, |seat| vote(seat, 1, 1)).await;
        coop.model().await;
        coop.request(seat, id, vote(seat, 1, 1)).await;
        let count = |coop: &Cooperative| {
            coop.proxy
                .requests()
                .get("abci_query")
                .copied()
                .unwrap_or(0)
        };
        let before = count(&coop);
        assert_eq!(coop.proposal(id).await.box_ballots().len(), seat as usize);
        queries.push(count(&coop) - before);
    }
    assert_eq!(queries[0], queries[1]);
}

/// Starts a relayer whose daily budget pays for only a few ballots.
async fn limit_budget(coop: &mut Cooperative) {
    let mut config = coop.world.relayer_config("paying.db");
    config.engine.fees.gas_price = "0.01ustake".parse().unwrap();
    config.engine.fees.budget = Some(60_000);
    coop.relay = coop
        .world
        .relayer_from(&config, &[("shop", &coop.group)])
        .await;
    coop.relay.settle().await.unwrap();
}

/// Submits an order, and returns whether it got a receipt. Only the budget may refuse it.
async fn is_accepted(coop: &Cooperative, order: &Value) -> bool {
    let (status, answer) = submit(&coop.world, &coop.relay, &coop.group, order).await;
    assert!(
        status == 202 || answer["type"] == "/problems/cannot-pay",
        "{answer}"
    );
    status == 202
}

#[tokio::test]
async fn a_secret_ballot_gets_a_receipt_only_if_the_budget_pays_for_it() {
    let mut coop = Cooperative::founded(40, |_| {}).await;
    coop.appoint_tellers().await;
    let id = open_election(&coop).await;
    limit_budget(&mut coop).await;
    let mut orders = Vec::new();
    for seat in 1..=40 {
        let ballot = coop.secret_ballot(seat, id, 0).await;
        orders.push(coop.sign(seat, act(id, ballot)).await.unwrap());
    }
    let answers =
        futures::future::join_all(orders.iter().map(|order| is_accepted(&coop, order))).await;
    let receipts = answers.into_iter().filter(|accepted| *accepted).count();
    // Ballots wait for up to an hour, so that they share a transaction.
    coop.advance(HOUR).await;
    assert_eq!(coop.proposal(id).await.box_ballots().len(), receipts);
    assert!((1..40).contains(&receipts), "{receipts}");
}

#[tokio::test]
#[ignore = "slow: see a_secret_ballot_gets_a_receipt_only_if_the_budget_pays_for_it"]
async fn goal_a_thousand_members_vote_in_secret_on_the_last_day() {
    const MEMBERS: u32 = 1_000;
    let mut coop = Cooperative::founded(MEMBERS, |_| {}).await;
    coop.appoint_tellers().await;
    let id = open_election(&coop).await;
    coop.advance(6 * DAY).await;
    let mut config = paying_config(&coop.world, None).await;
    let size = GroupSize {
        members: MEMBERS,
        partners: 0,
    };
    config.engine.fees.sizes.insert(coop.group.clone(), size);
    coop.relay = settled_relay(&coop.world, &config, &[("shop", &coop.group)]).await;
    let account = coop.world.address("shop's relayer");
    let before = coop.world.balance(&account).await;
    for seat in 1..=MEMBERS {
        let ballot = coop.secret_ballot(seat, id, 0).await;
        let order = coop.sign(seat, act(id, ballot)).await.unwrap();
        assert!(is_accepted(&coop, &order).await, "member {seat}");
        coop.advance(20 * HOUR / u64::from(MEMBERS)).await;
    }
    coop.advance(HOUR).await;
    let counted = coop.proposal(id).await.box_ballots().len();
    let spent = before - coop.world.balance(&account).await;
    let budget = config.engine.fees.budget_of(&coop.group);
    println!("{counted} of {MEMBERS} secret ballots counted, for {spent} of a budget of {budget}");
    assert!(counted == MEMBERS as usize && spent <= budget);
}

#[tokio::test]
async fn changed_votes_leave_a_reserve_in_the_budget_for_first_ballots() {
    let mut coop = Cooperative::founded(5, |bylaws| bylaws.secret_elections = false).await;
    let id = open_election(&coop).await;
    limit_budget(&mut coop).await;
    let mut revision = 1;
    while is_accepted(
        &coop,
        &coop.sign(1, act(id, vote(1, revision, 1))).await.unwrap(),
    )
    .await
    {
        coop.relay.settle().await.unwrap();
        revision += 1;
    }
    coop.request(2, id, vote(2, 1, 1)).await;
    let election = coop.proposal(id).await;
    let revisions: Vec<u32> = election
        .box_ballots()
        .iter()
        .map(|one| one.revision)
        .collect();
    assert_eq!(revisions, [revision - 1, 1]);
}

#[tokio::test]
async fn a_private_statement_is_resolved_for_display() {
    struct Register;
    impl PrivateTexts for Register {
        fn text(&self, on_chain: &str) -> Option<String> {
            (on_chain == "statement 1").then(|| "Longer opening hours".to_owned())
        }
        fn name(&self, _: SeatId, _: &str) -> Option<String> {
            None
        }
    }
    let mut coop = Cooperative::founded(5, |bylaws| bylaws.secret_elections = false).await;
    let id = open_election(&coop).await;
    let group = coop.model().await.reveal(Arc::new(Register));
    let vote = group.proposal(id).unwrap().box_vote().unwrap();
    let statements = vote.candidates.iter().flat_map(|one| &one.statement);
    assert!(statements.eq(["Longer opening hours", "statement 2"]));
}
