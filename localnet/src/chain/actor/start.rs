//! Opens the database and starts the actor's thread.

use std::fs::File;
use std::path::Path;
use std::rc::Rc;
use std::sync::{Arc, mpsc};

use cosmwasm_std::Coin;
use tokio::sync::{broadcast, oneshot, watch};

use super::client::ChainClient;
use super::outbox::Outbox;
use super::{Actor, Parts};
use crate::accounts::DevAccount;
use crate::chain::clock::ChainClock;
use crate::chain::error::AbciError;
use crate::chain::gas::Meter;
use crate::chain::persistence::chain_file::{Grant, Identity};
use crate::chain::persistence::database::{self, Database, FileError, FileKind};
use crate::chain::persistence::{checkpoint, json_file};
use crate::chain::store::{Changes, Layer, apply};
use crate::chain::wasm::{self, ContractStorage};
use crate::chain::{address, bank, genesis};
use crate::config::Config;
use crate::rpc::{Notification, RpcError};

/// How many notifications a slow subscriber may fall behind before it is dropped.
const NOTIFICATION_BUFFER: usize = 16_384;
/// Contracts may call each other 500 deep, and each level takes several frames of native code.
pub(crate) const STACK_SIZE: usize = 256 * 1024 * 1024;

/// The chain cannot be started.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The configuration does not give a valid genesis state.
    #[error("genesis: {0}")]
    Genesis(#[from] AbciError),
    /// The state file cannot be used.
    #[error("state: {0}")]
    State(RpcError),
    /// The chain's thread can't be spawned.
    #[error("chain thread: {0}")]
    Thread(#[from] std::io::Error),
    /// The thread ended during start-up.
    #[error("the chain's thread exited during startup")]
    Ended,
}

/// Starts the chain, and returns once it has a block. Also returns the height that it resumed from, if any.
pub async fn start(
    config: Config,
    accounts: Vec<DevAccount>,
    address: String,
) -> Result<(ChainClient, Option<u64>), StartError> {
    let (commands, received) = mpsc::channel();
    let (notifications, _) = broadcast::channel::<Arc<Notification>>(NOTIFICATION_BUFFER);
    let head = watch::Sender::default();
    let client = ChainClient::new(
        commands,
        notifications.clone(),
        head.subscribe(),
        config.chain_id.clone(),
        config.prefix.clone(),
        config.hosted.is_none(),
    );
    let (ready, started) = oneshot::channel();
    let run = move || {
        let opened = open(&config).and_then(|(database, lock)| {
            let outbox = Outbox::new(notifications, head);
            let mut actor = actor(&config, database, outbox)?;
            actor.parts.address = address;
            actor.parts.genesis = genesis::describe(&config, &accounts);
            let resumed_at = actor.begin(&config, &accounts)?;
            Ok((actor, resumed_at, lock))
        });
        match opened {
            Ok((actor, resumed_at, lock)) => {
                drop(ready.send(Ok(resumed_at)));
                let waiting = actor.run(&received);
                drop(lock);
                drop(waiting.map(|reply| reply.send(Ok(()))));
            }
            Err(error) => drop(ready.send(Err(error))),
        }
    };
    std::thread::Builder::new()
        .name("folkmoot-chain".to_owned())
        .stack_size(STACK_SIZE)
        .spawn(run)?;
    let resumed_at = started.await.map_err(|_| StartError::Ended)??;
    Ok((client, resumed_at))
}

fn state_error(config: &Config, error: &FileError) -> StartError {
    let path = config.state.as_deref().unwrap_or(Path::new("in memory"));
    let detail = format!("load {}: {error}", path.display());
    StartError::State(RpcError::internal(detail))
}

/// Opens the database, converting a JSON chain file first. Returns it with its lock.
fn open(config: &Config) -> Result<(Database, Option<File>), StartError> {
    let open = || {
        let Some(path) = &config.state else {
            return Ok((Database::in_memory()?, None));
        };
        if path.exists() && !path.is_file() {
            return Err(FileError::Invalid("it is not a regular file".to_owned()));
        }
        let lock = database::lock(path)?;
        if FileKind::of(path)? == FileKind::Other {
            let identity = Identity {
                chain_id: config.chain_id.clone(),
                prefix: config.prefix.clone(),
            };
            json_file::convert(path, &identity)?;
        }
        Ok((Database::open(path)?, Some(lock)))
    };
    open().map_err(|error| state_error(config, &error))
}

/// Builds an actor for the chain in `database`, which may have no blocks yet.
pub(crate) fn actor(
    config: &Config,
    database: Database,
    outbox: Outbox,
) -> Result<Actor, AbciError> {
    let database = Rc::new(database);
    let parts = Parts {
        machine: genesis::machine(config, Rc::clone(&database))?,
        clock: ChainClock::new(config.clock),
        mode: config.block,
        idle_blocks: config.idle_blocks,
        upgrade: config.upgrade,
        hosted: config.hosted.clone(),
        supervisor: config.supervisor.clone(),
        database,
        address: String::new(),
        genesis: serde_json::Value::Null,
        state: config.state.clone(),
    };
    Ok(Actor::new(parts, outbox))
}

impl Actor {
    /// Produces the genesis block, or resumes an existing chain. Returns the height that it resumed from.
    fn begin(
        &mut self,
        config: &Config,
        accounts: &[DevAccount],
    ) -> Result<Option<u64>, StartError> {
        let failed = |error| state_error(config, &error);
        let database = Rc::clone(&self.parts.database);
        database.check().map_err(failed)?;
        let identity = Identity::of(&self.parts.machine.params);
        let found = self.ledger.last().map(|block| block.height);
        if let Some(height) = found {
            let stored = Identity::read(&database).map_err(failed)?;
            stored.check(&identity).map_err(failed)?;
            self.resume().map_err(failed)?;
            if self.parts.hosted.is_some() {
                checkpoint::upgrade(&mut self.parts.machine, &database, height, &config.codes)
                    .map_err(failed)?;
            }
        } else {
            identity.write(&database).map_err(failed)?;
            genesis::write(&mut self.parts.machine, config, accounts)?;
            let supervised = self.supervised_time(0).and_then(Result::ok);
            let nanos = supervised.unwrap_or_else(|| self.parts.clock.first());
            self.end_block(nanos, Vec::new());
        }
        self.fund_new_operators(config)?;
        self.commit().map_err(failed)?;
        self.sync_in_background().map_err(failed)?;
        Ok(found)
    }

    /// Continues from blocks and state that were loaded from a file.
    pub(crate) fn resume(&mut self) -> Result<(), FileError> {
        // A hosted chain never skips time, so a clock that was once wrong must not keep it ahead.
        if let (Some(last), None) = (self.ledger.last(), &self.parts.hosted) {
            self.parts.clock.resume(last.nanos);
        }
        let upgraded = self.upgrade_contracts();
        self.parts.machine.commit();
        self.restore_latest_block();
        upgraded
    }

    /// Upgrades all contracts, or none.
    fn upgrade_contracts(&mut self) -> Result<(), FileError> {
        let Some(upgrade) = self.parts.upgrade else {
            return Ok(());
        };
        let machine = &mut self.parts.machine;
        let (changes, meter) = (Changes::default(), Meter::unlimited());
        for address in wasm::contracts(machine.view()) {
            let layer = Layer::new(machine.view(), &changes);
            let is_upgraded = upgrade(&mut ContractStorage::new(layer, &address, &meter))
                .map_err(|why| FileError::Invalid(format!("can't upgrade {address}: {why}")))?;
            if is_upgraded {
                tracing::info!(%address, "upgraded a contract's records");
            }
        }
        apply(changes, machine.storage_mut());
        Ok(())
    }

    /// Gives each new operator an account with its coins, and records that for replays.
    fn fund_new_operators(&mut self, config: &Config) -> Result<(), StartError> {
        let failed = |error| state_error(config, &error);
        let mut grants = Grant::read(&self.parts.database).map_err(failed)?;
        let known = grants.len();
        let hosted = self.parts.hosted.clone();
        for (address, amount) in hosted.into_iter().flat_map(|hosted| hosted.operators) {
            if grants.iter().all(|grant| grant.address != address) {
                address::decode(&config.prefix, &address)?;
                let coin = Coin::new(amount, &config.denom);
                bank::mint(self.parts.machine.storage_mut(), &address, &coin)?;
                grants.push(Grant {
                    height: self.ledger.height() + 1,
                    address,
                    coin,
                });
            }
        }
        if grants.len() > known {
            Grant::write(&grants, &self.parts.database).map_err(failed)?;
            self.make_block();
        }
        Ok(())
    }
}
