//! The journal reads, writes and copies only what has changed in a large group, and still matches the chain.

use std::sync::Mutex;

use cosmwasm_std::Coin;
use folkmoot_api::books::Entry;
use folkmoot_api::msg::{RecoveryPlan, Standing};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::{PrivateTexts, Row};
use harness::builders::ethereum;
use harness::large_group::{SEAT_PAGES, VOTERS, large_group, pass, voter};
use serde_json::json;

use super::*;

/// The special rules, the founding officers and a new proposal's rule, whatever the group's size.
const GOVERNANCE_QUERIES: u64 = 3;

/// A journal that follows a large group through a proxy that counts its queries.
struct Watched {
    club: FollowedGroup,
    proxy: Proxy,
    kept: Kept,
}

impl Watched {
    async fn new() -> Self {
        let (world, group) = large_group().await;
        let proxy = Proxy::before(&world.chain.rpc_url()).await.unwrap();
        let club = FollowedGroup { world, group };
        let client = Client::connect(&proxy.url()).await.unwrap();
        let mut kept = club.journal("live", &client).await;
        kept.group().await;
        Self { club, proxy, kept }
    }

    async fn send(&self, by: &str, message: ExecuteMsg) {
        let FollowedGroup { world, group } = &self.club;
        world.call(by, group, &message).await.unwrap();
    }

    async fn execute(&self, action: Action) {
        let proposal = pass(&self.club.world, &self.club.group, vec![action]).await;
        self.send("Ann", ExecuteMsg::Execute { proposal }).await;
    }

    async fn rows(&self) -> Vec<Row> {
        self.kept.store.rows(&self.club.group).await.unwrap()
    }

    /// Catches up without listing all seats. Returns the number of queries, and the rows that changed besides the stamp.
    async fn catch_up(&mut self) -> (u64, Vec<String>) {
        let rows_before = self.rows().await;
        let queries_before = self.proxy.requests()["abci_query"];
        self.kept.group().await;
        let queries = self.proxy.requests()["abci_query"] - queries_before;
        assert!(
            queries < SEAT_PAGES + GOVERNANCE_QUERIES,
            "{queries} queries"
        );
        let mut changed = self.rows().await;
        changed.retain(|row| !rows_before.contains(row) && !row.part.starts_with("stamp"));
        let mut parts: Vec<_> = changed.into_iter().map(|row| row.part).collect();
        parts.sort();
        (queries, parts)
    }

    /// Opens a proposal on which all voters but the last have voted.
    async fn open_with_many_ballots(&mut self) -> ProposalId {
        let FollowedGroup { world, group } = &self.club;
        let proposal = world.propose("Ann", group, "A tent", vec![]).await;
        let view = world.proposal(group, proposal).await;
        let sign =
            |number| world.ballot_on(&view, &voter(number), group, Choice::No, 1, view.deadline);
        for ballots in (0..VOTERS - 1).map(sign).collect::<Vec<_>>().chunks(50) {
            let ballots = ballots.to_vec();
            self.send("founder", ExecuteMsg::CastBallots { proposal, ballots })
                .await;
        }
        self.kept.group().await;
        proposal
    }
}

#[tokio::test]
async fn each_change_costs_a_few_queries_and_rows() {
    let mut site = Watched::new().await;
    let delegate = ExecuteMsg::Delegate {
        to: Some(SeatId(3)),
        procedures: vec!["ordinary".to_owned()],
        until: site.club.world.now().await + 60 * DAY,
    };
    site.send("Bea", delegate).await;
    assert_eq!(site.catch_up().await.1, ["delegations", "keys/0"]);

    let proposal = site.open_with_many_ballots().await;
    let FollowedGroup { world, group } = &site.club;
    let last = voter(VOTERS - 1);
    let ballots = vec![world.ballot(&last, group, proposal, Choice::Yes).await];
    site.send("founder", ExecuteMsg::CastBallots { proposal, ballots })
        .await;
    let (queries, rows) = site.catch_up().await;
    assert_eq!(queries, 2, "the proposal and one ballot");
    assert_eq!(rows, ["ballots/1/2", "proposals/1"]);
    let FollowedGroup { world, group } = &site.club;
    world.vote("Cy", group, proposal, Choice::No).await;
    let (queries, rows) = site.catch_up().await;
    assert_eq!(
        queries, 4,
        "the proposal, the delegate's seats and two ballots"
    );
    assert_eq!(rows, ["ballots/1/0", "proposals/1"]);
    let group = site.kept.group().await;
    let carried = group.proposal(proposal).unwrap().ballot(SeatId(2));
    assert!(carried.is_some(), "Cy votes for Bea too");

    let entry = Entry {
        amount: Coin::new(500_u128, "books~EUR"),
        reference: "Dues".to_owned(),
        reversal: false,
    };
    site.send("Ann", ExecuteMsg::RecordEntry(entry.clone()))
        .await;
    site.send("Bea", ExecuteMsg::ConfirmEntry(entry)).await;
    assert_eq!(site.catch_up().await.1, ["treasury"]);

    let wallet = |name| Wallet::Ethereum(ethereum(name).address());
    let plan = RecoveryPlan {
        guardians: vec![],
        code: Some(wallet("code")),
    };
    site.send("Bea", ExecuteMsg::SetRecoveryPlan { plan }).await;
    assert_eq!(site.catch_up().await.1, ["keys/0"]);
    let offer = ExecuteMsg::AddWallet {
        wallet: wallet("phone"),
    };
    site.send("Ann", offer).await;
    assert_eq!(site.catch_up().await.1, ["keys/0", "seats/0"]);

    let demote = Action::ChangeSeat {
        seat: SeatId(700),
        revision: 1,
        name: None,
        standing: Some(Standing::Contributor),
        holder: None,
        weight: None,
    };
    let admit = Action::AdmitSeat {
        seat: signer("Dee"),
    };
    let remove = Action::RemoveSeat { seat: SeatId(3) };
    for (action, chunk) in [
        (demote, "seats/10"),
        (admit, "seats/45"),
        (remove, "seats/0"),
    ] {
        site.execute(action).await;
        let (_, mut rows) = site.catch_up().await;
        rows.retain(|part| part.starts_with("seats"));
        assert_eq!(rows, [chunk]);
    }
    site.kept.assert_consistent().await;

    // The plan takes effect, the offer expires and the vote ends, all without an event.
    site.club.world.advance(40 * DAY).await;
    site.catch_up().await;
    site.kept.assert_consistent().await;
    let mut restarted = site.club.journal("live", &site.club.world.client).await;
    let loaded = &restarted.follower.model().groups[&site.club.group];
    assert!(loaded.state == site.kept.group().await.state);
}

#[tokio::test]
async fn the_rows_of_earlier_releases_are_replaced_from_the_chain() {
    let club = FollowedGroup::founded().await;
    club.pays(30).await;
    let mut kept = club.journal("live", &club.world.client).await;
    let state = kept.group().await.state.clone();
    let position = kept.follower.model().position;
    let stamp = json!({ "position": position, "at": club.world.now().await });
    let earlier = [
        ("stamp", stamp),
        ("about", json!(state.about)),
        ("seats", json!(state.seats.all())),
        ("treasury", json!(state.treasury)),
        ("notices", json!([])),
        ("unreadable", json!([])),
        ("proposals/1", json!(state.proposals[&ProposalId(1)])),
    ];
    let earlier = earlier.map(|(part, body)| Row {
        part: part.to_owned(),
        body: body.to_string(),
    });
    let store = &kept.store;
    store
        .save(&club.group, position, &earlier, true)
        .await
        .unwrap();

    let mut upgraded = club.journal("live", &club.world.client).await;
    assert_eq!(upgraded.group().await.state, state);
    upgraded.assert_consistent().await;
    let rows = upgraded.store.rows(&club.group).await.unwrap();
    assert!(rows.iter().all(|row| row.part != "stamp"));
}

/// Resolves each text to its upper case, once it has arrived.
#[derive(Default)]
struct Register {
    missing: Mutex<BTreeSet<&'static str>>,
    names_resolved: Mutex<usize>,
}

impl PrivateTexts for Register {
    fn text(&self, on_chain: &str) -> Option<String> {
        Some(if self.is_missing(on_chain) {
            "(private)".to_owned()
        } else {
            on_chain.to_uppercase()
        })
    }

    fn name(&self, _: SeatId, on_chain: &str) -> Option<String> {
        *self.names_resolved.lock().unwrap() += 1;
        self.text(on_chain)
    }

    fn is_missing(&self, on_chain: &str) -> bool {
        self.missing.lock().unwrap().contains(on_chain)
    }
}

#[tokio::test]
async fn a_resolved_copy_gains_new_members_and_late_texts_without_resolving_the_rest() {
    let mut site = Watched::new().await;
    let register = Arc::new(Register::default());
    register.missing.lock().unwrap().extend(["Dee", "A change"]);
    let names_resolved = || std::mem::take(&mut *register.names_resolved.lock().unwrap());
    let first = site.kept.group().await.reveal(register.clone());
    assert_eq!(names_resolved(), 2_933);

    site.execute(Action::AdmitSeat {
        seat: signer("Dee"),
    })
    .await;
    let on_chain = site.kept.group().await;
    let shown = |group: &Group| {
        let name = |seat| group.state.seats.get(SeatId(seat)).unwrap().name.clone();
        let title = group.proposal(ProposalId(1)).unwrap().view.title.clone();
        [name(1), name(2_934), title]
    };
    let second = on_chain.reveal_like(&first);
    assert_eq!(shown(&second), ["ANN", "(private)", "(private)"]);
    assert_eq!(names_resolved(), 55, "the last chunk");

    let third = on_chain.reveal_like(&second);
    assert!(Arc::ptr_eq(&third.state.seats, &second.state.seats));
    register.missing.lock().unwrap().clear();
    let fourth = on_chain.reveal_like(&third);
    assert_eq!(shown(&fourth), ["ANN", "DEE", "A CHANGE"]);
    assert_eq!(names_resolved(), 55);
    assert!(fourth.state == on_chain.reveal(register.clone()).state);
}
