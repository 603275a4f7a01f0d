//! The journal following a chain: what it records, and how it handles failures of the chain or node.

mod former_partners;
mod large_groups;
mod snapshots;

use std::collections::BTreeSet;
use std::sync::Arc;

use faults::{Fault, Proxy, Rule};
use folkmoot_chain::{Client, Node};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{Cast, ExecuteMsg};
use folkmoot_journal::{
    Event, Follower, Group, MovementCache, Record, RecordError, SqlStore, Store,
};
use folkmoot_rules::{Choice, Outcome, ProposalId, SeatId, Status};
use harness::builders::{charter, member, signer, spend};
use harness::world::{DAY, World};

struct FollowedGroup {
    world: World,
    group: String,
}

struct Kept {
    store: Arc<SqlStore>,
    follower: Follower,
    groups: BTreeSet<String>,
}

impl FollowedGroup {
    /// Creates a group of Ann, Bea and Cy, with 100 coins.
    async fn founded() -> Self {
        let world = World::with(&["founder", "club's relayer", "Ann", "Bea", "Cy"]).await;
        let group = world
            .create_group("club", charter(3), ["Ann", "Bea", "Cy"].map(member).into())
            .await;
        world.contribute(&group, 100).await;
        Self { world, group }
    }

    async fn decides(&self, action: Action) -> ProposalId {
        let Self { world, group } = self;
        let proposal = world.propose("Ann", group, "A tent", vec![action]).await;
        for name in ["Ann", "Bea"] {
            world.vote(name, group, proposal, Choice::Yes).await;
        }
        world
            .call("Bea", group, &ExecuteMsg::Execute { proposal })
            .await
            .unwrap();
        proposal
    }

    async fn pays(&self, amount: u128) -> ProposalId {
        self.decides(spend(&self.world.address("Cy"), amount)).await
    }

    /// Produces enough empty blocks that the journal skips them instead of reading each one.
    async fn idles(&self) {
        for _ in 0..25 {
            self.world.advance(1).await;
        }
    }

    async fn journal(&self, file: &str, client: &Client) -> Kept {
        let store = Arc::new(
            SqlStore::open(&self.world.folder.path().join(file))
                .await
                .unwrap(),
        );
        let follower = Follower::open(store.clone(), client.clone(), 4)
            .await
            .unwrap();
        Kept {
            store,
            follower,
            groups: [self.group.clone()].into(),
        }
    }
}

impl Kept {
    async fn group(&mut self) -> Arc<Group> {
        self.follower.catch_up(&self.groups).await.unwrap();
        self.follower.model().groups.pop_first().unwrap().1
    }

    async fn named(&self, name: &str) -> Vec<Event> {
        let all = self.store.entries(0, 1_000).await.unwrap();
        all.iter()
            .map(|entry| entry.event().unwrap())
            .filter(|event| event.name == name)
            .collect()
    }

    async fn assert_consistent(&mut self) {
        assert_eq!(
            self.follower.check(&self.groups).await.unwrap().differences,
            []
        );
    }
}

/// Lists the cause, proposal and resulting balance of each treasury movement.
fn movements(group: &Group) -> Vec<String> {
    let all = group.history.movements.iter();
    all.map(|one| {
        format!(
            "{} {} {}",
            one.cause,
            one.proposal.unwrap_or_default(),
            one.balance.map_or("?".to_owned(), |sum| sum.to_string())
        )
    })
    .collect()
}

#[tokio::test]
async fn events_have_both_names_and_only_coins_that_moved_are_movements() {
    let club = FollowedGroup::founded().await;
    let mut kept = club.journal("live", &club.world.client).await;
    kept.group().await;
    let (paid, unpaid) = (club.pays(30).await, club.pays(500).await);
    club.world.send(&club.group, 5).await;
    let ignored = club
        .world
        .propose("Ann", &club.group, "Nobody votes", vec![])
        .await;
    kept.group().await;
    club.world.advance(3 * DAY).await;
    let group = kept.group().await;

    assert_eq!(
        movements(&group),
        [
            "contribution_received 0 100",
            "coins_paid 1 70",
            "transfer 0 75"
        ]
    );
    let steps = |id| {
        group
            .timeline(id)
            .unwrap()
            .steps
            .iter()
            .map(|step| step.kind)
            .collect::<Vec<_>>()
    };
    assert_eq!(
        steps(paid),
        ["proposal_opened", "consensus_reached", "proposal_executed"]
    );
    assert_eq!(
        steps(unpaid),
        ["proposal_opened", "consensus_reached", "execution_failed"]
    );
    assert_eq!(
        steps(ignored),
        ["proposal_opened", "proposal_rejected"],
        "by time alone"
    );
    assert_eq!(
        group.proposal(ignored).unwrap().view.status,
        Status::NoQuorum
    );
    let vote = &kept.named("vote_cast").await[1];
    assert_eq!(
        (vote.kind(), &vote.place.as_ref().unwrap().sender),
        ("ballot_cast", &club.world.address("Bea"))
    );
    kept.assert_consistent().await;

    let before = kept.follower.model().position;
    let mut again = club.journal("live", &club.world.client).await;
    assert_eq!(
        again.follower.model().groups[&club.group].state,
        group.state,
        "before any request"
    );
    assert_eq!(again.group().await.history, group.history);
    assert_eq!(
        again.follower.model().position,
        before,
        "reading again adds nothing"
    );
}

#[tokio::test]
async fn history_is_read_with_or_without_an_index_and_gaps_are_reported() {
    let club = FollowedGroup::founded().await;
    club.idles().await;
    let below = club.world.client.status().await.unwrap().height;
    club.pays(30).await;
    club.idles().await;
    let whole = ["contribution_received 0 100", "coins_paid 1 70"];
    let cases = [
        (None, &whole[..]),
        (Some(Fault::NoIndex), &whole),
        (Some(Fault::Pruned { below }), &["coins_paid 1 ?"]),
    ];
    for (nth, (fault, expected)) in cases.into_iter().enumerate() {
        let proxy = Proxy::before(&club.world.chain.rpc_url()).await.unwrap();
        fault.into_iter().for_each(|fault| proxy.set(fault));
        let mut kept = club
            .journal(
                &nth.to_string(),
                &Client::connect(&proxy.url()).await.unwrap(),
            )
            .await;
        let group = kept.group().await;
        assert_eq!(movements(&group), expected);
        assert_eq!(group.history.missing_to.is_some(), nth == 2);
        assert_eq!(proxy.requests()["block"] > 50, nth == 1);
        kept.assert_consistent().await;
    }
}

#[tokio::test]
async fn catching_up_waits_for_a_block_that_the_node_is_still_executing() {
    let club = FollowedGroup::founded().await;
    let head = club.world.client.status().await.unwrap().height;
    let proxy = Proxy::before(&club.world.chain.rpc_url()).await.unwrap();
    let client = Client::connect(&proxy.url()).await.unwrap();
    let mut kept = club.journal("live", &client).await;

    let heights = head..=head;
    proxy.set(Rule::of(Fault::NoResults { heights }).times(2));
    proxy.set(Rule::of(Fault::Stalled { at: head - 1 }).only(&["abci_info"]));

    let group = kept.group().await;
    assert_eq!(movements(&group), ["contribution_received 0 100"]);
    assert_eq!(group.history.missing_to, None);
}

#[tokio::test]
async fn rolled_back_events_stay_in_the_journal_but_leave_the_read_models() {
    for grows_beyond in [false, true] {
        let club = FollowedGroup::founded().await;
        let mut kept = club.journal("live", &club.world.client).await;
        kept.group().await;
        let snapshot = club.world.snapshot().await;
        club.pays(30).await;
        club.pays(1).await;
        kept.group().await;
        club.world.roll_back(snapshot).await;
        club.pays(40).await;
        if grows_beyond {
            club.idles().await;
            kept.follower.catch_up(&kept.groups).await.unwrap_err();
        }
        let group = kept.group().await;
        assert_eq!(
            movements(&group),
            ["contribution_received 0 100", "coins_paid 1 60"]
        );
        assert_eq!(
            (
                group.proposals().count(),
                group.timeline(ProposalId(1)).unwrap().steps.len()
            ),
            (1, 3)
        );
        assert_eq!(
            (
                kept.named("proposal_created").await.len(),
                kept.named("chain_set_back").await.len()
            ),
            (3, 1)
        );
        kept.assert_consistent().await;
    }
}

#[tokio::test]
async fn a_check_records_differences_and_a_running_relayer_reloads() {
    let club = FollowedGroup::founded().await;
    let proposal = club.pays(30).await;
    let mut first = club.journal("live", &club.world.client).await;
    first.group().await;
    let mut rows = first.store.rows(&club.group).await.unwrap();
    rows.iter_mut()
        .for_each(|row| row.body = row.body.replace("A tent", "A yacht"));
    first
        .store
        .save(&club.group, first.follower.model().position, &rows, true)
        .await
        .unwrap();
    let mut running = club.journal("live", &club.world.client).await;
    assert_eq!(
        running.group().await.proposal(proposal).unwrap().view.title,
        "A yacht"
    );

    let mut checker = club.journal("live", &club.world.client).await;
    assert_eq!(
        checker
            .follower
            .check(&BTreeSet::new())
            .await
            .unwrap()
            .differences
            .len(),
        1
    );
    let told = &checker.named("difference_found").await[0];
    assert_eq!(
        ["path", "kept", "found"].map(|key| told.text(key)),
        ["proposals/1/view/title", "\"A yacht\"", "\"A tent\""]
    );
    assert_eq!(
        running.group().await.proposal(proposal).unwrap().view.title,
        "A tent"
    );
    checker.assert_consistent().await;
}

#[tokio::test]
async fn non_voters_come_from_the_electorate_and_an_unreadable_group_blocks_no_other() {
    let club = FollowedGroup::founded().await;
    let open = club.world.propose("Ann", &club.group, "Open", vec![]).await;
    club.world.vote("Ann", &club.group, open, Choice::Yes).await;
    club.decides(Action::AdmitSeat {
        seat: signer("Dee"),
    })
    .await;
    club.world
        .call("Cy", &club.group, &ExecuteMsg::Leave {})
        .await
        .unwrap();
    let later = club
        .world
        .propose("Ann", &club.group, "Later", vec![])
        .await;
    let mut kept = club.journal("live", &club.world.client).await;
    kept.groups.insert("a group that is none".to_owned());
    let group = kept.group().await;
    let silent = |id| {
        group
            .proposal(id)
            .unwrap()
            .silent()
            .map(|seat| seat.0)
            .collect::<Vec<_>>()
    };
    assert_eq!((silent(open), silent(later)), (vec![2, 3], vec![1, 2, 4]));
    assert_eq!(kept.follower.model().unread.len(), 1);
}

#[tokio::test]
async fn a_record_that_was_changed_does_not_fit_its_receipt() {
    let club = FollowedGroup::founded().await;
    let proposal = club.pays(30).await;
    let mut kept = club.journal("live", &club.world.client).await;
    let group = kept.group().await;
    let record = Record::of(
        &kept.follower.model(),
        &group,
        group.proposal(proposal).unwrap(),
    )
    .unwrap();
    let changed = |change: fn(&mut Record)| {
        let mut record = record.clone();
        change(&mut record);
        record.check()
    };
    assert_eq!(changed(|_| {}), Ok(()));
    assert!(matches!(
        changed(|it| it.content.actions.clear()),
        Err(RecordError::Content(_))
    ));
    assert_eq!(
        changed(|it| it.ballots[0].cast = Cast::Choice(Choice::No)),
        Err(RecordError::Tally)
    );
    assert_eq!(
        changed(|it| it.ballots[1].seat = SeatId(1)),
        Err(RecordError::Doubled(SeatId(1)))
    );
    assert!(matches!(
        changed(|it| it.receipt.outcome = Outcome::Rejected),
        Err(RecordError::Outcome { .. })
    ));
}

#[tokio::test]
async fn coins_that_moved_without_a_trace_are_listed_as_unexplained_and_a_check_says_so() {
    let club = FollowedGroup::founded().await;
    let proxy = Proxy::before(&club.world.chain.rpc_url()).await.unwrap();
    let client = Client::connect(&proxy.url()).await.unwrap();
    let mut kept = club.journal("live", &client).await;
    kept.group().await;
    proxy.set(Fault::Eventless);
    club.world.send(&club.group, 50).await;
    kept.group().await;
    proxy.clear();
    club.pays(120).await;
    club.idles().await;
    let whole = [
        "contribution_received 0 100",
        "coins_paid 1 ?",
        "unexplained 0 30",
    ];
    let found = kept.group().await;
    assert_eq!(movements(&found), whole);
    assert_eq!(found.history.movements[2].coin.amount.to_string(), "50");
    let told = kept.follower.check(&kept.groups).await.unwrap().differences;
    assert!(
        matches!(&told[..], [one] if one.path.contains("unexplained") && one.found == "30"),
        "{told:?}"
    );
    kept.assert_consistent().await;

    // A payment without events goes unnoticed while the journal reads every block, but a check finds it.
    proxy.set(Fault::Eventless);
    club.pays(10).await;
    kept.group().await;
    proxy.clear();
    let told = kept.follower.check(&kept.groups).await.unwrap().differences;
    assert!(
        told.iter().any(|one| one.kept == "30" && one.found == "20"),
        "{told:?}"
    );
    club.world.send(&club.group, 5).await;
    let restarted = club.journal("live", &client).await.group().await;
    let later = ["unexplained 0 20", "transfer 0 25"];
    assert_eq!(movements(&restarted), [&whole[..], &later].concat());
}

#[tokio::test]
async fn a_proposal_that_can_not_be_decoded_is_named_until_it_can() {
    let club = FollowedGroup::founded().await;
    let id = club.world.propose("Ann", &club.group, "New", vec![]).await;
    let proxy = Proxy::before(&club.world.chain.rpc_url()).await.unwrap();
    let client = Client::connect(&proxy.url()).await.unwrap();
    let mut kept = club.journal("live", &client).await;
    kept.group().await;
    proxy.set(Fault::Unheard { proposal: id.0 });
    club.world.vote("Ann", &club.group, id, Choice::Yes).await;
    let group = kept.group().await;
    assert!(group.proposal(id).is_none() && group.state.unreadable.contains(&id));
    let checked = kept.follower.check(&kept.groups).await.unwrap();
    assert!(
        checked.unread[&club.group].contains("proposals 1;"),
        "{checked:?}"
    );
    assert_eq!(checked.differences, []);

    proxy.clear();
    let group = club.journal("live", &client).await.group().await;
    assert!(group.state.unreadable.is_empty());
    assert_eq!(group.proposal(id).unwrap().ballots.len(), 1);
}

#[tokio::test]
async fn a_movement_cache_outlasts_a_proposal_but_not_a_payment() {
    let club = FollowedGroup::founded().await;
    let mut kept = club.journal("journal", &club.world.client).await;
    let cache = MovementCache::default();
    let first = cache.get(&*kept.group().await, <[_]>::len);
    club.world
        .propose("Ann", &club.group, "A boat", vec![])
        .await;
    assert!(Arc::ptr_eq(
        &first,
        &cache.get(&*kept.group().await, <[_]>::len)
    ));
    club.pays(30).await;
    assert_eq!(
        [*first, *cache.get(&*kept.group().await, <[_]>::len)],
        [1, 2]
    );
}
