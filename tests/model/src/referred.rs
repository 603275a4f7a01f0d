//! A model of a decision under review. One group (the "cell") has decided to make a payment, which its oversight group
//! (the "house") may veto or must ratify. The search tries every order of referrals, concerns, vetoes, votes, execution
//! and deadlines.
//!
//! A reference model in `count.rs` tracks the review without consulting the contract. The contract must execute the
//! decision only when the reference model allows it, and must be able to whenever the reference model requires it.

mod acting;
mod action;
mod count;
mod founding;
mod properties;
mod scenario;
mod state;
mod transitions;

pub use action::Action;
pub use scenario::Referred;
pub use state::State;
