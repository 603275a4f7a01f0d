//! Finds and reads the relayer's configuration.

use std::path::PathBuf;

use clap::Args;
use folkmoot_backup::{Layout, backup_before_migration};
use folkmoot_chain::Client;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::PASSPHRASE_VARIABLE;
use folkmoot_daemon::config::{Config, ConfigError, GroupAccount};
use folkmoot_site::Settings;

use crate::CliError;
use crate::args::HomeArgs;
use crate::output::print_stderr;
use crate::site_discovery::{NO_NODE, has_moved, not_running};

/// The relayer's configuration.
#[derive(Args, Debug, Clone)]
pub struct ConfigArgs {
    /// The TOML configuration file. FOLKMOOT_… variables override it [default: relay.toml in the home folder]
    #[arg(
        long,
        value_name = "FILE",
        env = "FOLKMOOT_CONFIG",
        hide_env_values = true
    )]
    pub config: Option<PathBuf>,
    #[command(flatten)]
    pub home: HomeArgs,
}

impl ConfigArgs {
    pub fn read(&self) -> Result<Config, CliError> {
        if let Some(site) = self.home.site().filter(|_| self.config.is_none())
            && let Some(running) = site.running()
        {
            let mut config = Settings::read(&site)?.relayer_config(&site, &running.node)?;
            // A site may have chosen any free port.
            let admin = running.admin.trim_start_matches("http://").parse();
            config.admin_listen = admin.unwrap_or(config.admin_listen);
            return Ok(config);
        }
        let home = self.home.find()?;
        let is_bare = self.config.is_none() && !home.config().exists();
        let stopped_site = self
            .home
            .site()
            .filter(|site| self.config.is_none() && !has_moved(site));
        let config = Config::read(self.config.as_deref(), &home);
        let mut config = config.map_err(|error| match (error, stopped_site) {
            (ConfigError::Shape(_), Some(site)) => not_running(&site),
            (ConfigError::Shape(_), None) if is_bare => CliError::refused(format!(
                "there is no site here, and no configuration {}. For a site, name its folder with --home. For a relayer, make it with `folkmoot relay init`, or name another with --config",
                home.config().display()
            )),
            (error, _) => error.into(),
        })?;
        // A restore saves the passphrase there. A site has its own order of places.
        let restored = home.folder().join("passphrase");
        if restored.exists()
            && self.home.site().is_none()
            && std::env::var_os(PASSPHRASE_VARIABLE).is_none()
        {
            config.passphrase_file.get_or_insert(restored);
        }
        Ok(config)
    }

    pub fn layout(&self) -> Result<Layout, CliError> {
        Ok(Layout::read(&self.home.find()?, self.config.as_deref())?)
    }

    /// Call this before opening a database, which migrates it. The command itself reports any other problem.
    pub async fn back_up_before_migration(&self) -> Result<(), CliError> {
        let Ok(layout) = self.layout() else {
            return Ok(());
        };
        match Box::pin(backup_before_migration(&layout, SystemClock.now())).await {
            Ok(Some(file)) => print_stderr(&format!(
                "note: saved {} before migrating the data",
                file.display()
            )),
            Err(error) if !error.is_transient() => {
                return Err(CliError::other("nothing was changed", error));
            }
            Ok(None) | Err(_) => {}
        }
        Ok(())
    }

    /// Like [`ConfigArgs::read`], but also works on a stopped site, whose node can't be reached.
    pub fn read_even_if_stopped(&self) -> Result<Config, CliError> {
        let site = self.home.site().filter(|_| self.config.is_none());
        match site.filter(|site| site.running().is_none() && !has_moved(site)) {
            Some(site) => Ok(Settings::read(&site)?.relayer_config(&site, NO_NODE)?),
            None => self.read(),
        }
    }

    /// Like [`ConfigArgs::read`], but a site's groups are filled in. A site works for every group on its chain.
    pub async fn read_with_site_groups(&self) -> Result<Config, CliError> {
        let mut config = self.read()?;
        let site = self.home.site().filter(|_| self.config.is_none());
        if let Some((running, key)) = site
            .and_then(|site| site.running())
            .zip(config.carrier.clone())
        {
            let client = Client::connect(&running.node).await?;
            let dropped: Vec<_> = config
                .pages
                .iter()
                .flat_map(|pages| pages.dropped.clone())
                .collect();
            let addresses = folkmoot_founding::all_groups(&client).await?.into_iter();
            let served = addresses.filter(|address| !dropped.contains(address));
            config.groups.extend(served.map(|address| GroupAccount {
                address,
                key: key.clone(),
                account: None,
                members: None,
                partners: None,
                notify: None,
            }));
        }
        Ok(config)
    }
}
