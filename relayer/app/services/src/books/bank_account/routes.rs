//! The REST routes for a group's bank account. A script's token can only read it.

use folkmoot_protocol::site_api::Route;

use super::view::BankAccounts;
use crate::books::common::bodies::{
    BankDetailsForm, BankDetailsSignature, BooksItemId, BooksStep, MissingSignatures,
    NewBankDetails,
};
use crate::signing::preflight::routes::PreparedAct;

pub const SHOW: Route<(), BankAccounts> = Route::get(
    "/api/v1/groups/{group}/books/bank-account",
    "bankAccount",
    "Get the group's bank account, and any waiting change",
);

pub const REQUEST: Route<NewBankDetails, BankAccounts> = Route::post(
    "/api/v1/groups/{group}/books/bank-account",
    "requestBankAccount",
    "Enter the group's first bank account, or request a change",
)
.session_only();

pub const FORM: Route<BooksItemId, BankDetailsForm> = Route::post(
    "/api/v1/groups/{group}/books/bank-account/form",
    "bankAccountForm",
    "Get the message to sign in order to approve the group's bank account",
)
.session_only();

pub const SIGN: Route<BankDetailsSignature, MissingSignatures> = Route::post(
    "/api/v1/groups/{group}/books/bank-account/sign",
    "signBankAccount",
    "Add a signature to the group's bank account",
)
.session_only();

pub const OBJECT: Route<BooksItemId, BankAccounts> = Route::post(
    "/api/v1/groups/{group}/books/bank-account/object",
    "objectToBankAccount",
    "Object to a change of the bank account, or to an unconfirmed account",
)
.session_only();

pub const WITHDRAW: Route<BooksItemId, BankAccounts> = Route::post(
    "/api/v1/groups/{group}/books/bank-account/withdraw",
    "withdrawBankAccount",
    "Withdraw a change of the bank account",
)
.session_only();

pub const PROPOSE: Route<BooksStep, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/bank-account/propose",
    "proposeBankAccount",
    "Prepare a vote on a bank account that a member has objected to",
)
.session_only();

pub const APPLY: Route<BooksItemId, BankAccounts> = Route::post(
    "/api/v1/groups/{group}/books/bank-account/apply",
    "applyBankAccount",
    "Start the change of the bank account that the group has voted for",
)
.session_only();
