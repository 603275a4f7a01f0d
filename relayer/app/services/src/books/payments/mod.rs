//! Requests, makes and cancels payments.

pub mod bank_details;
pub(super) mod cancellable;
pub(super) mod cancellations;
pub(super) mod cancelling;
pub(super) mod committee_returns;
pub(super) mod debts;
pub(super) mod group_payment;
pub(super) mod payee_seat;
pub(super) mod paying;
pub(super) mod repeats;
pub(super) mod request;
