//! A joint group's books: partners' shares and parts, late money and handovers.

pub(super) mod claims;
pub(crate) mod claims_cache;
pub(super) mod confirmation;
pub mod former;
pub(super) mod handover_steps;
pub(super) mod handovers;
pub(super) mod holder_evidence;
mod late_entries;
mod late_gains;
pub(crate) mod late_money;
mod loss_limit;
pub(super) mod parts;
pub(super) mod periods;
pub(super) mod ratio;
pub(super) mod settlement_notes;
pub(super) mod shares;
pub mod to_check;
