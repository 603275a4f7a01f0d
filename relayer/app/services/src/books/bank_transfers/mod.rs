//! The stored bank transfers, and each side's sum of them.

pub(super) mod balance;
pub(crate) mod claim;
pub(super) mod side;
pub(super) mod transfer_cache;
pub(crate) mod transfers;
pub(super) mod types;
