//! Applies the site's clock to its chain, whoever sends a transaction.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_localnet::{BlockTime, Supervisor, Trial};

use super::silence;
use super::site_clock::SiteClock;

#[derive(Debug)]
pub(crate) struct ChainSupervisor {
    pub clock: Arc<SiteClock>,
    /// The only account that may act while the chain's time is in the past.
    pub relayer: String,
}

impl Supervisor for ChainSupervisor {
    fn block_time(&self, last_nanos: u64) -> Result<BlockTime, String> {
        self.clock.block_time(last_nanos)
    }

    fn admit(&self, trial: &Trial<'_>) -> Result<(), String> {
        let uptime = self.clock.uptime();
        let refusal = uptime.pace.refusal();
        if let Some(reason) = refusal.filter(|_| !trial.signers.contains(&self.relayer)) {
            return Err(reason.to_owned());
        }
        silence::refusal(trial, &uptime).map_or(Ok(()), Err)
    }
}
