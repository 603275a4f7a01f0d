//! The totals of the group's money, and the stakes, claims and budgets in it.

pub(crate) mod books;
pub(crate) mod budgets;
pub(crate) mod cycle_time;
pub(crate) mod ledger;
pub(crate) mod payouts;
pub(crate) mod stakes;
