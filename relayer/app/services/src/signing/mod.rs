//! Prepares a message for signing: who decides it, whether it would work, and which texts stay private.

pub mod deciding;
pub mod handover;
pub mod preflight;
pub mod seal;
pub mod terms;
pub mod texts;
pub mod turns;
