//! The events that the contract emits. Their names are stable, because relayers and the web app rely on them.
//!
//! Everything that needs someone's attention is reported as `attention_needed`, whose `what` attribute gives the cause.

mod books;
mod bylaws;
mod founding;
mod funding;
mod houses;
mod invitations;
mod meetings;
mod recovery;
mod roles;
mod special_rules;
mod treasury;
mod ventures;

use cosmwasm_std::{Coin, Event as ChainEvent};
use folkmoot_rules::{Outcome, UpstreamBallot};

use crate::msg::{Claimant, Hindrance, Initiator, ProposalId, Resolution, SeatId, Verdict};

pub use books::BooksEvent;
pub use bylaws::BylawsEvent;
pub use founding::FoundingEvent;
pub use funding::FundingEvent;
pub use houses::HouseEvent;
pub use invitations::InvitationEvent;
pub use meetings::MeetingEvent;
pub use recovery::RecoveryEvent;
pub use roles::RoleEvent;
pub use special_rules::SpecialRuleEvent;
pub use treasury::TreasuryEvent;
pub use ventures::VentureEvent;

/// A table of event names, each with the names of its attributes.
pub type Names = &'static [(&'static str, &'static [&'static str])];

/// Marks the enums whose events appear in [`all`]. Only these can be converted to chain events.
pub trait Listed {}

macro_rules! listed {
    ($($events:ident),*) => {
        $(impl Listed for $events<'_> {})*

        /// Returns every event that a group can emit, with its attributes in order.
        #[must_use]
        pub fn all() -> Vec<(&'static str, &'static [&'static str])> {
            [$($events::EVENTS),*].concat()
        }
    };
}

listed!(
    Event,
    HouseEvent,
    RoleEvent,
    TreasuryEvent,
    RecoveryEvent,
    InvitationEvent,
    BooksEvent,
    BylawsEvent,
    VentureEvent,
    FundingEvent,
    FoundingEvent,
    MeetingEvent,
    SpecialRuleEvent
);

/// A value that can be formatted as an event attribute.
trait Attribute {
    fn text(&self) -> String;
}

impl<T: Attribute + ?Sized> Attribute for &T {
    fn text(&self) -> String {
        (**self).text()
    }
}

impl<T: Attribute> Attribute for Option<T> {
    fn text(&self) -> String {
        self.as_ref().map(Attribute::text).unwrap_or_default()
    }
}

impl Attribute for [Coin] {
    fn text(&self) -> String {
        coin_list(self)
    }
}

impl Attribute for UpstreamBallot {
    fn text(&self) -> String {
        ballot_word(self).to_owned()
    }
}

/// Implements `Attribute` using `Display`.
macro_rules! shown {
    ($($shown:ty),*) => {
        $(impl Attribute for $shown {
            fn text(&self) -> String {
                self.to_string()
            }
        })*
    };
}

shown!(
    bool, u32, u64, usize, str, Coin, Claimant, ProposalId, SeatId
);

/// Implements `Attribute` using `as_str`.
macro_rules! named {
    ($($named:ty),*) => {
        $(impl Attribute for $named {
            fn text(&self) -> String {
                self.as_str().to_owned()
            }
        })*
    };
}

named!(
    Attention, Hindrance, Initiator, Outcome, Resolution, Verdict
);

/// Builds the chain event at index `place` in `names`, with these attribute values.
fn written(names: Names, place: usize, values: &[&dyn Attribute]) -> ChainEvent {
    let Some((name, attributes)) = names.get(place) else {
        return ChainEvent::new("");
    };
    let attributes = attributes.iter().zip(values);
    ChainEvent::new(*name).add_attributes(attributes.map(|(name, value)| (*name, value.text())))
}

/// An event about the group, its seats or its proposals. Each field becomes an attribute of the same name.
#[expect(
    missing_docs,
    reason = "the fields have the same names and meanings as in the messages"
)]
#[derive(folkmoot_wire::Event, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Event<'a> {
    /// The group was marked as founded.
    GroupFounded { name: &'a str, seats: u32 },
    /// A seat was admitted, by the founder or by a decision.
    SeatAdmitted { seat: SeatId, name: &'a str },
    /// A seat's name, holder, standing, wallets or weight changed.
    SeatChanged { seat: SeatId, weight: u64 },
    /// A decision gave a seat to a new holder. The previous holder's property moved to the ended seat `former`.
    HolderParted { seat: SeatId, former: SeatId },
    /// A member left or was removed.
    SeatLeft { seat: SeatId, removed: bool },
    /// A representative was appointed.
    RepresentativeAppointed { seat: SeatId },
    /// A representative was released.
    RepresentativeReleased { seat: SeatId },
    /// A new version of the charter was adopted.
    CharterAmended { version: u32 },
    /// A link became active, because both groups have decided on it.
    GroupsLinked { group: &'a str },
    /// A link with another group ended.
    LinkEnded { group: &'a str },
    /// A proposal was opened.
    ProposalOpened {
        proposal: ProposalId,
        /// Empty if an outsider opened the proposal by paying a deposit.
        seat: Option<SeatId>,
        deadline: u64,
        content_hash: &'a str,
    },
    /// An action of a new or amended proposal would fail if it were executed now.
    OpeningWarned {
        proposal: ProposalId,
        action: u32,
        warning: Hindrance,
        reason: &'a str,
    },
    /// This group opened its vote (a mirror) on another group's proposal.
    MirrorOpened {
        mirror: ProposalId,
        group: &'a str,
        proposal: ProposalId,
        deadline: u64,
    },
    /// A member group was asked for its vote.
    SeatAsked { proposal: ProposalId, seat: SeatId },
    /// A ballot was cast.
    BallotCast {
        proposal: ProposalId,
        seat: SeatId,
        choice: &'a str,
        revision: u32,
    },
    /// A delegate's ballot also counted for `count` other seats.
    BallotsCarried {
        proposal: ProposalId,
        delegate: SeatId,
        count: usize,
    },
    /// A seat set, replaced or ended its delegation.
    DelegationChanged {
        seat: SeatId,
        to: Option<SeatId>,
        until: u64,
    },
    /// A ballot in a batch was rejected.
    BallotRefused {
        proposal: ProposalId,
        index: usize,
        reason: &'a str,
    },
    /// A signed order was executed.
    OrderCarried { seat: SeatId, number: u64 },
    /// An order in a batch was rejected. It can be submitted again until it expires, unless it was cancelled.
    OrderRefused {
        index: u32,
        seat: SeatId,
        number: u64,
        reason: &'a str,
    },
    /// A seat that left was counted as not cast.
    AbsentCounted { proposal: ProposalId, seat: SeatId },
    /// A member group's vote was counted.
    SignalCounted {
        proposal: ProposalId,
        seat: SeatId,
        ballot: &'a UpstreamBallot,
        by_group_account: bool,
    },
    /// A transaction fixed the proposal's outcome.
    ProposalDecided {
        proposal: ProposalId,
        outcome: Outcome,
        by_group_account: bool,
    },
    /// The resolving period began early, because everyone has voted and blocks remain.
    ResolvingBegan { proposal: ProposalId, until: u64 },
    /// A seat blocked or objected to a proposal.
    ObjectionRaised {
        proposal: ProposalId,
        version: u32,
        seat: SeatId,
    },
    /// A seat withdrew or integrated its objection.
    ObjectionEnded {
        proposal: ProposalId,
        version: u32,
        seat: SeatId,
        resolution: Resolution,
    },
    /// A new version replaced a blocked one.
    ProposalAmended {
        proposal: ProposalId,
        version: u32,
        deadline: u64,
        content_hash: &'a str,
    },
    /// A mirror was replaced by the mirror of a new version or of the fallback vote.
    MirrorSuperseded { mirror: ProposalId },
    /// The proposer withdrew a proposal.
    ProposalWithdrawn { proposal: ProposalId },
    /// A decision cancelled a passed proposal.
    ProposalRescinded { proposal: ProposalId },
    /// This group cast a mirror's result as its vote in the other group.
    RolledUp {
        mirror: ProposalId,
        group: &'a str,
        proposal: ProposalId,
        ballot: &'a UpstreamBallot,
        verdict: Verdict,
        by_group_account: bool,
    },
    /// All of a proposal's actions were executed, unless the same transaction reports `execution_failed` with
    /// `attention_needed`. In that case none took effect, not even a payment that has its own event.
    ProposalExecuted {
        proposal: ProposalId,
        by_group_account: bool,
    },
    /// Coins were given to the common fund.
    ContributionReceived { from: &'a str, coins: &'a [Coin] },
    /// A decision paid coins, unless the same transaction reports that its execution failed.
    CoinsPaid { to: &'a str, coins: &'a [Coin] },
    /// A document was adopted.
    DocumentAdopted {
        kind: &'a str,
        version: u32,
        sha256: &'a str,
        proposal: ProposalId,
    },
    /// A subgroup was founded.
    SubgroupFounded {
        group: &'a str,
        name: &'a str,
        proposal: ProposalId,
    },
    /// A seat invited a wallet.
    WalletOffered { seat: SeatId, wallet: &'a str },
    /// A wallet joined a seat, by its own transaction or signature.
    WalletAdded { seat: SeatId, wallet: &'a str },
    /// A wallet was removed from a seat, or its invitation was withdrawn.
    WalletDropped { seat: SeatId, wallet: &'a str },
    /// The pending removal of a wallet was cancelled.
    WalletKept { seat: SeatId, wallet: &'a str },
    /// Something failed, or a change is pending that a member may want to stop.
    AttentionNeeded {
        what: Attention,
        subject: About,
        reason: &'a str,
    },
    /// An order can no longer be executed, because its seat cancelled it or it was a rejected payment.
    OrderCancelled { seat: SeatId, number: u64 },
}

/// The subject of an `attention_needed` event. The attribute holds the proposal's or seat's number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// A proposal in this group.
    Proposal(ProposalId),
    /// A seat in this group.
    Seat(SeatId),
    /// Another contract. The attribute is empty, and the event's `reason` names the contract.
    Neighbour,
}

impl Attribute for About {
    fn text(&self) -> String {
        match self {
            Self::Proposal(id) => id.to_string(),
            Self::Seat(id) => id.to_string(),
            Self::Neighbour => String::new(),
        }
    }
}

/// The cause of an `attention_needed` event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attention {
    /// A proposal's execution failed, and can be retried.
    ExecutionFailed,
    /// A member group couldn't be asked for its vote. This can be retried during the first half of the relay buffer.
    AskFailed,
    /// This group's vote wasn't counted, because it was late, superseded or moot.
    VoteLost,
    /// A wallet will be removed from its seat unless one of the seat's wallets cancels the removal.
    WalletDropping,
    /// A seat's payout address will change unless one of its wallets cancels the change.
    PayOutChanging,
    /// Another group couldn't be notified that a link has ended.
    FarewellFailed,
    /// An increase in a member group's weight is pending.
    WeightRising,
    /// An oversight group didn't answer a notice, which can be sent again.
    NoticeUnanswered,
    /// An oversight group rejected a notice, which can be sent again.
    NoticeRefused,
    /// An action was skipped because its seat had ended. The proposal's other actions were executed.
    SeatGone,
    /// A wallet can join a seat unless one of the seat's wallets withdraws the offer.
    WalletOffered,
    /// A seat's guardians or recovery code will change unless one of its wallets cancels the change.
    RecoveryPlanChanging,
    /// A seat will get a new wallet unless one of its wallets contests the recovery.
    SeatRecovering,
}

impl Attention {
    /// Returns the name used in events.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ExecutionFailed => "execution_failed",
            Self::AskFailed => "ask_failed",
            Self::VoteLost => "vote_lost",
            Self::WalletDropping => "wallet_dropping",
            Self::PayOutChanging => "pay_out_changing",
            Self::FarewellFailed => "farewell_failed",
            Self::WeightRising => "weight_rising",
            Self::NoticeUnanswered => "notice_unanswered",
            Self::NoticeRefused => "notice_refused",
            Self::SeatGone => "seat_gone",
            Self::WalletOffered => "wallet_offered",
            Self::RecoveryPlanChanging => "recovery_plan_changing",
            Self::SeatRecovering => "seat_recovering",
        }
    }
}

impl Verdict {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Counted => "counted",
            Self::Late => "late",
            Self::Superseded => "superseded",
            Self::Moot => "moot",
        }
    }
}

/// Returns the name of a group's signal, or `split` for a split vote.
fn ballot_word(ballot: &UpstreamBallot) -> &'static str {
    match ballot {
        UpstreamBallot::Signal(signal) => signal.as_str(),
        UpstreamBallot::Split(_) | UpstreamBallot::SplitAs { .. } => "split",
    }
}

/// Formats coins as a comma-separated list, such as `5uatom,400ustake`.
pub fn coin_list(coins: &[Coin]) -> String {
    coins
        .iter()
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join(",")
}
