//! A site's signed statement that a ballot or an order is in a block of its chain.
//!
//! A block's hash covers every block before it. If the site later shows another block at that
//! height, the receipt proves that history was rewritten.

use std::sync::Arc;

use folkmoot_chain::Node;
use folkmoot_group::msg::WalletSignature;
use folkmoot_wallets::{SignatureError, check_signature, sign_adr036};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::receipts::Receipt;
use super::{Problem, Shared};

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
fn text(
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

/// Signs a receipt whose transaction is in the block that it names.
pub(super) async fn sign(
    shared: &Shared,
    receipt: &Receipt,
) -> Result<Option<ReceiptProof>, Problem> {
    let context = &shared.context;
    let signer = context.accounts.signer(&receipt.group);
    let (Some(signer), Some(seat), Some(height), Some(tx)) =
        (signer, receipt.seat, receipt.height, &receipt.tx)
    else {
        return Ok(None);
    };
    // Anyone can request a receipt, and a block can be large, so cache it.
    let block = async { Ok(context.client.block(height).await?.map(Arc::new)) };
    let (now, question) = (
        context.pulse.moment().next_height,
        format!("block {height}"),
    );
    let block = shared.recent.ask(now, question, block).await?;
    let holds_it = |block: &Arc<folkmoot_chain::BlockView>| {
        let mut hashes = block.txs.iter().map(|one| one.hash.to_string());
        hashes.any(|hash| hash == *tx)
    };
    let Some(block_hash) = block.filter(holds_it).map(|block| block.hash.clone()) else {
        return Ok(None);
    };
    let chain_id = context.client.chain_id().to_owned();
    let subject = (
        receipt.group.as_str(),
        receipt.proposal.map(|id| id.0),
        seat,
    );
    let id = receipt.receipt.to_string();
    let text = text(&id, subject, (&chain_id, height, &block_hash));
    let (prefix, _) = receipt.group.rsplit_once('1').unwrap_or_default();
    let signed = sign_adr036(signer.as_ref(), prefix, &text).await;
    Ok(signed.ok().map(|signed| ReceiptProof {
        chain_id,
        block_hash,
        signed,
    }))
}
