//! The steps of starting the engine. Each waits for a node or database that is temporarily unavailable.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Clock, wait_for};
use folkmoot_chain::{
    BlockReader, BlockSubscription, ChainError, Client, Node, PollConfig, Status, WriterConfig,
};
use folkmoot_store::{SqlStore, Store, StoreError};

use crate::accounts::Accounts;
use crate::context::{Context, Sharing};
use crate::contract::Rosters;
use crate::error::EngineError;
use crate::faults::Faults;
use crate::metrics::Metrics;
use crate::peers::Peers;
use crate::settings::Settings;
use crate::signers::Signers;

/// The most gas for one account's jobs in a shared transaction. A roll-up takes about a fiftieth of it.
const JOINED_GAS: u64 = 8_000_000;
/// A writer checks for its transaction at least this often.
const MAX_WRITER_POLL: Duration = Duration::from_millis(500);

/// Builds the shared services, and starts a transaction writer for each account.
pub(crate) fn context(
    settings: &Settings,
    client: Client,
    store: Arc<dyn Store>,
    keys: Signers,
    clock: Arc<dyn Clock>,
    faults: Arc<dyn Faults>,
    sharing: Sharing,
) -> Result<Context, EngineError> {
    let mut writing = WriterConfig::new(&settings.prefix, settings.fees.gas_price.clone());
    writing.poll = settings.poll_interval.min(MAX_WRITER_POLL);
    if sharing == Sharing::AcrossGroups {
        writing.joined_gas = JOINED_GAS;
    }
    writing.gas_percent = settings.gas_percent;
    let fees = &settings.fees;
    Ok(Context {
        accounts: Accounts::start(client.clone(), Arc::clone(&clock), writing, fees, keys)?,
        client,
        store,
        clock,
        peers: Peers::new(&settings.peers)?,
        metrics: Metrics::new(),
        pulse: Arc::default(),
        rolls: Rosters::default(),
        faults,
        sharing,
    })
}

/// Connects to a node of the right chain, waiting for one to respond.
pub(crate) async fn connect(
    settings: &Settings,
    clock: &Arc<dyn Clock>,
) -> Result<Client, EngineError> {
    let client = wait_for("the node", clock.as_ref(), ChainError::is_retry, || {
        Client::connect_within(
            &settings.nodes,
            settings.requests_per_second,
            Arc::clone(clock),
        )
    })
    .await?;
    check_chain(settings, &client)?;
    Ok(client)
}

/// Rejects a node that belongs to a different chain from the configured one.
pub(crate) fn check_chain(settings: &Settings, client: &Client) -> Result<(), EngineError> {
    match &settings.chain_id {
        Some(expected) if expected != client.chain_id() => Err(EngineError::OtherChain {
            expected: expected.clone(),
            found: client.chain_id().to_owned(),
        }),
        _ => Ok(()),
    }
}

/// Opens the database, waiting while it is locked or unreachable.
pub(crate) async fn open_store(
    settings: &Settings,
    client: &Client,
    clock: &dyn Clock,
) -> Result<SqlStore, EngineError> {
    let open = || async {
        let store = SqlStore::connect(settings.database.clone()).await?;
        store.bind(client.chain_id()).await?;
        Ok(store)
    };
    Ok(wait_for("the database", clock, StoreError::is_locked, open).await?)
}

/// Returns the latest block height and time, waiting for the node if necessary.
pub(crate) async fn head(client: &Client, clock: &dyn Clock) -> Result<Status, EngineError> {
    Ok(wait_for("the node", clock, ChainError::is_retry, || client.status()).await?)
}

/// Returns the height to continue from. Without a cursor that is the next block, because the groups' state covers the past.
pub(crate) async fn cursor(
    settings: &Settings,
    head: &Status,
    store: &SqlStore,
) -> Result<u64, EngineError> {
    let start = settings.start_height;
    let start = start.unwrap_or_else(|| head.height.saturating_add(1));
    let mut repository = store.begin().await?;
    repository.cursor().start(&head.chain_id, start).await?;
    let next = repository.cursor().next_height(&head.chain_id).await?;
    repository.save().await?;
    Ok(next.unwrap_or(start))
}

/// Creates the block reader, which also feeds the transaction writers.
pub(crate) fn reader(settings: &Settings, context: &Context, from: u64) -> BlockReader<Client> {
    let (client, clock) = (&context.client, &context.clock);
    let pace = PollConfig {
        poll: settings.poll_interval,
        ..PollConfig::default()
    };
    let reader = BlockReader::new(client.clone(), Arc::clone(clock), from, pace);
    let reader = reader.telling(context.accounts.blocks().clone());
    if settings.websocket {
        reader.woken_by(BlockSubscription::subscribe(
            client.clone(),
            Arc::clone(clock),
        ))
    } else {
        reader
    }
}
