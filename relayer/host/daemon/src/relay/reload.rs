//! Applies a changed configuration to a running relayer.

use folkmoot_engine::{Fees, Handle};
use tokio::sync::watch;
use tracing::{info, warn};

use super::{Relay, RelayError, Signers};
use crate::config::Config;
use crate::webhooks::{Urls, urls_of};

/// Changes the groups, keys and budgets of a running relayer.
pub struct Reloader {
    engine: Handle,
    webhooks: watch::Sender<Urls>,
    /// The configuration that the relayer was started with.
    started: Config,
}

impl Relay {
    /// `started` must be the configuration that this relayer was started with.
    pub fn reloader(&self, started: &Config) -> Reloader {
        Reloader {
            engine: self.engine().clone(),
            webhooks: self.webhooks.clone(),
            started: started.clone(),
        }
    }
}

impl Reloader {
    /// Adopts the groups with their accounts, sizes and webhooks, the carrier, the fee granter and the budget. Other
    /// settings need a restart.
    ///
    /// # Errors
    /// The change needs a restart, a signer has no address on this chain, or the relayer has stopped.
    pub async fn apply(&self, config: &Config, signers: Signers) -> Result<(), RelayError> {
        self.check_commons(&signers)?;
        let adopted = Config {
            groups: config.groups.clone(),
            carrier: config.carrier.clone(),
            fees: Fees {
                budget: config.fees.budget,
                sizes: config.fees.sizes.clone(),
                granter: config.fees.granter.clone(),
                ..self.started.fees.clone()
            },
            ..self.started.clone()
        };
        self.engine.reconfigure(&adopted.fees, signers).await?;
        self.webhooks.send_replace(urls_of(config));
        info!(groups = adopted.groups.len(), "reloaded the configuration");
        if adopted != *config {
            warn!(
                "only groups, carrier, fee_granter and budget are reloaded; restart the relayer to apply the other changes"
            );
        }
        Ok(())
    }

    /// Members' data keys in the commons are encrypted with their group's account, and only a start re-encrypts them.
    fn check_commons(&self, signers: &Signers) -> Result<(), RelayError> {
        let accounts = &self.engine.context().accounts;
        let is_replaced = |group: &&String| {
            let new = signers.address(group, &self.started.prefix);
            (accounts.own(group)).is_some_and(|old| new.as_deref() != Some(old.address()))
        };
        match signers.groups.keys().find(is_replaced) {
            Some(group) if self.started.commons.is_some() => {
                Err(RelayError::NeedsRestart(group.clone()))
            }
            _ => Ok(()),
        }
    }
}
