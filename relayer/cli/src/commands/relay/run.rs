//! `folkmoot relay` without a subcommand, which runs the relayer.

use std::sync::Arc;

use folkmoot_backup::{BackupService, Layout, backup_before_start};
use folkmoot_chain::clock::{Clock, SystemClock, wait_for};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::{self, Signers};
use folkmoot_private_files as private_files;
use secrecy::SecretString;
use serde::Serialize;

use super::reload::ConfigWatcher;
use crate::args::KeystoreArgs;
use crate::output::{Report, bold};
use crate::runtime::stop_signal;
use crate::{CliError, Output};

#[derive(Debug, Serialize)]
struct Started {
    api: String,
    admin: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pages: Option<String>,
}

/// Runs the relayer until Ctrl-C or SIGTERM.
pub async fn run(
    config: &Config,
    layout: Layout,
    watcher: ConfigWatcher,
    output: &mut Output,
) -> Result<(), CliError> {
    let stop = stop_signal();
    tokio::pin!(stop);
    let (signers, passphrase) = signers(config)?;
    if let Some(folder) = config.database.parent() {
        private_files::create_folder(folder).map_err(CliError::file(folder))?;
    }
    // Startup waits for an unreachable node, so it must be interruptible.
    let started = tokio::select! {
        started = start(config, layout, signers, passphrase.clone()) => started,
        stopped = &mut stop => return stopped,
    };
    let relay = started?;
    output.print(&Started {
        api: relay.api_url(),
        admin: relay.admin_url(),
        pages: relay.site().map(|site| site.url().to_owned()),
    })?;
    let stopper = relay.stopper();
    let watching = Box::pin(watcher.watch(relay.reloader(config), passphrase));
    let ended = relay.ended();
    tokio::pin!(ended);
    let ended = tokio::select! {
        ended = &mut ended => ended,
        never = watching => match never {},
        stopped = &mut stop => {
            stopper.cancel();
            let ended = ended.await;
            stopped?;
            ended
        }
    };
    ended.map_err(|error| CliError::other("the relayer stopped", error))
}

async fn start(
    config: &Config,
    layout: Layout,
    signers: Signers,
    passphrase: SecretString,
) -> Result<relay::Relay, CliError> {
    const FAILED: &str = "the relayer can't start";
    let mut environment = relay::Environment::new(Arc::new(SystemClock));
    if let Some(pages) = &config.pages {
        let keep = pages.daily_backups;
        let back_up = || Box::pin(backup_before_start(&layout, keep, SystemClock.now()));
        let is_transient = folkmoot_backup::BackupError::is_transient;
        let saved = wait_for("the database", &SystemClock, is_transient, back_up).await;
        saved.map_err(|error| CliError::other(FAILED, error))?;
        environment.backups = Some(Arc::new(BackupService::new(layout, keep, passphrase)));
    }
    let started = relay::start(config, signers, environment).await;
    started.map_err(|error| CliError::other(FAILED, error))
}

pub(super) fn require_keys(config: &Config) -> Result<(), CliError> {
    if config.groups.is_empty() && config.carrier.is_none() {
        return Err(CliError::refused(
            "the configuration names no key to sign with: add groups with their keys, or set `carrier`",
        ));
    }
    Ok(())
}

/// Loads the configured keys, and also returns their passphrase. If there are none, it fails without asking for a passphrase.
fn signers(config: &Config) -> Result<(Signers, SecretString), CliError> {
    require_keys(config)?;
    let keys = KeystoreArgs::from_config(config);
    let passphrase = keys.passphrase()?;
    Ok((config.signers(&keys.open()?)?, passphrase))
}

impl Report for Started {
    fn words(&self) -> String {
        let pages = self
            .pages
            .as_ref()
            .map(|url| format!(", with the web app at {url}"))
            .unwrap_or_default();
        format!(
            "{} at {}{pages}. Check its health at {}/readyz. Press Ctrl-C to stop.",
            bold("The relayer is running"),
            self.api,
            self.admin
        )
    }
}
