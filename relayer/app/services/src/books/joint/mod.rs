//! A joint group's shares and handovers, and the evidence for its payments.

pub(super) mod confirmation;
pub(super) mod handovers;
pub(super) mod holder_evidence;
mod holder_transfers;
pub(super) mod shares;
