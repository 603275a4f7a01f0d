//! A site's signed statement that a ballot or an order is in a block of its chain.
//!
//! A block's hash covers every block before it. If the site later shows another block at that
//! height, the receipt proves that history was rewritten.

use folkmoot_protocol::intake::ReceiptProof;
use folkmoot_wallets::{SignatureError, check_text_signature};
use serde::Deserialize;

/// The fields of a receipt that its proof covers, as a member has saved them.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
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
    /// The signers' keys, separated by commas. The proof doesn't cover them.
    #[serde(default)]
    pub wallet: String,
    /// The hash of the transaction. The proof covers it only through the block's hash.
    #[serde(default)]
    pub tx: Option<String>,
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
        check_text_signature(signed, &text)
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
