//! Applies the site's clock to its chain, whoever sends a transaction.

use std::ops::Range;
use std::sync::Arc;

use cosmwasm_std::Event;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::funding::{PendingStake, StakeStage};
use folkmoot_api::limits::MIN_RECOVERY_NOTICE_SECONDS;
use folkmoot_api::msg::{ContentView, KeysView, ProposalView, QueryMsg, RoleView};
use folkmoot_chain::clock::{Clock, Uptime};
use folkmoot_localnet::{BlockTime, Supervisor, Trial};
use folkmoot_protocol::outages::{Decision, Interruption, is_extended, stake_period};
use folkmoot_rules::{ProposalId, SeatId};
use serde::de::DeserializeOwned;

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
        if uptime.is_unbroken() {
            return Ok(());
        }
        let mut steps = trial
            .events
            .iter()
            .filter_map(|event| Step::of(trial, event));
        steps
            .find_map(|step| step.refusal(&uptime))
            .map_or(Ok(()), Err)
    }
}

const EXECUTED: &str = "wasm-proposal_executed";
const CONTRACT: &str = "_contract_address";

fn attribute<'e>(event: &'e Event, key: &str) -> Option<&'e str> {
    let found = event.attributes.iter().find(|one| one.key == key);
    found.map(|one| one.value.as_str())
}

/// One event of a group's contract, in a transaction that can still be undone.
struct Step<'a> {
    trial: &'a Trial<'a>,
    event: &'a Event,
    group: &'a str,
}

impl<'a> Step<'a> {
    fn of(trial: &'a Trial<'a>, event: &'a Event) -> Option<Self> {
        let group = attribute(event, CONTRACT)?;
        Some(Self {
            trial,
            event,
            group,
        })
    }

    /// Returns the reason if the step rests on the silence of members who couldn't answer.
    fn refusal(&self, uptime: &Uptime) -> Option<String> {
        let period = match self.event.ty.as_str() {
            EXECUTED => return self.refusal_of_decision(uptime, "proposal"),
            "wasm-rolled_up" => return self.refusal_of_decision(uptime, "mirror"),
            "wasm-stake_received" => self.stake_period()?,
            "wasm-seat_recovered" => self.recovery_period()?,
            "wasm-role_filled" => self.nomination_period()?,
            _ => return None,
        };
        // A decision can count a stake or fill a role without any wait.
        let mut events = self.trial.events.iter();
        let is_decided = events
            .any(|event| event.ty == EXECUTED && attribute(event, CONTRACT) == Some(self.group));
        let seat = self.seat()?;
        (!is_decided && is_extended(uptime, self.group, &period)).then(|| {
            let reason = Interruption::WaitingPeriod;
            format!("this step for seat {seat} can't take effect yet, because {reason}")
        })
    }

    fn refusal_of_decision(&self, uptime: &Uptime, key: &str) -> Option<String> {
        let proposal = ProposalId(attribute(self.event, key)?.parse().ok()?);
        let view: ProposalView = self.after(&QueryMsg::ProposalView { proposal })?;
        let formalities: Option<Formalities> = self.after(&QueryMsg::Formalities { proposal });
        let content: Option<ContentView> = self.after(&QueryMsg::Content { proposal });
        let actions = content.map(|content| content.actions).unwrap_or_default();
        let decision = Decision {
            group: self.group,
            view: &view,
            formalities: formalities.as_ref(),
            actions: &actions,
        };
        let reason = decision.interruption(uptime)?;
        Some(format!(
            "proposal {proposal} can't be carried out, because {reason}"
        ))
    }

    fn seat(&self) -> Option<SeatId> {
        attribute(self.event, "seat")?.parse().ok().map(SeatId)
    }

    /// Returns `None` for a stake in coins, which leaves a waiting one in the books alone.
    fn stake_period(&self) -> Option<Range<u64>> {
        let seat = self.seat()?;
        let query = QueryMsg::PendingStakes {
            start_after: Some(SeatId(seat.0.saturating_sub(1))),
            limit: Some(1),
        };
        let own = |page: Vec<PendingStake>| page.into_iter().find(|one| one.stake.seat == seat);
        let has_counted = self.after(&query).and_then(own).is_none();
        match self.before(&query).and_then(own)?.stage {
            StakeStage::Confirmed { counts_at } if has_counted => Some(stake_period(counts_at)),
            _ => None,
        }
    }

    /// The contract doesn't keep the start, so this is the last week, which every recovery has.
    fn recovery_period(&self) -> Option<Range<u64>> {
        let seat = self.seat()?;
        let page: Vec<KeysView> = self.before(&QueryMsg::Keys {
            start_after: Some(SeatId(seat.0.saturating_sub(1))),
            limit: Some(1),
        })?;
        let from = page
            .into_iter()
            .find(|keys| keys.seat == seat)?
            .recovery?
            .from;
        Some(from.saturating_sub(MIN_RECOVERY_NOTICE_SECONDS)..from)
    }

    fn nomination_period(&self) -> Option<Range<u64>> {
        let seat = self.seat()?;
        let name = attribute(self.event, "role")?;
        let roles: Vec<RoleView> = self.before(&QueryMsg::Roles {})?;
        let role = roles.into_iter().find(|view| view.role.name == name)?;
        let nomination = role.nominations.into_iter().find(|one| one.seat == seat)?;
        Some(nomination.at..nomination.until)
    }

    fn after<T: DeserializeOwned>(&self, query: &QueryMsg) -> Option<T> {
        let answer = (self.trial.query)(self.group, &serde_json::to_vec(query).ok()?)?;
        serde_json::from_slice(&answer).ok()
    }

    fn before<T: DeserializeOwned>(&self, query: &QueryMsg) -> Option<T> {
        let answer = (self.trial.query_before)(self.group, &serde_json::to_vec(query).ok()?)?;
        serde_json::from_slice(&answer).ok()
    }
}
