//! A program written against the Rust API of release f30740b. Never edit it to make it compile: that is the break it is here to
//! find. `rust_items` covers more names; this covers signatures and behaviour.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use cosmwasm_std::{Decimal256, coins};
use folkmoot_api::action::Action;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{
    ExecuteMsg, InstantiateMsg, ProposalSpec, ProposalView, QueryMsg, SeatSpec, SignedBallot,
    Standing, Text,
};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::{EthereumSigner, KeyKind, KeySource, Keystore};
use folkmoot_chain::{
    Announce, Client, Gas, Job, LocalSigner, Node, Signer, SignerError, Ticket, TxHash, Writer,
    WriterConfig,
};
use folkmoot_daemon::config::{Config, Fees};
use folkmoot_daemon::duty::{Faults, Point};
use folkmoot_daemon::relay::{Contract, Signers, start_with, survey};
use folkmoot_founding::Founding;
use folkmoot_journal::{Matter, Model, Need};
use folkmoot_localnet::{BlockMode, Handle};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{
    BallotFields, Choice, Electorate, Outcome, ProposalId, Rule, Seconds, Status, Tally,
};
use folkmoot_store::{BallotState, ReceiptId};
use futures::future::BoxFuture;
use serde_json::Value;

/// Stands for a hardware wallet.
#[derive(Debug)]
struct Device(LocalSigner);

impl Signer for Device {
    fn address(&self, prefix: &str) -> Result<String, SignerError> {
        self.0.address(prefix)
    }

    fn public_key(&self) -> [u8; 33] {
        self.0.public_key()
    }

    fn sign<'a>(&'a self, bytes: &'a [u8]) -> BoxFuture<'a, Result<[u8; 64], SignerError>> {
        self.0.sign(bytes)
    }
}

#[derive(Default)]
struct Log(Mutex<Vec<String>>);

#[async_trait]
impl Announce for Log {
    async fn signed(&self, ticket: &Ticket) -> Result<(), String> {
        self.0
            .lock()
            .unwrap()
            .push(format!("signed {}", ticket.hash));
        Ok(())
    }

    async fn included(&self, hash: TxHash) {
        self.0.lock().unwrap().push(format!("included {hash}"));
    }
}

impl Faults for Log {
    fn reach(&self, point: Point) -> BoxFuture<'_, ()> {
        self.0.lock().unwrap().push(format!("{point:?}"));
        Box::pin(async {})
    }
}

async fn start_chain(funded: &[&str]) -> Handle {
    let config = folkmoot_localnet::Config {
        port: 0,
        chain_id: "program-1".to_owned(),
        prefix: "wasm".to_owned(),
        denom: "ustake".to_owned(),
        accounts: 1,
        balance: 1_000,
        block: BlockMode::PerTransaction,
        clock: folkmoot_localnet::Clock::Manual {
            start: SystemClock.now(),
            step_millis: 1_000,
        },
        codes: vec![folkmoot_embedded::group_code()],
        state: None,
        seed: 0,
        extra_balances: funded
            .iter()
            .map(|one| ((*one).to_owned(), 1_000_000))
            .collect(),
        min_gas_price: Decimal256::zero(),
        query_gas: 100_000_000,
    };
    folkmoot_localnet::spawn(config).await.unwrap()
}

async fn found(
    client: &Client,
    founder: &Writer,
    member: &EthereumSigner,
    relayer: &str,
) -> String {
    let seat = |name: &str, wallet| SeatSpec {
        name: name.to_owned(),
        holder: Holder::person(vec![wallet]),
        standing: Standing::Core,
        weight: None,
    };
    let mut charter = CharterSpec::simple(Rule::majority(), Seconds::days(3));
    charter.group_accounts.push(relayer.to_owned());
    let founding = Founding {
        group: InstantiateMsg {
            name: "Bakery".to_owned(),
            charter,
            seats: vec![
                seat("Ann", Wallet::Cosmos(founder.address().to_owned())),
                seat("Eve", Wallet::Ethereum(member.address())),
            ],
            founded: true,
        },
        founder: founder.address().to_owned(),
        code: client.code_info(1).await.unwrap().unwrap(),
        salt: String::new(),
        deposit: coins(500, "ustake"),
    };
    for batch in founding.batches(None).unwrap() {
        founder.write(Job::of(batch.messages)).await.unwrap();
    }
    founding.address().unwrap()
}

async fn propose_and_vote(member: &Writer, group: &str, payee: &str) {
    let proposal = ProposalSpec {
        title: "Flour".to_owned(),
        text: Text::None,
        actions: vec![Action::Spend {
            to: payee.to_owned(),
            amount: coins(70, "ustake"),
            cycle: None,
        }],
        parties: Vec::new(),
    };
    let vote = ExecuteMsg::Vote {
        proposal: ProposalId(1),
        choice: Choice::Yes,
        reason: None,
    };
    for message in [ExecuteMsg::Propose { proposal }, vote] {
        let log = Arc::new(Log::default());
        let job = Job {
            messages: vec![
                folkmoot_chain::execute(member.address(), group, &message, Vec::new()).unwrap(),
            ],
            gas: Gas::Simulate,
            memo: String::new(),
            announce: Some(log.clone()),
            foresight: None,
        };
        let hash = member.write(job).await.unwrap().hash;
        assert_eq!(
            *log.0.lock().unwrap(),
            [format!("signed {hash}"), format!("included {hash}")]
        );
    }
}

fn ballot(voter: &EthereumSigner, group: &str, view: &ProposalView) -> SignedBallot {
    let fields = BallotFields {
        chain: "program-1",
        group,
        proposal: view.proposal,
        title: &view.title,
        content_hash: view.content_hash.as_slice().try_into().unwrap(),
        choice: Choice::Yes.as_str(),
        reason: "",
        revision: 1,
        expires: view.deadline,
    };
    SignedBallot {
        choice: Choice::Yes,
        reason: String::new(),
        revision: 1,
        expires: view.deadline,
        signatures: vec![folkmoot_wallets::sign_eip712(voter, &fields.eip712_digest()).unwrap()],
    }
}

/// Lists every variant, as a program that shows a status must.
fn label(status: Status) -> &'static str {
    match status {
        Status::Open | Status::Resolving { until: _ } => "open",
        Status::Delayed { until: _ } | Status::Referred { until: _ } | Status::Passed => "passed",
        Status::Executed => "done",
        Status::ExecutionFailed | Status::Expired => "not done",
        Status::Rejected | Status::NoQuorum | Status::Blocked | Status::Vetoed => "refused",
        Status::Lapsed | Status::Withdrawn | Status::Superseded | Status::Rescinded => "dropped",
    }
}

#[tokio::test]
async fn a_program_founds_a_group_and_runs_its_relayer() {
    let folder = tempfile::tempdir().unwrap();
    let keys = Keystore::open(&folder.path().join("keys"), "open sesame".into());
    let keys = keys.unwrap().with_work_factor(2);
    let import = |name: &str, kind, digit: &str| {
        let name = name.parse().unwrap();
        keys.import(&name, kind, KeySource::Hex(digit.repeat(64).into()))
            .unwrap();
        name
    };
    let ann = Device(keys.load(&import("ann", KeyKind::Cosmos, "1")).unwrap());
    let own = keys.load(&import("relayer", KeyKind::Cosmos, "2")).unwrap();
    let eve = keys
        .load_ethereum(&import("eve", KeyKind::Ethereum, "3"))
        .unwrap();
    let relayer = own.address("wasm").unwrap();
    let chain = start_chain(&[&ann.address("wasm").unwrap(), &relayer]).await;
    let payee = &chain.accounts()[0].address;

    let client = Client::connect(&chain.rpc_url()).await.unwrap();
    let clock: Arc<dyn Clock> = Arc::new(SystemClock);
    let writing = WriterConfig::new("wasm", "0ustake".parse().unwrap());
    let ann = Writer::spawn(client.clone(), Arc::new(ann), clock.clone(), writing).unwrap();
    let group = found(&client, &ann, &eve, &relayer).await;
    propose_and_vote(&ann, &group, payee).await;
    let query = QueryMsg::ProposalView {
        proposal: ProposalId(1),
    };
    let view: ProposalView = client.smart(&group, &query).await.unwrap();
    assert_eq!(label(view.status), "open");

    let fees = Fees::at("0ustake".parse().unwrap());
    let config = Config {
        poll_interval: Duration::from_millis(20),
        ..Config::inside(&[chain.rpc_url()], folder.path(), fees).unwrap()
    };
    let signers = Signers::default().with_group(&group, Arc::new(own));
    let seen = survey(&config, signers.clone(), clock.clone())
        .await
        .unwrap();
    assert_eq!(
        (seen.view.groups.len(), seen.due.len(), seen.unread.len()),
        (1, 0, 0)
    );
    let log = Arc::new(Log::default());
    let relay = start_with(&config, signers, clock, log.clone())
        .await
        .unwrap();
    relay.settle().await.unwrap();
    let url = format!(
        "{}/api/v1/groups/{group}/proposals/1/ballots",
        relay.api_url()
    );
    let http = folkmoot_chain::http(Duration::from_secs(60)).unwrap();
    let answer = http
        .post(url)
        .json(&ballot(&eve, &group, &view))
        .send()
        .await
        .unwrap();
    let answer: Value = answer.json().await.unwrap();
    let receipt: ReceiptId = answer["receipt"].as_str().unwrap().parse().unwrap();
    relay.settle().await.unwrap();

    let view = Contract::new(&client, &group)
        .proposal(ProposalId(1))
        .await
        .unwrap();
    assert_eq!(label(view.status), "done");
    assert_eq!(client.balance(payee, "ustake").await.unwrap(), 1_070);
    assert_eq!(client.account(&relayer).await.unwrap().unwrap().sequence, 2);
    let mut store = relay.store().read().await.unwrap();
    let kept = store.ballots().lookup(&receipt).await.unwrap().unwrap();
    store.cancel().await.unwrap();
    assert_eq!(kept.state, BallotState::Carried);
    assert_eq!(relay.metrics().ballots_carried.get(), 1);
    assert!(log.0.lock().unwrap().contains(&"BallotKept".to_owned()));
    relay.stop().await.unwrap();
    chain.shutdown().await.unwrap();
}

#[test]
fn a_program_counts_votes_and_stores_a_charter() {
    let electorate = Electorate {
        weight: 3,
        seats: 3,
    };
    let mut tally = Tally::default();
    for choice in [Choice::Yes, Choice::Yes, Choice::No] {
        tally.add_ballot(choice, 1).unwrap();
    }
    assert_eq!(
        folkmoot_rules::outcome(&Rule::majority(), &electorate, &tally),
        Outcome::Passed
    );

    let setting = Setting {
        max_lead_time: None,
        relay_buffer: Seconds::days(4),
        budget_above: coins(100, "ustake"),
        house: None,
    };
    let charter = "worker-cooperative"
        .parse::<Preset>()
        .unwrap()
        .charter(&setting);
    let json = folkmoot_wire::to_json(&charter);
    assert_eq!(
        folkmoot_wire::from_json::<CharterSpec>(&json).unwrap(),
        charter
    );
    assert_eq!(
        serde_json::from_slice::<CharterSpec>(&json).unwrap(),
        charter
    );
}

/// Has no wildcard, so that a new variant of `Matter` or a new field of `Need` fails to compile.
fn inbox_line(need: Need<'_>) -> String {
    let Need {
        group,
        seat,
        matter,
        until,
    } = need;
    let what = match matter {
        Matter::Vote(one) | Matter::Amend(one) | Matter::Objection(one) => one.view.title.as_str(),
        Matter::Notice(one) => one.view.title.as_str(),
        Matter::Nomination(role) => role,
        Matter::Wallet => "wallet",
    };
    format!("{}, seat {seat}: {what} until {until}", group.name())
}

#[test]
fn a_program_matches_on_every_kind_of_need() {
    let model = Model::default();
    let labels: Vec<String> = model
        .needs("wasm1nobody")
        .into_iter()
        .map(inbox_line)
        .collect();
    assert!(labels.is_empty());
}
