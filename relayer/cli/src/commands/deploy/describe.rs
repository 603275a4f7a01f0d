//! Describes the change of one value in words.

use std::slice;

use folkmoot_api::changes::RuleChange;
use folkmoot_api::charter::Delegating;
use folkmoot_api::wallet::Holder;

use super::chain_state::ChainState;
use super::edit::{Detail, Key, Value};
use super::rules::RuleKey;
use super::snapshot::Snapshot;
use crate::display;

pub fn describe(
    key: &Key,
    from: Option<&Value>,
    to: Option<&Value>,
    file: &Snapshot,
    chain: &ChainState<'_>,
) -> String {
    let words = display::locale();
    let either = |subject: &str, gained: &str, lost: &str| match to {
        Some(_) => format!("{subject} {gained}"),
        None => format!("{subject} {lost}"),
    };
    let both = format!("{} → {}", in_words(from), in_words(to));
    let text = match key {
        Key::Overseer(address) | Key::Acceptance(address) if from.and(to).is_some() => {
            format!("the response time of {}: {both}", chain.name(address))
        }
        Key::Overseer(address) => either(
            chain.name(address),
            "is appointed as the oversight group",
            "is no longer the oversight group",
        ),
        Key::Acceptance(address) => either(
            chain.name(address),
            "agrees to review its decisions",
            "stops reviewing its decisions",
        ),
        Key::Bylaws => either("the group", "has election rules", "has no election rules"),
        Key::Rules(RuleKey::Procedure(name)) => either(
            &format!("the procedure {}", words.quoted(name)),
            "is added",
            "is removed",
        ),
        Key::Rules(RuleKey::Order) => format!("the order of the procedures: {both}"),
        Key::Rules(RuleKey::Account(account)) => {
            let owner = if file.relayer_account.as_ref() == Some(account) {
                "the relayer's"
            } else {
                "the"
            };
            either(
                &format!("{owner} account {account}"),
                "is added to its rules",
                "is removed from its rules",
            )
        }
        Key::Rules(RuleKey::Code(checksum)) => either(
            &format!("the code {checksum}"),
            "is trusted",
            "isn't trusted",
        ),
        Key::Rules(_) => rule_change(&in_words(from), &in_words(to)),
        Key::Member { id, detail } => {
            let name = file
                .member(*id)
                .map_or("a member", |member| member.spec.name.as_str());
            match detail {
                Detail::Seat => either(name, "becomes a member", "is no longer a member"),
                Detail::Representative => either(
                    name,
                    "becomes a representative",
                    "is no longer a representative",
                ),
                Detail::Join => either(name, "joins", "doesn't join"),
                Detail::Name => format!("a member's name: {both}"),
                Detail::Holder | Detail::Standing => format!("{name}: {both}"),
                Detail::Weight => format!("{name}: {both} votes"),
            }
        }
    };
    display::line(&text)
}

/// Names the procedure only once, although both sentences start with it.
fn rule_change(from: &str, to: &str) -> String {
    let heading = from.split_inclusive(": ").next().unwrap_or_default();
    let rest = to.strip_prefix(heading).filter(|_| heading.ends_with(": "));
    format!("{from} → {}", rest.unwrap_or(to))
}

const fn scope_in_words(scope: Delegating) -> &'static str {
    match scope {
        Delegating::Nowhere => "nowhere",
        Delegating::InVotes => "in votes",
        Delegating::Everywhere => "everywhere",
    }
}

fn in_words(value: Option<&Value>) -> String {
    let words = display::locale();
    match value {
        None => "none".to_owned(),
        Some(Value::Yes) => "yes".to_owned(),
        Some(Value::ResponseTime(time)) => time.to_string(),
        Some(Value::Order(names)) => names.join(", "),
        Some(Value::Rule(change)) => match &**change {
            // The full rule takes several sentences.
            RuleChange::Delegation(scope) => format!("delegation: {}", scope_in_words(*scope)),
            change => words.rule_changes(slice::from_ref(change)).concat(),
        },
        Some(Value::Name(name)) => words.quoted(name),
        Some(Value::Holder(Holder::Group { lead_time, .. })) => {
            format!("a lead time of {lead_time}")
        }
        Some(Value::Holder(
            holder @ Holder::Keys {
                signatures: count @ 2..,
                ..
            },
        )) => {
            format!("{count} of {}", holder.keys().join(", "))
        }
        Some(Value::Holder(holder)) => holder.keys().join(", "),
        Some(Value::Standing(standing)) => standing.as_str().to_owned(),
        Some(Value::Weight(weight)) => weight.to_string(),
    }
}
