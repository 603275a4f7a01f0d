//! Runs the engine, which submits members' messages and carries out decisions.

use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use cosmos_sdk_proto::Any;
use folkmoot_database::Source;
use folkmoot_engine::faults::NoFaults;
use folkmoot_engine::intake::{Intake, IntakeSettings};
use folkmoot_engine::{Engine, Fees, Handle, PeerAddresses, Settings, SigningKeys, TaskGroup};
use harness::builders::{DENOM, account};
use harness::world::World;

pub struct Relayer {
    pub engine: Handle,
    pub intake: Intake,
    tasks: TaskGroup,
}

impl Relayer {
    pub async fn start(world: &World) -> Self {
        let settings = Settings {
            nodes: vec![world.chain.rpc_url()],
            requests_per_second: None,
            chain_id: None,
            prefix: "wasm".to_owned(),
            fees: Fees::at(format!("0{DENOM}").parse().unwrap()),
            gas_percent: 150,
            database: Source::File(world.folder.path().join("relay.db")),
            poll_interval: Duration::from_secs(1),
            websocket: false,
            start_height: None,
            peers: PeerAddresses::default(),
            skip: BTreeSet::new(),
            dropped: BTreeSet::new(),
            proposal_id: |group, number| format!("{group}/{number}"),
        };
        let keys = SigningKeys {
            carrier: Some(Arc::new(account("carrier"))),
            ..SigningKeys::default()
        };
        let opened = Engine::open(&settings, keys, world.clock.clone(), Arc::new(NoFaults));
        let opened = opened.await.unwrap();
        let engine = opened.handle();
        let limits = IntakeSettings {
            max_acts_per_day: NonZeroU32::new(10_000).unwrap(),
            requests_per_second: None,
            signs_receipts: false,
        };
        let (intake, ballot_writer) = Intake::new(engine.clone(), limits);
        let mut tasks = TaskGroup::new(engine.stop_token());
        tasks.spawn("ballot writer", ballot_writer.run(engine.stop_token()));
        opened.spawn(&mut tasks);
        engine.settle().await.unwrap();
        Self {
            engine,
            intake,
            tasks,
        }
    }

    pub async fn stop(self) {
        self.engine.stop_token().cancel();
        self.tasks.run().await.unwrap();
    }

    pub async fn settle(&self) {
        self.engine.settle().await.unwrap();
    }

    /// Sends a transaction from the site's account.
    pub async fn sponsor(&self, group: &str, messages: Vec<Any>) {
        let writer = self.intake.sponsor_of(group).unwrap();
        self.intake.sponsor(&writer, group, messages).await.unwrap();
        self.settle().await;
    }
}
