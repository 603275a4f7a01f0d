//! The questions that a room votes on, and their results. Their JSON forms are stored, and are part of a group's archive.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::books::Frequency;

/// The highest count that a result can have.
pub const MAX_COUNT: u32 = 1_000_000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "RoomQuestion")]
pub struct Question {
    /// A single line, which no other question of the meeting has.
    pub title: String,
    #[serde(default = "no_text")]
    pub text: Text,
    pub matter: Matter,
}

const fn no_text() -> Text {
    Text::None
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schemars(rename = "RoomMatter")]
pub enum Matter {
    /// A proposal's actions. A statement has none.
    Actions(Vec<Action>),
    Election {
        role: String,
        places: u32,
    },
    Dues {
        amount: Coin,
        every: Frequency,
        /// Such as `2027-01-01`.
        first_day: String,
    },
}

impl From<ProposalSpec> for Question {
    fn from(spec: ProposalSpec) -> Self {
        let matter = match spec.actions.as_slice() {
            [Action::Elect(election)] => Matter::Election {
                role: election.role.clone(),
                places: election.places,
            },
            _ => Matter::Actions(spec.actions),
        };
        Self {
            title: spec.title,
            text: spec.text,
            matter,
        }
    }
}

impl Question {
    pub fn actions(&self) -> &[Action] {
        match &self.matter {
            Matter::Actions(actions) => actions,
            Matter::Election { .. } | Matter::Dues { .. } => &[],
        }
    }

    pub const fn is_election(&self) -> bool {
        matches!(self.matter, Matter::Election { .. })
    }

    /// Returns the role of an election.
    pub fn role(&self) -> Option<&str> {
        match &self.matter {
            Matter::Election { role, .. } => Some(role),
            Matter::Actions(_) | Matter::Dues { .. } => None,
        }
    }

    /// Returns the description, unless it is only a link, or the question adopts it as a document.
    pub fn amendable_text(&self) -> Option<&str> {
        match &self.text {
            Text::None => Some(""),
            Text::Stored(text) | Text::Carried(text) if !self.adopts_own_text() => Some(text),
            _ => None,
        }
    }

    pub(super) fn adopts_own_text(&self) -> bool {
        let (Text::Stored(text) | Text::Carried(text)) = &self.text else {
            return false;
        };
        self.actions().iter().any(|action| match action {
            Action::AdoptDocument(document) => document.sha256[..] == Sha256::digest(text)[..],
            _ => false,
        })
    }

    /// Returns the amount that the room can amend: the dues, or the first payment.
    pub fn amount(&self) -> Option<Coin> {
        self.clone().amount_mut().cloned()
    }

    pub(super) fn amount_mut(&mut self) -> Option<&mut Coin> {
        match &mut self.matter {
            Matter::Actions(actions) => first_amount(actions),
            Matter::Dues { amount, .. } => Some(amount),
            Matter::Election { .. } => None,
        }
    }

    pub(super) fn spec(&self) -> ProposalSpec {
        ProposalSpec {
            title: self.title.clone(),
            text: self.text.clone(),
            actions: self.actions().to_vec(),
            parties: Vec::new(),
        }
    }
}

pub(crate) fn first_amount(actions: &mut [Action]) -> Option<&mut Coin> {
    actions.iter_mut().find_map(|action| match action {
        Action::Spend { amount, .. }
        | Action::Contribute { amount, .. }
        | Action::Stake { amount, .. } => amount.first_mut(),
        Action::PayShare { amount, .. } => Some(amount),
        _ => None,
    })
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "RoomMethod")]
pub enum Method {
    #[default]
    Count,
    /// Agreed without a vote.
    Agreed,
    CastingVote,
    Lot,
}

impl Method {
    pub const ALL: [Self; 4] = [Self::Count, Self::Agreed, Self::CastingVote, Self::Lot];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Count => "count",
            Self::Agreed => "agreed",
            Self::CastingVote => "casting-vote",
            Self::Lot => "lot",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "RoomOutcome")]
pub enum Outcome {
    Passed,
    Lost,
    NotReached,
}

impl Outcome {
    pub const ALL: [Self; 3] = [Self::Passed, Self::Lost, Self::NotReached];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Lost => "lost",
            Self::NotReached => "not-reached",
        }
    }
}

/// The secretary's record of one question. It may be incomplete.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct RoomResult {
    pub method: Method,
    /// The outcome that the chair declared. Default: it follows from the method and the counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<Outcome>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub yes: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub no: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub abstained: Option<u32>,
    /// In an election, each candidate's votes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub votes: Vec<CandidateVotes>,
    /// The winners that the chair declared. Default: the candidates with the most votes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub elected: Vec<SeatId>,
    /// The title, if the room amended it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The description, if the room amended it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The dues or the first payment, if the room amended the amount.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<Coin>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CandidateVotes {
    /// The candidate's number on the member list.
    pub member: SeatId,
    pub votes: u32,
}

/// A question on an agenda, with all that has been entered about it.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct RoomItem {
    /// Names the item in requests.
    pub key: String,
    pub question: Question,
    pub proposer: SeatId,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub candidates: Vec<SeatId>,
    /// In an election, the candidates of the whole meeting who aren't on the member list.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub invitees: Vec<Invitee>,
    /// In an election, the holders whose places are up, if an editor has chosen them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outgoing: Option<Vec<SeatId>>,
    /// In a federation's decision, the start of the meeting in Unix seconds. A co-op's number means its delegate of that time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held_at: Option<u64>,
    pub result: RoomResult,
    /// Whether it has moved to a later meeting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_adjourned: bool,
}

impl RoomItem {
    pub fn invitee(&self, number: SeatId) -> Option<&Invitee> {
        self.invitees.iter().find(|one| one.number == number)
    }
}

/// A candidate who is invited to a federation if she wins.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "RoomInvitee")]
pub struct Invitee {
    /// Stands for her in this meeting, in place of a number on the member list.
    pub number: SeatId,
    pub name: String,
    /// A list that has only her, without a vote.
    pub invitation: BatchSpec,
}

/// The room's decision on one question. The minutes keep a copy, so later changes of the rules don't affect it.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "RoomDecision")]
pub struct Decision {
    pub item: RoomItem,
    /// The question with the room's amendments.
    pub decided: Question,
    pub outcome: Outcome,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub winners: Vec<SeatId>,
    /// In an election, the holders whose places are up. Minutes from release 0.1.3 don't have them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outgoing: Option<Vec<SeatId>>,
}

impl Decision {
    /// Returns the winners who weren't on the member list.
    pub(super) fn invitees(&self) -> impl Iterator<Item = &Invitee> {
        let winners = self.winners.iter();
        winners.filter_map(|number| self.item.invitee(*number))
    }

    /// Returns the hash with which the minutes name the exact effects, if there are any.
    pub fn fingerprint(&self) -> Option<String> {
        let matter = &self.decided.matter;
        let has_effects = self.outcome == Outcome::Passed && *matter != Matter::Actions(Vec::new());
        let lists: Vec<_> = self.invitees().map(|one| &one.invitation.list).collect();
        let effects = match &self.outgoing {
            _ if !lists.is_empty() => json!([matter, self.winners, self.outgoing, lists]),
            Some(outgoing) => json!([matter, self.winners, outgoing]),
            None => json!([matter, self.winners]),
        };
        has_effects.then(|| hex::encode(Sha256::digest(effects.to_string())))
    }
}

/// An absent member's authority for another member to vote for them in the room. It gives no vote on the site.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "RoomProxy")]
pub struct Proxy {
    pub member: SeatId,
    pub holder: SeatId,
}

/// The person who speaks for a co-op at a federation's meeting.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "RoomSpeaker")]
pub struct Speaker {
    /// The co-op's number on the member list.
    pub coop: SeatId,
    pub name: String,
}

/// The data that the minutes of a meeting in the room keep besides their text.
#[derive(Serialize, Deserialize)]
pub(crate) struct RoomMinutes {
    pub decisions: Vec<Decision>,
    /// The digest of the record from which they were written.
    pub digest: String,
}
