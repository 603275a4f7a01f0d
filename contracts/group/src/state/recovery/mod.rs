//! What a seat may not do while its recovery is pending.

pub(crate) mod freeze;
