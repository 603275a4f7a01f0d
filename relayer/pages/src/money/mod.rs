//! The money screen, and the forms for coins. Bookkeeping is in [`crate::books`].

mod budgets;
pub(crate) mod dues;
mod joint_money;
pub(crate) mod ledger;
pub(crate) mod pay_in;
pub(crate) mod payments;
pub(crate) mod screen;
mod team_money;
pub(crate) mod treasury;
