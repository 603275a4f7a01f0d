//! Errors about a joint group's books and its partners' shares.

use thiserror::Error;

/// The reason that a step in forming, funding or closing a joint venture is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VentureError {
    #[error("the joint group keeps no books")]
    NoBooks,
    #[error("the group already keeps books")]
    HasBooks,
    #[error("the joint venture starts only once all partners have agreed")]
    Forming,
    #[error("the joint venture has already started or ended")]
    NotForming,
    #[error("the joint venture has ended, or the time to agree to it has passed")]
    Ended,
    #[error("no partner has refused, and they can agree until {until} (unix seconds)")]
    MayStillAgree { until: u64 },
    #[error("{group} is not a partner in this joint group")]
    NotAPartner { group: String },
    #[error("the joint books are kept in {denom}, not {found}")]
    Currency { denom: String, found: String },
    #[error("the joint group has asked for {left}, which is less than {amount}")]
    NotRequested { left: String, amount: String },
    #[error(
        "{limit} of this partner's shares are still waiting to be confirmed, which is the limit"
    )]
    TooManyDue { limit: usize },
    #[error("a proposal can pay only one share into each joint group")]
    TwoShares,
    #[error("this group has paid no such share")]
    NoShare,
    #[error("the group has no limit for paying shared costs, so this payment needs a vote")]
    NoPaymentLimit,
    #[error("the limit for shared costs covers payments only to the group's partners")]
    PayeeNoPartner,
    #[error("this cost has already been paid")]
    CostPaid,
    #[error("the entry names no joint group")]
    NoPath,
    #[error("another partner must confirm the entry")]
    OwnEntry,
    #[error("the partner that holds the bank account must take this step")]
    NotAccountHolder,
    #[error("only the partners' treasurers keep a joint group's books")]
    PartnersOnly,
    #[error("confirm or discard the waiting entries before the joint venture closes")]
    EntriesWaiting,
    #[error("the partner is no longer silent, so removing it needs a new proposal")]
    NoLongerSilent,
    #[error(
        "the account holder has left, so new entries and payments wait until it is settled with"
    )]
    HolderLeft,
    #[error("confirm or discard the waiting entries before the account holder changes")]
    HolderHasEntries,
    #[error("a silent partner can't become the account holder")]
    SilentHolder,
    #[error("only {paid} of this share can be reversed, which is less than {amount}")]
    NotPaid { paid: String, amount: String },
}
