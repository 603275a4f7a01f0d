//! From a configuration to a relayer that is ready to go.

use std::net::SocketAddr;
use std::num::NonZero;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::{Backoff, Clock};
use folkmoot_chain::{BlockReader, Client, Node, Pace, Status, Wake, WriterConfig};
use folkmoot_pages::{Pages, Settings};
use folkmoot_store::{Lock, SqliteStore, Store, StoreError};
use tokio::net::TcpListener;
use tokio::sync::{Semaphore, mpsc};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;
use tracing::{info, warn};

use super::accounts::{Accounts, Signers};
use super::tasks::Tasks;
use super::wishes::Wishes;
use super::worker::Worker;
use super::{
    Bell, Chronicler, Hosting, Porter, Pulse, QUEUE, Relay, RelayError, Rolls, balances, commons,
    handover, hosting, strays, upkeep,
};
use crate::api;
use crate::config::{Config, Limits, Options};
use crate::duty::{Context, Faults};
use crate::metrics::Metrics;
use crate::peers::Peers;

/// The first and the longest wait for a node or a database.
pub(super) const WAITS: (Duration, Duration) =
    (Duration::from_millis(200), Duration::from_secs(30));
/// The most gas that duties of one account get together: a roll-up takes about a fiftieth of that.
const JOINED_GAS: u64 = 8_000_000;
/// A writer looks for its transaction at least this often.
const MAX_LOOK: Duration = Duration::from_millis(500);

/// All that a relayer consists of, not going yet.
pub(super) struct Prepared {
    context: Context,
    reader: BlockReader<Client>,
    wishes: Wishes,
    members: Listening,
    operator: Listening,
    limits: Limits,
    recent: api::Recent,
    lock: Lock,
}

/// A place where requests come in.
pub(super) struct Listening {
    pub listener: TcpListener,
    pub address: SocketAddr,
}

/// Connects, opens, listens.
pub(super) async fn prepare(
    config: &Config,
    options: &Options,
    signers: Signers,
    clock: Arc<dyn Clock>,
    faults: Arc<dyn Faults>,
) -> Result<Prepared, RelayError> {
    let holder = format!(
        "process {}, whose API is to listen at {}",
        std::process::id(),
        config.listen
    );
    let lock = Lock::take(&config.database, &holder)?;
    let client = connect(config, &clock).await?;
    let store = open(config, &client, clock.as_ref()).await?;
    let head = head(&client, clock.as_ref()).await?;
    let from = cursor(config, &head, &store).await?;
    let mut context = context(
        config,
        options,
        client,
        Arc::new(store),
        signers,
        clock,
        faults,
    )?;
    let operated = context.accounts.operated().into_iter().collect();
    context.pulse = Arc::new(Pulse::starting(head.time, operated));
    let reader = reader(config, &context, from);
    balances::recall(&context).await?;
    let members = listen(config.listen).await?;
    let operator = listen(config.admin_listen).await?;
    let (api, admin) = (members.address, operator.address);
    info!(chain = context.client.chain_id(), from, %api, %admin, "ready");
    Ok(Prepared {
        reader,
        wishes: Wishes::new(context.clone(), config.skip.clone()),
        context,
        members,
        operator,
        limits: config.limits.clone(),
        recent: api::Recent::new(config.requests_per_second),
        lock,
    })
}

/// What duties have at hand.
pub(super) fn context(
    config: &Config,
    options: &Options,
    client: Client,
    store: Arc<dyn Store>,
    signers: Signers,
    clock: Arc<dyn Clock>,
    faults: Arc<dyn Faults>,
) -> Result<Context, RelayError> {
    let mut writing = WriterConfig::new(&config.prefix, config.fees.gas_price.clone());
    writing.poll = config.poll_interval.min(MAX_LOOK);
    writing.joined_gas = JOINED_GAS;
    writing.gas_percent = options.gas_percent.unwrap_or(writing.gas_percent);
    let fees = &config.fees;
    Ok(Context {
        accounts: Accounts::start(client.clone(), Arc::clone(&clock), writing, fees, signers)?,
        client,
        store,
        clock,
        peers: Peers::new(&config.peers)?,
        metrics: Metrics::new(),
        pulse: Arc::default(),
        rolls: Rolls::default(),
        faults,
    })
}

impl Prepared {
    /// Sets all tasks going.
    pub(super) async fn launch(
        self,
        config: &Config,
        hosting: Option<Hosting>,
    ) -> Result<Relay, RelayError> {
        let Self {
            context,
            reader,
            wishes,
            members,
            operator,
            limits,
            recent,
            lock,
        } = self;
        let stop = CancellationToken::new();
        let (commands, queue) = mpsc::channel(QUEUE);
        let bell = Bell {
            commands,
            dropped: Arc::new(config.dropped()),
        };
        let door = api::Door::new(limits, context.metrics.clone());
        let (keeper, keeping) = api::Keeper::new(context.clone(), door.clone(), bell.clone());
        let porter = Porter::default();
        let worker = Worker::new(context.clone(), reader, queue, wishes, &porter);
        let processors = std::thread::available_parallelism().map_or(1, NonZero::get);
        let mut state = api::Shared {
            hub: None,
            hosting,
            context: context.clone(),
            door,
            keeper,
            recent,
            read_ahead: api::ReadAhead::default(),
            porter: porter.clone(),
            checkers: Arc::new(Semaphore::new(processors)),
        };
        let mut tasks = Tasks::new(stop.clone());
        let site = site(config, &mut state, &bell, members.address).await?;
        let commons = commons::launch(config, state.hub.clone(), &mut tasks, &stop).await?;
        tend(config, site.clone(), &context, &bell, &mut tasks, &stop);
        let pages = site.as_ref().map(|(pages, _)| pages.clone());
        tasks.spawn("worker", worker.run(stop.clone()));
        let (api, admin) = (members.address, operator.address);
        let tls = api::acceptor(&config.tls)?;
        let serving = api::serve(members.listener, tls, state.clone(), pages, stop.clone());
        tasks.spawn("api", serving);
        let serving = api::serve_operator(operator.listener, state, stop.clone());
        tasks.spawn("admin", serving);
        tasks.spawn(
            "porter",
            porter.clone().watch(context.clone(), stop.clone()),
        );
        tasks.spawn("keeper", keeping.run(stop.clone()));
        Ok(Relay {
            site,
            commons,
            api: format!("{}://{api}", scheme(config)),
            listen: api,
            admin,
            context,
            bell,
            porter,
            stop,
            tasks: AbortOnDropHandle::new(tokio::spawn(tasks.run())),
            _lock: lock,
        })
    }
}

/// Starts the tasks that only look after things from time to time.
fn tend(
    config: &Config,
    site: Option<(Pages, Chronicler)>,
    context: &Context,
    bell: &Bell,
    tasks: &mut Tasks,
    stop: &CancellationToken,
) {
    if let Some((pages, chronicler)) = site {
        if config
            .pages
            .as_ref()
            .is_some_and(|site| site.code_id.is_some())
        {
            tasks.spawn(
                "hosting",
                hosting::watch(context.clone(), bell.clone(), stop.clone()),
            );
            tasks.spawn(
                "subgroups",
                hosting::watch_subgroups(
                    context.clone(),
                    bell.clone(),
                    chronicler.model(),
                    stop.clone(),
                ),
            );
        }
        tasks.spawn("journal", chronicler.watch(stop.clone()));
        tasks.spawn("mail", hosting::mail(context.clone(), pages, stop.clone()));
    }
    tasks.spawn("balances", balances::watch(context.clone(), stop.clone()));
    tasks.spawn("strays", strays::watch(context.clone(), stop.clone()));
    tasks.spawn("handover", handover::watch(context.clone(), stop.clone()));
    tasks.spawn("upkeep", upkeep::watch(context.clone(), stop.clone()));
}

fn scheme(config: &Config) -> &'static str {
    if config.tls.identity.is_some() {
        "https"
    } else {
        "http"
    }
}

/// The pages, the commons and what keeps them up to date, if the configuration asks for them.
async fn site(
    config: &Config,
    state: &mut api::Shared,
    bell: &Bell,
    address: SocketAddr,
) -> Result<Option<(Pages, Chronicler)>, RelayError> {
    let Some(site) = &config.pages else {
        return Ok(None);
    };
    let context = &state.context;
    let chronicler = Chronicler::new(config, config.journal()?, context.clone());
    let settings = Settings {
        origin: match config.peers.own.as_str() {
            // by name: a passkey can't belong to a number
            "" => format!("{}://localhost:{}", scheme(config), address.port()),
            own => own.to_owned(),
        },
        chain_id: context.client.chain_id().to_owned(),
        prefix: config.prefix.clone(),
        denom: context.accounts.denom().to_owned(),
        denominations: site.denominations.as_slice().into(),
        founders: site.founders.clone(),
        mail: site.mail.clone(),
        // the other half is for those who vote
        max_streams: config.limits.max_connections / 2,
        talk: config.database.with_extension("pages.sqlite"),
    };
    let counter = api::Counter::new(state.clone(), bell.clone(), None);
    state.hub = commons::open(config, context, &settings.origin, &chronicler, counter).await?;
    let pages = Pages::open(
        settings,
        chronicler.model(),
        state.hub.clone(),
        api::Counter::new(state.clone(), bell.clone(), site.code_id),
    )
    .await?;
    if let Some(hosting) = &state.hosting {
        pages.set_host(Arc::clone(&hosting.host));
    }
    Ok(Some((pages, chronicler)))
}

async fn connect(config: &Config, clock: &Arc<dyn Clock>) -> Result<Client, RelayError> {
    let mut waits = Backoff::new(WAITS.0, WAITS.1);
    let client = loop {
        let limit = config.requests_per_second;
        match Client::connect_within(&config.nodes, limit, Arc::clone(clock)).await {
            Ok(client) => break client,
            Err(error) if error.is_retry() => {
                let wait = waits.step();
                warn!(%error, wait_ms = wait.as_millis(), "waiting for the node");
                clock.sleep(wait).await;
            }
            Err(error) => return Err(error.into()),
        }
    };
    check_chain(config, &client)?;
    Ok(client)
}

/// Refuses a node of another chain than the configuration names.
pub(super) fn check_chain(config: &Config, client: &Client) -> Result<(), RelayError> {
    match &config.chain_id {
        Some(expected) if expected != client.chain_id() => Err(RelayError::OtherChain {
            expected: expected.clone(),
            found: client.chain_id().to_owned(),
        }),
        _ => Ok(()),
    }
}

async fn open(
    config: &Config,
    client: &Client,
    clock: &dyn Clock,
) -> Result<SqliteStore, RelayError> {
    let mut waits = Backoff::new(WAITS.0, WAITS.1);
    loop {
        let opened = match SqliteStore::open(&config.database).await {
            Ok(store) => store.bind(client.chain_id()).await.map(|()| store),
            Err(error) => Err(error),
        };
        match opened {
            Ok(store) => return Ok(store),
            Err(error) if is_locked(&error) => {
                let wait = waits.step();
                warn!(%error, wait_ms = wait.as_millis(), "waiting for the database");
                clock.sleep(wait).await;
            }
            Err(error) => return Err(error.into()),
        }
    }
}

/// Whether somebody else holds the database just now.
fn is_locked(error: &StoreError) -> bool {
    error.to_string().contains("database is locked")
}

/// Where the chain stands.
async fn head(client: &Client, clock: &dyn Clock) -> Result<Status, RelayError> {
    let mut waits = Backoff::new(WAITS.0, WAITS.1);
    loop {
        match client.status().await {
            Ok(status) => return Ok(status),
            Err(error) if error.is_retry() => {
                let wait = waits.step();
                warn!(%error, wait_ms = wait.as_millis(), "waiting for the node");
                clock.sleep(wait).await;
            }
            Err(error) => return Err(error.into()),
        }
    }
}

/// The height to go on at. Without a cursor that is behind the last block: what was before, the groups tell.
async fn cursor(config: &Config, head: &Status, store: &SqliteStore) -> Result<u64, RelayError> {
    let start = config.start_height;
    let start = start.unwrap_or_else(|| head.height.saturating_add(1));
    let mut repository = store.begin().await?;
    repository.cursor().start(&head.chain_id, start).await?;
    let next = repository.cursor().next_height(&head.chain_id).await?;
    repository.save().await?;
    Ok(next.unwrap_or(start))
}

pub(super) async fn listen(address: SocketAddr) -> Result<Listening, RelayError> {
    let failed = |source| RelayError::Listen { address, source };
    let listener = TcpListener::bind(address).await.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    Ok(Listening { listener, address })
}

/// Reads blocks, and tells the writers of them.
fn reader(config: &Config, context: &Context, from: u64) -> BlockReader<Client> {
    let (client, clock) = (&context.client, &context.clock);
    let pace = Pace {
        poll: config.poll_interval,
        ..Pace::default()
    };
    let reader = BlockReader::new(client.clone(), Arc::clone(clock), from, pace);
    let reader = reader.telling(context.accounts.blocks().clone());
    match config.websocket {
        true => reader.woken_by(Wake::subscribe(client.clone(), Arc::clone(clock))),
        false => reader,
    }
}
