//! Drafts and broadcasts a member's own transaction, signed as Amino JSON, which every Cosmos wallet and a Ledger can
//! display.

use std::net::IpAddr;
use std::num::NonZeroU32;
use std::time::Duration;

use cosmwasm_std::{Binary, Coin, Uint64};
use folkmoot_chain::{Account, ChainError, Draft, Node, TxHash, execute};
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Call, Code, Problem};
use serde::Deserialize;
use serde_json::{Value, json};

use super::Intake;
use super::problems::{busy, node_error, refused};
use crate::Context;
use crate::rate_limit::KeyedLimit;

/// The lowest gas limit, as a percentage of the simulated gas. The `gas_percent` setting can only raise it, because a member
/// pays the fee even if the transaction runs out of gas.
const MIN_GAS_PERCENT: u64 = 150;
/// How long to wait for a block. It is shorter than the request timeout, whose error would say that nothing was sent.
const TIMEOUT: Duration = Duration::from_secs(20);
/// Steps of members' own transactions per minute, for all clients together.
const STEPS_PER_MINUTE: NonZeroU32 = NonZeroU32::new(60).unwrap();
/// The same, for one address.
const STEPS_PER_ADDRESS: NonZeroU32 = NonZeroU32::new(20).unwrap();

pub(super) struct TransactionLimits {
    total: KeyedLimit<()>,
    by_address: KeyedLimit<IpAddr>,
}

impl TransactionLimits {
    pub(super) fn new() -> Self {
        let minute = Duration::from_secs(60);
        Self {
            total: KeyedLimit::new(STEPS_PER_MINUTE, minute),
            by_address: KeyedLimit::new(STEPS_PER_ADDRESS, minute),
        }
    }
}

/// The result of `signAmino`. The wallet may have changed the fee and the memo.
#[derive(Deserialize)]
struct Answer {
    signed: Document,
    signature: Signature,
}

#[derive(Deserialize)]
struct Document {
    fee: Fee,
    memo: String,
    sequence: Uint64,
}

#[derive(Deserialize)]
struct Fee {
    amount: Vec<Coin>,
    gas: Uint64,
}

#[derive(Deserialize)]
struct Signature {
    pub_key: Key,
    signature: Binary,
}

#[derive(Deserialize)]
struct Key {
    value: Binary,
}

fn to_problem(error: ChainError) -> Problem {
    error
        .refusal()
        .map(|refusal| refused(refusal.log.as_str()))
        .unwrap_or_else(|| node_error(error))
}

fn build_draft(
    context: &Context,
    call: Call<'_>,
    Document {
        fee,
        memo,
        sequence,
    }: Document,
) -> Result<Draft, ChainError> {
    let coins = |coins: &[Coin]| {
        let one = |coin: &Coin| cosmos_sdk_proto::cosmos::base::v1beta1::Coin {
            denom: coin.denom.clone(),
            amount: coin.amount.to_string(),
        };
        coins.iter().map(one).collect()
    };
    Ok(Draft {
        messages: vec![execute(
            call.sender,
            call.group,
            call.message,
            coins(call.funds),
        )?],
        memo,
        timeout_height: 0,
        gas_limit: fee.gas.u64(),
        fee: coins(&fee.amount),
        granter: None,
        chain_id: context.client.chain_id().to_owned(),
        // The account number is signed, but isn't part of the transaction.
        account: Account {
            number: 0,
            sequence: sequence.u64(),
        },
    })
}

impl Intake {
    /// Counts a step that lets anyone cause a request to the node, so that jobs keep their share of the node.
    pub fn count_node_request(&self, from: Option<IpAddr>) -> Result<(), Problem> {
        let limits = &self.transaction_limits;
        let taken = from.map_or(Ok(()), |address| limits.by_address.take(&address, 1));
        let taken = taken.and_then(|()| limits.total.take(&(), 1));
        taken.map_err(|_| busy(&self.context.metrics))
    }

    /// Returns the document that a wallet signs for a member's own transaction.
    pub async fn draft_transaction(&self, call: Call<'_>) -> Result<Value, Problem> {
        self.count_node_request(call.from)?;
        self.check_not_suspended(call.group)?;
        let context = &self.context;
        let account = context
            .client
            .account(call.sender)
            .await
            .map_err(node_error)?;
        let Account { number, sequence } = account
            .ok_or_else(|| refused(detail!("account-without-coins", account = call.sender)))?;
        let trial = Document {
            fee: Fee {
                amount: Vec::new(),
                gas: Uint64::zero(),
            },
            memo: String::new(),
            sequence: sequence.into(),
        };
        let simulated = context
            .client
            .simulate(
                build_draft(context, call, trial)
                    .map_err(node_error)?
                    .by_amino(None, Vec::new()),
            )
            .await
            .map_err(to_problem)?;
        let percent = context.accounts.gas_percent().max(MIN_GAS_PERCENT);
        let gas = simulated.gas.saturating_mul(percent) / 100;
        let price = context
            .accounts
            .prices()
            .current()
            .map_err(|too_dear| refused(too_dear.to_string()))?;
        let fee = match price.fee(gas) {
            0 => Vec::new(),
            amount => vec![Coin::new(amount, price.denom())],
        };
        let value = json!({ "sender": call.sender, "contract": call.group, "msg": call.message, "funds": call.funds });
        Ok(json!({
            "chain_id": context.client.chain_id(), "account_number": number.to_string(), "sequence": sequence.to_string(),
            "fee": { "amount": fee, "gas": gas.to_string() }, "memo": "",
            "msgs": [{ "type": "wasm/MsgExecuteContract", "value": value }],
        }))
    }

    /// Broadcasts the signed transaction, unless it is already on chain. Returns its height and hash.
    pub async fn send_transaction(
        &self,
        call: Call<'_>,
        answer: &Value,
    ) -> Result<(u64, String), Problem> {
        self.count_node_request(call.from)?;
        self.check_not_suspended(call.group)?;
        let context = &self.context;
        let Answer { signed, signature } = Answer::deserialize(answer)
            .map_err(|error| Problem::malformed(detail!("answer-unreadable", error)))?;
        let bytes = build_draft(context, call, signed)
            .map_err(node_error)?
            .by_amino(
                signature.pub_key.value.to_array().ok(),
                signature.signature.into(),
            );
        let hash = TxHash::of(&bytes);
        let sending = async {
            let mut refusal = context
                .client
                .broadcast(bytes)
                .await
                .err()
                .filter(|error| !error.is_retry());
            loop {
                match (context.client.transaction(hash).await, refusal.take()) {
                    (Ok(Some(found)), _) if found.code == 0 => {
                        return Ok((found.height, hash.to_string()));
                    }
                    (Ok(Some(failed)), _) => return Err(refused(failed.log.as_str())),
                    (_, Some(refusal)) => return Err(to_problem(refusal)),
                    _ => tokio::time::sleep(Duration::from_secs(1)).await,
                }
            }
        };
        tokio::time::timeout(TIMEOUT, sending)
            .await
            .map_err(|_| Problem::new(Code::UnderWay, detail!("transaction", hash)))?
    }
}
