//! The identifiers that bind proofs to one vote or key ceremony. These formats must never change.

use cosmwasm_std::{Binary, HexBinary};
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::Forwarded;
use crate::bylaws::Tellers;
use crate::msg::{ExecuteMsg, SignedOrder};

/// The event in which the box publishes a secret ballot's proofs and signatures, which it doesn't store. Its attributes
/// are `group`, `proposal` and `request`, a [`Forwarded`] as JSON. The chain puts `wasm-` before the name.
pub const SECRET_BALLOT_EVENT: &str = "secret_ballot";

/// Everything that a secret ballot's proofs are bound to, apart from its seat and revision. A teller who has checked the
/// proofs therefore knows that each voter was given the same closing time, electorate and minimum turnout.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct SecretQuestion {
    /// The chain's ID when the first ballot was cast.
    pub chain: String,
    /// The group's address.
    pub group: String,
    /// The proposal's number in the group.
    pub proposal: ProposalId,
    /// The proposal's content hash.
    pub content_hash: HexBinary,
    /// The tellers' joint public key.
    pub key: Binary,
    /// The candidate for each mark. If empty, there are two marks, for Yes and No, and setting neither is an abstention.
    pub candidates: Vec<SeatId>,
    /// The most marks that a ballot may set.
    pub max_marks: u8,
    /// The number of members who can vote.
    pub voters: u32,
    /// With fewer ballots, nothing is decrypted. It is the quorum, and at least 5.
    pub min_ballots: u32,
    /// When voting ends, in Unix seconds.
    pub closes_at: u64,
}

impl SecretQuestion {
    /// Returns the number of encrypted marks in a ballot.
    #[must_use]
    pub fn marks(&self) -> u8 {
        match self.candidates.len() {
            0 => 2,
            count => u8::try_from(count).unwrap_or(u8::MAX),
        }
    }

    /// Hashes all fields.
    #[must_use]
    pub fn id(&self) -> [u8; 32] {
        hash(&[
            b"folkmoot question 1",
            self.chain.as_bytes(),
            self.group.as_bytes(),
            &self.proposal.0.to_be_bytes(),
            &self.content_hash,
            &self.key,
            &seat_bytes(&self.candidates),
            &[self.max_marks],
            &self.voters.to_be_bytes(),
            &self.min_ballots.to_be_bytes(),
            &self.closes_at.to_be_bytes(),
        ])
    }
}

/// Identifies the key ceremony of the tellers that a proposal appointed. It omits the chain's ID, so that the key still
/// works after a site has moved to a network.
#[must_use]
pub fn ceremony_id(
    ballot_box: &str,
    group: &str,
    proposal: ProposalId,
    tellers: &Tellers,
) -> [u8; 32] {
    hash(&[
        b"folkmoot ceremony 1",
        ballot_box.as_bytes(),
        group.as_bytes(),
        &proposal.0.to_be_bytes(),
        &seat_bytes(&tellers.seats),
        &[tellers.threshold],
    ])
}

impl Forwarded {
    /// Rebuilds the order that the member signed about a proposal with this content hash, if there was one.
    #[must_use]
    pub fn signed_order(&self, content_hash: &HexBinary) -> Option<SignedOrder> {
        let order = self.order.clone()?;
        Some(SignedOrder {
            seat: self.sender,
            act: Box::new(ExecuteMsg::BallotBox {
                proposal: self.proposal,
                request: self.request.clone(),
            }),
            content_hash: Some(content_hash.clone()),
            number: order.number,
            expires: order.expires,
            signatures: order.signatures,
        })
    }
}

fn seat_bytes(seats: &[SeatId]) -> Vec<u8> {
    seats.iter().flat_map(|seat| seat.0.to_be_bytes()).collect()
}

/// Returns the SHA-256 hash of the parts, each preceded by its length in 8 big-endian bytes.
fn hash(parts: &[&[u8]]) -> [u8; 32] {
    let mut hasher = Sha256::new();
    for part in parts {
        hasher.update((part.len() as u64).to_be_bytes());
        hasher.update(part);
    }
    hasher.finalize().into()
}
