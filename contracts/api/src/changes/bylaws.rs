//! Changes to named bylaws.

use folkmoot_rules::{Ratio, Seconds};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::error::{ChangeError, check_count};
use super::value::value;
use crate::action::ActionKind;
use crate::bylaws::Bylaws;

/// A change to one bylaw. Bylaws have no version, so it names the value that it replaces.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct BylawChange {
    /// The bylaw as it is. The change fails if the bylaw has neither this value nor the new one.
    pub from: Bylaw,
    /// The same bylaw with its new value.
    pub to: Bylaw,
}

impl BylawChange {
    /// Builds the change from a group's current bylaws to a new value.
    #[must_use]
    pub fn new(current: &Bylaws, to: Bylaw) -> Self {
        let from = to.swap_into(&mut current.clone());
        Self { from, to }
    }
}

/// One setting of the bylaws, with its value.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Bylaw {
    /// The address of the ballot box. With another box, the tellers must repeat their key ceremony.
    BallotBox(String),
    /// The seconds between a proposal and the start of its vote.
    Notice(Seconds),
    /// A kind of decision, and whether it needs notice.
    NoticeFor(ActionKind, bool),
    /// The seconds that tellers have to count.
    Counting(Seconds),
    /// A kind of decision, and whether it is always secret.
    SecretFor(ActionKind, bool),
    /// Whether elections are always secret.
    SecretElections(bool),
    /// Whether the group's vote in a joint group is decided in secret.
    SecretUpstream(bool),
    /// The share of the voters that can demand a secret ballot, or null if nobody can.
    SecretOnDemand(Option<Ratio>),
    /// The share of the ballots that a winner needs.
    MinSupport(Ratio),
    /// The most members that one delegate can vote for.
    MaxProxies(u32),
    /// Whether members have no vote on a proposal about themselves.
    Recusal(bool),
}

impl Bylaw {
    /// Sets the bylaw, and returns it as it was.
    fn swap_into(&self, bylaws: &mut Bylaws) -> Self {
        use std::mem::swap;
        let mut other = self.clone();
        match &mut other {
            Self::BallotBox(address) => swap(&mut bylaws.ballot_box, address),
            Self::Notice(time) => swap(&mut bylaws.notice, time),
            Self::NoticeFor(kind, is_on) => swap_kind(&mut bylaws.notice_for, *kind, is_on),
            Self::Counting(time) => swap(&mut bylaws.counting, time),
            Self::SecretFor(kind, is_on) => swap_kind(&mut bylaws.secret_for, *kind, is_on),
            Self::SecretElections(is_on) => swap(&mut bylaws.secret_elections, is_on),
            Self::SecretUpstream(is_on) => swap(&mut bylaws.secret_upstream, is_on),
            Self::SecretOnDemand(share) => swap(&mut bylaws.secret_on_demand, share),
            Self::MinSupport(share) => swap(&mut bylaws.min_support, share),
            Self::MaxProxies(count) => swap(&mut bylaws.max_proxies, count),
            Self::Recusal(is_on) => swap(&mut bylaws.recusal, is_on),
        }
        other
    }
}

/// Inserts a kind in its sorted position, so that the order of two changes doesn't affect the list.
fn swap_kind(kinds: &mut Vec<ActionKind>, kind: ActionKind, is_listed: &mut bool) {
    let was_listed = kinds.contains(&kind);
    kinds.retain(|listed| *listed != kind);
    if *is_listed {
        let place = kinds.iter().take_while(|listed| **listed < kind).count();
        kinds.insert(place, kind);
    }
    *is_listed = was_listed;
}

/// Internal: applies changes to the current bylaws. The caller must validate the result.
///
/// # Errors
/// There are no changes or too many, or another decision has given one of the bylaws a different value.
#[doc(hidden)]
pub fn merge_bylaws(mut bylaws: Bylaws, changes: &[BylawChange]) -> Result<Bylaws, ChangeError> {
    check_count(changes.len())?;
    for (number, change) in (1..).zip(changes) {
        let replaced = value(&change.to.swap_into(&mut bylaws));
        if replaced != value(&change.from) && replaced != value(&change.to) {
            return Err(ChangeError::Conflict { number });
        }
    }
    Ok(bylaws)
}
