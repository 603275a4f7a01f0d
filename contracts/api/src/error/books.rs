//! Errors about a group's books.

use cosmwasm_std::Uint256;
use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that an entry in the books, or a use of their balance, is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BooksError {
    #[code("books.not_a_books_denom")]
    #[error("the books are kept in a denomination such as books~EUR, not {denom}")]
    Denom { denom: String },
    #[code("books.not_coins")]
    #[error(
        "{denom} exists only in this group's books, and can only be spent from the common fund"
    )]
    NotCoins { denom: String },
    #[code("books.entry_repeated_or_too_many")]
    #[error("this entry is already waiting to be confirmed, or {limit} others are")]
    Full { limit: usize },
    #[code("books.entry_not_pending")]
    #[error("no such entry is waiting to be confirmed")]
    NotPending,
    #[code("books.cannot_confirm_own_entry")]
    #[error("another member must confirm the entry")]
    OwnEntry,
    #[code("books.stake_already_waiting")]
    #[error("this member already has a stake that is waiting")]
    StakeWaiting,
    #[code("books.stake_too_large")]
    #[error("a stake can be at most {limit}, not {amount}")]
    StakeTooLarge { amount: u128, limit: u64 },
    #[code("books.stake_pledge_invalid")]
    #[error("only the owner of a stake can pledge it, and at most its amount")]
    StakePledge,
    #[code("books.not_own_stake")]
    #[error("only its owner or its recorder can discard a stake")]
    NotOwnStake,
    #[code("books.stake_needs_decision")]
    #[error("this stake counts only by a decision of the members")]
    StakeNeedsDecision,
    #[code("books.stake_not_due")]
    #[error("this stake must first be confirmed, and then go uncontested for a week")]
    StakeNotDue,
    #[code("books.committee_has_no_income")]
    #[error("a committee's money comes only from the group that founded it")]
    Committee,
    #[code("books.budget_payee_invalid")]
    #[error("a budget can only go to a subgroup that has no books of its own, and back")]
    NoBudget,
    #[code("books.money_promised")]
    #[error("approved payments need this money, so at most {there} {denom} can be taken out")]
    Promised { there: Uint256, denom: String },
    #[code("books.no_payment")]
    #[error("the books have no such payment, or it has been cancelled already")]
    NoPayment,
    #[code("books.cancel_needs_members")]
    #[error("only a decision of the members can cancel a payment")]
    CancelNeedsMembers,
}
