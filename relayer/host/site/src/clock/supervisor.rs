//! Applies the site's clock to its chain, whoever sends a transaction.

use std::ops::Range;
use std::sync::Arc;

use cosmwasm_std::Event;
use folkmoot_chain::clock::Clock;
use folkmoot_localnet::{BlockTime, Supervisor, Trial};
use folkmoot_protocol::outages::has_interrupted_review;
use folkmoot_rules::Facts;
use serde::Deserialize;
use serde_json::json;

use super::site_clock::SiteClock;

#[derive(Debug)]
pub(crate) struct ChainSupervisor {
    pub clock: Arc<SiteClock>,
    /// The only account that may act while the chain's time is in the past.
    pub relayer: String,
}

#[derive(Deserialize)]
struct Proposal {
    facts: Facts,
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
        let unreviewed = |event: &Event| unreviewed_execution(trial, event, &uptime.outages);
        match trial.events.iter().find_map(unreviewed) {
            Some(number) => Err(format!(
                "proposal {number} can't be carried out, because the site was down during its review: propose it again"
            )),
            None => Ok(()),
        }
    }
}

/// Returns the number of the proposal that an event executes, if an outage cut its review short.
fn unreviewed_execution(trial: &Trial<'_>, event: &Event, outages: &[Range<u64>]) -> Option<u64> {
    if outages.is_empty() || event.ty != "wasm-proposal_executed" {
        return None;
    }
    let attribute = |key: &str| {
        let found = event.attributes.iter().find(|one| one.key == key);
        found.map(|one| one.value.as_str())
    };
    let number: u64 = attribute("proposal")?.parse().ok()?;
    let query = json!({"proposal_view": {"proposal": number}}).to_string();
    let answer = (trial.query)(attribute("_contract_address")?, query.as_bytes())?;
    let proposal: Proposal = serde_json::from_slice(&answer).ok()?;
    has_interrupted_review(&proposal.facts, outages).then_some(number)
}
