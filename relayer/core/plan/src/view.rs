//! The snapshot of chain state that the planner reads.

use folkmoot_rules::{
    Choice, Counted, Electorate, Facts, ProposalId, Rounds, SeatId, Translation, Voter, reached,
};
use serde::{Deserialize, Serialize};

/// All the groups that the relayer follows, and the accounts it has to pay for their jobs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// The chain id, which is part of every job's key.
    pub chain: String,
    /// Whether the relayer has a shared account for groups whose own key it doesn't hold.
    pub carrier: bool,
    /// The followed groups.
    pub groups: Vec<Group>,
}

/// The state of a followed group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    /// The group's contract address.
    pub address: String,
    /// The group's settings and seats were read at this height or later.
    pub height: u64,
    /// Whether the relayer can sign with the group's own account.
    #[serde(skip)]
    pub own_account: bool,
    /// The accounts that the group's rules name as its own.
    pub accounts: Vec<String>,
    /// Whether the group's rules name only other accounts than the relayer's, whose owner gets the first chance to sign
    /// the group's votes.
    #[serde(skip)]
    pub yields_roll_ups: bool,
    /// The number of core seats.
    pub core_seats: u64,
    /// Whether group seats are weighted by their number of members.
    pub by_members: bool,
    /// The maximum weight of a seat, if there is one.
    pub cap: Option<u64>,
    /// The voting seats that linked member groups hold.
    pub seats: Vec<GroupSeat>,
    /// The unfinished proposals, and any others that have pending ballots.
    pub proposals: Vec<Proposal>,
    /// Ballots that were submitted but not yet relayed, in order of arrival.
    #[serde(skip)]
    pub ballots: Vec<WaitingBallot>,
    /// When a joint venture must return its partners' money, in Unix seconds. 0 means at once.
    #[serde(skip)]
    pub venture_ends_at: Option<u64>,
    /// When the books need their next step, in Unix seconds.
    pub books_due_at: Option<u64>,
    /// When the group next owes coins that can be paid, in Unix seconds. 0 means at once.
    pub claims_due_at: Option<u64>,
}

/// A seat that a linked member group holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupSeat {
    /// The seat's number in the joint group.
    pub seat: SeatId,
    /// The member group's address.
    pub group: String,
    /// The seat's current voting weight.
    pub weight: u64,
    /// An announced increase in the member group's size, if any.
    pub announced: Option<Announced>,
}

/// An announced increase in a member group's size, which takes effect after a delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Announced {
    /// The new number of members.
    pub members: u64,
    /// The earliest time at which a refresh applies the increase, in Unix seconds.
    pub from: u64,
}

/// The state of a proposal, as far as jobs depend on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    /// The proposal's number in its group.
    pub proposal: ProposalId,
    /// The proposal was read at this height or later.
    pub height: u64,
    /// The chain time at which the tallies were read, in Unix seconds.
    pub as_of: u64,
    /// The voting rules and the tallies so far. They include the group seats that had missed [`Proposal::ask_until`] by
    /// [`Proposal::as_of`].
    pub rounds: Rounds,
    /// The stored facts that, with the rounds, determine the status.
    pub facts: Facts,
    /// The joint proposal, if this proposal is a mirror.
    pub mirror: Option<Mirror>,
    /// The proposer's seat, if a member of this group opened the proposal.
    pub proposer: Option<SeatId>,
    /// Under a consent rule, the seats that the proposal removes or changes.
    pub concerned: Vec<SeatId>,
    /// Whether the proposal may advance before its deadline.
    pub early_finish: bool,
    /// For a mirror, how its outcome becomes the group's vote.
    pub translation: Option<Translation>,
    /// The part of the electorate that consists of group seats.
    pub group_electorate: Electorate,
    /// The group seats that have been asked.
    pub asked: Electorate,
    /// The deadline for asking group seats, in Unix seconds.
    pub ask_until: u64,
    /// The group seats that haven't been asked yet, including those for which the last attempt failed.
    pub to_ask: Vec<SeatId>,
    /// The seats that left without voting and haven't been counted as absent.
    pub absent: Vec<SeatId>,
    /// Whether this is a veto that the oversight group has neither delivered nor reported as failed.
    pub holds: bool,
}

impl Proposal {
    /// Returns whether somebody without a vote opened the proposal, by paying a deposit.
    #[must_use]
    pub const fn is_from_outsider(&self) -> bool {
        self.proposer.is_none() && self.mirror.is_none()
    }

    /// Returns a seat's relationship to the proposal, which consent rules depend on.
    #[must_use]
    pub fn voter(&self, seat: SeatId) -> Voter {
        Voter {
            is_proposer: self.proposer == Some(seat),
            is_concerned: self.concerned.contains(&seat),
        }
    }

    /// Whether at least half of a mirror's relay buffer has passed by chain time `now`. From then on, a vote without the
    /// group's signature is better than a vote that may be lost.
    #[must_use]
    pub fn is_past_half_the_buffer(&self, now: u64) -> bool {
        let ends = reached(&self.rounds, now).ends;
        let mirror = self.mirror.as_ref();
        mirror.is_some_and(|mirror| now >= ends.midpoint(mirror.deadline))
    }
}

/// A mirror's link to its joint proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mirror {
    /// The joint group's address.
    pub group: String,
    /// The proposal's number in the joint group.
    pub proposal: ProposalId,
    /// The joint proposal's voting deadline, in Unix seconds.
    pub deadline: u64,
    /// Whether this group's vote has been cast in the joint group.
    pub rolled_up: bool,
}

/// A signed ballot that hasn't been relayed yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingBallot {
    /// The id of the ballot's receipt.
    pub receipt: String,
    /// The proposal that the ballot is for.
    pub proposal: ProposalId,
    /// The ballot's effect on the tally.
    pub ballot: Ballot,
    /// When the ballot expires, in Unix seconds.
    pub expires: u64,
    /// Why the ballot isn't relayed at once, if it isn't.
    pub hold: Option<Hold>,
}

/// A delay that saves fees, or waits for them. Each ends at a time in Unix seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hold {
    /// The budget is running low, so the ballot waits for others to share its transaction.
    ForBatch(u64),
    /// The ballot was accepted against the next day's budget.
    ForBudget(u64),
}

impl Hold {
    /// Whether the delay lasts beyond this time.
    #[must_use]
    pub const fn lasts_beyond(self, time: u64) -> bool {
        let (Self::ForBatch(until) | Self::ForBudget(until)) = self;
        time < until
    }
}

/// The parts of a ballot that affect the tally.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The voting seat.
    pub seat: SeatId,
    /// The seat's weight in this proposal.
    pub weight: u64,
    /// How the seat votes.
    pub choice: Choice,
    /// The seat's current vote on chain, which this ballot replaces.
    pub before: Option<Counted>,
    /// The seats for which this seat votes as a delegate, if they were queried.
    pub carries: Vec<DelegatedSeat>,
}

/// A seat whose vote a delegate casts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DelegatedSeat {
    /// The delegating seat.
    pub seat: SeatId,
    /// The seat's weight in this proposal.
    pub weight: u64,
    /// The seat's current vote on chain, if any.
    pub before: Option<Counted>,
}
