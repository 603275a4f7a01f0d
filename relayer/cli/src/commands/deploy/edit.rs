//! The single values that a file gives a group, and the edit of one value.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::changes::{ProcedureSetting, RuleChange};
use folkmoot_api::charter::{Stage, UPSTREAM};
use folkmoot_api::msg::Standing;
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{ProposalId, Seconds};
use serde::{Deserialize, Serialize};

use super::rules::RuleKey;

/// A missing key means no, or none.
pub type Values = BTreeMap<Key, Value>;

/// Names one value of a group. A key sorts after its [parent](Self::parent).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Key {
    /// The group's appointment of the oversight group at this address.
    Overseer(String),
    /// That oversight group's agreement.
    Acceptance(String),
    Rules(RuleKey),
    Bylaws,
    /// `id` is the member's ID in the manifest.
    Member {
        id: u32,
        detail: Detail,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Detail {
    /// Whether the member has a seat.
    Seat,
    Name,
    Holder,
    Standing,
    Weight,
    Representative,
    /// Whether a member group has decided to join.
    Join,
}

impl Key {
    pub const fn member(id: u32, detail: Detail) -> Self {
        Self::Member { id, detail }
    }

    /// Returns the seat or the procedure without which this value doesn't exist.
    pub fn parent(&self) -> Option<Self> {
        match self {
            Self::Member { id, detail } if *detail != Detail::Seat => {
                Some(Self::member(*id, Detail::Seat))
            }
            Self::Rules(RuleKey::Setting { procedure, .. }) if procedure != UPSTREAM => {
                Some(Self::Rules(RuleKey::Procedure(procedure.clone())))
            }
            _ => None,
        }
    }

    /// Whether the value takes an action of its own, and isn't set when its parent is added.
    pub const fn needs_own_action(&self) -> bool {
        matches!(
            self,
            Self::Member {
                detail: Detail::Representative | Detail::Join,
                ..
            }
        )
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Value {
    Yes,
    ResponseTime(Seconds),
    /// The names of the procedures.
    Order(Vec<String>),
    Rule(Box<RuleChange>),
    Name(String),
    Holder(Holder),
    Standing(Standing),
    Weight(u64),
}

pub fn is_same(one: Option<&Value>, other: Option<&Value>) -> bool {
    match (one, other) {
        (Some(Value::Holder(one)), Some(Value::Holder(other))) => is_same_holder(one, other),
        // Adding or removing a procedure is an edit of another key.
        (Some(Value::Order(one)), Some(Value::Order(other))) => {
            let common = one.iter().filter(|name| other.contains(name));
            common.eq(other.iter().filter(|name| one.contains(name)))
        }
        _ => one == other,
    }
}

/// Ignores the order of wallets and their case.
pub fn is_same_holder(one: &Holder, other: &Holder) -> bool {
    match (one, other) {
        (
            Holder::Keys { signatures, .. },
            Holder::Keys {
                signatures: others, ..
            },
        ) => signatures == others && keys_of(one) == keys_of(other),
        _ => one == other,
    }
}

/// Returns a holder's wallets or its address, in lower case.
pub fn keys_of(holder: &Holder) -> BTreeSet<String> {
    holder.keys().into_iter().map(str::to_lowercase).collect()
}

/// A value that the operator has edited, and that the chain doesn't have yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    pub key: Key,
    /// The values that the edit may replace without a question. The first is the one that the chain had last.
    pub from: Vec<Option<Value>>,
    pub to: Option<Value>,
    /// The deciding group's proposals up to this number had ended before the edit was made.
    pub after: u64,
    /// The unfinished proposal that makes the edit.
    pub proposal: Option<ProposalId>,
    pub is_rejected: bool,
}

impl Edit {
    pub const fn new(key: Key, from: Vec<Option<Value>>, to: Option<Value>) -> Self {
        Self {
            key,
            from,
            to,
            after: 0,
            proposal: None,
            is_rejected: false,
        }
    }

    pub fn current(&self) -> Option<&Value> {
        self.from.first()?.as_ref()
    }

    /// Returns the address of the oversight group that the edit appoints, dismisses or gives a review.
    pub fn overseer(&self) -> Option<&str> {
        match &self.key {
            Key::Overseer(address) | Key::Acceptance(address) => Some(address),
            _ => reviewer(self.to.as_ref()?),
        }
    }

    /// Whether the edit is needed before this oversight group reviews anything, unlike a change to an existing review.
    pub fn starts_oversight_by(&self, address: &str) -> bool {
        self.overseer() == Some(address) && self.current().and_then(reviewer) != Some(address)
    }
}

/// Returns the oversight group in a procedure's stages.
fn reviewer(value: &Value) -> Option<&str> {
    let Value::Rule(change) = value else {
        return None;
    };
    let RuleChange::Procedure {
        set: ProcedureSetting::LaterStages(stages),
        ..
    } = &**change
    else {
        return None;
    };
    stages.iter().find_map(|stage| match stage {
        Stage::Refer(review) => Some(review.house.as_str()),
        Stage::Decide(_) | Stage::Delay { .. } => None,
    })
}
