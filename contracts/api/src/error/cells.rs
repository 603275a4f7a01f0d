//! Errors about documents, agreements between parties, subgroups and winding up.

use folkmoot_rules::{ProposalId, SeatId};
use thiserror::Error;

/// The reason that a document is rejected or can't be found.
#[derive(Error, Debug, PartialEq, Eq)]
pub enum DocumentError {
    /// A field is empty or too long.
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
    #[error("a document's sha-256 has 32 bytes, not {bytes}")]
    Hash {
        /// The submitted length, in bytes.
        bytes: usize,
    },
    /// A cell state has too many answers.
    #[error("a cell state answers at most {limit} requirements, not {found}")]
    TooManyAnswers {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// A document other than a cell state has answers.
    #[error("only a cell state answers requirements, document '{kind}' does not")]
    AnswersNothing {
        /// The document's kind.
        kind: String,
    },
    /// The group hasn't adopted this document, or this version of it.
    #[error("there is no document '{kind}'{}", numbered(.version))]
    Unknown {
        /// The document's kind.
        kind: String,
        /// The requested version, or `None` for the latest.
        version: Option<u32>,
    },
    /// The document was adopted by a different set of parties, or by the whole group.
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
#[derive(Error, Debug, PartialEq, Eq)]
pub enum PartyError {
    /// The proposal has only one party, or too many.
    #[error("a proposal is between 2 and {limit} parties, not {found}")]
    Count {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// A seat is listed twice.
    #[error("seat {seat} appears twice among the parties")]
    Twice {
        /// The seat's number.
        seat: SeatId,
    },
    /// A party is not a linked member group with a vote.
    #[error("seat {seat} can't be a party: only the seat of a linked group with a vote is")]
    NoParty {
        /// The seat's number.
        seat: SeatId,
    },
    /// The proposal has an action other than adopting a document, which the whole group must decide.
    #[error(
        "a proposal between parties does nothing but adopt documents of theirs: what belongs to all is decided by all"
    )]
    Acts,
    /// A `rescind` doesn't name the same parties as its target.
    #[error("proposal {proposal} was decided between {parties}: only they can take it back")]
    Rescind {
        /// The proposal's number in this group.
        proposal: ProposalId,
        /// The parties that decided the target, as formatted by [`whose`].
        parties: String,
    },
}

/// The reason that a subgroup can't be created.
#[derive(Error, Debug, PartialEq, Eq)]
pub enum SubgroupError {
    /// The subgroup would have no core seat, so it could decide nothing.
    #[error("subgroup '{name}' would have no core seat")]
    NoSeat {
        /// The subgroup's name.
        name: String,
    },
}

/// The reason that a group can't be wound up.
#[derive(Error, Debug, PartialEq, Eq)]
pub enum WindingError {
    /// The group is still active, so its members control its money.
    #[error("the group goes on: {seats} seats vote, and {}", ends(.sunset))]
    Alive {
        /// The number of voting seats.
        seats: u32,
        /// The group's end date in Unix seconds, if it has one.
        sunset: Option<u64>,
    },
    /// The group has never been able to decide, but still has time to be founded, sealed or joined.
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
    #[error(
        "proposal {proposal} may still be carried out: execute it first, or wait until it has ended"
    )]
    Undone {
        /// The proposal's number in this group.
        proposal: ProposalId,
    },
    /// The message lists too many denominations.
    #[error("a winding-up names at most {limit} denominations, not {found}")]
    TooMany {
        /// The maximum number allowed.
        limit: usize,
        /// The number submitted.
        found: usize,
    },
    /// The common fund is empty in the requested denominations.
    #[error("nothing is left for the heir")]
    NothingLeft,
}

fn numbered(version: &Option<u32>) -> String {
    match version {
        Some(version) => [" of version ", &version.to_string()].concat(),
        None => String::new(),
    }
}

fn ends(sunset: &Option<u64>) -> String {
    match sunset {
        Some(sunset) => ["its sunset is at ", &sunset.to_string(), " (unix seconds)"].concat(),
        None => "it has no sunset".into(),
    }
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
