//! Finds a group's events among those of a transaction.

use folkmoot_api::events::Attention;
use folkmoot_chain::Event;
use folkmoot_rules::ProposalId;

/// Returns a transaction's events of one type that a group emitted.
pub(super) fn events_of<'a>(
    events: &'a [Event],
    group: &'a str,
    kind: &str,
) -> impl Iterator<Item = &'a Event> {
    let kind = format!("wasm-{kind}");
    let of_the_group = |event: &&Event| event.attribute("_contract_address") == Some(group);
    let of_the_kind = move |event: &&Event| event.kind == kind;
    events.iter().filter(of_the_kind).filter(of_the_group)
}

/// Returns the reason in a group's `attention_needed` event about one of its proposals.
pub(super) fn attention_reason(
    events: &[Event],
    group: &str,
    proposal: ProposalId,
    what: Attention,
) -> Option<String> {
    let subject = proposal.to_string();
    let mut calls = events_of(events, group, "attention_needed").filter(|event| {
        event.attribute("what") == Some(what.as_str())
            && event.attribute("subject") == Some(&subject)
    });
    let found = calls.next()?;
    Some(found.attribute("reason").unwrap_or_default().to_owned())
}
