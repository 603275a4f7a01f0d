//! Reads the events that a group's contract emitted in a transaction.

use std::collections::BTreeMap;

use folkmoot_api::error::with_sentence;
use folkmoot_api::msg::SeatId;
use folkmoot_chain::Event;
use folkmoot_words::say;
use serde::Serialize;

use crate::display;

/// Finds an attribute of an event that the given contract emitted.
pub fn attribute<'a>(
    events: &'a [Event],
    contract: &str,
    event: &str,
    key: &str,
) -> Option<&'a str> {
    emitted_by(events, contract, event).find_map(|event| event.attribute(key))
}

fn emitted_by<'a>(
    events: &'a [Event],
    contract: &str,
    event: &str,
) -> impl Iterator<Item = &'a Event> {
    let kind = format!("wasm-{event}");
    events.iter().filter(move |event| {
        event.kind == kind && event.attribute("_contract_address") == Some(contract)
    })
}

/// A problem from a contract's `attention_needed` event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Attention {
    /// The kind of problem, such as `execution_failed`.
    pub what: String,
    /// The number of the proposal or seat.
    pub subject: String,
    /// The contract's description of the problem.
    #[serde(serialize_with = "display::as_sentence")]
    pub reason: String,
}

impl Attention {
    /// Describes the problem in one line.
    pub fn words(&self) -> String {
        let (words, key) = (display::locale(), format!("cli-attention-{}", self.what));
        let reason = display::contract_reason(&self.reason);
        display::line(&if words.knows(&key) {
            say!(words, key, subject = self.subject, reason = reason)
        } else {
            format!("{} {}: {reason}", self.what.replace('_', " "), self.subject)
        })
    }
}

/// Collects the problems that a contract reported in a transaction.
pub fn attention(events: &[Event], contract: &str) -> Vec<Attention> {
    let value = |event: &Event, key| event.attribute(key).unwrap_or_default().to_owned();
    emitted_by(events, contract, "attention_needed")
        .map(|event| Attention {
            what: value(event, "what"),
            subject: value(event, "subject"),
            reason: value(event, "reason"),
        })
        .collect()
}

/// A warning about a new or amended proposal, such as an action that would fail if it were executed today.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ProposalWarning {
    /// The action's position in the proposal, starting at 1.
    pub action: u64,
    /// The kind of obstacle.
    pub what: String,
    /// The contract's description of the obstacle.
    #[serde(serialize_with = "display::as_sentence")]
    pub reason: String,
}

impl ProposalWarning {
    pub fn repeats_veto(&self) -> bool {
        self.what == folkmoot_api::msg::Hindrance::Vetoed.as_str()
    }

    /// Describes the warning in one line.
    pub fn words(&self) -> String {
        let action = self.action;
        let reason = display::contract_reason(&self.reason);
        if self.what == folkmoot_api::msg::Hindrance::Stake.as_str() {
            format!("Warning: action {action} affects the current member's money: {reason}.")
        } else if self.repeats_veto() {
            format!("Warning: action {action} needs the oversight group's approval: {reason}.")
        } else {
            format!("Warning: action {action} would fail if it were executed today: {reason}.")
        }
    }
}

/// Collects the warnings that a group emitted in a transaction.
pub fn warnings(events: &[Event], group: &str) -> Vec<ProposalWarning> {
    let value = |event: &Event, key| event.attribute(key).unwrap_or_default().to_owned();
    emitted_by(events, group, "opening_warned")
        .map(|event| ProposalWarning {
            action: value(event, "action")
                .parse::<u64>()
                .unwrap_or_default()
                .saturating_add(1),
            what: value(event, "warning"),
            reason: value(event, "reason"),
        })
        .collect()
}

/// Returns the reason for each rejected item in a batch, by its index.
pub fn refusals(events: &[Event], group: &str, event: &str) -> BTreeMap<usize, String> {
    emitted_by(events, group, event)
        .filter_map(|event| {
            let index = event.attribute("index")?.parse().ok()?;
            Some((index, with_sentence(event.attribute("reason")?)))
        })
        .collect()
}

/// Whether the group cancelled a seat's order, as it does when it refuses a correctly signed payment.
pub fn is_cancelled(events: &[Event], group: &str, seat: SeatId, number: u64) -> bool {
    let (seat, number) = (seat.0.to_string(), number.to_string());
    emitted_by(events, group, "order_cancelled").any(|event| {
        event.attribute("seat") == Some(seat.as_str())
            && event.attribute("number") == Some(number.as_str())
    })
}
