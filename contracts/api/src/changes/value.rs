//! Compares the values of rules of any type, without code for each type in the contract.

use folkmoot_wire::{Encode, to_json};

/// A rule's value as JSON.
pub(super) type Value = Vec<u8>;

#[inline(never)]
pub(super) fn value(rule: &dyn Encode) -> Value {
    to_json(rule)
}

/// Sets a rule, and returns its previous value.
pub(super) fn set<T: Encode + Clone>(rule: &mut T, new: &T) -> Value {
    value(&std::mem::replace(rule, new.clone()))
}
