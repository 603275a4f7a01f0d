//! A joint group's books: partners' shares and parts, and handovers.

pub(super) mod claims;
pub(super) mod confirmation;
pub mod former;
pub(super) mod handover_steps;
pub(super) mod handovers;
pub(super) mod holder_evidence;
mod holder_transfers;
pub(super) mod parts;
pub(super) mod periods;
pub(super) mod ratio;
pub(super) mod settlement_notes;
pub(super) mod shares;
pub mod to_check;
