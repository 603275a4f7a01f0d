//! The self-contained record of a vote.

use cosmwasm_std::Binary;
use folkmoot_api::ballot_box::{
    BallotContent, BoxBallot, ElectionResult, Forwarded, Request, VoteView,
};
use folkmoot_api::msg::WalletSignature;
use folkmoot_rules::{Height, ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::ceremony::CeremonyRecord;
use crate::error::Result;
use crate::member::Member;
use crate::short_code::{is_same_code, tracking_code};

/// The version of the format that this crate reads and writes.
pub const RECORD_VERSION: u32 = 1;

/// Everything needed to repeat the count of a secret vote or an open election. It is unchecked until it has passed
/// [`verify`](crate::verify()).
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Record {
    /// See [`RECORD_VERSION`].
    pub version: u32,
    /// The chain's ID when the record was read.
    pub chain: String,
    /// The latest block's time when the record was read, in Unix seconds.
    pub time: u64,
    /// The group's address.
    pub group: String,
    /// The group's name on the chain. Signatures cover it.
    pub group_name: String,
    /// The proposal's number in the group.
    pub proposal: ProposalId,
    /// The proposal's title on the chain. Signatures cover it.
    pub title: String,
    /// The title to show, if a private group keeps it off the chain.
    pub display_title: Option<String>,
    /// The ballot box's question, shares and totals.
    pub vote: VoteView,
    /// Present if the vote has a secret question.
    pub ceremony: Option<CeremonyRecord>,
    /// The members who could vote when the proposal opened, in seat order.
    pub electorate: Vec<Member>,
    /// The group's delegations when the record was read.
    pub delegations: Vec<Delegation>,
    /// Each seat's latest ballot, in seat order.
    pub ballots: Vec<RecordedBallot>,
    /// The winners according to the ballot box, once an election is counted.
    pub result: Option<ElectionResult>,
}

/// A member's permission for another member to vote for them.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Delegation {
    /// The represented member.
    pub seat: SeatId,
    /// The delegate.
    pub to: SeatId,
}

/// A ballot in the box, with the proofs and signatures that the box doesn't store.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct RecordedBallot {
    /// The seat whose vote it is.
    pub seat: SeatId,
    /// That seat, or its delegate.
    pub cast_by: SeatId,
    /// Increases when the seat votes again.
    pub revision: u32,
    /// The block in which the ballot was cast.
    pub height: Height,
    /// The choice, in the clear or encrypted.
    pub content: BallotContent,
    /// Required for a secret ballot. An open ballot has none.
    pub evidence: Option<Evidence>,
}

/// Shows that a secret ballot is valid, and who cast it.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Evidence {
    /// The rest of the ballot, after its encrypted marks.
    pub proofs: Binary,
    /// The order's 64-bit nonce in decimal, because JavaScript would round a number.
    pub number: String,
    /// The order's expiry, in Unix seconds.
    pub expires: u64,
    /// Signatures from the wallets of the member who cast the ballot.
    pub signatures: Vec<WalletSignature>,
}

impl Record {
    /// Parses a record without verifying it. An error names the path to the faulty value.
    pub fn from_json(json: &[u8]) -> Result<Self> {
        Ok(folkmoot_wire::from_json(json)?)
    }

    /// Finds a secret ballot by its tracking code, ignoring case and dashes.
    #[must_use]
    pub fn find_ballot(&self, code: &str) -> Option<&RecordedBallot> {
        self.ballots.iter().find(|ballot| {
            matches!(&ballot.content, BallotContent::Secret(marks) if is_same_code(&tracking_code(marks), code))
        })
    }
}

impl RecordedBallot {
    /// Takes a stored ballot's evidence from the matching one of the requests that the box published.
    #[must_use]
    pub fn new(stored: BoxBallot, published: &[Forwarded]) -> Self {
        Self {
            evidence: published
                .iter()
                .find_map(|request| evidence(&stored, request)),
            seat: stored.seat,
            cast_by: stored.cast_by,
            revision: stored.revision,
            height: stored.height,
            content: stored.content,
        }
    }
}

fn evidence(stored: &BoxBallot, published: &Forwarded) -> Option<Evidence> {
    let (
        BallotContent::Secret(marks),
        Request::SecretVote {
            seat,
            revision,
            ballot,
        },
    ) = (&stored.content, &published.request)
    else {
        return None;
    };
    if (*seat, published.sender, *revision) != (stored.seat, stored.cast_by, stored.revision) {
        return None;
    }
    let order = published.order.as_ref()?;
    Some(Evidence {
        proofs: ballot.strip_prefix(marks.as_slice())?.into(),
        number: order.number.to_string(),
        expires: order.expires,
        signatures: order.signatures.clone(),
    })
}
