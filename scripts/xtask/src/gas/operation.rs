//! The measured operations, and their names in tables and in `schema/gas.json`.

use std::fmt;

use crate::key::SignatureFormat;

/// The sizes of text that are measured, in kB.
pub const TEXTS: [usize; 3] = [0, 10, 25];

/// A measured operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Operation {
    /// A bank send, which shows the base cost of any transaction.
    BankSend,
    /// Storing the code.
    Store,
    /// Creating a group with this many members.
    Instantiate(usize),
    /// Opening a proposal.
    Propose(Size),
    /// Opening a proposal whose text is only in the transaction.
    ProposeCarried(Size),
    /// A vote by transaction.
    Vote(VotePosition, Size),
    /// Executing a passed proposal that makes one payment.
    Execute(Size),
    /// A signed ballot in a batch of this many.
    Ballot(usize),
    /// A signed ballot in a batch of this many, in a group whose wallets all use one signature format.
    SignedBallot(SignatureFormat, usize),
    /// A signed order in a batch of this many. It opens a proposal without text.
    Order(SignatureFormat, usize),
    /// A step of a joint decision.
    Joint(Step),
    /// A whole joint decision.
    Decision(Batching),
    /// An action by a member or an oversight group, other than voting.
    MemberAction(MemberAction),
    /// An encrypted and signed ballot in a batch of this many.
    SecretBallot(Question, usize),
    /// The share with which the third of five tellers completes a count of ten ballots.
    LastShare(Question),
    /// Executing an election by single transferable vote, with the most voters, candidates and places allowed.
    LargestRankedCount,
}

/// What a secret ballot asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Question {
    YesNo,
    ThreeOfTen,
}

/// The size of a proposal and of its group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Size {
    pub members: usize,
    /// The length of the text, in kB.
    pub text: usize,
}

/// A vote's position among the votes on a proposal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VotePosition {
    First,
    /// The second vote, unless it decides the outcome.
    Second,
    /// The vote that makes the outcome certain.
    Deciding,
    /// The vote after the deciding one.
    Afterwards,
    Last,
}

/// A step of a joint decision, in its own transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    /// A representative opens the joint proposal.
    Propose,
    /// The proposal is fanned out to three groups.
    FanOut,
    /// The first vote on a mirror.
    FirstVote,
    /// The deciding vote on a mirror.
    DecidingVote,
    /// A group's vote is rolled up.
    RollUp,
    /// The joint group pays.
    Execute,
}

/// How a joint decision is split into transactions. Two members vote in each of three groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Batching {
    /// Every step has its own transaction.
    StepByStep,
    /// One transaction proposes and fans out, each member votes by transaction, and one transaction rolls up and
    /// executes.
    Votes,
    /// Like `Votes`, but the last transaction also submits the members' signed ballots.
    Ballots,
}

/// An action by a member or an oversight group, other than voting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemberAction {
    /// A member delegates their vote.
    Delegate,
    /// A vote that also counts for one delegating seat.
    CarryingVote,
    /// A member deposits a stake.
    Stake,
    /// Executing a decision that opens a cycle.
    OpenCycle,
    /// A member with a stake in a cycle leaves.
    Exit,
    /// The former member's claim is paid.
    Claim,
    /// A decision is referred to an oversight group, which opens a mirror to ratify it.
    Refer,
    /// A decision is referred to an oversight group, which only receives a notice.
    Notice,
    /// A member of the oversight group raises a concern.
    Concern,
    /// Executing the oversight group's veto.
    Veto,
}

impl Batching {
    /// The number of transactions in the whole decision.
    pub const fn transactions(self) -> usize {
        match self {
            Self::StepByStep => 12,
            Self::Votes => 8,
            Self::Ballots => 2,
        }
    }
}

impl fmt::Display for Size {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { members, text } = self;
        write!(f, "{members} members, {text} kB")
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::BankSend => f.write_str("bank send"),
            Self::Store => f.write_str("store the code"),
            Self::Instantiate(members) => write!(f, "instantiate, {members} members"),
            Self::Propose(size) => write!(f, "propose, {size}"),
            Self::ProposeCarried(size) => write!(f, "propose, {size} carried"),
            Self::Vote(turn, size) => write!(f, "{turn} vote, {size}"),
            Self::Execute(size) => write!(f, "execute, {size}"),
            Self::Ballot(1) => f.write_str("ballot in a batch of its own"),
            Self::Ballot(count) => write!(f, "ballot in a batch of {count}"),
            Self::SignedBallot(form, count) => {
                write!(f, "ballot in a batch of {count}, {}", form.as_str())
            }
            Self::Order(form, 1) => {
                write!(f, "order to propose, on its own, {}", form.as_str())
            }
            Self::Order(form, count) => {
                write!(
                    f,
                    "order to propose, in a batch of {count}, {}",
                    form.as_str()
                )
            }
            Self::Joint(step) => write!(f, "joint decision, {step}"),
            Self::Decision(batching) => {
                let count = batching.transactions();
                write!(f, "joint decision, whole, {batching}, {count} transactions")
            }
            Self::SecretBallot(question, count) => {
                write!(f, "secret ballot in a batch of {count}, {question}")
            }
            Self::LastShare(question) => write!(f, "last teller's share, {question}"),
            Self::LargestRankedCount => f.write_str("execute, the largest STV election"),
            Self::MemberAction(right) => write!(f, "{right}"),
        }
    }
}

impl fmt::Display for VotePosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::First => "first",
            Self::Second => "second",
            Self::Deciding => "deciding",
            Self::Afterwards => "later",
            Self::Last => "last",
        })
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Propose => "propose upstream",
            Self::FanOut => "fan-out to three groups",
            Self::FirstVote => "first vote on a mirror",
            Self::DecidingVote => "deciding vote on a mirror",
            Self::RollUp => "roll-up",
            Self::Execute => "execute",
        })
    }
}

impl fmt::Display for MemberAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Delegate => "delegate",
            Self::CarryingVote => "vote that carries another seat",
            Self::Stake => "stake",
            Self::OpenCycle => "execute, opening a cycle",
            Self::Exit => "exit with a stake in a cycle",
            Self::Claim => "pay a claim",
            Self::Refer => "refer to be ratified",
            Self::Notice => "refer with a notice",
            Self::Concern => "concern",
            Self::Veto => "execute, vetoing",
        })
    }
}

impl fmt::Display for Batching {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::StepByStep => "step by step",
            Self::Votes => "votes by transaction",
            Self::Ballots => "batched ballots",
        })
    }
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::YesNo => "yes/no/abstain",
            Self::ThreeOfTen => "up to 3 of 10",
        })
    }
}
