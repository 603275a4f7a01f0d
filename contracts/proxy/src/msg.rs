//! The proxy's own messages and queries. Its group sends it the group contract's messages instead.

use cosmwasm_std::HexBinary;
use folkmoot_api::document::DocumentKind;
use folkmoot_api::msg::{LinkSide, ProposalId};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::statement::{Answer, Signature, SignedStatement};
use crate::terms::Terms;

/// Creates a proxy at one of the two addresses in the terms, which therefore needs `instantiate2`.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(deny_unknown_fields)]
pub struct InstantiateMsg {
    pub terms: Terms,
}

/// Anyone can send these, except where noted.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ProxyMsg {
    /// Accepts the partner's next statement. A repeat changes nothing. A contract can't send it.
    Deliver(SignedStatement),
    /// Acts on a statement that an earlier release couldn't read, and otherwise changes nothing. A contract can't send it.
    Reread { number: u64 },
    /// Sends the group's profile if it has changed or is a day old, and otherwise changes nothing.
    Refresh {},
    /// Reports that this oversight group's review ended without a veto. A failed veto needs `report_veto` first.
    Clear { proposal: ProposalId },
    /// Sends a notice again that the oversight group refused, while the decision still waits for it.
    ResendNotice { proposal: ProposalId },
    /// Reports that the group turned down this proposal to join.
    ReportDeclined { proposal: ProposalId },
    /// Reports that members of a 0.1.1 partner took part in a vote that missed its quorum, as that vote's record shows.
    /// Only one of the group's accounts can send it.
    ReportTurnout {
        question: HexBinary,
        mirror: ProposalId,
    },
    /// Starts an epoch at the current time, after a restore or a conflict. Only one of the group's accounts can send it.
    StartEpoch {},
    /// Ends the link, with signatures by keys that the partner replaced in the last 7 days.
    Revoke { signatures: Vec<Signature> },
    /// Sends the proxy's whole balance in one denomination to its group.
    ReturnCoins { denom: String },
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ProxyQuery {
    /// Returns a [`LinkView`].
    Link {},
    /// Returns a [`Position`].
    Position {},
    /// Returns this site's statements in order, each as a [`Sent`].
    Statements {
        start_after: Option<u64>,
        limit: Option<u32>,
    },
    /// Returns the partner's statement with this hash as a [`Received`], or null if it hasn't been accepted.
    Received {
        hash: HexBinary,
    },
    /// Returns the hash of the partner's statement that was last accepted under this number, or null.
    AcceptedHash {
        number: u64,
    },
    /// Returns the [`Sent`] statement about a subject, or null. Its `answer` is null until the partner has replied.
    Progress(Subject),
    /// Returns a [`RemoteProposal`] or null, given the number by which the local group knows the partner's proposal.
    RemoteProposal {
        proposal: ProposalId,
    },
    /// Returns the number by which the local group knows the partner's proposal since its latest restore, or null.
    LocalProposal {
        proposal: ProposalId,
    },
    /// Returns the partner's latest `Profile`, or null.
    Profile {},
    /// Returns a [`Conflict`] for each epoch that had one.
    Conflicts {
        start_after: Option<u64>,
        limit: Option<u32>,
    },
    /// Returns the partner's counted votes, key changes and farewells in order, each as an [`Evidence`].
    Evidence {
        start_after: Option<u64>,
        limit: Option<u32>,
    },
    /// Returns the numbers that `reread` would act on, among the partner's next 30 statements.
    Readable {
        start_after: u64,
    },
    /// This and the following queries answer as a group does, with only the fields that another group reads.
    Group {},
    JointBooks {},
    HasBallots {
        proposal: ProposalId,
    },
    ProposalView {
        proposal: ProposalId,
    },
    Content {
        proposal: ProposalId,
    },
    Document {
        kind: DocumentKind,
        version: Option<u32>,
    },
}

/// Something that the local group has sent. Each number is one of its own proposals.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Subject {
    /// The latest request for the partner's vote, or the latest notice of a decision.
    Question(ProposalId),
    /// The vote or ratification of a mirror.
    Vote(ProposalId),
    Declined(ProposalId),
}

/// A proxy serves one link. Groups that want to link again pair again.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// The local group has sent no offer. A joint group sends none for a founding seat.
    Created,
    Offered,
    Linked,
    Ended,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct LinkView {
    pub link_id: HexBinary,
    pub terms: Terms,
    /// The local group's side.
    pub side: LinkSide,
    pub stage: Stage,
    /// The accounts that must sign the partner's next statement.
    pub partner_accounts: Vec<String>,
}

/// The end of a sequence of statements.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, Default, PartialEq, Eq)]
pub struct Head {
    pub epoch: u64,
    /// 0 before the first statement.
    pub number: u64,
    pub hash: Option<HexBinary>,
}

/// Times are this chain's, in Unix seconds.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, Default, PartialEq, Eq)]
pub struct Position {
    pub sent: Head,
    pub accepted: Head,
    pub partner_restores: u16,
    /// When the partner's latest statement was accepted.
    pub last_heard: Option<u64>,
    /// When the first request since `last_heard` was stored.
    pub unanswered_since: Option<u64>,
    /// True from a conflict until the partner's next epoch.
    pub halted: bool,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Sent {
    pub number: u64,
    /// The text to sign and send, byte for byte.
    pub statement: String,
    /// The accounts whose signatures the partner expects on this statement.
    pub signers: Vec<String>,
    /// The partner's latest result. A restored partner answers again, and may answer differently.
    pub answer: Option<Answer>,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Received {
    pub number: u64,
    /// Kept as evidence, unless the statement was over quota.
    pub signed: Option<SignedStatement>,
    /// The result that this site sent. An unreadable result has `unknown_body`, which isn't sent.
    pub answer: Option<Answer>,
    /// The number by which the local group knows the statement's proposal.
    pub proposal: Option<ProposalId>,
}

#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct RemoteProposal {
    /// The proposal's number on the partner's site. It is null for a handle that the partner hasn't answered.
    pub proposal: Option<ProposalId>,
    /// The partner's latest question about the proposal, or this site's statement that proposed it.
    pub statement: HexBinary,
}

/// One of the partner's statements, with all that is needed to check it on another site.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// Rises with each entry, but not by 1.
    pub index: u64,
    /// For a vote, the text of the statement that asked for it.
    pub question: Option<String>,
    pub signed: SignedStatement,
}

/// Evidence that the partner signed two histories in one epoch.
#[derive(Serialize, Deserialize, JsonSchema, Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The hash of the accepted statement, which the `received` query returns with its signatures.
    pub accepted: HexBinary,
    pub refused: SignedStatement,
}
