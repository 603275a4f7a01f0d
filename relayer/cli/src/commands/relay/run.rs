//! `folkmoot relay` without a subcommand, which runs the relayer.

use std::sync::Arc;

use folkmoot_chain::clock::SystemClock;
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::{self, Signers};
use folkmoot_private_files as private_files;
use serde::Serialize;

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
pub async fn run(config: &Config, output: &mut Output) -> Result<(), CliError> {
    let stop = stop_signal();
    tokio::pin!(stop);
    let signers = signers(config)?;
    if let Some(folder) = config.database.parent() {
        private_files::create_folder(folder).map_err(CliError::file(folder))?;
    }
    let environment = relay::Environment::new(Arc::new(SystemClock));
    // Startup waits for an unreachable node, so it must be interruptible.
    let started = tokio::select! {
        started = relay::start(config, signers, environment) => started,
        stopped = &mut stop => return stopped,
    };
    let relay = started.map_err(|error| CliError::other("the relayer can't start", error))?;
    output.print(&Started {
        api: relay.api_url(),
        admin: relay.admin_url(),
        pages: relay.pages().map(|pages| pages.url().to_owned()),
    })?;
    let stopper = relay.stopper();
    let ended = relay.ended();
    tokio::pin!(ended);
    let ended = tokio::select! {
        ended = &mut ended => ended,
        stopped = &mut stop => {
            stopper.cancel();
            let ended = ended.await;
            stopped?;
            ended
        }
    };
    ended.map_err(|error| CliError::other("the relayer stopped", error))
}

/// Loads the configured keys. If there are none, it fails without asking for a passphrase.
fn signers(config: &Config) -> Result<Signers, CliError> {
    if config.groups.is_empty() && config.carrier.is_none() {
        return Err(CliError::refused(
            "the configuration names no key to sign with: add groups with their keys, or set `carrier`",
        ));
    }
    let keys = KeystoreArgs::from_config(config);
    Ok(Signers::of_keystore(config, &keys.open()?)?)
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
