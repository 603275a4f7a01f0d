//! The stored plans of joint ventures, and what their partners agreed to.

pub mod agreed;
pub(crate) mod plan;
pub(crate) mod refused_shares;
pub(crate) mod store;
