//! The REST routes for books, with the bodies that only they use.

use cosmwasm_std::Binary;
use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::types::{Decision, LedgerRow, NewIncome, PaymentRequest, Status};
use crate::preflight::routes::PreparedAct;

pub const STATUS: Route<(), Status> = Route::get(
    "/api/v1/groups/{group}/books",
    "booksStatus",
    "Get the balance, the shares and the outstanding work",
);

pub const LEDGER: Route<(), Vec<LedgerRow>> = Route::get(
    "/api/v1/groups/{group}/books/ledger",
    "booksLedger",
    "List all income and payments",
);

pub const RECORD_INCOME: Route<NewIncome, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/income",
    "recordIncome",
    "Prepare an entry for income",
);

pub const REVERSIBLE: Route<(), Vec<ReversibleIncome>> = Route::get(
    "/api/v1/groups/{group}/books/reversible",
    "reversibleIncome",
    "List the income that can be reversed",
);

pub const REVERSE: Route<BooksItemId, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/reverse",
    "reverseIncome",
    "Prepare an entry that reverses income",
);

pub const CONFIRM: Route<BooksStep, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/confirm",
    "confirmEntry",
    "Prepare the confirmation of an entry",
);

pub const DISCARD: Route<BooksStep, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/discard",
    "discardEntry",
    "Prepare the removal of an unconfirmed entry",
);

pub const RECORD_DEBT: Route<BooksStep, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/record-debt",
    "recordDebt",
    "Prepare the entry for a share that was paid, or for another group's payment that has arrived",
);

pub const ACCEPT_HANDOVER: Route<BooksStep, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/accept-handover",
    "acceptHandover",
    "Prepare a new account holder's confirmation that the money has arrived",
);

pub const REQUEST_PAYMENT: Route<PaymentRequest, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/payments",
    "requestPayment",
    "Store a payee and a receipt, and prepare the payment",
)
.large();

pub const RECEIPT: Route<(), FileContent> = Route::get(
    "/api/v1/groups/{group}/books/receipts/{id}",
    "paymentReceipt",
    "Get a payment's receipt",
);

pub const MARK_PAID: Route<PaymentMade, Done> = Route::post(
    "/api/v1/groups/{group}/books/mark-paid",
    "markPaid",
    "Mark an approved payment as paid",
);

pub const IMPORT_STATEMENT: Route<FileContent, Done> = Route::post(
    "/api/v1/groups/{group}/books/statement",
    "importStatement",
    "Replace the bank statement with a CSV file",
)
.large();

pub const PROPOSE: Route<BooksProposal, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/decisions",
    "proposeBooksDecision",
    "Prepare a proposal about joint books",
);

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct ReversibleIncome {
    pub id: String,
    pub heading: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BooksItemId {
    pub id: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BooksStep {
    /// The ID of an item in the books' status.
    pub id: String,
    /// Only check it. The result must not be signed.
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BooksProposal {
    pub decision: Decision,
    /// Only check it. The result must not be signed.
    #[serde(default)]
    pub dry_run: bool,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PaymentMade {
    /// The ID of an item in `to_pay`.
    pub id: String,
    /// The bank's reference for the transfer.
    pub reference: String,
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct FileContent {
    pub content: Binary,
}
