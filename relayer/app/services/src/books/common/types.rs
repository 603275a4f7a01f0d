//! The inputs and results of the operations on books.
//!
//! Amounts are in the currency's smallest unit, and times in Unix seconds. A `heading` is a sentence in the caller's
//! language. A field such as `may_pay` says whether the caller may take that step.

use super::category::{Category, LedgerPart};
use crate::base::shared_costs::Purpose;

use cosmwasm_std::{Coin, Uint256};
use folkmoot_api::books::{self, Entry};
use folkmoot_api::joint_books::{ShareRequest, VentureStage};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::{ProposalId, SeatId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A message for the caller to sign. Its texts have yet to be sealed.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct Order {
    /// The group in which the caller signs. For a joint group's books, it is the caller's own group.
    pub group: String,
    pub message: ExecuteMsg,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Money {
    /// In the currency's smallest unit, such as cents.
    pub amount: Uint256,
    /// Such as `EUR`.
    pub currency: String,
}

impl Money {
    pub fn coin(&self) -> Coin {
        Coin::new(self.amount, books::denom(&self.currency))
    }
}

impl From<&Coin> for Money {
    fn from(coin: &Coin) -> Self {
        Self {
            amount: coin.amount,
            currency: books::currency(&coin.denom).unwrap_or_default().to_owned(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NamedGroup {
    pub address: String,
    pub name: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct EntryToConfirm {
    /// The entry's reference.
    pub id: String,
    pub heading: String,
    pub details: Vec<String>,
    #[serde(flatten)]
    pub money: Money,
    pub reversal: bool,
    /// A member's seat, or a partner's in a joint group.
    pub recorded_by: SeatId,
    pub height: u64,
    pub may_confirm: bool,
    pub may_discard: bool,
    /// Whether a sole partner recorded it, so that confirming it takes a vote.
    pub needs_decision: bool,
    /// The ID of the obligation, if the entry is for another group's bank transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obligation: Option<String>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct PaymentToMake {
    pub id: String,
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    /// The payee's name.
    pub payee: String,
    /// The group that approved the payment.
    pub payer: NamedGroup,
    /// The group whose treasurer makes the transfer.
    pub account_holder: NamedGroup,
    pub description: String,
    /// The page of the booking or the proposal, if the caller may open it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// For a payment to another group, its ID in `debts`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub debt: Option<String>,
    pub proposal: Option<ProposalId>,
    pub receipt: Option<ReceiptFile>,
    /// Only for a caller who may pay.
    pub bank_details: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub lacks_bank_details: bool,
    pub warning: Option<String>,
    /// What each side's treasurer has recorded so far. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub progress: Vec<String>,
    pub may_pay: bool,
    /// Whether the caller is the payee, and can cancel it alone.
    pub may_cancel: bool,
    pub may_propose_cancelling: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct PaymentToReturn {
    pub id: String,
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    /// The address of the group whose books get the money.
    pub books: String,
    /// Whether a funding round paid, so that only a decision can return the money.
    pub needs_decision: bool,
    pub may_return: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct ReceiptFile {
    pub id: String,
    pub name: String,
}

impl ReceiptFile {
    /// Whether a page can show it as a picture.
    pub fn is_photo(&self) -> bool {
        let name = self.name.to_lowercase();
        [".jpg", ".jpeg", ".png", ".webp"]
            .iter()
            .any(|ending| name.ends_with(ending))
    }
}

/// A payment between groups that the payee hasn't confirmed, such as a share or a refund.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct Debt {
    pub id: String,
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    pub payer: NamedGroup,
    pub payee: NamedGroup,
    /// The group whose bank account receives the money.
    pub account_holder: NamedGroup,
    /// Set for a venture's refund and for a shared cost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub purpose: Option<Purpose>,
    /// False if both groups' money is in one bank account.
    pub needs_transfer: bool,
    /// What each side's treasurer has recorded so far. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub progress: Vec<String>,
    pub is_recorded: bool,
    /// Whether the entry takes back a share that has bounced.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_reversal: bool,
    /// Whether part of it has been written off. That part has already left the books, so the entry includes it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_written_off: bool,
    /// Set if the caller may record it.
    pub step: Option<DebtStep>,
    /// Set if the transfer may have been made already.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
    /// The other group's bank account and a reference, for a caller who is to make a transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_details: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum DebtStep {
    /// A partner records that it has paid its joint group.
    Pay,
    /// The payee records that the money has arrived.
    Receive,
}

/// An amount that a joint group has asked a partner for. The partner decides for itself.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct RequestToPayIn {
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    pub venture: NamedGroup,
    pub partner: NamedGroup,
    /// The partner's latest proposal to pay it, if the caller belongs to that partner.
    pub proposal: Option<ProposalId>,
    pub may_propose: bool,
}

/// A joint group's money on its way to a new account holder.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct AccountHandover {
    pub id: String,
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    pub venture: NamedGroup,
    pub from: NamedGroup,
    pub to: NamedGroup,
    /// What each side's treasurer has recorded so far. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub progress: Vec<String>,
    pub may_accept: bool,
    /// The contract's amount, which the acceptance names. Set only if the former holder's balance changes the transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub booked: Option<Money>,
    /// Set if the transfer may have been made already.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warning: Option<String>,
    /// The other group's bank account and a reference, for a caller who is to make a transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_details: Option<String>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct HeldBalance {
    pub venture: NamedGroup,
    #[serde(flatten)]
    pub money: Money,
}

/// The differences between the books and the bank's statement.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
pub struct Reconciliation {
    pub agrees: bool,
    pub summary: String,
    pub bank_balance: Option<i64>,
    /// The group's own money and its joint groups', on the statement's last day.
    pub expected_balance: i64,
    /// Income that only the bank shows. Empty unless the caller keeps the books.
    pub missing: Vec<String>,
    /// Payments that only the bank shows. Empty unless the caller keeps the books.
    pub unexplained: Vec<String>,
    /// Entries that only the books show.
    pub absent: Vec<String>,
    /// Income that no statement has shown yet. Its date is so near either end that another statement may have it.
    pub unseen: Vec<String>,
    /// The rows that may be in the books already. Empty unless the caller keeps the books.
    pub questions: Vec<String>,
    /// Whether the caller may read the statement. She must keep the books, and be an officer or have imported it.
    #[serde(default)]
    pub may_read: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct JointSummary {
    pub stage: VentureStage,
    pub account_holder: NamedGroup,
    /// The balance, less the payments that have passed and haven't been executed.
    pub available: Uint256,
    /// The part of `available` that is kept for former partners, has bounced, or has yet to be handed over.
    #[serde(default, skip_serializing_if = "Uint256::is_zero")]
    pub reserved: Uint256,
    pub partners: Vec<PartnerSummary>,
    /// Oldest first. Omitted while the venture is forming, and for a contract before 0.4.2.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub periods: Vec<AccountingPeriod>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct PartnerSummary {
    pub group: NamedGroup,
    pub paid_in: Uint256,
    /// What it would be owed if it left today: its part less its unpaid shares, within any cap.
    pub refund: Uint256,
    /// The shares that it has approved, and that haven't been confirmed.
    #[serde(default, skip_serializing_if = "Uint256::is_zero")]
    pub unpaid: Uint256,
}

/// The partners' accounts between two changes of partners.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct AccountingPeriod {
    /// In Unix seconds. `None` for the open period.
    pub ended_at: Option<u64>,
    pub accounts: Vec<CapitalAccount>,
}

/// One partner's account, in the currency's smallest unit: `opening + shares + result + adjustment = part`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct CapitalAccount {
    pub group: NamedGroup,
    /// Its number in the ratio by which income and costs are split.
    pub ratio: i64,
    pub opening: i64,
    /// The shares that it approved in this period, whether or not it has paid them.
    pub shares: i64,
    /// Its fraction of the income less the costs.
    pub result: i64,
    /// Late entries, a deficit that moves between the accounts, or reserves that a leaver can't take.
    pub adjustment: i64,
    pub part: i64,
}

/// One row of the bookkeeper's export.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct LedgerRow {
    pub at: u64,
    /// The day of `at` in the group's time zone, such as `2027-01-04`.
    pub date: String,
    pub kind: LedgerKind,
    pub is_incoming: bool,
    /// The payer's or payee's name, or else their address.
    pub party: String,
    pub description: String,
    #[serde(flatten)]
    pub money: Money,
    pub paid_at: Option<u64>,
    /// The day of the last transfer on the bank's statement, or else the day of `paid_at` in the group's time zone.
    pub paid_on: Option<String>,
    pub bank_reference: String,
    pub proposal: Option<ProposalId>,
    /// How the year's report counts it. The parts add up to the amount.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<LedgerPart>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum LedgerKind {
    Income,
    Reversal,
    Payment,
    /// A member's own money arrived, which isn't income.
    Stake,
    /// A member's own money went back, which isn't spending.
    Repayment,
}

impl LedgerKind {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Income => "income",
            Self::Reversal => "reversal",
            Self::Payment => "payment",
            Self::Stake => "stake",
            Self::Repayment => "repayment",
        }
    }
}

impl LedgerRow {
    /// Returns a row for each part, as a file has them. A site of release 0.1.2 sends no parts.
    pub fn split(mut self) -> Vec<(Self, Option<Category>)> {
        let parts = std::mem::take(&mut self.parts);
        if parts.is_empty() {
            return vec![(self, None)];
        }
        let rows = parts.into_iter().map(|part| {
            let mut row = self.clone();
            row.money.amount = part.amount.into();
            row.party = part.member.unwrap_or(row.party);
            (row, Some(part.category))
        });
        rows.collect()
    }
}

/// The columns of the bookkeeper's export, on the web and on the command line.
pub const LEDGER_COLUMNS: [&str; 10] = [
    "date",
    "type",
    "who",
    "description",
    "in",
    "out",
    "currency",
    "paid",
    "reference",
    "proposal",
];

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct ReversibleIncome {
    pub id: String,
    pub heading: String,
    #[serde(flatten)]
    pub money: Money,
    /// Such as `2027-01-04`.
    pub date: String,
    pub description: String,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewIncome {
    /// In the currency's smallest unit.
    pub amount: u64,
    pub description: String,
    /// The member whose dues it counts towards.
    pub payer: Option<SeatId>,
    /// Such as `2027-01-04`. By default, today.
    pub date: Option<String>,
    /// Whether it is the money with which the books begin, and not income. By default, it is if its description is
    /// `Opening balance` or `Saldo inicial`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opening: Option<bool>,
    /// Confirms that it isn't the payment of a group that owes the same amount.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unrelated: bool,
}

/// A bank's fee or a direct debit.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewCharge {
    /// In the currency's smallest unit.
    pub amount: u64,
    pub description: String,
    /// Such as `2027-01-04`. By default, today.
    pub date: Option<String>,
}

/// An entry whose details have been stored, and that has yet to be signed.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct DraftEntry {
    pub order: Order,
    pub entry: Entry,
    pub details: Vec<String>,
    /// Set if the books have a similar entry.
    pub warning: Option<String>,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PaymentRequest {
    pub payee: Payee,
    /// In the currency's smallest unit.
    pub amount: u64,
    /// Becomes the proposal's title.
    pub description: String,
    pub text: Option<String>,
    pub receipt: Option<NewReceipt>,
    /// The role whose allowance pays, instead of a vote.
    pub role: Option<String>,
    /// Pay from the funding round that is running, and not from the group's own money.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub from_round: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Payee {
    Me,
    /// In a joint group, a member of the caller's own group.
    Member(SeatId),
    Supplier {
        name: String,
        #[serde(default)]
        bank_details: String,
    },
    /// The address of a group on this site with books in the same currency.
    Group(String),
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewReceipt {
    pub name: String,
    pub content: cosmwasm_std::Binary,
}

/// A matter of the books that takes a vote.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Decision {
    /// In a joint group: starts books in its partners' currency. If they are running, changes the account holder.
    StartBooks {
        account_holder: String,
        #[serde(default)]
        shares: Vec<ShareRequest>,
    },
    /// In a joint group: asks the partners for a total, split by the ratio.
    RequestShares { amount: u64 },
    /// In a joint group: ends it, and shares out its money.
    Close {},
    /// In a partner: pays what the joint group has asked for.
    PayShare { venture: String },
    /// In a partner: leaves the joint group.
    Leave { venture: String },
    /// Starts a funding round that ends at a Unix time, and accepts the waiting stakes that are committed to it.
    StartRound { ends_at: u64 },
    /// Accepts a member's waiting stake.
    AcceptStake { member: SeatId },
}
