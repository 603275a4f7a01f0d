//! Builds one obligation: who owes what to whom.

pub(super) mod adjustment;
mod changed_amounts;
pub(super) mod debtor;
pub(super) mod lost;
pub(super) mod obligation;
mod partial_shares;
pub(super) mod payment_selection;
