//! The result of an order, read from the events of its transaction.

use folkmoot_chain::Event;
use folkmoot_protocol::intake::OpenedProposal;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use crate::jobs::ReceiptResult;
use crate::settings::ProposalIdFn;

/// The event types that end an order.
const ENDS: [&str; 2] = ["wasm-order_carried", "wasm-order_refused"];
/// The attribute that names the contract which emitted an event.
const CONTRACT: &str = "_contract_address";

/// An order's result as it is stored. Without `opened`, its JSON is that of [`ReceiptResult`].
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct OrderOutcome {
    /// Whether the order was applied, and in which block.
    #[serde(flatten)]
    pub said: ReceiptResult,
    /// The proposal that the order opened, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opened: Option<OpenedProposal>,
}

impl OrderOutcome {
    /// Parses a result from the database.
    pub fn of_text(text: &str) -> Option<Self> {
        serde_json::from_slice(text.as_bytes()).ok()
    }

    pub(crate) fn text(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

impl From<ReceiptResult> for OrderOutcome {
    fn from(said: ReceiptResult) -> Self {
        Self { said, opened: None }
    }
}

/// Finds the opened proposal in one order's events.
pub(super) fn opened_proposal(
    events: &[Event],
    proposal_id: ProposalIdFn,
) -> Option<OpenedProposal> {
    let opened = events
        .iter()
        .find(|one| one.kind == "wasm-proposal_opened")?;
    let group = opened.attribute(CONTRACT)?;
    let number = opened.attribute("proposal")?.parse().ok()?;
    Some(OpenedProposal {
        group: group.to_owned(),
        proposal: ProposalId(number),
        id: proposal_id(group, number),
    })
}

/// Picks one order's events from those of a transaction that carried several. The group's own events come before the event
/// that ends the order, and those of a group that it calls come after it.
pub fn order_events(all: &[Event], group: &str, seat: u64, number: u64) -> Vec<Event> {
    let (seat, number) = (seat.to_string(), number.to_string());
    let is_own = |event: &Event| event.attribute(CONTRACT) == Some(group);
    let is_end = |event: &Event| ENDS.contains(&event.kind.as_str());
    let mut parts = all.split_inclusive(is_end);
    let Some((end, before)) = parts
        .by_ref()
        .filter_map(<[_]>::split_last)
        .find(|(end, _)| {
            is_end(end)
                && is_own(end)
                && end.attribute("seat") == Some(&seat)
                && end.attribute("number") == Some(&number)
        })
    else {
        return Vec::new();
    };
    let after = parts.next().unwrap_or_default().iter();
    let before = before.iter().filter(|event| is_own(event));
    before
        .chain(after.filter(|event| !is_own(event)))
        .filter(|event| event.attribute("msg_index") == end.attribute("msg_index"))
        .cloned()
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(contract: &str, kind: &str, number: &str) -> Event {
        let attributes = [(CONTRACT, contract), ("seat", "1"), ("number", number)];
        Event {
            kind: format!("wasm-{kind}"),
            attributes: attributes
                .map(|(key, value)| (key.into(), value.into()))
                .into(),
        }
    }

    #[test]
    fn an_order_gets_its_own_events_and_not_those_of_its_batch() {
        let all = [
            event("club", "proposal_opened", "7"),
            event("club", "order_carried", "7"),
            event("club", "proposal_opened", "8"),
            event("club", "order_carried", "8"),
            event("club", "order_carried", "9"),
            event("joint", "proposal_opened", "9"),
        ];
        for (number, indices) in [(7, vec![0]), (8, vec![2]), (9, vec![5]), (10, vec![])] {
            let own: Vec<Event> = indices.iter().map(|at: &usize| all[*at].clone()).collect();
            assert_eq!(order_events(&all, "club", 1, number), own, "{number}");
        }
    }
}
