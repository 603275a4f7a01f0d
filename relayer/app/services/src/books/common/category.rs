//! The categories in which the report and the bookkeeper's files count money.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::base::shared_costs::Purpose;

/// Money that goes back keeps its category, so a returned debit lowers the dues.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "LedgerCategory")]
pub enum Category {
    /// The money with which the books began.
    Opening,
    /// Income that is credited to a member.
    Dues,
    /// All other income.
    Income,
    Spending,
    /// Members' share capital.
    Capital,
    /// Members' own money for funding rounds.
    Stakes,
    /// In joint books, the partners' shares and refunds, and the corrections to them.
    Partners,
    /// A mistaken entry, or its reversal. Neither counts in any year.
    Reversed,
    /// In a bank account, the money of a joint group or a committee.
    Held,
}

impl Category {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Opening => "opening",
            Self::Dues => "dues",
            Self::Income => "income",
            Self::Spending => "spending",
            Self::Capital => "capital",
            Self::Stakes => "stakes",
            Self::Partners => "partners",
            Self::Reversed => "reversed",
            Self::Held => "held",
        }
    }
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct LedgerPart {
    pub category: Category,
    /// In the currency's smallest unit, and in the row's direction.
    pub amount: u64,
    /// The name of the member whose account has it. Only officers get this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<String>,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ReportRow {
    pub label: String,
    pub amount: i64,
    /// The largest payments in it. Omitted if empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub purposes: Vec<Purpose>,
}
