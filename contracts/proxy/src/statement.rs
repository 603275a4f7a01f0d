//! The statements that two proxies exchange, and the texts that a group's accounts sign.

use cosmwasm_std::{Binary, Coin, HexBinary, Uint256};
use folkmoot_api::document::DocumentKind;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::msg::{ExecuteMsg, ProposalId, ProposeUnder, Verdict};
use folkmoot_rules::{Outcome, Seconds, Status};
use schemars::JsonSchema;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::error::ProxyError;
use crate::limits::MAX_STATEMENT;

/// A statement travels as the JSON text that its proxy stored, and is identified by the [`hash`] of that text.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Statement<B = Body> {
    /// Starts at 1. A restored site reuses numbers.
    pub number: u64,
    pub previous: Option<HexBinary>,
    /// The block's time on the sender's chain, in Unix seconds.
    pub time: u64,
    pub height: u64,
    /// The statement that this one answers. An amendment, a withdrawal, a dropped notice and the answer to a concern
    /// name the sender's own earlier statement instead.
    pub reply_to: Option<HexBinary>,
    pub body: B,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Body {
    /// One of the messages that the sender's side of the link may send.
    Message(#[serde(deserialize_with = "crate::compact::deserialize")] Box<ExecuteMsg>),
    /// Every other body gets a result, and a result gets none.
    Result(Answer),
    Profile(Box<Profile>),
    /// The review in `reply_to` ended without a veto.
    Cleared {},
    /// The sender's members turned down a proposal to join, so the venture can be called off early.
    Declined(Declined),
    /// Precedes a vote that is not cast although somebody voted, or that abstains although nobody did.
    Turnout {
        mirror: ProposalId,
        has_ballots: bool,
    },
    /// Like the message `propose`, under one of the joint group's special rules. It names no meeting and no group.
    ProposeUnder(#[serde(deserialize_with = "crate::compact::deserialize")] Box<ProposeUnder>),
}

impl Body {
    /// Returns the group's message. A proposal under a special rule is tracked like any other, so it reads as `propose`.
    pub fn into_message(self) -> Option<ExecuteMsg> {
        match self {
            Self::Message(msg) => Some(*msg),
            Self::ProposeUnder(under) => Some(ExecuteMsg::Propose {
                proposal: under.proposal,
            }),
            _ => None,
        }
    }
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    Done {},
    Linked {
        members: u64,
    },
    /// The receiver hasn't agreed to the link yet.
    Waiting {},
    Verdict(Verdict),
    /// The proposal as it stands after it was opened or amended.
    Proposed(Proposed),
    Refused {
        code: Refusal,
        /// The other site's text, for logs.
        reason: String,
    },
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    UnknownBody,
    /// The sender's side of the link may not send this.
    NotAllowed,
    /// `reply_to` names no suitable statement, which is usual after a restore.
    UnknownSubject,
    /// The receiver has counted a different vote on this question.
    FirstVoteStands,
    /// The sender has already used this number or reference.
    Repeated,
    Invalid,
    Quota,
    Ended,
    /// The receiving group refused the message.
    ByGroup,
    /// Stands for a code of a later release, and is never sent.
    #[serde(other)]
    #[schemars(skip)]
    Other,
}

impl Answer {
    pub(crate) fn refused(code: Refusal) -> Self {
        let reason = match code {
            Refusal::UnknownBody => "the statement's body is unknown here",
            Refusal::NotAllowed => "this side of the link may not send this",
            Refusal::UnknownSubject => "the statement replies to nothing that is known here",
            Refusal::FirstVoteStands => "a different vote was counted first, and stands",
            Refusal::Repeated => "this number or reference has been used",
            Refusal::Invalid => "a number, reference, name or account is invalid",
            Refusal::Quota => "the link has used up its quota",
            Refusal::Ended => "the link has ended",
            Refusal::ByGroup => "the group gave no answer",
            Refusal::Other => "the request was refused",
        };
        Self::Refused {
            code,
            reason: reason.into(),
        }
    }

    pub const fn is_refusal(&self) -> bool {
        matches!(self, Self::Refused { .. })
    }

    /// Returns what this answer means for a vote.
    pub const fn verdict(&self) -> Verdict {
        match self {
            Self::Verdict(verdict) => *verdict,
            Self::Refused {
                code: Refusal::FirstVoteStands,
                ..
            } => Verdict::Superseded,
            _ => Verdict::Moot,
        }
    }
}

/// Other fields are ignored, so that this also reads a group's `proposal_view`.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Proposed {
    pub proposal: ProposalId,
    pub title: String,
    pub version: u32,
    pub content_hash: HexBinary,
    pub status: Status,
}

/// What a group reports about itself. The receiver can't check it.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    pub name: String,
    pub members: u64,
    pub lead_time: Seconds,
    /// These sign every statement after this one.
    pub accounts: Vec<String>,
    /// False if the group has no voters or is past its sunset.
    pub can_decide: bool,
    /// The hashes of the documents that the terms list.
    #[serde(deserialize_with = "or_default")]
    pub documents: Vec<(DocumentKind, HexBinary)>,
    /// A joint group's books, with only the receiver's share, dues and handovers.
    #[serde(default, deserialize_with = "or_default")]
    pub books: Option<JointBooks>,
}

/// Skips a part of a profile that a later release has extended, so that a change of keys still takes effect.
fn or_default<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: DeserializeOwned + Default,
{
    let json = Value::deserialize(deserializer)?.to_string();
    Ok(serde_json::from_slice(json.as_bytes()).unwrap_or_default())
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub struct Declined {
    pub proposal: ProposalId,
    pub status: Status,
    pub outcome: Outcome,
    /// The share that the proposal would have paid.
    pub share: Option<Coin>,
}

impl Declined {
    pub(crate) fn amount(&self) -> Uint256 {
        self.share
            .as_ref()
            .map(|coin| coin.amount)
            .unwrap_or_default()
    }
}

impl Statement<Option<Body>> {
    /// Parses a statement. The body is `None` if this version doesn't know it.
    pub fn parse(text: &str) -> Result<Self, ProxyError> {
        check_size(text)?;
        let head: Statement<IgnoredAny> = serde_json::from_slice(text.as_bytes())?;
        for hash in head.previous.iter().chain(&head.reply_to) {
            check_hash(hash)?;
        }
        let known = serde_json::from_slice::<Statement>(text.as_bytes()).ok();
        Ok(Self {
            number: head.number,
            previous: head.previous,
            time: head.time,
            height: head.height,
            reply_to: head.reply_to,
            body: known.map(|statement| statement.body),
        })
    }
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub struct SignedStatement {
    pub statement: String,
    /// 0 until the sender's first restore, and then the time of its latest one, in Unix seconds.
    pub epoch: u64,
    /// The hash of a block whose state has the statement. The proxy doesn't check this, but an auditor can.
    pub block_hash: HexBinary,
    pub signatures: Vec<Signature>,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub struct Signature {
    pub signer: String,
    /// The compressed public key and the ADR-036 signature, as `folkmoot_rules::wallet_formats::adr036_proof` joins them.
    pub proof: Binary,
}

impl SignedStatement {
    /// Returns the text that the accounts sign. `proxy` is the proxy that stored the statement.
    pub fn signed_text(&self, link_id: &HexBinary, proxy: &str) -> String {
        format!(
            "Folkmoot statement {}\non link {}\nfrom {proxy}\nin epoch {}\nat block {}",
            hash(&self.statement).to_hex(),
            link_id.to_hex(),
            self.epoch,
            self.block_hash.to_hex(),
        )
    }
}

/// Returns the text with which replaced keys end a link. `proxy` is the proxy on the signers' own chain.
pub fn revocation_text(link_id: &HexBinary, proxy: &str) -> String {
    format!(
        "Folkmoot revocation\nof link {}\nfrom {proxy}",
        link_id.to_hex()
    )
}

/// Returns the SHA-256 hash of a statement's text.
pub fn hash(text: &str) -> HexBinary {
    Sha256::digest(text).to_vec().into()
}

pub(crate) const fn check_size(text: &str) -> Result<(), ProxyError> {
    if text.len() > MAX_STATEMENT {
        return Err(ProxyError::TooLong {
            limit: MAX_STATEMENT,
            bytes: text.len(),
        });
    }
    Ok(())
}

pub(crate) fn check_hash(hash: &HexBinary) -> Result<(), ProxyError> {
    match hash.len() {
        32 => Ok(()),
        bytes => Err(ProxyError::Hash { bytes }),
    }
}
