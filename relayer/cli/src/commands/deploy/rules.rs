//! Splits a charter into values that can be edited one by one, and applies such edits.

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use cosmwasm_std::HexBinary;
use folkmoot_api::changes::{ProcedureSetting, RuleChange, apply_rules};
use folkmoot_api::charter::{CharterSpec, Procedure};
use folkmoot_protocol::changes::named_rules;
use serde::{Deserialize, Serialize};

use super::edit::{Value, is_same};
use crate::CliError;

/// Names one value of a charter. A procedure sorts before its settings.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RuleKey {
    /// Whether the charter has a procedure of this name.
    Procedure(String),
    /// The order of the procedures.
    Order,
    Setting {
        procedure: String,
        name: String,
    },
    Role(String),
    /// A rule outside the procedures, such as `delegation`.
    General(String),
    /// Whether `group_accounts` has this address.
    Account(String),
    /// Whether `trusted_code` has this checksum.
    Code(String),
}

pub fn values(charter: &CharterSpec) -> BTreeMap<RuleKey, Value> {
    let mut values = BTreeMap::new();
    let names: Vec<String> = charter
        .procedures
        .iter()
        .map(|procedure| procedure.name.clone())
        .collect();
    for name in &names {
        values.insert(RuleKey::Procedure(name.clone()), Value::Yes);
    }
    values.insert(RuleKey::Order, Value::Order(names));
    for account in &charter.group_accounts {
        values.insert(RuleKey::Account(account.clone()), Value::Yes);
    }
    for checksum in &charter.trusted_code {
        values.insert(RuleKey::Code(checksum.to_hex()), Value::Yes);
    }
    for rule in named_rules(charter) {
        let key = match &rule {
            RuleChange::GroupAccounts(_) | RuleChange::TrustedCode(_) => continue,
            RuleChange::Procedure { name, set } => RuleKey::Setting {
                procedure: name.clone(),
                name: variant_name(set),
            },
            RuleChange::Role(role) => RuleKey::Role(role.name.clone()),
            other => RuleKey::General(variant_name(other)),
        };
        values.insert(key, Value::Rule(Box::new(rule)));
    }
    values
}

fn variant_name(variant: &impl Serialize) -> String {
    let json = serde_json::to_value(variant).unwrap_or_default();
    let name = json.as_object().and_then(|fields| fields.keys().next());
    name.cloned().unwrap_or_default()
}

/// Gives `charter` the differences between `old` and `new`, and keeps its other values.
pub fn rebase(
    charter: &CharterSpec,
    old: &CharterSpec,
    new: &CharterSpec,
) -> Result<CharterSpec, CliError> {
    let before = values(old);
    let after = values(new);
    let mut keys: BTreeSet<&RuleKey> = before.keys().chain(after.keys()).collect();
    keys.retain(|key| !is_same(before.get(*key), after.get(*key)));
    copy(charter, new, &keys)
}

/// Returns `current` with the values that `source` has for these keys.
pub fn copy(
    current: &CharterSpec,
    source: &CharterSpec,
    keys: &BTreeSet<&RuleKey>,
) -> Result<CharterSpec, CliError> {
    let wanted = values(source);
    let mut next = current.clone();
    let mut changes = Vec::new();
    for key in keys.iter().copied() {
        let is_wanted = wanted.contains_key(key);
        match (key, wanted.get(key)) {
            (RuleKey::Procedure(name), _) => {
                copy_procedure(&mut next.procedures, &source.procedures, name)
            }
            (RuleKey::Order, _) => sort_like(&mut next.procedures, &source.procedures),
            (RuleKey::Account(account), _) => {
                set_listed(&mut next.group_accounts, account, is_wanted)
            }
            (RuleKey::Code(hex), _) => {
                let checksum = HexBinary::from_hex(hex).unwrap_or_default();
                set_listed(&mut next.trusted_code, &checksum, is_wanted);
            }
            (_, Some(Value::Rule(change))) => changes.push(RuleChange::clone(change)),
            (RuleKey::Role(name), _) => next.roles.retain(|role| role.name != *name),
            // A setting of a procedure that is removed.
            _ => {}
        }
    }
    // Whether a quorum may be missing depends on the voting rule, so the quorum is set last.
    changes.sort_by_key(|change| {
        matches!(
            change,
            RuleChange::Procedure {
                set: ProcedureSetting::Quorum(_),
                ..
            }
        )
    });
    let present = values(&next);
    for change in &changes {
        if let RuleChange::Procedure { name, set } = change {
            let key = RuleKey::Setting {
                procedure: name.clone(),
                name: variant_name(set),
            };
            if !present.contains_key(&key) {
                continue;
            }
        }
        next = apply_rules(&next, slice::from_ref(change)).map_err(|_| {
            let rule = crate::display::locale().rule_changes(slice::from_ref(change));
            CliError::refused(format!(
                "this edit doesn't fit its current rules: {}",
                rule.concat()
            ))
        })?;
    }
    Ok(next)
}

fn set_listed<T: Clone + PartialEq>(list: &mut Vec<T>, item: &T, is_listed: bool) {
    list.retain(|listed| listed != item);
    if is_listed {
        list.push(item.clone());
    }
}

fn position(procedures: &[Procedure], name: &str) -> Option<usize> {
    procedures
        .iter()
        .position(|procedure| procedure.name == name)
}

/// Removes a procedure that `source` lacks, or inserts it before the procedures that follow it there.
fn copy_procedure(procedures: &mut Vec<Procedure>, source: &[Procedure], name: &str) {
    procedures.retain(|procedure| procedure.name != name);
    let mut rest = source.iter().skip_while(|procedure| procedure.name != name);
    let Some(added) = rest.next() else {
        return;
    };
    let place = rest.find_map(|later| position(procedures, &later.name));
    procedures.insert(place.unwrap_or(procedures.len()), added.clone());
}

/// Sorts the procedures that `source` has, and leaves the others in their places.
fn sort_like(procedures: &mut [Procedure], source: &[Procedure]) {
    let rank = |procedure: &Procedure| position(source, &procedure.name);
    let mut known = procedures.to_vec();
    known.retain(|procedure| rank(procedure).is_some());
    known.sort_by_key(rank);
    let places = procedures
        .iter_mut()
        .filter(|procedure| rank(procedure).is_some());
    for (place, procedure) in places.zip(known) {
        *place = procedure;
    }
}
