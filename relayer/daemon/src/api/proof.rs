//! A site's signed statement that a ballot or an order is in a block of its chain.
//!
//! A block's hash covers every block before it. If the site later shows another block at that
//! height, the receipt proves that history was rewritten.

use folkmoot_api::msg::WalletSignature;
use folkmoot_wallets::{SignatureError, check_signature};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The block that holds a ballot or an order, signed by the site. `folkmoot verify` checks it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ReceiptProof {
    /// The site's chain.
    pub chain_id: String,
    /// In upper-case hexadecimal.
    pub block_hash: String,
    /// The site's account and its ADR-036 signature of the receipt.
    pub signed: WalletSignature,
}

/// The fields of a receipt that its proof covers, as a member has saved them.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[non_exhaustive]
#[expect(
    missing_docs,
    reason = "the fields are those of the REST API's receipt"
)]
pub struct SignedReceipt {
    pub receipt: String,
    pub group: String,
    pub proposal: Option<u64>,
    pub seat: u64,
    pub height: u64,
    pub proof: ReceiptProof,
}

impl SignedReceipt {
    /// Checks that the account which the proof names signed all these fields.
    pub fn check(&self) -> Result<(), SignatureError> {
        let ReceiptProof {
            chain_id,
            block_hash,
            signed,
        } = &self.proof;
        let subject = (self.group.as_str(), self.proposal, self.seat);
        let text = text(&self.receipt, subject, (chain_id, self.height, block_hash));
        check_signature(signed, &[0; 32], &text)
    }
}

/// The signed text. Members keep receipts for years, so it must never change.
pub(super) fn text(
    receipt: &str,
    (group, proposal, seat): (&str, Option<u64>, u64),
    (chain_id, height, block_hash): (&str, u64, &str),
) -> String {
    let subject = proposal.map_or("an order".to_owned(), |id| format!("a ballot on {id}"));
    format!(
        "Folkmoot receipt {receipt}\nfor {subject}\nof seat {seat}\nin group {group}\n\
         is in block {height}\nwith hash {block_hash}\nof chain {chain_id}"
    )
}
