//! The inputs and results of the operations on members' accounts.
//!
//! Amounts are in the currency's smallest unit, and days are written `2027-01-04`.

use cosmwasm_std::Uint256;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Frequency {
    Week,
    TwoWeeks,
    FourWeeks,
    Month,
    Quarter,
    HalfYear,
    Year,
}

impl Frequency {
    pub const ALL: [Self; 7] = [
        Self::Week,
        Self::TwoWeeks,
        Self::FourWeeks,
        Self::Month,
        Self::Quarter,
        Self::HalfYear,
        Self::Year,
    ];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Week => "week",
            Self::TwoWeeks => "two-weeks",
            Self::FourWeeks => "four-weeks",
            Self::Month => "month",
            Self::Quarter => "quarter",
            Self::HalfYear => "half-year",
            Self::Year => "year",
        }
    }
}

/// The dues from one day on. The rest of a period that is running on that day is credited.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DuesRate {
    /// For each period, in the currency's smallest unit. 0 ends the dues.
    pub amount: u64,
    pub every: Frequency,
    /// The first day on which this amount is due, such as `2027-01-01`.
    pub first_day: String,
    /// Whether members without a vote owe nothing. A member's own rate ignores it.
    #[serde(default)]
    pub voters_only: bool,
    /// Whether member groups owe it too. A member's own rate ignores it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub groups_too: bool,
    /// In a new group's setup, it has the effect of `members_already`. Elsewhere it is ignored, because everybody on the
    /// list of members owes dues.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub founders_too: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDues {
    /// It replaces the rates that begin on its first day or later. If that corrects earlier charges, it may wait for a
    /// second member.
    pub rate: DuesRate,
    /// Sets the group's first bank account, or requests a change of it. Empty details leave it alone.
    #[serde(default)]
    pub bank_details: String,
}

/// A group's dues, as one member sees them.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct OwnDues {
    pub currency: String,
    /// `None` until the treasurer has set them.
    pub terms: Option<DuesTerms>,
    /// `None` for somebody who isn't a member of the group itself.
    pub own: Option<DuesAccount>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct DuesTerms {
    /// The amounts, and who set them, in the caller's language.
    pub sentences: Vec<String>,
    /// Oldest first.
    pub rates: Vec<DuesRate>,
    pub bank_details: String,
    /// Set if the group's bank account is unconfirmed, new or about to change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_warning: Option<String>,
    /// The next day on which dues fall due, such as `2027-01-01`.
    pub next_day: Option<String>,
}

/// One member's dues up to today, in the currency's smallest unit.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct DuesAccount {
    /// The account's number. It is above 4,000,000,000 until the person signs in, and that number keeps working.
    pub member: SeatId,
    pub name: String,
    /// For the member to put on a transfer.
    pub reference: String,
    pub due: Uint256,
    /// The confirmed income that is credited to the member, less returned payments.
    pub paid: Uint256,
    pub owed: Uint256,
    /// The member's share capital, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub capital: Option<i64>,
    /// The member's payments that have been recorded, and count once a second member confirms them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unconfirmed: Option<i64>,
}

/// The two balances of an account.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "AccountFund")]
pub enum Fund {
    #[default]
    Dues,
    Capital,
}

impl Fund {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Dues => "dues",
            Self::Capital => "capital",
        }
    }
}

#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(deny_unknown_fields)]
pub struct AccountAmount {
    pub account: SeatId,
    #[serde(default)]
    pub fund: Fund,
    /// In the currency's smallest unit.
    pub amount: i64,
}

/// Says whose a payment is, in place of any earlier answer.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PaymentCredit {
    pub id: String,
    /// Positive, also for a returned payment. The rest of the payment is credited to nobody.
    pub parts: Vec<AccountAmount>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OwnRate {
    pub account: SeatId,
    pub rate: DuesRate,
}

/// A waiting correction stores this, so its JSON can only grow.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum AccountChange {
    /// Adds arrears, or share capital that was paid before the books began. A negative amount lowers them.
    Add(Vec<AccountAmount>),
    /// Changes the charge for one period. The amount 0 waives it.
    Charge {
        /// By default, everybody. Only a waiver then changes a charge that was set for one member.
        account: Option<SeatId>,
        first_day: String,
        amount: u64,
    },
    /// Credits everybody with the part of a period from the day `from` on.
    Overlap { first_day: String, from: String },
    /// Sets a member's own rate, or else the group's.
    Rate {
        account: Option<SeatId>,
        rate: DuesRate,
    },
    /// Sets the own rates of up to 1,000 members.
    Rates(Vec<OwnRate>),
    /// Ends a member's own rate.
    UsualRate { account: SeatId, first_day: String },
    /// Credits, splits or moves payments.
    Credit(Vec<PaymentCredit>),
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewCorrection {
    pub change: AccountChange,
    /// The members whom it concerns see this. It is optional for a payment that is in question, or is nobody's so far.
    #[serde(default)]
    pub reason: String,
    /// The `version` of any account. With it, a repeated request is refused.
    #[serde(default)]
    pub version: Option<u32>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
pub struct Corrected {
    /// Whether it has no effect until a second member confirms it.
    pub is_waiting: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct WaitingCorrection {
    pub id: u32,
    pub heading: String,
    /// Only officers get other members' names, and the reason.
    pub details: Vec<String>,
    pub may_confirm: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CorrectionAnswer {
    pub id: u32,
    /// False discards the correction.
    pub confirm: bool,
    /// Why it is discarded, for the correction's author to read.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub reason: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct MemberAccount {
    pub account: SeatId,
    pub name: String,
    pub currency: String,
    pub reference: String,
    /// Negative if the member has paid in advance.
    pub owed: i64,
    pub capital: i64,
    /// The member's payments that have been recorded, and count once a second member confirms them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unconfirmed: Option<i64>,
    /// The next day on which dues fall due.
    pub next_day: Option<String>,
    /// In a federation, the rate that a member co-op pays now, whether its own or the usual one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<DuesRate>,
    /// Whether the member is new, and owes no dues until the treasurer has chosen a rate and a first day.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub awaits_rate: bool,
    /// The member's own rate, if they have one.
    pub own_rate: Option<DuesRate>,
    /// Oldest first.
    pub lines: Vec<AccountLine>,
    pub bank_details: String,
    pub bank_warning: Option<String>,
    /// Changes with every correction in the group.
    pub version: u32,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct AccountLine {
    pub date: String,
    pub fund: Fund,
    pub heading: String,
    /// Who made a correction, and why.
    pub note: Option<String>,
    /// The change of the debt, or of the share capital.
    pub amount: i64,
    pub balance: i64,
    /// The ID of the payment that the line is about.
    pub payment: Option<String>,
}

/// An item of the books that is a member's payment, or could be.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct MemberPayment {
    pub id: String,
    pub date: String,
    /// Negative for money that left the bank account.
    pub amount: i64,
    pub description: String,
    /// Whose it is now.
    pub parts: Vec<AccountAmount>,
    /// Set until the treasurer has said whose it is.
    pub question: Option<String>,
    /// The likely answer. Empty if it is probably nobody's dues.
    pub suggested: Vec<AccountAmount>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct StakesSwitch {
    /// A group that holds stakes offers them whatever this says.
    pub is_on: bool,
}
