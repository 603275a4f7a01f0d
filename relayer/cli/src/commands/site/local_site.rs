//! Opens the databases of a site on this machine, whether it is running or stopped, and whether `serve` or `relay` runs it.

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Client;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::effective_storage;
use folkmoot_journal::Model;
use folkmoot_services::database::{Database, schema};
use folkmoot_services::hosting::Admin;
use folkmoot_services::migrations::convert_database;
use folkmoot_services::register::Registers;
use folkmoot_services::restrictions::Restrictions;
use folkmoot_site::{Running, Settings, SiteHome};

use crate::commands::relay::ConfigArgs;
use crate::site_discovery::has_moved;
use crate::{CliError, display};

/// Stands in for the address of a site's chain, which may be stopped.
const NO_NODE: &str = "http://127.0.0.1:0";
const NOTIFY_TIMEOUT: Duration = Duration::from_secs(10);

pub struct LocalSite {
    pub config: Config,
    pub db: Database,
    /// Empty if a relayer's configuration doesn't determine it.
    pub origin: String,
    /// The setting `founders`, and the keys that have used a setup link.
    pub founders: Vec<String>,
    registers: Registers,
    running: Option<Running>,
}

pub fn database_failed(error: impl std::error::Error + Send + Sync + 'static) -> CliError {
    CliError::other("the site's database can't be used", error)
}

/// Explains a service's error in the words of the host's page.
pub fn refused(error: folkmoot_services::Error) -> CliError {
    if error.code == "refused" && !error.detail.is_empty() {
        return CliError::refused(error.detail);
    }
    let sentence = display::locale().term("problem", error.code);
    CliError::refused(
        format!("{sentence} {}", error.detail.as_str())
            .trim_end()
            .to_owned(),
    )
}

fn relayer_origin(config: &Config) -> String {
    match (config.peers.own.as_str(), config.listen.port()) {
        ("", 0) => String::new(),
        ("", port) if config.tls.identity.is_some() => format!("https://localhost:{port}"),
        ("", port) => format!("http://localhost:{port}"),
        (public_url, _) => public_url.to_owned(),
    }
}

/// Returns the relayer's configuration alone, for commands that need no web app.
pub async fn relayer_config(args: &ConfigArgs) -> Result<Config, CliError> {
    args.back_up_before_migration().await?;
    let config = match served_home(args) {
        Some(home) => Settings::read(&home)?.relayer_config(&home, NO_NODE)?,
        None => args.read()?,
    };
    effective_storage(&config).await.map_err(database_failed)
}

/// Returns the folder of `folkmoot serve`, unless the arguments mean a separate relayer.
fn served_home(args: &ConfigArgs) -> Option<SiteHome> {
    let home = args.home.site();
    home.filter(|home| args.config.is_none() && !has_moved(home))
}

impl LocalSite {
    pub async fn open(args: &ConfigArgs) -> Result<Self, CliError> {
        args.back_up_before_migration().await?;
        let home = served_home(args);
        let (config, mut founders) = match &home {
            Some(home) => {
                let settings = Settings::read(home)?;
                (settings.relayer_config(home, NO_NODE)?, settings.founders)
            }
            None => (args.read()?, Vec::new()),
        };
        let config = effective_storage(&config).await.map_err(database_failed)?;
        let Some(pages) = &config.pages else {
            return Err(CliError::refused(
                "this relayer has no web app: set `pages` in its configuration",
            ));
        };
        founders.extend(pages.founders.iter().cloned());
        let restrictions = Restrictions::new(pages.dropped.clone(), Arc::new(SystemClock));
        let registers = Registers::new(restrictions, None);
        let source = config.pages_database()?;
        if config.postgres.is_none() && !source.name().exists() {
            return Err(CliError::refused(format!(
                "there is no database {}: has the relayer run with this configuration?",
                source.name().display()
            )));
        }
        let db = Database::open(source, &schema())
            .await
            .map_err(database_failed)?;
        convert_database(&db).await.map_err(database_failed)?;
        let running = home.and_then(|home| home.running());
        Ok(Self {
            db,
            origin: match &running {
                Some(site) => site.url.clone(),
                None => relayer_origin(&config),
            },
            config,
            founders,
            registers,
            running,
        })
    }

    /// Returns the groups as the web app last saw them.
    pub async fn model(&self) -> Result<Arc<Model>, CliError> {
        let journal = self.config.journal()?;
        if !journal.has_journal().await.map_err(database_failed)? {
            return Err(CliError::refused(
                "the site has no journal yet: start the site, and try again",
            ));
        }
        let store = journal.open().await.map_err(database_failed)?;
        let model = Model::stored(store.as_ref()).await;
        model.map(Arc::new).map_err(database_failed)
    }

    /// Asks the node only if the configuration doesn't name the chain, as a site's always does.
    pub async fn chain_id(&self) -> Result<String, CliError> {
        if let Some(id) = &self.config.chain_id {
            return Ok(id.clone());
        }
        let client = Client::connect_any(&self.config.nodes).await?;
        Ok(client.chain_id().to_owned())
    }

    pub async fn admin<'a>(&'a self, model: &'a Arc<Model>) -> Result<Admin<'a>, CliError> {
        let admin = Admin::on_server(&self.db, &self.registers, model, SystemClock.now());
        admin.await.map_err(refused)
    }

    /// Makes a running site apply a change now. If this fails, the site notices the change within seconds.
    pub async fn notify(&self) {
        let client = folkmoot_outbound::tls::http_client().no_proxy().build();
        if let (Some(site), Ok(client)) = (&self.running, client) {
            let request = client.get(format!("{}/host", site.api));
            drop(request.timeout(NOTIFY_TIMEOUT).send().await);
        }
    }
}
