//! The treasury: the group's money, and the parts of it that belong to others.
//!
//! **Rule.** A decision can spend the common fund, and the pool of a running cycle. It can't spend a member's stake, a claim or
//! a deposit. Those are *reserved*, and the common fund is the balance without the reserves.
//!
//! **Steps** of a payment:
//!
//! 1. A passed proposal, or a role's [`allowance`], calls [`funds::spend_from_fund_or_pool`].
//! 2. [`funds::debit_fund_or_pool`] checks that the fund or the pool covers the amount, and the [`ledger`](crate::state::treasury::ledger) records it.
//! 3. The bank module transfers coins. Money in the [`books`](crate::state::treasury::books) is in an ordinary bank, so a treasurer transfers that.
//! 4. After several actions, [`funds::check_funds_cover_reserves`] checks the balance again, and reverts them all if it is too low.
//!
//! **Invariants.**
//!
//! - In each denomination, the balance is at least the total of stakes, pools, claims and deposits.
//! - Every change of those totals goes through the [`ledger`](crate::state::treasury::ledger).
//! - Money that becomes due is a claim, which anybody can have paid on its own. A failing transfer therefore blocks
//!   nothing else.
//!
//! | Topic | Modules |
//! |---|---|
//! | Stakes and funding cycles | [`staking`] handles the messages, [`stakes`](crate::state::treasury::stakes) stores them, and [`cycle_time`](crate::state::treasury::cycle_time) says when cycles end |
//! | Where a member is repaid | [`payouts`](crate::state::treasury::payouts) and [`payout_changes`] |
//! | Gifts to a group that is waiting for its voters | [`contributions`] |
//! | Proposers' deposits | [`deposits`] |
//! | Money in a bank | [`book_stakes`], [`pending_stakes`], [`budgets`](crate::state::treasury::budgets), [`payment_limit`], [`cancelling`] and [`next_step`] |

pub(crate) mod allowance;
pub(crate) mod book_stakes;
pub(crate) mod cancelling;
pub(crate) mod contributions;
pub(crate) mod deposits;
pub(crate) mod funds;
pub(crate) mod next_step;
mod payment_limit;
pub(crate) mod payout_changes;
pub(crate) mod pending_stakes;
pub(crate) mod queries;
pub(crate) mod staking;
