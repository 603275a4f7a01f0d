//! Requests, makes and cancels payments.

pub mod bank_details;
pub(super) mod cancelling;
pub(super) mod debts;
pub(super) mod paying;
pub(super) mod repeats;
pub(super) mod request;
pub(super) mod states;
pub(super) mod under_review;
