//! Errors about a joint group's books and its partners' shares.

use folkmoot_wire::Coded;
use thiserror::Error;

/// The reason that a step in forming, funding or closing a joint venture is rejected.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VentureError {
    #[code("venture.no_books")]
    #[error("the joint group keeps no books")]
    NoBooks,
    #[code("venture.has_books")]
    #[error("the group already keeps books")]
    HasBooks,
    #[code("venture.still_forming")]
    #[error("the joint venture starts only once all partners have agreed")]
    Forming,
    #[code("venture.not_forming")]
    #[error("the joint venture has already started or ended")]
    NotForming,
    #[code("venture.ended")]
    #[error("the joint venture has ended, or the time to agree to it has passed")]
    Ended,
    #[code("venture.may_still_agree")]
    #[error("no partner has refused, and they can agree until {until} (unix seconds)")]
    MayStillAgree { until: u64 },
    #[code("venture.not_a_partner")]
    #[error("{group} is not a partner in this joint group")]
    NotAPartner { group: String },
    #[code("venture.other_currency")]
    #[error("the joint books are kept in {denom}, not {found}")]
    Currency { denom: String, found: String },
    #[code("venture.more_than_requested")]
    #[error("the joint group has asked for {left}, which is less than {amount}")]
    NotRequested { left: String, amount: String },
    #[code("venture.too_many_shares_waiting")]
    #[error(
        "{limit} of this partner's shares are still waiting to be confirmed, which is the limit"
    )]
    TooManyDue { limit: usize },
    #[code("venture.two_shares")]
    #[error("a proposal can pay only one share into each joint group")]
    TwoShares,
    #[code("venture.no_share")]
    #[error("this group has paid no such share")]
    NoShare,
    #[code("venture.no_payment_limit")]
    #[error("the group has no limit for paying shared costs, so this payment needs a vote")]
    NoPaymentLimit,
    #[code("venture.payee_not_a_partner")]
    #[error("the limit for shared costs covers payments only to the group's partners")]
    PayeeNoPartner,
    #[code("venture.cost_already_paid")]
    #[error("this cost has already been paid")]
    CostPaid,
    #[code("venture.no_joint_group_named")]
    #[error("the entry names no joint group")]
    NoPath,
    #[code("venture.cannot_confirm_own_entry")]
    #[error("another partner must confirm the entry")]
    OwnEntry,
    #[code("venture.not_account_holder")]
    #[error("the partner that holds the bank account must take this step")]
    NotAccountHolder,
    #[code("venture.partners_only")]
    #[error("only the partners' treasurers keep a joint group's books")]
    PartnersOnly,
    #[code("venture.entries_waiting")]
    #[error("confirm or discard the waiting entries before the joint venture closes")]
    EntriesWaiting,
    #[code("venture.no_longer_silent")]
    #[error("the partner is no longer silent, so removing it needs a new proposal")]
    NoLongerSilent,
    #[code("venture.account_holder_left")]
    #[error(
        "the account holder has left, so new entries and payments wait until it is settled with"
    )]
    HolderLeft,
    #[code("venture.account_holder_has_entries")]
    #[error("confirm or discard the waiting entries before the account holder changes")]
    HolderHasEntries,
    #[code("venture.silent_account_holder")]
    #[error("a silent partner can't become the account holder")]
    SilentHolder,
    #[code("venture.more_than_paid")]
    #[error("only {paid} of this share can be reversed, which is less than {amount}")]
    NotPaid { paid: String, amount: String },
}
