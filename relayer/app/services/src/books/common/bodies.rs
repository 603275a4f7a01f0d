//! The REST bodies that the routes of several folders use.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewBankDetails {
    /// The account's holder and number, in at most 500 bytes.
    pub details: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct BankDetailsForm {
    /// Identifies the change for a day. Other signers can also use the page `/sign/{request}`.
    pub request: String,
    /// The message to sign.
    pub text: String,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct BankDetailsSignature {
    pub request: String,
    /// The wallet's response, unchanged.
    pub signature: Value,
}

#[derive(Serialize, Deserialize, JsonSchema)]
pub struct MissingSignatures {
    /// How many more of the member's keys must sign. The change is saved when this is 0.
    pub missing: usize,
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
