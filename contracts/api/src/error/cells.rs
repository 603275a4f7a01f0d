//! Errors about documents, agreements between parties, subgroups and winding up.

use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::Coded;
use thiserror::Error;

use super::Ending;

/// The reason that a document is rejected or can't be found.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum DocumentError {
    /// A field is empty or too long.
    #[code("document.text_length")]
    #[error("a {what} has 1 to {limit} bytes, not {bytes}")]
    Length {
        /// The name of the field.
        what: &'static str,
        /// The maximum length, in bytes.
        limit: usize,
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A field is not a single line of visible text.
    #[error(transparent)]
    Text(#[from] folkmoot_rules::TextError),
    /// The hash is not 32 bytes long.
    #[code("document.hash_length")]
    #[error("a document's sha-256 has 32 bytes, not {bytes}")]
    Hash {
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A cell state has too many answers.
    #[code("document.too_many_answers")]
    #[error("a cell state answers at most {limit} requirements, not {found}")]
    TooManyAnswers {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// A document other than a cell state has answers.
    #[code("document.not_a_cell_state")]
    #[error("only a cell state answers requirements, document '{kind}' does not")]
    AnswersNothing {
        /// The document's kind.
        kind: String,
    },
    /// The group hasn't adopted this document.
    #[code("document.unknown")]
    #[error("there is no document '{kind}'")]
    Unknown {
        /// The document's kind.
        kind: String,
    },
    /// The group hasn't adopted this version of the document.
    #[code("document.unknown_version")]
    #[error("there is no document '{kind}' of version {version}")]
    UnknownVersion {
        /// The document's kind.
        kind: String,
        /// The requested version.
        version: u32,
    },
    /// The document was adopted by a different set of parties, or by the whole group.
    #[code("document.other_owner")]
    #[error(
        "document '{kind}' belongs to {owner}, and this proposal is between {parties}: give it another name"
    )]
    Owner {
        /// The document's kind.
        kind: String,
        /// The parties that adopted the document, as formatted by [`whose`].
        owner: String,
        /// The parties to this proposal, as formatted by [`whose`].
        parties: String,
    },
}

/// The reason that a proposal between some member groups (its parties) is rejected.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum PartyError {
    /// The proposal has only one party, or too many.
    #[code("party.wrong_count")]
    #[error("a proposal is between 2 and {limit} parties, not {found}")]
    Count {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// A seat is listed twice.
    #[code("party.listed_twice")]
    #[error("seat {seat} appears twice among the parties")]
    Twice {
        /// The seat's number.
        seat: SeatId,
    },
    /// A party is not a linked member group with a vote.
    #[code("party.not_eligible")]
    #[error("seat {seat} can't be a party: only the seat of a linked group with a vote is")]
    NoParty {
        /// The seat's number.
        seat: SeatId,
    },
    /// The proposal has an action other than adopting a document, which the whole group must decide.
    #[code("party.only_documents")]
    #[error(
        "a proposal between parties does nothing but adopt documents of theirs: what belongs to all is decided by all"
    )]
    Acts,
    /// A `rescind` doesn't name the same parties as its target.
    #[code("party.only_parties_rescind")]
    #[error("proposal {proposal} was decided between {parties}: only they can take it back")]
    Rescind {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The parties that decided the target, as formatted by [`whose`].
        parties: String,
    },
}

/// The reason that a subgroup can't be created.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum SubgroupError {
    /// The subgroup would have no core seat, so it could decide nothing.
    #[code("subgroup.no_core_seat")]
    #[error("subgroup '{name}' would have no core seat")]
    NoSeat {
        /// The subgroup's name.
        name: String,
    },
}

/// The reason that a group can't be wound up.
#[derive(Error, Coded, Debug, PartialEq, Eq)]
pub enum WindingError {
    /// The group is still active, so its members control its money.
    #[code("wind_up.group_active")]
    #[error("the group goes on: {seats} seats vote, and {ending}")]
    Alive {
        /// The number of voting seats.
        seats: u32,
        /// The group's end date, if it has one.
        ending: Ending,
    },
    /// The group has never been able to decide, but still has time to be founded, sealed or joined.
    #[code("wind_up.group_still_starting")]
    #[error(
        "the group goes on: {seats} seats vote, and nobody has been able to decide in it so far: it can be wound up from {until} (unix seconds) on"
    )]
    Waits {
        /// The number of seats that would vote.
        seats: u32,
        /// The time from which the group can be wound up, in Unix seconds.
        until: u64,
    },
    /// A proposal can still be executed, and the group's decisions take priority over its heir.
    #[code("wind_up.proposal_pending")]
    #[error(
        "proposal {proposal} may still be carried out: execute it first, or wait until it has ended"
    )]
    Undone {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The message lists too many denominations.
    #[code("wind_up.too_many_denoms")]
    #[error("a winding-up names at most {limit} denominations, not {found}")]
    TooMany {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// The common fund is empty in the requested denominations.
    #[code("wind_up.nothing_left")]
    #[error("nothing is left for the heir")]
    NothingLeft,
}

/// Formats a proposal's parties as `seats 1, 2`, or as `all` if the whole group decides.
pub fn whose(parties: &[SeatId]) -> String {
    match parties {
        [] => "all".into(),
        seats => {
            let seats: Vec<String> = seats.iter().map(ToString::to_string).collect();
            ["seats ", &seats.join(", ")].concat()
        }
    }
}
