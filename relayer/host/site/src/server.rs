//! Starts a site's parts in order, keeps them running, and stops them.

use std::collections::BTreeSet;
use std::fs::File;
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::pin;
use std::sync::{Arc, Mutex};

use folkmoot_backup::inspection::Depth;
use folkmoot_backup::{BackupService, Layout, backup_before_start};
use folkmoot_chain::Client;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::{Config, MAX_GROUPS};
use folkmoot_daemon::relay::{self, Hosting, Relay, RelayError, Signers};
use folkmoot_localnet::{ChainFile, Handle, Hosted};
use futures::{FutureExt, StreamExt};
use tokio::sync::Notify;

use crate::clock::{ChainSupervisor, ClockFiles, SiteClock, Sources, catch_up};
use crate::contracts::proxy_code;
use crate::file_checks::{FileChecks, check_before_start};
use crate::keys::Keys;
use crate::routes::routes;
use crate::settings::public_url;
use crate::setup::SiteHost;
use crate::{Contracts, Running, Settings, SetupLink, SiteError, SiteHome};

/// The coins from which the operator issues opening balances. No site will run out of them.
const RESERVE: u128 = 10_u128.pow(24);
/// Stands in for the chain's address while the configuration is read, before the chain runs.
const NO_NODE_YET: &str = "http://127.0.0.1:0";
const LAST_INSPECTION_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(5);

/// The flags of `folkmoot serve`. All but the listen addresses are remembered for later starts.
#[derive(Debug, Clone, Default)]
pub struct ServeOptions {
    /// Where the web app, the REST API and the public RPC are served.
    pub listen: Option<SocketAddr>,
    /// Where health checks and metrics are served.
    pub admin_listen: Option<SocketAddr>,
    /// See [`Settings::public_url`].
    pub public_url: Option<String>,
    /// See [`Settings::commons`].
    pub commons: Option<String>,
    /// See [`Settings::daily_backups`].
    pub daily_backups: Option<usize>,
    /// Believes the computer's clock even after a jump or a long gap. It isn't remembered.
    pub trust_clock: bool,
    /// For tests: replaces the clock that counts the seconds since the computer started.
    pub since_boot: Option<Arc<dyn Clock>>,
}

impl ServeOptions {
    /// Checks everything that can be checked without changing the home folder.
    pub fn relayer_config(&self, home: &SiteHome) -> Result<Config, SiteError> {
        self.settings(home)?.relayer_config(home, NO_NODE_YET)
    }

    fn admin_address(&self, listen: SocketAddr, config: &Config) -> SocketAddr {
        match self.admin_listen {
            Some(address) => address,
            // Somebody who asks for any free port runs several sites side by side.
            None if listen.port() == 0 => (Ipv4Addr::LOCALHOST, 0).into(),
            None => config.admin_listen,
        }
    }

    fn clock(&self, home: &SiteHome, wall: Option<Arc<dyn Clock>>) -> Arc<SiteClock> {
        let since_boot = self.since_boot.clone();
        let sources = Sources { wall, since_boot };
        SiteClock::new(sources, ClockFiles::of(home), self.trust_clock)
    }

    fn settings(&self, home: &SiteHome) -> Result<Settings, SiteError> {
        let mut settings = Settings::read_or_new(home)?;
        if let Some(url) = &self.public_url {
            // A service's flag outlives `folkmoot site address`, and must not stop the next start.
            let given = public_url(url)?;
            match settings.addresses().earlier(&given) {
                _ if settings.pending_url.as_ref() == Some(&given) => tracing::warn!(
                    given,
                    "--public-url applies once a request has arrived for that address"
                ),
                Some(former) => tracing::warn!(
                    former,
                    "--public-url names a former address, and is ignored"
                ),
                None => settings.fix_address(url, home)?,
            }
        }
        settings.commons = self.commons.clone().or(settings.commons);
        settings.daily_backups = self.daily_backups.or(settings.daily_backups);
        Ok(settings)
    }
}

/// A running site.
pub struct Site {
    relay: Relay,
    parts: Parts,
    file_checks: FileChecks,
    running: Running,
    setup_link: Option<SetupLink>,
}

/// What outlives a restart of the relayer.
struct Parts {
    host: Arc<SiteHost>,
    hosting: Hosting,
    backups: BackupService,
    keys: Keys,
    client: Client,
    listen: SocketAddr,
    admin_listen: SocketAddr,
    /// The groups that the running relayer works for or leaves alone.
    known_groups: BTreeSet<String>,
    chain: Handle,
    _lock: File,
}

impl Site {
    /// Starts the site in `home`, creating it if this is the first start.
    pub async fn start(
        home: SiteHome,
        options: &ServeOptions,
        contracts: &Contracts,
    ) -> Result<Self, SiteError> {
        Self::start_with_clock(home, options, contracts, None).await
    }

    /// For tests: runs the chain and the relayer by another wall clock.
    pub async fn start_with_clock(
        home: SiteHome,
        options: &ServeOptions,
        contracts: &Contracts,
        clock: Option<Arc<dyn Clock>>,
    ) -> Result<Self, SiteError> {
        let lock = home.lock().await?;
        let layout = Layout::read(home.home(), None)?.with_own_keystore();
        if layout.retirement_marker().exists() {
            return Err(SiteError::Retired(layout.retirement_marker()));
        }
        crate::reserve::adjust(&layout);
        Box::pin(check_before_start(&layout)).await?;
        let mut settings = options.settings(&home)?;
        let config = settings.relayer_config(&home, NO_NODE_YET)?;
        let daily_backups = config.pages.as_ref().map_or(0, |pages| pages.daily_backups);
        let keys = Keys::open(&home, &config)?;
        let now = SystemClock.now();
        Box::pin(backup_before_start(&layout, daily_backups, now)).await?;
        let clock = options.clock(&home, clock);
        let chain = start_chain(&home, &settings, &keys, contracts, &clock).await?;
        let client = Client::connect(&chain.rpc_url()).await?;
        settings.convert_closed_chain(&client).await?;
        settings.write(&home)?;

        let chain_file = home.chain_file();
        let operators = ChainFile::open(&chain_file).and_then(|file| file.operators());
        let host = Arc::new(SiteHost {
            operators: operators.map_err(SiteError::file(&chain_file))?,
            relayer: keys.relayer_address.clone(),
            home,
            settings: Mutex::new(settings),
            chain: chain.caller(),
            changed: Notify::new(),
            clock: Arc::clone(&clock),
        });
        let routes = chain.caller().map(|chain| routes(&chain, chain_file));
        let listen = options.listen.unwrap_or(config.listen);
        let mut parts = Parts {
            hosting: Hosting::new(host.clone(), routes.unwrap_or_default()),
            host,
            backups: BackupService::new(layout.clone(), daily_backups, keys.passphrase.clone()),
            keys,
            client,
            listen,
            admin_listen: options.admin_address(listen, &config),
            known_groups: BTreeSet::new(),
            chain,
            _lock: lock,
        };
        let checks = parts.hosting.checks().clone();
        clock.report_to(&checks);
        Arc::clone(&parts.host).report_addresses_to(&checks);
        let (relay, running, setup_link) = parts.start_relayer().await?;
        let file_checks = FileChecks::new(layout, checks);
        Box::pin(file_checks.run(Depth::Quick)).await;
        Box::pin(catch_up::run(&clock, &relay, parts.chain.caller().as_ref())).await;
        Ok(Self {
            file_checks,
            relay,
            parts,
            running,
            setup_link,
        })
    }

    /// Its addresses.
    pub fn running(&self) -> &Running {
        &self.running
    }

    /// The chain that it runs, with its id and the height at which it was found.
    pub fn chain(&self) -> &Handle {
        &self.parts.chain
    }

    /// The link to set it up with, until somebody has done so.
    pub fn setup_link(&self) -> Option<&SetupLink> {
        self.setup_link.as_ref()
    }

    /// Runs until `stop` completes or the relayer fails.
    pub async fn run(self, stop: impl Future<Output = ()>) -> Result<(), SiteError> {
        let Self {
            mut relay,
            mut parts,
            file_checks,
            ..
        } = self;
        let host = Arc::clone(&parts.host);
        let created = parts.chain.caller().map(|chain| chain.new_contracts());
        let (mut stop, mut created) = (pin!(stop), pin!(futures::stream::iter(created).flatten()));
        let mut watching_files = Box::pin(file_checks.watch());
        loop {
            for group in parts.new_groups().await? {
                let signer = Arc::clone(&parts.keys.relayer);
                relay
                    .operate(&group, signer)
                    .await
                    .map_err(RelayError::from)?;
            }
            let failed = relay.stopper();
            let site = relay.site().cloned();
            tokio::select! {
                () = &mut stop => break,
                () = failed.cancelled() => break,
                never = &mut watching_files => match never {},
                never = catch_up::watch(&host.clock, &relay, parts.chain.caller()) => match never {},
                never = host.follow_settings(site) => match never {},
                Some(()) = created.next() => {}
                () = host.changed.notified() => {
                    relay.stop().await?;
                    // The start reads the latest settings, so a change during the stop needs no second restart.
                    host.changed.notified().now_or_never();
                    (relay, ..) = parts.start_relayer().await?;
                }
            }
        }
        drop(watching_files);
        let ended = relay.stop().await;
        parts.chain.shutdown().await?;
        // A database that is down must not delay the stop.
        let last_inspection = Box::pin(file_checks.run(Depth::Quick));
        drop(tokio::time::timeout(LAST_INSPECTION_TIMEOUT, last_inspection).await);
        Ok(ended?)
    }
}

impl Parts {
    async fn start_relayer(&mut self) -> Result<(Relay, Running, Option<SetupLink>), SiteError> {
        let (home, settings) = (self.host.home.clone(), self.host.settings().clone());
        let config = Config {
            listen: self.listen,
            admin_listen: self.admin_listen,
            ..settings.relayer_config(&home, &self.chain.rpc_url())?
        };
        let dropped = config.pages.iter().flat_map(|pages| pages.dropped.clone());
        self.known_groups = dropped.collect();
        let mut signers = Signers::default().with_carrier(Arc::clone(&self.keys.relayer));
        for group in self.new_groups().await? {
            signers = signers.with_group(&group, Arc::clone(&self.keys.relayer));
        }
        let environment = relay::Environment {
            hosting: Some(self.hosting.clone()),
            backups: Some(Arc::new(self.backups.clone())),
            ..relay::Environment::new(self.host.clock.clone())
        };
        let relay = relay::start(&config, signers, environment).await?;
        (self.listen, self.admin_listen) = relay.addresses();

        let url = relay.site().map(|site| site.url()).unwrap_or_default();
        let running = Running {
            url: url.to_owned(),
            api: match config.tls.identity {
                Some(_) => url.to_owned(),
                None => local_url(self.listen),
            },
            admin: local_url(self.admin_listen),
            node: self.chain.rpc_url(),
            relayer_account: self.keys.relayer_address.clone(),
        };
        home.announce(&running)?;
        // A host's link sets a site up too, without adding a founder.
        let host = (relay.site()).and_then(|site| site.registers.restrictions.host());
        let setup_link = (settings.founders.is_empty() && host.is_none())
            .then(|| SetupLink::keep_or_renew(&home, url))
            .transpose()?;
        Ok((relay, running, setup_link))
    }

    /// Only the site's own keys and its groups can create a contract, so every group on the chain is the site's.
    async fn new_groups(&mut self) -> Result<Vec<String>, SiteError> {
        let mut groups = Vec::new();
        for group in folkmoot_founding::all_groups(&self.client).await? {
            if self.known_groups.len() >= MAX_GROUPS && !self.known_groups.contains(&group) {
                tracing::warn!(%group, "not served: a site has at most {MAX_GROUPS} groups");
            } else if self.known_groups.insert(group.clone()) {
                groups.push(group);
            }
        }
        Ok(groups)
    }
}

async fn start_chain(
    home: &SiteHome,
    settings: &Settings,
    keys: &Keys,
    contracts: &Contracts,
    clock: &Arc<SiteClock>,
) -> Result<Handle, SiteError> {
    let operators = vec![
        (keys.operator_address.clone(), RESERVE),
        (keys.relayer_address.clone(), 0),
    ];
    let mut config = chain_setup(home, settings, contracts, operators);
    config.supervisor = Some(Arc::new(ChainSupervisor {
        clock: Arc::clone(clock),
        relayer: keys.relayer_address.clone(),
    }));
    let mut chain = folkmoot_localnet::spawn(config).await?;
    chain.serve_in_process();
    let file = home.chain_file();
    let outages = ChainFile::open(&file).and_then(|file| file.outages());
    clock.remember(outages.map_err(SiteError::file(&file))?);
    Ok(chain)
}

pub(crate) fn chain_setup(
    home: &SiteHome,
    settings: &Settings,
    contracts: &Contracts,
    operators: Vec<(String, u128)>,
) -> folkmoot_localnet::Config {
    folkmoot_localnet::Config {
        chain_id: settings.chain_id.clone(),
        // Other users of this computer, and pages in its browsers, can reach the loopback port too.
        password: Some(crate::random_hex(24)),
        accounts: 0,
        codes: vec![contracts.group.clone()],
        state: Some(home.chain_file()),
        uploadable: vec![contracts.ballot_box.clone(), proxy_code()],
        idle_blocks: Some(folkmoot_localnet::Config::USUAL_BLOCK_TIME),
        hosted: Some(Hosted { operators }),
        ..Default::default()
    }
}

/// The address at which a listener is reached from its own machine.
fn local_url(mut address: SocketAddr) -> String {
    if address.ip().is_unspecified() {
        address.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    format!("http://{address}")
}
