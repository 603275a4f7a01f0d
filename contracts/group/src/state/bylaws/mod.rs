//! The bylaws, the tellers, and the conditions for a secret ballot.

pub(crate) mod secrecy;
pub(crate) mod settings;
