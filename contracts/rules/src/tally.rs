//! Counts a proposal's ballots, both by weight and by seats.

use folkmoot_wire::{Coded, Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::decimal;
use crate::shares::{Shares, SharesError, UpstreamBallot, split};
use crate::vocabulary::{BallotOptions, Choice, Electorate, Signal, units};

/// The totals for each choice in one unit, either weight or seats. Each total is an integer written as a string.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Measure {
    /// The total that voted Yes, or consented.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub yes: u128,
    /// The total that voted No. Blocks are counted separately.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub no: u128,
    /// The total that abstained. It counts towards the quorum.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub abstain: u128,
    /// The total known to cast no vote: members who left, and groups that reported `not_cast` or weren't asked in time.
    #[serde(with = "decimal")]
    #[schemars(with = "String")]
    pub not_cast: u128,
    /// The total that stood aside in a consent round. Omitted if 0.
    #[serde(default, with = "decimal", skip_serializing_if = "is_zero")]
    #[schemars(with = "String")]
    pub stand_aside: u128,
    /// The total that blocks in a consent round. Omitted if 0.
    #[serde(default, with = "decimal", skip_serializing_if = "is_zero")]
    #[schemars(with = "String")]
    pub block: u128,
}

const fn is_zero(part: &u128) -> bool {
    *part == 0
}

impl Measure {
    /// Returns Yes plus No, which is the base for a threshold on the votes cast.
    #[must_use]
    pub const fn cast(&self) -> u128 {
        self.yes.saturating_add(self.no)
    }

    /// Returns the total of all choices, which counts towards the quorum.
    #[must_use]
    pub const fn present(&self) -> u128 {
        self.cast()
            .saturating_add(self.abstain)
            .saturating_add(self.stand_aside)
            .saturating_add(self.block)
    }

    /// Returns No plus blocks.
    #[must_use]
    pub const fn against(&self) -> u128 {
        self.no.saturating_add(self.block)
    }

    /// Returns the total that the vote is no longer waiting for, including `not_cast`.
    #[must_use]
    pub const fn answered(&self) -> u128 {
        self.present().saturating_add(self.not_cast)
    }

    fn part(&mut self, part: Part) -> &mut u128 {
        match part {
            Part::Choice(Choice::Yes) => &mut self.yes,
            Part::Choice(Choice::No) => &mut self.no,
            Part::Choice(Choice::Abstain) => &mut self.abstain,
            Part::Choice(Choice::StandAside) => &mut self.stand_aside,
            Part::Choice(Choice::Block) => &mut self.block,
            Part::NotCast => &mut self.not_cast,
        }
    }

    fn add(&mut self, to: Part, amount: u128) -> Result<(), TallyError> {
        let part = self.part(to);
        *part = part.checked_add(amount).ok_or(TallyError::Overflow {
            part: to.as_str(),
            amount,
        })?;
        Ok(())
    }

    fn remove(&mut self, from: Part, amount: u128) -> Result<(), TallyError> {
        let part = self.part(from);
        *part = part.checked_sub(amount).ok_or(TallyError::NotCounted {
            part: from.as_str(),
            amount,
            counted: *part,
        })?;
        Ok(())
    }
}

/// Selects one of the totals in a `Measure`.
#[derive(Clone, Copy)]
enum Part {
    Choice(Choice),
    NotCast,
}

impl Part {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Choice(choice) => choice.as_str(),
            Self::NotCast => Signal::NotCast.as_str(),
        }
    }
}

impl From<Signal> for Part {
    fn from(signal: Signal) -> Self {
        match signal {
            Signal::Yes => Self::Choice(Choice::Yes),
            Signal::No => Self::Choice(Choice::No),
            Signal::Abstain => Self::Choice(Choice::Abstain),
            Signal::NotCast => Self::NotCast,
        }
    }
}

/// The facts about a voting seat that a consent rule needs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Voter {
    /// True if the seat opened the proposal.
    pub is_proposer: bool,
    /// True if the proposal removes or changes the seat.
    pub is_concerned: bool,
}

/// The parts of a ballot that affect the tally.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counted {
    /// Selects the total to which the ballot is added.
    pub choice: Choice,
    /// The seat's number of votes, before conversion to tally units.
    pub weight: u64,
    /// True if a delegate cast the ballot, in which case the seat can still replace it.
    pub carried: bool,
}

impl Counted {
    /// Builds an entry for a seat's own ballot.
    #[must_use]
    pub const fn own(choice: Choice, weight: u64) -> Self {
        Self {
            choice,
            weight,
            carried: false,
        }
    }

    /// Builds an entry for a ballot that a delegate cast for a seat.
    #[must_use]
    pub const fn carried(choice: Choice, weight: u64) -> Self {
        Self {
            choice,
            weight,
            carried: true,
        }
    }
}

/// A proposal's vote count, by weight and by seats.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Tally {
    /// The totals by weight, in millionths: a weight of 1 appears as 1000000.
    pub weight: Measure,
    /// The totals with each seat counted as 1.
    pub seats: Measure,
    /// True if the proposer's seat voted Yes. `lazy` consent needs a Yes from another seat. Omitted if false.
    #[serde(default, skip_serializing_if = "is_false")]
    pub proposer_yes: bool,
    /// The number of blocks from seats that the proposal removes or changes. These can't be overruled. Omitted if 0.
    #[serde(
        default,
        skip_serializing_if = "is_none_of_them",
        alias = "concerned_blocks"
    )]
    pub concerned_objections: u32,
    /// The part of the totals that delegates cast for other seats, which can still vote for themselves. Omitted if empty.
    #[serde(default, skip_serializing_if = "Carried::is_nothing")]
    pub carried: Carried,
}

/// The votes that delegates cast for other seats. Stand-asides and blocks are recorded as `abstain` here, because a rule only
/// needs to know whether any exist.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Carried {
    /// The totals by weight, in millionths: a weight of 1 appears as 1000000.
    pub weight: Measure,
    /// The totals with each seat counted as 1.
    pub seats: Measure,
}

impl Carried {
    /// Returns true if there are no delegated ballots.
    #[must_use]
    pub const fn is_nothing(&self) -> bool {
        self.seats.present() == 0
    }

    const fn part(choice: Choice) -> Part {
        Part::Choice(match choice {
            Choice::Yes | Choice::No => choice,
            Choice::Abstain | Choice::StandAside | Choice::Block => Choice::Abstain,
        })
    }
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde hands in a reference"
)]
const fn is_false(fact: &bool) -> bool {
    !*fact
}

#[expect(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde hands in a reference"
)]
const fn is_none_of_them(count: &u32) -> bool {
    *count == 0
}

/// The reason that a ballot can't be counted.
#[derive(Clone, Debug, PartialEq, Eq, Error, Coded)]
pub enum TallyError {
    /// A total would overflow, which no valid electorate can cause.
    #[code("tally.overflow")]
    #[error("the tally of {part} has no room for {amount} more")]
    Overflow {
        /// The name of the total, such as `yes`.
        part: &'static str,
        /// The amount being added.
        amount: u128,
    },
    /// The ballot being removed was never counted.
    #[code("tally.not_counted")]
    #[error("{amount} can't be taken from the {counted} counted as {part}")]
    NotCounted {
        /// The name of the total, such as `yes`.
        part: &'static str,
        /// The amount being removed.
        amount: u128,
        /// The current value of the total.
        counted: u128,
    },
    /// A split ballot has invalid shares.
    #[error(transparent)]
    Shares(#[from] SharesError),
}

impl Tally {
    /// Counts a seat's ballot, replacing its ballot `before` if it had one. The tally is unchanged on error.
    pub fn cast(
        &mut self,
        voter: Voter,
        before: Option<Counted>,
        now: Counted,
    ) -> Result<(), TallyError> {
        let mut next = *self;
        if let Some(before) = before {
            next.take_back(before)?;
            next.forget(voter, before.choice);
        }
        next.add_ballot(now.choice, now.weight)?;
        if now.carried {
            let part = Carried::part(now.choice);
            next.carried.weight.add(part, units(now.weight))?;
            next.carried.seats.add(part, 1)?;
        }
        next.note(voter, now.choice);
        *self = next;
        Ok(())
    }

    /// Counts a seat's first ballot, without the [`Voter`] facts for consent rules. The tally is unchanged on error.
    pub fn add_ballot(&mut self, choice: Choice, weight: u64) -> Result<(), TallyError> {
        self.add(Part::Choice(choice), weight)
    }

    fn take_back(&mut self, before: Counted) -> Result<(), TallyError> {
        let weight = units(before.weight);
        self.weight.remove(Part::Choice(before.choice), weight)?;
        self.seats.remove(Part::Choice(before.choice), 1)?;
        if before.carried {
            let part = Carried::part(before.choice);
            self.carried.weight.remove(part, weight)?;
            self.carried.seats.remove(part, 1)?;
        }
        Ok(())
    }

    /// Records the proposer's Yes or an affected seat's block, which consent rules treat specially.
    fn note(&mut self, voter: Voter, choice: Choice) {
        if voter.is_proposer && choice == Choice::Yes {
            self.proposer_yes = true;
        }
        if voter.is_concerned && choice == Choice::Block {
            self.concerned_objections = self.concerned_objections.saturating_add(1);
        }
    }

    /// Reverses `note`.
    fn forget(&mut self, voter: Voter, choice: Choice) {
        if voter.is_proposer && choice == Choice::Yes {
            self.proposer_yes = false;
        }
        if voter.is_concerned && choice == Choice::Block {
            self.concerned_objections = self.concerned_objections.saturating_sub(1);
        }
    }

    /// Counts a member group's vote under a rule with these choices. The tally is unchanged on error.
    ///
    /// A consent rule never splits a vote. The group's decision counts, or is not cast if the rule lacks that choice.
    pub fn add_upstream_on(
        &mut self,
        ballot_options: BallotOptions,
        voter: Voter,
        ballot: &UpstreamBallot,
        weight: u64,
    ) -> Result<(), TallyError> {
        let choice = ballot.choice_on(ballot_options);
        if ballot_options == BallotOptions::Vote {
            self.add_upstream(ballot, weight)?;
        } else {
            // The shares aren't counted here, but they come from another contract and are stored, so validate them.
            ballot.shares().map(Shares::check).transpose()?;
            self.add(choice.map_or(Part::NotCast, Part::Choice), weight)?;
        }
        if let Some(choice) = choice {
            self.note(voter, choice);
        }
        Ok(())
    }

    /// Counts a member group's vote under a threshold rule. The tally is unchanged on error.
    ///
    /// A split ballot divides the seat's weight. By seats, it counts once, as the larger of Yes and No.
    pub fn add_upstream(&mut self, ballot: &UpstreamBallot, weight: u64) -> Result<(), TallyError> {
        let Some(shares) = ballot.shares() else {
            return self.add(ballot.signal().into(), weight);
        };
        let parts = split(shares, weight)?;
        let mut next = *self;
        next.weight.add(Signal::Yes.into(), parts.yes)?;
        next.weight.add(Signal::No.into(), parts.no)?;
        next.weight.add(Signal::Abstain.into(), parts.abstain)?;
        next.weight.add(Part::NotCast, parts.not_cast)?;
        next.seats.add(ballot.stands_with().into(), 1)?;
        *self = next;
        Ok(())
    }

    /// Counts seats that will never vote, because they left or weren't asked in time.
    pub fn add_absent(&mut self, weight: u64, seats: u32) -> Result<(), TallyError> {
        let mut next = *self;
        next.weight.add(Part::NotCast, units(weight))?;
        next.seats.add(Part::NotCast, u128::from(seats))?;
        *self = next;
        Ok(())
    }

    /// Counts the member groups in the electorate that weren't asked in time. The tally is unchanged on error.
    pub fn add_unasked(&mut self, groups: Electorate, asked: Electorate) -> Result<(), TallyError> {
        match groups.seats.saturating_sub(asked.seats) {
            0 => Ok(()),
            seats => self.add_absent(groups.weight.saturating_sub(asked.weight), seats),
        }
    }

    /// Returns the weight, in tally units, and the number of seats that the vote is still waiting for.
    #[must_use]
    pub fn silent(&self, electorate: &Electorate) -> (u128, u128) {
        (
            electorate.units().saturating_sub(self.weight.answered()),
            u128::from(electorate.seats).saturating_sub(self.seats.answered()),
        )
    }

    /// Returns true if no ballot is missing, because every seat has voted itself or counts as not cast.
    #[must_use]
    pub fn has_all(&self, electorate: &Electorate) -> bool {
        self.silent(electorate).1 == 0 && self.carried.is_nothing()
    }

    fn add(&mut self, part: Part, weight: u64) -> Result<(), TallyError> {
        let mut next = *self;
        next.weight.add(part, units(weight))?;
        next.seats.add(part, 1)?;
        *self = next;
        Ok(())
    }
}

impl Shares {
    /// Converts a group's tally by weight to shares. Members who haven't voted count as not cast.
    #[must_use]
    pub fn of_tally(electorate: &Electorate, tally: &Tally) -> Self {
        let of = electorate.units();
        let weight = &tally.weight;
        Self {
            yes: weight.yes,
            no: weight.against(),
            abstain: weight.abstain.saturating_add(weight.stand_aside),
            not_cast: of.saturating_sub(weight.present()),
            of,
        }
    }
}
