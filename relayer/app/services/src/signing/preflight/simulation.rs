//! Runs an unsigned order on a node, with whichever contract version its group has.
//!
//! A node verifies no signatures in a simulation, and stores nothing. The simulated transaction can therefore come from
//! the group itself: `perform_order` runs the order, and `perform_actions` runs a new proposal as if it had passed.

use std::collections::{BTreeSet, VecDeque};
use std::time::Duration;

use cosmos_sdk_proto::cosmos::tx::signing::v1beta1::SignMode;
use cosmos_sdk_proto::cosmos::tx::v1beta1::{
    AuthInfo, Fee, ModeInfo, SignerInfo, TxBody, TxRaw, mode_info,
};
use cosmos_sdk_proto::traits::Message;
use cosmwasm_std::Binary;
use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::error::CodedError;
use folkmoot_api::msg::{ExecuteMsg, Hindrance, ProposalSpec, SignedOrder, WalletSignature};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::{ChainError, Client, Event, Node, execute};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

/// For all simulations of one order. A slow node must not keep a member from signing.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The most proposals that are executed for one order. Each takes another simulation.
const MAX_EXECUTIONS: usize = 5;

#[derive(Debug)]
pub enum Verdict {
    Accepted(Vec<Warning>),
    /// Has the chain's log, which contains the contract's error.
    Refused(String),
    /// The node didn't simulate it, or it has data that a node must not see yet.
    Unchecked,
}

/// A problem with a proposal that the group would still open.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Warning {
    /// The group in which the problem arises.
    pub group: String,
    /// Set if the contract predicts the problem. Otherwise, only executing the proposal showed it.
    pub hindrance: Option<Hindrance>,
    /// The contract's error.
    pub reason: String,
    /// Whether the order's own transaction will report it. A later step, such as a joint group's vote, isn't reported.
    pub is_reported: bool,
}

impl Warning {
    /// False if the action would succeed, with a consequence for a member's money or for its review.
    pub fn is_failure(&self) -> bool {
        !matches!(self.hindrance, Some(Hindrance::Stake | Hindrance::Vetoed))
    }
}

/// A group's address, and a message that it sends to itself.
type Step<'a> = (&'a str, ExecuteMsg);

/// Tries an order that `wallet` is about to sign in `group`. The node sees the order, so seal its texts first.
pub async fn simulate(
    client: &Client,
    group: &str,
    wallet: &Wallet,
    order: &SignedOrder,
) -> Verdict {
    if is_confidential(&order.act) {
        return Verdict::Unchecked;
    }
    match tokio::time::timeout(TIMEOUT, try_order(client, group, wallet, order)).await {
        Ok(Ok(warnings)) => Verdict::Accepted(warnings),
        Ok(Err(error)) => match failure_of(&error, 0) {
            Some(log) => Verdict::Refused(log.to_owned()),
            None => {
                tracing::debug!(%error, "an order could not be simulated");
                Verdict::Unchecked
            }
        },
        Err(_) => Verdict::Unchecked,
    }
}

/// Whether the message has a ballot or a teller's data.
fn is_confidential(act: &ExecuteMsg) -> bool {
    let ExecuteMsg::BallotBox { request, .. } = act else {
        return false;
    };
    !matches!(
        request,
        Request::Nominate(_) | Request::Stand(_) | Request::Decline | Request::DemandSecrecy
    )
}

async fn try_order(
    client: &Client,
    group: &str,
    wallet: &Wallet,
    order: &SignedOrder,
) -> Result<Vec<Warning>, ChainError> {
    let mut named = order.clone();
    named.signatures = empty_signatures(GroupReader::new(client, group), wallet, order).await?;
    let mut steps = vec![(group, ExecuteMsg::PerformOrder { order: named })];
    let mut events = match run(client, &steps).await {
        Err(error) if waited_for_electorate(client, &error).await? => run(client, &steps).await?,
        result => result?,
    };
    let mut warnings = predictions(&events, true);
    let mut waiting = VecDeque::from_iter(proposal_in(group, &order.act));
    for index in 0..MAX_EXECUTIONS {
        let Some(((home, spec), proposal)) = waiting.pop_front().zip(opened(&events, index)) else {
            break;
        };
        // An election can't be executed without its count.
        let is_executable = !matches!(spec.actions[..], [] | [Action::Elect(_)]);
        if !is_executable || warnings.iter().any(Warning::is_failure) {
            continue;
        }
        steps.push((home, ExecuteMsg::PerformActions { proposal }));
        match run(client, &steps).await {
            Ok(later) => events = later,
            Err(error) => {
                steps.pop();
                // If somebody has opened a proposal meanwhile, the failure was that proposal's.
                let is_own = opened(&run(client, &steps).await?, index) == Some(proposal);
                let log = failure_of(&error, steps.len()).filter(|_| is_own);
                warnings.extend(log.map(|log| Warning {
                    group: home.to_owned(),
                    hindrance: None,
                    reason: log.to_owned(),
                    is_reported: false,
                }));
                break;
            }
        }
        let known = warnings.len();
        warnings.extend(predictions(&events, false).into_iter().skip(known));
        waiting.extend(spec.actions.iter().filter_map(|action| match action {
            Action::ProposeUpstream { group, proposal } => Some((group.as_str(), &**proposal)),
            _ => None,
        }));
    }
    Ok(warnings)
}

/// Names as many of the seat's wallets as must sign, starting with `wallet`.
async fn empty_signatures(
    reader: GroupReader<'_>,
    wallet: &Wallet,
    order: &SignedOrder,
) -> Result<Vec<WalletSignature>, ChainError> {
    let mut signers = vec![wallet.clone()];
    if order.act.outside_signer_for().is_none()
        && let Holder::Keys {
            wallets,
            signatures,
        } = reader.seat(order.seat).await?.holder
    {
        let is_other = |other: &Wallet| !other.key().eq_ignore_ascii_case(wallet.key());
        signers.extend(wallets.into_iter().filter(is_other));
        signers.truncate(signatures.into());
    }
    let unsigned = |wallet| WalletSignature {
        wallet,
        signature: Binary::default(),
    };
    Ok(signers.into_iter().map(unsigned).collect())
}

/// Most nodes simulate in their latest block, whose new members and officers can't vote yet. If that may have caused
/// the error, waits for the next block and returns true.
async fn waited_for_electorate(client: &Client, error: &ChainError) -> Result<bool, ChainError> {
    match failure_of(error, 0).and_then(block_without_voters) {
        Some(height) if height <= client.status().await?.height => {
            Ok(client.wait_for_block(height + 1).await?.is_some())
        }
        _ => Ok(false),
    }
}

/// Returns the block at whose start nobody could have voted, if that is the error.
fn block_without_voters(log: &str) -> Option<u64> {
    let Some((_, error)) = CodedError::find(log) else {
        // Contracts up to 0.4.4 report only a sentence.
        let (_, rest) = log.split_once(" at the start of block ")?;
        return rest.split(':').next()?.parse().ok();
    };
    match error.code() {
        "proposal.empty_electorate" | "proposal.empty_office" => {
            error.value("height")?.to_string().parse().ok()
        }
        _ => None,
    }
}

/// Returns the proposal that a message opens or amends, with the group that decides on it.
pub fn proposal_in<'a>(own: &'a str, act: &'a ExecuteMsg) -> Option<(&'a str, &'a ProposalSpec)> {
    match act {
        ExecuteMsg::Propose { proposal: spec }
        | ExecuteMsg::ProposeMotion { proposal: spec, .. }
        | ExecuteMsg::Amend { spec, .. } => Some((own, spec)),
        ExecuteMsg::ProposeUpstream {
            group,
            proposal: spec,
        }
        | ExecuteMsg::AmendUpstream { group, spec, .. } => Some((group, spec)),
        ExecuteMsg::ProposeUnder(under) => {
            Some((under.group.as_deref().unwrap_or(own), &under.proposal))
        }
        _ => None,
    }
}

/// Returns the number of the proposal at `index` among those that were opened or amended.
fn opened(events: &[Event], index: usize) -> Option<ProposalId> {
    let kinds = ["wasm-proposal_opened", "wasm-proposal_amended"];
    let mut found = events
        .iter()
        .filter(|event| kinds.contains(&event.kind.as_str()));
    found.nth(index)?.attribute("proposal")?.parse().ok()
}

fn predictions(events: &[Event], is_reported: bool) -> Vec<Warning> {
    let warned = events
        .iter()
        .filter(|event| event.kind == "wasm-opening_warned");
    let read = |event: &Event| {
        Some(Warning {
            group: event.attribute("_contract_address")?.to_owned(),
            hindrance: serde_json::from_value(event.attribute("warning")?.into()).ok(),
            reason: event.attribute("reason")?.to_owned(),
            is_reported,
        })
    };
    warned.filter_map(read).collect()
}

/// Returns the log if the message at `index` failed. A node's limit on gas for simulations says nothing about the order.
fn failure_of(error: &ChainError, index: usize) -> Option<&str> {
    let refusal = error.refusal()?;
    let has_failed = refusal.message() == Some(index) && !refusal.log.contains("out of gas");
    has_failed.then_some(refusal.log.as_str())
}

async fn run(client: &Client, steps: &[Step<'_>]) -> Result<Vec<Event>, ChainError> {
    let mut body = TxBody::default();
    let mut senders = BTreeSet::new();
    for (group, message) in steps {
        body.messages
            .push(execute(group, group, message, Vec::new())?);
        senders.insert(*group);
    }
    let mode = mode_info::Single {
        mode: SignMode::Direct.into(),
    };
    // A contract has no key, so its sequence stays 0.
    let signer = SignerInfo {
        mode_info: Some(ModeInfo {
            sum: Some(mode_info::Sum::Single(mode)),
        }),
        ..SignerInfo::default()
    };
    let auth_info = AuthInfo {
        signer_infos: vec![signer; senders.len()],
        fee: Some(Fee::default()),
        ..AuthInfo::default()
    };
    let tx = TxRaw {
        body_bytes: body.encode_to_vec(),
        auth_info_bytes: auth_info.encode_to_vec(),
        signatures: vec![Vec::new(); senders.len()],
    };
    Ok(client.simulate(tx.encode_to_vec()).await?.events)
}
