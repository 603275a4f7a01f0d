//! The attachments that the checks need. `docs/integrating/site-protocol.md` specifies them.

use cosmwasm_std::{HexBinary, Uint128};
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{Cast, ContentView};
use folkmoot_journal::hash_of;
use folkmoot_protocol::links::proxy::limits::MAX_FIELD;
use folkmoot_protocol::links::proxy::msg::Evidence;
use folkmoot_protocol::links::{Attachment, SignedStatement, Terms};
use folkmoot_rules::{ProposalId, SeatId};
use serde::{Deserialize, Serialize};
use serde_json::json;

/// In bytes, so that a part fits a page although its quotes are escaped.
pub const PART_BYTES: usize = 100_000;
/// A longer record is withheld.
pub const MAX_PARTS: u64 = 200;
/// The most seats in a roster or a decision.
pub const MAX_SEATS: usize = 500;
/// The most key changes and farewells of one partner that are checked.
pub const MAX_CHANGES: usize = 50;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", content = "body", rename_all = "snake_case")]
pub enum Item {
    VoteRecord(RecordPart),
    JointRoster(Box<Roster>),
    JointDecision(Box<Decision>),
    /// A former partner's part of the unspent money.
    JointRefund(Transfer),
    /// The balance that the receiver, as the former account holder, owes its successor.
    JointHandover(Transfer),
    JointAbove(Box<Above>),
}

const KINDS: [&str; 6] = [
    "vote_record",
    "joint_roster",
    "joint_decision",
    "joint_refund",
    "joint_handover",
    "joint_above",
];

/// A piece of a [record's](crate::sites::trust::record::VoteRecord) text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordPart {
    /// The hash of the statement that asked for the vote.
    pub question: HexBinary,
    /// From 0.
    pub part: u64,
    pub parts: u64,
    pub text: String,
}

/// A joint group with books, as its site describes it. Addresses are those of its own chain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Roster {
    pub charter: CharterSpec,
    pub account_holder: String,
    pub seats: Vec<RosterSeat>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub overseers: Vec<RosterOverseer>,
    /// The partner that it was written for. A roster that is passed on needs it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub receiver: Option<String>,
}

/// An oversight group on a third site.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RosterOverseer {
    pub terms: Terms,
    /// Its key changes and farewell, oldest first.
    pub changes: Vec<SignedStatement>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RosterSeat {
    pub seat: SeatId,
    /// `None` for a person.
    pub group: Option<String>,
    /// Whether it has joined, has a vote, and hasn't left.
    pub votes: bool,
    pub paid_in: Uint128,
    /// The link of a group on a third site.
    pub terms: Option<Terms>,
    /// That group's key changes and farewell, oldest first.
    pub changes: Vec<SignedStatement>,
    /// `None` if votes are equal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight: Option<u64>,
    /// That group's profile with its latest number of members, if votes follow members.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<SignedStatement>,
}

/// An executed proposal that pays, or changes who decides.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    pub proposal: ProposalId,
    pub version: u32,
    pub title: String,
    pub content: ContentView,
    pub is_fallback: bool,
    /// The whole electorate.
    pub voters: Vec<DecisionVoter>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reviews: Vec<DecisionReview>,
}

/// An oversight group that has let a decision through.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionReview {
    pub group: String,
    /// The ratification of a group on a third site, or its statement that it has no veto.
    pub signed: Option<Evidence>,
}

/// An item about a federation above the sender's joint group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Above {
    /// From the federation that the sender's joint group belongs to, up to the one that the item is about.
    pub levels: Vec<Level>,
    pub item: Item,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Level {
    /// The federation's address on the chain of the group below it.
    pub group: String,
    /// For a decision, the votes from which the group below it got its own.
    pub mirror: Option<Mirror>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mirror {
    pub proposal: ProposalId,
    pub is_fallback: bool,
    /// The whole electorate.
    pub voters: Vec<DecisionVoter>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionVoter {
    pub seat: SeatId,
    pub weight: u64,
    pub cast: Option<Cast>,
    /// The vote of a group on a third site.
    pub signed: Option<Evidence>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transfer {
    pub to: String,
    pub amount: Uint128,
}

impl Item {
    /// Parses an attachment and checks its limits. Returns `None` for a kind that isn't one of these.
    pub fn read(attachment: &Attachment) -> Result<Option<Self>, String> {
        let kind = &attachment.kind;
        if !KINDS.contains(&kind.as_str()) {
            return Ok(None);
        }
        let item: Self = serde_json::from_value(json!(attachment)).map_err(|error| {
            // The error can quote the whole input.
            let reason: String = error.to_string().chars().take(200).collect();
            format!("an attachment of the kind {kind} can't be read: {reason}")
        })?;
        item.check_limits()?;
        Ok(Some(item))
    }

    pub fn attachment(&self) -> Result<Attachment, serde_json::Error> {
        serde_json::from_value(serde_json::to_value(self)?)
    }

    fn check_limits(&self) -> Result<(), String> {
        match self {
            Self::VoteRecord(piece) => {
                check_limit("parts of a record", piece.parts, MAX_PARTS)?;
                check_limit("parts", piece.part.saturating_add(1), piece.parts)?;
                check_limit("bytes in a part", piece.text.len(), PART_BYTES)
            }
            Self::JointRoster(roster) => {
                check_limit("seats", roster.seats.len(), MAX_SEATS)?;
                check_limit("oversight groups", roster.overseers.len(), MAX_SEATS)?;
                for overseer in &roster.overseers {
                    check_limit("key changes", overseer.changes.len(), MAX_CHANGES)?;
                    overseer.terms.check().map_err(|error| error.to_string())?;
                }
                roster.seats.iter().try_for_each(|seat| {
                    check_limit("key changes", seat.changes.len(), MAX_CHANGES)?;
                    let terms = seat.terms.as_ref().map_or(Ok(()), Terms::check);
                    terms.map_err(|error| error.to_string())
                })
            }
            Self::JointDecision(decision) => {
                check_limit("reviews", decision.reviews.len(), MAX_SEATS)?;
                check_limit("voters", decision.voters.len(), MAX_SEATS)
            }
            Self::JointAbove(above) => above.check_limits(),
            Self::JointRefund(_) | Self::JointHandover(_) => Ok(()),
        }
    }
}

impl Decision {
    pub fn content_hash(&self) -> Option<HexBinary> {
        hash_of(self.version, &self.title, &self.content).map(HexBinary::from)
    }
}

impl Above {
    /// Gives an item about the sender's own joint group no levels.
    pub fn of(item: Item) -> Self {
        match item {
            Item::JointAbove(above) => *above,
            item => Self {
                levels: Vec::new(),
                item,
            },
        }
    }

    pub fn path(&self) -> Vec<String> {
        let levels = self.levels.iter();
        levels.map(|level| level.group.clone()).collect()
    }

    fn check_limits(&self) -> Result<(), String> {
        check_limit("levels", self.levels.len(), usize::from(MAX_DEPTH))?;
        for level in &self.levels {
            check_limit("bytes in an address", level.group.len(), MAX_FIELD)?;
            if let Some(mirror) = &level.mirror {
                check_limit("voters", mirror.voters.len(), MAX_SEATS)?;
            }
        }
        match self.item {
            Item::VoteRecord(_) | Item::JointAbove(_) => {
                Err("a federation's item must be a roster, decision, refund or handover".to_owned())
            }
            _ => self.item.check_limits(),
        }
    }
}

fn check_limit<T: PartialOrd + std::fmt::Display>(
    what: &str,
    found: T,
    limit: T,
) -> Result<(), String> {
    if found > limit {
        return Err(format!("at most {limit} {what} are allowed, not {found}"));
    }
    Ok(())
}
