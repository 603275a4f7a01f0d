//! Finds the steps in a transaction that rest on the silence of members who couldn't answer.

use std::ops::Range;

use cosmwasm_std::Event;
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::events::Attention;
use folkmoot_api::funding::{PendingStake, StakeStage, payee_seat};
use folkmoot_api::limits::{MAX_PAGE, MIN_RECOVERY_NOTICE_SECONDS};
use folkmoot_api::msg::{
    AskView, BallotView, CharterView, ContentView, Initiator, KeysView, ProposalView, QueryMsg,
    RoleView,
};
use folkmoot_chain::clock::Uptime;
use folkmoot_localnet::Trial;
use folkmoot_protocol::outages::{
    Decision, Interruption, awaits_correction, is_extended, stake_period,
};
use folkmoot_rules::{ProposalId, SeatId, Seconds};
use serde::de::DeserializeOwned;

/// Returns the reason why a transaction is refused, if it has such a step.
pub(super) fn refusal(trial: &Trial<'_>, uptime: &Uptime) -> Option<String> {
    if uptime.is_unbroken() {
        return None;
    }
    let events = trial.events.iter();
    let mut steps = events.filter_map(|event| Step::of(trial, event));
    steps.find_map(|step| step.refusal(uptime))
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
        let is_waiting = |period: Range<u64>| is_extended(uptime, self.group, &period);
        let is_early = match self.event.ty.as_str() {
            EXECUTED => return self.refusal_of_decision(uptime, "proposal"),
            "wasm-rolled_up" => return self.refusal_of_decision(uptime, "mirror"),
            "wasm-stake_received" => is_waiting(self.stake_period()?),
            "wasm-seat_recovered" => is_waiting(self.recovery_period()?),
            "wasm-role_filled" => is_waiting(self.nomination_period()?),
            "wasm-stake_returned" | "wasm-claim_paid" => {
                awaits_correction(uptime, self.group, &self.notices_before_payout()?)
            }
            "wasm-recovery_announced" | "wasm-recovery_wallet_named" => {
                awaits_correction(uptime, self.group, &self.notices_before_recovery()?)
            }
            _ => return None,
        };
        // A decision can count a stake or fill a role without any wait.
        let mut events = self.trial.events.iter();
        let is_decided = events
            .any(|event| event.ty == EXECUTED && attribute(event, CONTRACT) == Some(self.group));
        let seat = self.seat()?;
        (is_early && !is_decided).then(|| {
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
        let asks = self.asks(proposal);
        let ballot_of = |ask: &AskView| {
            let seat = ask.seat;
            self.after::<BallotView>(&QueryMsg::Ballot { proposal, seat })
        };
        let ballots: Vec<_> = asks.iter().filter_map(ballot_of).collect();
        let decision = Decision {
            group: self.group,
            view: &view,
            formalities: formalities.as_ref(),
            actions: &actions,
            asks: &asks,
            ballots: &ballots,
        };
        let reason = decision.interruption(uptime)?;
        Some(format!(
            "proposal {proposal} can't be carried out, because {reason}"
        ))
    }

    /// Reads the earlier state, because the decision may remove a member group.
    fn asks(&self, proposal: ProposalId) -> Vec<AskView> {
        let mut all: Vec<AskView> = Vec::new();
        loop {
            let page = self.before::<Vec<AskView>>(&QueryMsg::Asks {
                proposal,
                start_after: all.last().map(|ask| ask.seat),
                limit: Some(MAX_PAGE),
            });
            match page {
                Some(page) if !page.is_empty() => all.extend(page),
                _ => return all,
            }
        }
    }

    fn seat(&self) -> Option<SeatId> {
        let claimant = || attribute(self.event, "claimant")?.strip_prefix("seat ");
        let number = attribute(self.event, "seat").or_else(claimant)?;
        number.parse().ok().map(SeatId)
    }

    /// Returns `None` for a repayment from the books, which goes to the member's bank details.
    fn notices_before_payout(&self) -> Option<Vec<Range<u64>>> {
        if payee_seat(attribute(self.event, "to")?).is_some() {
            return None;
        }
        let notice = self.key_notice()?;
        let mut all = self.notices(Attention::PayOutChanging, "wasm-pay_out_kept", notice)?;
        all.extend(self.notices(Attention::WalletDropping, "wasm-wallet_kept", notice)?);
        all.sort_by_key(|period| period.start);
        Some(all)
    }

    /// Returns `None` for a recovery that doesn't rest on the member's plan.
    fn notices_before_recovery(&self) -> Option<Vec<Range<u64>>> {
        let own = [Initiator::OwnGuardians, Initiator::Code].map(Initiator::as_str);
        if !own.contains(&attribute(self.event, "initiator")?) {
            return None;
        }
        let notice = self.key_notice()?.max(Seconds(MIN_RECOVERY_NOTICE_SECONDS));
        self.notices(
            Attention::RecoveryPlanChanging,
            "wasm-recovery_plan_kept",
            notice,
        )
    }

    fn key_notice(&self) -> Option<Seconds> {
        let view: CharterView = self.before(&QueryMsg::Charter { version: None })?;
        Some(view.charter.key_notice)
    }

    /// Returns the waiting periods of the seat's changes of one kind, except those that an event of the type `kept`
    /// has cancelled. The contract forgets a period once it has ended, so they come from its events.
    fn notices(&self, change: Attention, kept: &str, length: Seconds) -> Option<Vec<Range<u64>>> {
        let seat = self.seat()?.to_string();
        let cancellations = (self.trial.earlier_events)(kept, self.group);
        let mut periods = Vec::new();
        for (at, event) in (self.trial.earlier_events)("wasm-attention_needed", self.group) {
            let period = at..length.after(at);
            let is_wanted = attribute(&event, "what") == Some(change.as_str())
                && attribute(&event, "subject") == Some(&seat);
            let cancels = |(at, kept): &(u64, Event)| {
                let wallet = attribute(kept, "wallet");
                period.contains(at)
                    && attribute(kept, "seat") == Some(&seat)
                    && (wallet.is_none() || wallet == attribute(&event, "reason"))
            };
            if is_wanted && !cancellations.iter().any(cancels) {
                periods.push(period);
            }
        }
        Some(periods)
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
