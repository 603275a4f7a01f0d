//! Invitations, with which people join a group without a vote on each of them.
//!
//! A group approves a **batch**: a number of places, and the member who gives them out. That member, the inviter, makes a
//! key for each invitation and publishes only the root of a Merkle tree of them. A batch of any size therefore takes one
//! decision and one signature, and the chain learns nothing about an invitation until it is claimed.

use cosmwasm_std::HexBinary;
use folkmoot_rules::SeatId;
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::msg::Standing;
use crate::wallet::Wallet;

/// The name of the role whose holders can approve a batch without a decision, if it is filled by decision.
pub const MEMBERSHIP_ROLE: &str = "membership-officer";

// Different prefixes keep a leaf from being passed off as an inner node.
const LEAF: u8 = 0;
const NODE: u8 = 1;

/// A batch of invitations to approve.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct BatchSpec {
    /// How many people can join, from 1 to 10,000.
    pub count: u32,
    /// The member who issues, replaces and revokes the invitations. They stop working if that seat ends.
    pub inviter: SeatId,
    /// Whether they can join as core members, who vote.
    pub voting: bool,
    /// A 32-byte hash that identifies the list of people off chain. The contract doesn't read it.
    pub list: HexBinary,
}

/// An approved batch of invitations.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Batch {
    /// The batch's number in its group, counted from 1.
    pub batch: u32,
    /// What was approved.
    pub spec: BatchSpec,
    /// The membership officer who approved it. The invitations work only while that seat has the role, and keeps
    /// the wallet that approved it.
    pub officer: Option<SeatId>,
    /// The time from which no invitation can be claimed, in Unix seconds.
    pub until: u64,
    /// For the founding members: the group opens no proposal before this time, unless more than half of them have joined.
    pub wait_until: Option<u64>,
    /// The Merkle root of the invitations that work now. It is empty if there are none.
    pub root: HexBinary,
    /// The key that set the root. The root stops working when this key's removal is announced, or a recovery replaces it.
    pub issuer: String,
    /// How many times the root has been set.
    pub revision: u32,
    /// How many people have joined.
    pub claimed: u32,
}

impl Batch {
    /// Returns the time until which the group waits for its founding members, if it is still waiting. The founder counts as
    /// one of them, so three of six invited people make a majority of seven.
    #[must_use]
    pub fn waits_until(&self, now: u64) -> Option<u64> {
        let is_short = self.claimed < self.spec.count.div_ceil(2);
        self.wait_until.filter(|until| is_short && now < *until)
    }
}

/// One person's invitation, which is a leaf of its batch's Merkle tree.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Invitation {
    /// The place in the batch, counted from 0. Each place can be claimed once.
    pub index: u32,
    /// The time from which it can't be claimed, in Unix seconds.
    pub expires: u64,
    /// The new seat's standing.
    pub standing: Standing,
    /// A compressed secp256r1 public key. The invitation's link holds the private key.
    pub key: HexBinary,
    /// The new seat's name.
    pub name: String,
}

impl Invitation {
    /// Returns the SHA-256 hash of a zero byte followed by the fields in order, one on each line.
    #[must_use]
    pub fn leaf(&self) -> [u8; 32] {
        let (index, expires, name) = (self.index, self.expires, &self.name);
        let (standing, key) = (self.standing.as_str(), self.key.to_hex());
        let text = format!("{index}\n{expires}\n{standing}\n{key}\n{name}");
        hash(LEAF, text.as_bytes(), &[])
    }
}

/// A request to join with an invitation. Its signature names the wallet, so the submitter can't substitute another.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct InvitationClaim {
    /// The number of the batch.
    pub batch: u32,
    /// The invitation as it was issued.
    pub invitation: Invitation,
    /// The sibling hashes on the way from the leaf to the batch's root.
    pub proof: Vec<HexBinary>,
    /// The new member's passkey or wallet.
    pub wallet: Wallet,
    /// The invitation key's ECDSA signature (r and s, 64 bytes) of the SHA-256 hash of [`claim_text`].
    pub signature: HexBinary,
}

impl InvitationClaim {
    /// Returns the root that the proof leads to.
    #[must_use]
    pub fn root(&self) -> [u8; 32] {
        let siblings = self.proof.iter();
        siblings.fold(self.invitation.leaf(), |node, other| parent(&node, other))
    }
}

/// Returns the text that an invitation's key signs. The wallet's key, in lower case, is its last line.
#[must_use]
pub fn claim_text(chain: &str, group: &str, batch: u32, index: u32, wallet: &str) -> String {
    let wallet = wallet.to_ascii_lowercase();
    format!("Folkmoot invitation\n{chain}\n{group}\n{batch}\n{index}\n{wallet}")
}

/// The Merkle tree of a batch's invitations.
#[derive(Clone, Debug)]
pub struct Tree {
    /// The leaves first. A node without a sibling moves up unchanged.
    levels: Vec<Vec<[u8; 32]>>,
}

impl Tree {
    /// Builds the tree with its leaves in this order.
    #[must_use]
    pub fn new(invitations: &[Invitation]) -> Self {
        let mut levels = vec![invitations.iter().map(Invitation::leaf).collect::<Vec<_>>()];
        while let Some(level) = levels.last().filter(|level| level.len() > 1) {
            let parents = level.chunks(2).filter_map(|pair| {
                (pair.iter().copied()).reduce(|left, right| parent(&left, &right))
            });
            levels.push(parents.collect());
        }
        Self { levels }
    }

    /// Returns the root, which is empty if there are no invitations.
    #[must_use]
    pub fn root(&self) -> HexBinary {
        let top = self.levels.last().and_then(|level| level.first());
        top.map(|root| HexBinary::from(*root)).unwrap_or_default()
    }

    /// Returns the proof for the invitation at this position in the list that built the tree.
    #[must_use]
    pub fn proof(&self, position: usize) -> Vec<HexBinary> {
        let levels = self.levels.iter().enumerate();
        let siblings = levels.filter_map(|(depth, level)| level.get((position >> depth) ^ 1));
        siblings.map(|node| HexBinary::from(*node)).collect()
    }
}

/// The smaller child comes first, so a proof needn't say on which side each sibling is.
fn parent(one: &[u8], other: &[u8]) -> [u8; 32] {
    hash(NODE, one.min(other), one.max(other))
}

fn hash(prefix: u8, first: &[u8], second: &[u8]) -> [u8; 32] {
    Sha256::digest([&[prefix], first, second].concat()).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_invitation_of_a_tree_of_any_size_has_a_proof() {
        let invitation = |index: u32| Invitation {
            index,
            expires: 1,
            standing: Standing::Core,
            key: HexBinary::from([2; 33]),
            name: "Ann".into(),
        };
        assert!(Tree::new(&[]).root().is_empty());
        for count in 1..=33 {
            let all: Vec<_> = (0..count).map(invitation).collect();
            let tree = Tree::new(&all);
            for (position, invitation) in all.into_iter().enumerate() {
                let mut claim = InvitationClaim {
                    batch: 1,
                    invitation,
                    proof: tree.proof(position),
                    wallet: Wallet::Passkey(String::new()),
                    signature: HexBinary::default(),
                };
                assert_eq!(tree.root(), claim.root(), "{position} of {count}");
                claim.invitation.expires = 2;
                assert_ne!(tree.root(), claim.root(), "{position} of {count}");
            }
        }
    }
}
