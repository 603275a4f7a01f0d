//! The REST routes for books, with the bodies that only they use.

use cosmwasm_std::Binary;
use folkmoot_protocol::site::BankDetails;
use folkmoot_protocol::site_api::{Done, Route};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::accounts::{DuesAccount, NewDues, OwnDues};
use super::bank_transfers::types::{ObligationSide, ObligationView, TransferUpdate};
pub use super::common::bodies::*;
use super::common::types::{
    Decision, LedgerRow, NewCharge, NewIncome, PaymentRequest, ReversibleIncome,
};
use super::funding::{FundingSummary, OwnMoney, StakeStep};
use super::ledger::opening_entry::OpeningEntry;
use super::reports::year::{FinancialYear, ReportQuery, YearReport};
use super::statements::types::{Correction, RowSelection, RowUpdate, StatementView};
use super::views::status::Status;
use crate::base::paging::{PageQuery, Paged};
use crate::signing::preflight::routes::PreparedAct;

pub const STATUS: Route<(), Status> = Route::get(
    "/api/v1/groups/{group}/books",
    "booksStatus",
    "Get the balance, the shares and the outstanding work",
);

pub const LEDGER: Route<PageQuery, Paged<LedgerRow>> = Route::get(
    "/api/v1/groups/{group}/books/ledger",
    "booksLedger",
    "List income and payments, oldest first",
);

pub const RECORD_INCOME: Route<NewIncome, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/income",
    "recordIncome",
    "Prepare an entry for income",
);

pub const RECORD_CHARGE: Route<NewCharge, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/charges",
    "recordCharge",
    "Prepare an entry for a bank charge or a direct debit",
);

pub const REVERSIBLE: Route<PageQuery, Paged<ReversibleIncome>> = Route::get(
    "/api/v1/groups/{group}/books/reversible",
    "reversibleIncome",
    "List the income that can be reversed, newest first",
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

pub const DISCARD: Route<EntryToDiscard, PreparedAct> = Route::post(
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

pub const OBLIGATIONS: Route<PageQuery, Paged<ObligationView>> = Route::get(
    "/api/v1/groups/{group}/books/obligations",
    "listObligations",
    "List what the group pays and what other groups pay it, newest first",
);

pub const OBLIGATION: Route<(), ObligationView> = Route::get(
    "/api/v1/groups/{group}/books/obligations/{id}",
    "getObligation",
    "Get an obligation with each side's bank transfers",
);

pub const UPDATE_TRANSFERS: Route<TransferUpdate, ObligationView> = Route::post(
    "/api/v1/groups/{group}/books/transfers",
    "updateTransfers",
    "Record the amount that really moved, correct it, or settle outside the site",
);

pub const WRITE_OFF: Route<ObligationSide, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/write-off",
    "proposeWriteOff",
    "Prepare a proposal to give up what the group is owed",
);

pub const PAY_CLAIM: Route<ObligationSide, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/pay-claim",
    "proposePayingClaim",
    "Prepare a proposal to pay a partner's claim to late or disputed money",
);

pub const ENTER_DIFFERENCE: Route<ObligationSide, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/enter-difference",
    "enterDifference",
    "Prepare the entry for an amount that will never be transferred",
);

pub const CANCEL_OWN: Route<BooksItemId, Done> = Route::post(
    "/api/v1/groups/{group}/books/cancel",
    "cancelOwnPayment",
    "As its payee, cancel an approved payment",
);

pub const PROPOSE_CANCELLATION: Route<BooksStep, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/propose-cancellation",
    "proposeCancellation",
    "Prepare a proposal to cancel an approved payment",
);

pub const RETURN_PAYMENT: Route<BooksItemId, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/return",
    "returnPayment",
    "Prepare the entry that puts a cancelled payment's money back into the books",
);

pub const IMPORT_STATEMENT: Route<FileContent, Done> = Route::post(
    "/api/v1/groups/{group}/books/statement",
    "importStatement",
    "Replace the bank statement with a CSV, .xlsx, .ods, OFX, CAMT.053 or MT940 file",
)
.large();

pub const STATEMENT: Route<(), StatementView> = Route::get(
    "/api/v1/groups/{group}/books/statement",
    "bankStatement",
    "Get the last statement: how it was read, and what each row is in the books",
);

pub const CORRECT_READING: Route<Correction, StatementView> = Route::post(
    "/api/v1/groups/{group}/books/statement/reading",
    "correctReading",
    "Answer the reader's question, or correct the statement's columns",
);

pub const UPDATE_ROW: Route<RowUpdate, StatementView> = Route::post(
    "/api/v1/groups/{group}/books/statement/rows",
    "updateStatementRow",
    "Match a row of the statement, leave it out, or give it a payer",
);

pub const RECORD_ROWS: Route<RowSelection, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/statement/record",
    "recordStatementRows",
    "Prepare an entry for the statement's new income, or for its charges",
);

pub const OWN_DUES: Route<(), OwnDues> = Route::get(
    "/api/v1/groups/{group}/books/dues",
    "ownDues",
    "Get the dues, what you owe, and the reference for your transfer",
);

pub const SET_DUES: Route<NewDues, OwnDues> = Route::post(
    "/api/v1/groups/{group}/books/dues",
    "setDues",
    "Set the dues from a day on",
);

pub const ARREARS: Route<PageQuery, Paged<DuesAccount>> = Route::get(
    "/api/v1/groups/{group}/books/arrears",
    "duesArrears",
    "As an officer, list the members who owe dues",
);

pub const REPORT: Route<ReportQuery, YearReport> = Route::get(
    "/api/v1/groups/{group}/books/report",
    "yearReport",
    "Get a year's income and spending",
);

pub const SET_FINANCIAL_YEAR: Route<FinancialYear, YearReport> = Route::post(
    "/api/v1/groups/{group}/books/financial-year",
    "setFinancialYear",
    "Set the month in which the year's report begins",
);

pub const MARK_OPENING_ENTRY: Route<OpeningEntry, YearReport> = Route::post(
    "/api/v1/groups/{group}/books/opening-entry",
    "markOpeningEntry",
    "Choose the entry with which the books began",
);

pub const PROPOSE: Route<BooksProposal, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/decisions",
    "proposeBooksDecision",
    "Prepare a proposal about joint books, a stake or a funding round",
);

pub const FUNDING: Route<(), FundingSummary> = Route::get(
    "/api/v1/groups/{group}/books/funding",
    "booksFunding",
    "Get the funding round, and the stakes that are waiting",
);

pub const OWN_MONEY: Route<(), OwnMoney> = Route::get(
    "/api/v1/groups/{group}/books/own-money",
    "ownMoney",
    "Get the money that the group holds for you or owes you, even after you have left",
);

pub const STAKE_STEP: Route<StakeStepToPrepare, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/stakes",
    "stakeStep",
    "Prepare to pay in, confirm, contest, discard, commit or take back a stake",
);

pub const BANK_DETAILS: Route<(), OwnBankDetails> = Route::get(
    "/api/v1/groups/{group}/books/bank-details",
    "ownBankDetails",
    "Get the bank account to which you are repaid",
)
.session_only();

pub const BANK_DETAILS_FORM: Route<NewBankDetails, BankDetailsForm> = Route::post(
    "/api/v1/groups/{group}/books/bank-details/form",
    "bankDetailsForm",
    "Get the message to sign in order to change your bank details",
)
.session_only();

pub const SIGN_BANK_DETAILS: Route<BankDetailsSignature, MissingSignatures> = Route::post(
    "/api/v1/groups/{group}/books/bank-details/sign",
    "signBankDetails",
    "Add a signature to a change of your bank details",
)
.session_only();

pub const KEEP_BANK_DETAILS: Route<Done, Done> = Route::post(
    "/api/v1/groups/{group}/books/bank-details/keep",
    "keepBankDetails",
    "Cancel a change of your bank details that hasn't taken effect",
)
.session_only();

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct OwnBankDetails {
    /// Empty if the member has erased them.
    pub current: Option<String>,
    /// When `announced` replaces them, in Unix seconds.
    pub changes_at: Option<u64>,
    /// Empty unless a change is waiting.
    pub announced: String,
}

impl From<BankDetails> for OwnBankDetails {
    fn from(saved: BankDetails) -> Self {
        Self {
            current: saved.current,
            changes_at: saved.changes_at,
            announced: saved.announced,
        }
    }
}

#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct EntryToDiscard {
    /// The ID of an item in the books' status.
    pub id: String,
    /// Shown to the entry's recorder.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub reason: String,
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
pub struct StakeStepToPrepare {
    pub step: StakeStep,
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
