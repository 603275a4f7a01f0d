//! The inputs and results of the operations on obligations and their bank transfers.
//!
//! Amounts are in the currency's smallest unit, and negative for money that goes back to the payer.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::books::common::types::{Money, NamedGroup};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ObligationKind {
    /// An approved payment to a member, a supplier or another group.
    Expense,
    /// A current partner's payment into its joint group.
    Share,
    /// A joint group's payment to a former partner.
    Refund,
    /// The return of a member's own money.
    Repayment,
    /// All that one member has been charged. Its `payer` is the group that keeps the account.
    Dues,
    /// A joint group's money on its way to a new account holder.
    Handover,
    /// A balance that a partner owes back, a claim of release 0.1.2, or the last known refund from a silent site.
    Claim,
    /// Transfers for an obligation that the books no longer have, usually after a restore.
    Lost,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ObligationRole")]
pub enum Role {
    Payer,
    Payee,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct ObligationView {
    pub id: String,
    pub kind: ObligationKind,
    pub heading: String,
    /// The amount that was approved.
    #[serde(flatten)]
    pub money: Money,
    pub payer: NamedGroup,
    pub is_open: bool,
    /// Whether it is a partner's balance with the venture in `payer`, whose amount can change.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_balance: bool,
    /// Sentences that say what each side has recorded, and what is left.
    pub progress: Vec<String>,
    /// Set if the transfer may have been made already.
    pub warning: Option<String>,
    /// The payer's side comes first. Only a group has a side.
    pub sides: Vec<SideView>,
    /// The other group's bank account and a reference, for a caller who is to make a transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_details: Option<String>,
    /// The reference that a transfer between two groups should quote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
}

/// One group's own record of an obligation. The other side's rows never change its figures.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct SideView {
    pub role: Role,
    /// The group that has the bank account.
    pub account_holder: NamedGroup,
    /// Changes with every row. Send it with a step, so that a repeated request has no effect.
    pub version: u32,
    pub paid: i64,
    pub owed: i64,
    /// The income that the books still need, or the charge if it is negative.
    pub to_enter: i64,
    pub rows: Vec<TransferRow>,
    /// The excess transfers that can be counted towards this obligation.
    pub earlier: Vec<EarlierTransfer>,
    /// The amount that the two groups owe each other, which needs no transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub set_off: Option<i64>,
    pub may_record: bool,
    pub may_settle: bool,
    pub may_confirm_settlement: bool,
    pub may_write_off: bool,
    /// Whether the caller can ask her group to pay a claim.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub may_propose_paying: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct TransferRow {
    pub number: u32,
    pub heading: String,
    /// The amount that moved at the bank. It is 0 for a row such as a write-off.
    pub moved: i64,
    /// Such as `2027-01-04`.
    pub date: String,
    pub may_take_back: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct EarlierTransfer {
    /// The ID of the obligation that it was recorded for.
    pub id: String,
    pub heading: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ObligationSide {
    /// The ID of an obligation, or of an item in `to_pay`, `debts` or `handovers`.
    pub id: String,
    pub role: Role,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct TransferUpdate {
    /// The ID of an obligation, or of an item in `to_pay`, `debts` or `handovers`.
    pub id: String,
    pub role: Role,
    /// The side's `version`, which starts at 0.
    pub version: u32,
    pub step: TransferStep,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum TransferStep {
    /// Records the amount that really moved.
    Record {
        /// Negative if the money bounced, or was paid back.
        amount: i64,
        /// Such as `2027-01-04`. By default, today.
        date: Option<String>,
        /// The bank's reference.
        #[serde(default)]
        reference: String,
    },
    /// Takes back a row that was a mistake, or objects to a settlement.
    TakeBack {
        number: u32,
        /// Required for dues, and shown to the member. Other kinds ignore it.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        reason: String,
    },
    /// Counts one of the side's `earlier` transfers towards this obligation.
    CountEarlier {
        id: String,
    },
    /// Lowers both a refund and the same partner's bounced share by the side's `set_off`.
    SetOff {},
    /// Ends this side's task once a second member agrees. The other side sees the reason, and keeps any claim.
    Settle {
        reason: String,
    },
    ConfirmSettlement {},
}
