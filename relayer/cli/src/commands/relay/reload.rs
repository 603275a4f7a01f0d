//! Watches the configuration file of a running relayer, which `deploy` rewrites when it adds a group or replaces a key.

use std::convert::Infallible;
use std::path::PathBuf;
use std::time::Duration;

use folkmoot_chain::keystore::Keystore;
use folkmoot_daemon::relay::Reloader;
use secrecy::SecretString;
use tracing::warn;

use super::ConfigArgs;
use crate::CliError;

const INTERVAL: Duration = Duration::from_secs(2);
/// A file that failed is tried again after this many checks, because its key may have been added since.
const CHECKS_PER_RETRY: u32 = 30;

/// The configuration file, and what it contained when it was last read.
pub struct ConfigWatcher {
    args: ConfigArgs,
    path: PathBuf,
    content: Option<Vec<u8>>,
}

impl ConfigWatcher {
    /// Call this before reading the configuration, so that no change is missed.
    pub fn new(args: &ConfigArgs) -> Result<Self, CliError> {
        let path = match &args.config {
            Some(path) => path.clone(),
            None => args.home.find()?.config(),
        };
        Ok(Self {
            args: args.clone(),
            content: std::fs::read(&path).ok(),
            path,
        })
    }

    /// Applies each change of the file. If a change is invalid, the relayer continues as it was.
    pub async fn watch(mut self, reloader: Reloader, passphrase: SecretString) -> Infallible {
        let mut checks_until_retry = None;
        loop {
            tokio::time::sleep(INTERVAL).await;
            checks_until_retry = checks_until_retry.map(|checks: u32| checks.saturating_sub(1));
            let content = std::fs::read(&self.path).ok();
            if content.is_none() || (content == self.content && checks_until_retry != Some(0)) {
                continue;
            }
            self.content = content;
            checks_until_retry = None;
            if let Err(error) = self.reload(&reloader, passphrase.clone()).await {
                warn!(file = %self.path.display(), "can't apply the changed configuration: {}", error.chain());
                checks_until_retry = Some(CHECKS_PER_RETRY);
            }
        }
    }

    async fn reload(&self, reloader: &Reloader, passphrase: SecretString) -> Result<(), CliError> {
        const FAILED: &str = "the relayer keeps its groups and keys";
        let config = self.args.read()?;
        super::run::require_keys(&config)?;
        // Decrypting a key takes a fraction of a second.
        let loading = tokio::task::spawn_blocking(move || {
            let keystore = Keystore::open(&config.keystore, passphrase)?;
            config.signers(&keystore).map(|signers| (config, signers))
        });
        let loaded = loading
            .await
            .map_err(|error| CliError::other(FAILED, error))?;
        let (config, signers) = loaded?;
        let applied = reloader.apply(&config, signers).await;
        applied.map_err(|error| CliError::other(FAILED, error))
    }
}
