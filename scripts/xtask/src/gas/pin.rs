//! Pins a code through the chain's governance. A pinned code stays in every node's memory, so loading it costs 2,000
//! gas instead of 60,000.

use std::time::Duration;

use anyhow::{Context, Result};
use bech32::{Bech32, Hrp};
use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmos::gov::v1::{MsgSubmitProposal, MsgVote, VoteOption};
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    MsgPinCodes, QueryPinnedCodesRequest, QueryPinnedCodesResponse,
};
use folkmoot_chain::{attribute, coin};
use prost::Name;
use sha2::{Digest, Sha256};

use super::chain::{Chain, Sender};

const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// Enough polls for one minute. The chain's voting period must be shorter.
const MAX_POLLS: u32 = 200;
/// The proposal's deposit, which is above every test chain's minimum.
const DEPOSIT: u128 = 10_000_000;

fn any<M: Name>(message: &M) -> Any {
    Any {
        type_url: M::type_url(),
        value: message.encode_to_vec(),
    }
}

/// The address of the governance module's account.
fn governance(prefix: &str) -> Result<String> {
    let hash = Sha256::digest("gov");
    Ok(bech32::encode::<Bech32>(Hrp::parse(prefix)?, &hash[..20])?)
}

/// Pins a code by the vote of the only validator.
pub async fn pin(chain: &Chain, validator: &Sender, code: u64) -> Result<()> {
    let pin = MsgPinCodes {
        authority: governance(&chain.prefix)?,
        code_ids: vec![code],
    };
    let proposal = MsgSubmitProposal {
        messages: vec![any(&pin)],
        initial_deposit: vec![coin(DEPOSIT, &chain.denom)],
        proposer: validator.address.clone(),
        metadata: String::new(),
        title: "pin".to_owned(),
        summary: "pin".to_owned(),
        expedited: false,
    };
    let result = chain
        .send_and_wait(validator, "proposing to pin the code", vec![any(&proposal)])
        .await?;
    let number = attribute(&result.events, "submit_proposal", "proposal_id");
    let vote = MsgVote {
        proposal_id: number.context("the event has no proposal id")?.parse()?,
        voter: validator.address.clone(),
        option: VoteOption::Yes.into(),
        metadata: String::new(),
    };
    chain
        .send_and_wait(validator, "voting to pin the code", vec![any(&vote)])
        .await?;
    for _ in 0..MAX_POLLS {
        if is_pinned(chain, code).await? {
            return Ok(());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    anyhow::bail!(
        "code {code} is not pinned after {:?}",
        POLL_INTERVAL * MAX_POLLS
    )
}

async fn is_pinned(chain: &Chain, code: u64) -> Result<bool> {
    const PATH: &str = "/cosmwasm.wasm.v1.Query/PinnedCodes";
    let request = QueryPinnedCodesRequest { pagination: None };
    let answer: QueryPinnedCodesResponse = chain.client.query(PATH, &request).await?;
    Ok(answer.code_ids.contains(&code))
}
