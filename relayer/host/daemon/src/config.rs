//! The relayer's configuration: a TOML file, overridden by environment variables.
//!
//! It becomes a [`Config`] only if every value is valid. Otherwise the relayer refuses to start, and names the key and
//! value. An invalid value is never replaced by a default.

mod check;
mod commons;
mod example;
mod fees;
mod keys;
mod layers;
mod limits;
mod links;
mod site;
mod tls;
pub(crate) mod unchecked;
mod values;

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};
use std::time::Duration;

use figment::Figment;
use figment::providers::{Format, Serialized, Toml};
use folkmoot_chain::keystore::KeyName;
use folkmoot_database::Source;
use folkmoot_engine::{PeerAddresses, Settings};
use folkmoot_home::{extract, invalid};
use folkmoot_journal::Location;
use folkmoot_runtime::{ChainEndpoints, JournalSettings};
use serde::Serialize;

use crate::log::LogFormat;
pub(crate) use commons::broker_address;
pub use commons::{Commons, Provider, Tls};
pub use example::{Known, example};
pub use folkmoot_engine::links::{ALL_SITES, site_name};
pub use folkmoot_engine::{Fees, GroupSize};
pub use folkmoot_home::{ConfigError, HOME_VARIABLE, Home, HomeError, PREFIX, Secret};
pub use folkmoot_server::{Limits, Links, ProxyHeader};
use layers::{environment, with_file};
pub use site::Site;
use unchecked::defaults;
pub use unchecked::{Absent, GROUP_SETTINGS, SETTINGS, Setting, UncheckedConfig, UncheckedGroup};

/// The most groups that one relayer signs for. Each has a task and a key in memory.
pub const MAX_GROUPS: usize = 1_000;

/// A validated configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct Config {
    /// The nodes' RPC addresses, at least one.
    pub nodes: Vec<String>,
    /// The maximum requests per second to each node, if limited.
    pub requests_per_second: Option<NonZeroU32>,
    /// The expected chain ID, if set.
    pub chain_id: Option<String>,
    /// The prefix of the chain's addresses.
    pub prefix: String,
    /// The limits on fees.
    pub fees: Fees,
    /// The gas limit as a percentage of the simulated gas.
    pub gas_percent: u64,
    /// The keystore's folder.
    pub keystore: PathBuf,
    /// A file whose first line is the keystore's passphrase.
    pub passphrase_file: Option<PathBuf>,
    /// The database file.
    pub database: PathBuf,
    /// The web app's settings, if it is enabled. The web app needs a journal.
    pub pages: Option<Site>,
    /// If set, the web app asks wallets to add the chain with these addresses.
    pub endpoints: Option<ChainEndpoints>,
    /// Which other sites the groups may link with.
    pub links: Links,
    /// The commons' settings, if they are enabled. The commons need the web app.
    pub commons: Option<Commons>,
    /// The PostgreSQL URL. Without it, all data is in `database` and the files next to it.
    pub postgres: Option<Secret>,
    /// The certificates to serve with and to trust.
    pub tls: Tls,
    /// The address to serve members on.
    pub listen: SocketAddr,
    /// The address to serve the operator's probes and metrics on.
    pub admin_listen: SocketAddr,
    /// The HTTP server's limits.
    pub limits: Limits,
    /// The interval between checks for a new block.
    pub poll_interval: Duration,
    /// Whether to learn of new blocks through the node's WebSocket.
    pub websocket: bool,
    /// The height to start from if no cursor is saved. Defaults to the next block.
    pub start_height: Option<u64>,
    /// Other relayers that serve the same groups.
    pub peers: PeerAddresses,
    /// The groups to sign for, each once.
    pub groups: Vec<GroupAccount>,
    /// The key of the account that pays for fan-outs and submits ballots.
    pub carrier: Option<KeyName>,
    /// The keys of jobs to skip, without their chain ID.
    pub skip: BTreeSet<String>,
    /// The format of log lines.
    pub log_format: LogFormat,
    /// The OpenTelemetry collector to export spans to, if any.
    pub collector: Option<String>,
    /// The log filter, which is known to parse.
    pub log: String,
}

/// A group and the key that signs for it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupAccount {
    /// The group's address.
    pub address: String,
    /// The key's name in the keystore.
    pub key: KeyName,
    /// The account of that key to use: the last number of its derivation path.
    pub account: Option<u32>,
    /// The number of people that the operator has confirmed, which sets the default budget.
    pub members: Option<u32>,
    /// The same for member groups.
    pub partners: Option<u32>,
    /// The URL of the group's webhook.
    pub notify: Option<Secret>,
}

impl Config {
    /// Picks out the settings that the relayer's server needs, and reads the certificates.
    pub(crate) fn server_config(
        &self,
        has_own_chain: bool,
    ) -> Result<folkmoot_server::Config, ConfigError> {
        Ok(folkmoot_server::Config {
            engine: self.engine_settings()?,
            has_own_chain,
            listen: self.listen,
            admin_listen: self.admin_listen,
            tls: tls::acceptor(&self.tls)?,
            authorities: self.tls.read_authorities()?,
            limits: self.limits.clone(),
            links: self.links.clone(),
        })
    }

    /// Picks out the settings that the journal's indexer needs.
    pub(crate) fn journal_settings(&self) -> Result<JournalSettings, ConfigError> {
        Ok(JournalSettings {
            location: self.journal()?,
            snapshot_file: self.database.with_extension("journal.snapshot"),
            at_once: self.journal_reads(),
            network: self.commons.as_ref().map(|commons| commons.network.clone()),
            dropped: self.dropped(),
        })
    }

    /// Picks out the settings that the engine needs.
    pub(crate) fn engine_settings(&self) -> Result<Settings, ConfigError> {
        Ok(Settings {
            nodes: self.nodes.clone(),
            requests_per_second: self.requests_per_second,
            chain_id: self.chain_id.clone(),
            prefix: self.prefix.clone(),
            fees: self.fees.clone(),
            gas_percent: self.gas_percent,
            database: self.relayer_database()?,
            poll_interval: self.poll_interval,
            websocket: self.websocket,
            start_height: self.start_height,
            peers: self.peers.clone(),
            skip: self.skip.clone(),
            dropped: self.dropped(),
            proposal_id: |group, number| folkmoot_hub::proposal_id(group, number).to_string(),
        })
    }

    /// Returns the web app's public address, given the address that it listens on.
    pub(crate) fn origin(&self, listen: SocketAddr) -> String {
        match self.peers.own.as_str() {
            // Use a host name, because a passkey can't belong to an IP address.
            "" => format!("{}://localhost:{}", self.tls.scheme(), listen.port()),
            own => own.to_owned(),
        }
    }

    /// Returns the groups that the operator has dropped from the web app.
    pub(crate) fn dropped(&self) -> BTreeSet<String> {
        self.pages
            .iter()
            .flat_map(|site| site.dropped.clone())
            .collect()
    }

    /// Returns the location of the journal.
    ///
    /// # Errors
    /// The file with PostgreSQL's URL can't be read.
    pub fn journal(&self) -> Result<Location, ConfigError> {
        self.location("journal.sqlite")
    }

    /// Returns the location of the commons' database.
    ///
    /// # Errors
    /// As [`Config::journal`].
    pub fn commons_database(&self) -> Result<Location, ConfigError> {
        self.location("commons.sqlite")
    }

    /// Returns the location of the relayer's jobs and receipts. An existing file is used even if `postgres` is set.
    ///
    /// # Errors
    /// As [`Config::journal`].
    pub fn relayer_database(&self) -> Result<Source, ConfigError> {
        self.file_or_postgres(self.database.clone())
    }

    /// Like [`Config::relayer_database`], for the web app's data.
    pub fn pages_database(&self) -> Result<Source, ConfigError> {
        self.file_or_postgres(self.database.with_extension("pages.sqlite"))
    }

    fn file_or_postgres(&self, file: PathBuf) -> Result<Source, ConfigError> {
        // A file that can't be inspected must not be mistaken for a missing one.
        let (exists, moved) = (
            file.try_exists().unwrap_or(true),
            file.with_added_extension("moved"),
        );
        match &self.postgres {
            Some(url) if !exists => url.reveal().map(Source::Postgres),
            // A new, empty file would hide the moved data even after the setting is back.
            None if !exists && moved.exists() => {
                let expected = format!(
                    "the URL of the database that {} was moved to",
                    moved.display()
                );
                Err(invalid("postgres", "missing", &expected))
            }
            _ => Ok(Source::File(file)),
        }
    }

    fn location(&self, extension: &str) -> Result<Location, ConfigError> {
        match &self.postgres {
            Some(url) => url.reveal().map(Location::Postgres),
            None => Ok(Location::Sqlite(self.database.with_extension(extension))),
        }
    }

    /// Returns how many concurrent requests the journal may make. With a rate-limited node, jobs must get their share.
    pub fn journal_reads(&self) -> usize {
        if self.requests_per_second.is_some() {
            1
        } else {
            8
        }
    }

    /// Reads and validates the file and the environment. The file defaults to the home folder's. Relative paths start
    /// from the home folder, or from the working directory if they come from the environment.
    pub fn read(path: Option<&Path>, home: &Home) -> Result<Self, ConfigError> {
        Self::read_layers(path, home, Figment::new(), Figment::new())
    }

    /// Like [`Config::read`] with no file named, for a program that embeds a relayer. The file and the environment
    /// override the settings in `defaults`, and the settings in `fixed` override both.
    pub fn read_between(
        home: &Home,
        defaults: &impl Serialize,
        fixed: &impl Serialize,
    ) -> Result<Self, ConfigError> {
        let below = Figment::from(Serialized::defaults(defaults));
        Self::read_layers(
            None,
            home,
            below,
            Figment::from(Serialized::defaults(fixed)),
        )
    }

    fn read_layers(
        path: Option<&Path>,
        home: &Home,
        below: Figment,
        above: Figment,
    ) -> Result<Self, ConfigError> {
        let environment = environment();
        let layers = with_file(below, path, home)?
            .merge(&environment)
            .merge(above);
        let mut config = Self::of(&layers)?;
        let place = |key: &str, path: &Path| {
            if environment.contains(key) {
                Ok(path.to_owned())
            } else {
                home.place(path)
            }
        };
        config.keystore = place("keystore", &config.keystore)?;
        config.database = place("database", &config.database)?;
        if let Some(file) = &config.passphrase_file {
            config.passphrase_file = Some(place("passphrase_file", file)?);
        }
        for url in config.groups.iter_mut().flat_map(|group| &mut group.notify) {
            if let Some(name) = url.0.strip_prefix("file:") {
                url.0 = format!("file:{}", home.place(Path::new(name))?.display());
            }
        }
        for file in config
            .tls
            .identity
            .iter_mut()
            .flatten()
            .chain(&mut config.tls.authorities)
        {
            *file = home.place(file)?;
        }
        Ok(config)
    }

    /// Builds a configuration for a relayer embedded in another program: default settings, ports chosen by the system,
    /// and files in `folder`.
    ///
    /// # Errors
    /// A node's address is invalid.
    pub fn inside(nodes: &[String], folder: &Path, fees: Fees) -> Result<Self, ConfigError> {
        let written = Figment::from(Toml::string(&defaults())).merge(("nodes", nodes));
        let config = Self::of(&written)?;
        let anywhere = SocketAddr::from(([127, 0, 0, 1], 0));
        Ok(Self {
            fees,
            keystore: folder.join(&config.keystore),
            database: folder.join(&config.database),
            listen: anywhere,
            admin_listen: anywhere,
            ..config
        })
    }

    /// Public for the tests.
    pub fn of(figment: &Figment) -> Result<Self, ConfigError> {
        extract::<UncheckedConfig>(figment)?.check()
    }
}
