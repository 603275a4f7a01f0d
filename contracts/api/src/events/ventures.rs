//! Events about a joint group's books and its partners' shares.

use cosmwasm_std::Coin;
use folkmoot_wire::Event;

/// A step in the life of a joint group with books. `group` is the other group's address.
#[expect(missing_docs, reason = "the fields have the names of the messages")]
#[derive(Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum VentureEvent<'a> {
    /// The joint group has chosen its currency and its account holder.
    BooksStarted {
        denom: &'a str,
        account_holder: &'a str,
    },
    /// A member group has begun to ignore joint votes, or has voted again. The joint group needn't keep books.
    SilenceChanged { seat: folkmoot_rules::SeatId },
    /// The partners have been asked to put in this total.
    SharesRequested { amount: &'a Coin },
    /// A partner has approved a share, which is now due.
    SharePromised {
        group: &'a str,
        amount: &'a Coin,
        reference: &'a str,
    },
    /// All partners have agreed, so they can transfer their shares to the account holder.
    VentureStarted { account_holder: &'a str },
    /// The venture won't start. `group` is the partner that refused, if one did.
    VentureCalledOff { group: Option<&'a str> },
    /// A share is no longer due.
    ShareCancelled {
        group: &'a str,
        amount: &'a Coin,
        reference: &'a str,
    },
    /// In the partner: a cancelled share is back in the books.
    ShareReturned {
        group: &'a str,
        amount: &'a Coin,
        reference: &'a str,
    },
    /// A former partner is owed this amount. Unless it is 0, `coins_paid` follows.
    PartnerSettled { group: &'a str, amount: &'a Coin },
    /// The account holder has left, and must transfer the balance to its successor.
    AccountHolderChanged {
        from: &'a str,
        to: &'a str,
        amount: &'a Coin,
    },
    /// The new account holder has received the money.
    HandoverAccepted { reference: &'a str },
    /// Only this amount of a handover has arrived, and the rest is still owed. It follows `handover_accepted`.
    HandoverReduced {
        reference: &'a str,
        amount: &'a Coin,
    },
    /// The last partners have shared out this amount.
    VentureClosed { amount: &'a Coin },
    /// The partners have changed, so the accounts start a new period.
    PeriodEnded { account_holder: &'a str },
    /// The oldest period is settled, and its refunds follow. `period` has its final figures as JSON.
    PeriodSettled {
        account_holder: &'a str,
        period: &'a str,
    },
    /// The debtor now owes this much of a share or handover to the creditor, as its refund. If both are the same group,
    /// the two amounts are set off. A share counts as received, and `coins_paid` follows.
    DebtAssigned {
        debtor: &'a str,
        creditor: &'a str,
        amount: &'a Coin,
        reference: &'a str,
        is_share: bool,
    },
    /// This much more than a share has arrived. It stays outside the books, and the account holder owes it back.
    ShareOverpaid {
        group: &'a str,
        account_holder: &'a str,
        amount: &'a Coin,
        reference: &'a str,
    },
    /// A delegate has offered a co-op's place in a federation to a group. The delegate's seat ends when that group joins.
    SeatOffered {
        seat: folkmoot_rules::SeatId,
        delegate: folkmoot_rules::SeatId,
    },
}
