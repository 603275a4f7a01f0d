//! The proposal type and the records stored with it.

use cosmwasm_std::{Binary, Storage};
use folkmoot_api::bylaws::Formalities;
use folkmoot_api::special_rules::AppliedRule;
use folkmoot_rules::{
    BallotOptions, Counted, Electorate, Ended, Moved, Phase, ReviewFacts, Tally, UpstreamBallot,
    Voter,
};
use folkmoot_wire::{Decode, Encode};

use crate::charter::{ElectorateKind, LaterStage};
use crate::msg::{Cast, Height, ProposalId, SeatId, Verdict};
use crate::state::proposals::content_hash::ContentHash;
use crate::state::seats::seat::Seat;
use crate::state::seats::{keys, registry};

/// A proposal's title, which wallets show when a member signs.
pub type Title = String;

/// A proposal. The fields that are fixed at opening form one record, and the changing state forms another. A ballot
/// reads both and writes only the second. Code outside this folder changes a proposal only through its methods.
#[derive(Encode, Decode, Clone, Debug)]
pub struct Proposal {
    pub(crate) title: Title,
    /// Starts at 1 and increases with each amendment.
    pub(crate) version: u32,
    pub(crate) content_hash: ContentHash,
    pub(crate) origin: StoredOrigin,
    /// The charter version that it opened under.
    pub(crate) charter: u32,
    /// When the current version opened, in Unix seconds.
    pub(crate) opened_at: u64,
    /// The block in which the first version opened.
    pub(crate) opened_height: Height,
    /// When voting ends, in Unix seconds.
    pub(crate) deadline: u64,
    /// Which seats decide.
    pub(crate) kind: ElectorateKind,
    /// Whether voters may change their ballots.
    pub(crate) revoting: bool,
    /// Whether the proposal has any actions.
    pub(crate) acts: bool,
    /// The total weight and number of the seats that decide.
    pub(crate) electorate: Electorate,
    /// The part of the electorate that is group seats.
    pub(crate) groups: Electorate,
    /// The group seats that decide between them. Empty if the procedure's electorate decides.
    #[serde(default)]
    pub(crate) parties: Vec<SeatId>,
    /// The choices allowed in the deciding round.
    #[serde(default)]
    pub(crate) ballot_options: BallotOptions,
    /// Under a consent rule, the seats that the proposal removes or changes.
    #[serde(default)]
    pub(crate) concerned: Vec<SeatId>,
    /// The stages after the deciding round, if they differ from the procedure's.
    #[serde(default)]
    pub(crate) path: Option<Vec<LaterStage>>,
    /// The office holders who decide, if the electorate is an office. Otherwise, the
    /// [silent seats](crate::proposals::silent_removal) that have no vote. Read it only through [`Self::office_holders`] and
    /// [`Self::groups_excluded_for_silence`].
    #[serde(default)]
    pub(crate) voters: Vec<SeatId>,
    /// The next seat id at the time this version opened, if it admits seats and has other actions. This id and higher
    /// ones refer to the [new seats](crate::proposals::newcomers).
    #[serde(default)]
    pub(crate) newcomers_from: Option<SeatId>,
    /// Set if the group had bylaws when the proposal opened. Records omit trailing zeros, so older ones read as `None`.
    #[serde(default)]
    pub(crate) formalities: Option<Box<Formalities>>,
    /// For a combined decision, the indexes of its procedures other than the one in `origin`.
    #[serde(default)]
    pub(crate) combined_with: Vec<u32>,
    /// Set if the special rules change the vote or the voters.
    #[serde(default)]
    pub(crate) special: Option<Box<AppliedRule>>,
    /// Whether this version opened as a [handover](crate::roles::handover).
    #[serde(default)]
    pub(crate) is_handover: bool,
    #[serde(skip)]
    pub(crate) progress: Progress,
    #[serde(skip)]
    pub(crate) tally: Tally,
    #[serde(skip)]
    pub(crate) contested: Contested,
}

/// Where a proposal came from, which determines the rules that decide it.
#[derive(Encode, Decode, Clone, Debug)]
pub enum StoredOrigin {
    /// Opened by a seat of this group.
    Own {
        /// The proposer.
        seat: SeatId,
        /// The index of the procedure in the charter.
        procedure: u32,
    },
    /// The mirror of a joint proposal, decided by the upstream policy.
    Mirror {
        /// The parent group, in [`compact`](crate::wallet::compact) form.
        group: Vec<u8>,
        /// The joint proposal.
        proposal: ProposalId,
        /// The joint proposal's version.
        version: u32,
        /// When voting on the joint proposal ends, in Unix seconds.
        deadline: u64,
        /// The height at which the electorate is fixed.
        origin_height: Height,
        /// How many levels below the original proposal this mirror is.
        depth: u8,
        /// Whether the mirror is for the joint proposal's fallback round.
        #[serde(default)]
        fallback: bool,
    },
    /// The mirror in which this group, as an overseer, decides whether to ratify a reviewed group's decision.
    Review {
        /// The reviewed group, in [`compact`](crate::wallet::compact) form.
        group: Vec<u8>,
        /// The proposal under review.
        proposal: ProposalId,
        /// The version under review.
        version: u32,
        /// The deadline for ratifying, in Unix seconds.
        deadline: u64,
    },
    /// Opened in this group by somebody who paid a deposit.
    Outside {
        /// The proposer, in [`compact`](crate::wallet::compact) form.
        by: Vec<u8>,
        /// The index of the procedure in the charter.
        procedure: u32,
    },
}

/// Everything that has happened to a proposal apart from ballots.
#[derive(Encode, Decode, Clone, Debug, Default)]
pub struct Progress {
    /// Set when the outcome is fixed by a transaction, such as an early finish.
    pub(crate) moved: Option<Moved>,
    /// Set when the proposal ends permanently.
    pub(crate) ended: Option<Ended>,
    /// The block of the latest such step.
    pub(crate) height: Option<Height>,
    /// Whether a group account signed that transaction.
    pub(crate) by_group_account: bool,
    /// How many times execution has failed.
    pub(crate) failed_attempts: u32,
    /// The total weight and number of the group seats that were asked.
    pub(crate) asked: Electorate,
    /// For a mirror, the vote that it cast in the other group.
    pub(crate) roll_up: Option<RollUp>,
    /// The progress of each review, in stage order. Trailing reviews with no progress are omitted.
    #[serde(default)]
    pub(crate) reviews: Vec<ReviewFacts>,
}

impl Proposal {
    /// Whether this mirrors another group's proposal.
    #[must_use]
    pub const fn is_mirror(&self) -> bool {
        matches!(
            self.origin,
            StoredOrigin::Mirror { .. } | StoredOrigin::Review { .. }
        )
    }

    /// Whether the voters are an office's holders, under the charter or under a special rule.
    pub(crate) const fn is_decided_by_officers(&self) -> bool {
        self.kind.is_office()
    }

    /// Returns the only seats that vote, if an office decides.
    fn office_holders(&self) -> &[SeatId] {
        if self.kind.is_office() {
            &self.voters
        } else {
            &[]
        }
    }

    /// Returns the member groups that have no vote, because the proposal removes them for their silence.
    pub(crate) fn groups_excluded_for_silence(&self) -> &[SeatId] {
        if self.kind.is_office() {
            &[]
        } else {
            &self.voters
        }
    }

    /// Returns the block whose start fixes the electorate, for this proposal and all its mirrors.
    #[must_use]
    pub const fn electorate_height(&self) -> Height {
        match self.origin {
            StoredOrigin::Own { .. }
            | StoredOrigin::Review { .. }
            | StoredOrigin::Outside { .. } => self.opened_height,
            StoredOrigin::Mirror { origin_height, .. } => origin_height,
        }
    }

    /// Returns how many levels below the original proposal this one is.
    #[must_use]
    pub const fn depth(&self) -> u8 {
        match self.origin {
            StoredOrigin::Own { .. }
            | StoredOrigin::Review { .. }
            | StoredOrigin::Outside { .. } => 0,
            StoredOrigin::Mirror { depth, .. } => depth,
        }
    }

    /// Returns the seat that opened the proposal. Mirrors and proposals opened with a deposit have none.
    #[must_use]
    pub const fn proposer(&self) -> Option<SeatId> {
        match self.origin {
            StoredOrigin::Own { seat, .. } => Some(seat),
            StoredOrigin::Mirror { .. }
            | StoredOrigin::Review { .. }
            | StoredOrigin::Outside { .. } => None,
        }
    }

    /// Returns the facts about a seat that a consent rule needs.
    #[must_use]
    pub fn consent_facts_of(&self, seat: SeatId) -> Voter {
        Voter {
            is_proposer: self.proposer() == Some(seat),
            is_concerned: self.concerned.contains(&seat),
        }
    }

    /// Returns a number that identifies the round. Ballots and asks stored under another number have lapsed.
    #[must_use]
    pub const fn round_number(&self, phase: Phase) -> u32 {
        let fallback = matches!(phase, Phase::Fallback) as u32;
        self.version.saturating_mul(2).saturating_add(fallback)
    }

    /// Returns the choices allowed in a phase. The fallback round is always a plain vote.
    #[must_use]
    pub const fn ballot_options_in(&self, phase: Phase) -> BallotOptions {
        match phase {
            Phase::Fallback => BallotOptions::Vote,
            Phase::Deciding | Phase::Resolving => self.ballot_options,
        }
    }

    /// Returns the phase for ballots if the record alone determines it. It usually does, which saves reading the
    /// charter.
    #[must_use]
    pub const fn phase_from_record_alone(&self, now: u64) -> Option<Phase> {
        let progress = &self.progress;
        let ended = progress.ended.is_some() || progress.moved.is_some();
        if ended || self.contested.closed_at.is_some() || now >= self.deadline {
            None
        } else {
            Some(Phase::Deciding)
        }
    }

    /// Returns a seat's weight in this proposal. Between parties, only the parties have weight. If an office decides,
    /// each holder weighs 1 regardless of the charter's weighting.
    pub fn weight_of(&self, storage: &dyn Storage, id: SeatId, seat: &Seat) -> u64 {
        let is_recused =
            matches!(&self.formalities, Some(formalities) if formalities.recused == Some(id));
        if is_recused || (!self.parties.is_empty() && !self.parties.contains(&id)) {
            return 0;
        }
        match &self.kind {
            ElectorateKind::Representatives | ElectorateKind::Role(_) => {
                // A delegate's successor doesn't inherit her vote as an officer.
                u64::from(
                    self.office_holders().contains(&id)
                        && !keys::handed_over_since(storage, id, self.opened_height),
                )
            }
            _ if self.groups_excluded_for_silence().contains(&id) => 0,
            ElectorateKind::GroupSeats if !seat.is_group() => 0,
            ElectorateKind::CoreSeats | ElectorateKind::GroupSeats => {
                registry::weight_at(storage, id, seat, self.electorate_height())
            }
        }
    }

    /// Returns the tally of a phase.
    pub const fn tally_mut(&mut self, phase: Phase) -> &mut Tally {
        match phase {
            Phase::Fallback => &mut self.contested.fallback.tally,
            Phase::Deciding | Phase::Resolving => &mut self.tally,
        }
    }

    /// Returns the totals of the group seats that were asked in a phase.
    pub const fn asked_groups_mut(&mut self, phase: Phase) -> &mut Electorate {
        match phase {
            Phase::Fallback => &mut self.contested.fallback.asked,
            Phase::Deciding | Phase::Resolving => &mut self.progress.asked,
        }
    }

    /// Whether group seats vote on the proposal, and all of them were asked in a phase.
    pub(crate) const fn has_asked_all_groups(&self, phase: Phase) -> bool {
        let asked = match phase {
            Phase::Fallback => self.contested.fallback.asked,
            Phase::Deciding | Phase::Resolving => self.progress.asked,
        };
        asked.seats > 0 && asked.seats == self.groups.seats
    }

    /// Adds a group seat to those asked in a phase.
    pub const fn add_asked_group(&mut self, phase: Phase, weight: u64) {
        let asked = self.asked_groups_mut(phase);
        asked.weight = asked.weight.saturating_add(weight);
        asked.seats = asked.seats.saturating_add(1);
    }
}

/// The stored form of a proposal's text.
#[derive(Encode, Decode, Clone, Debug)]
pub enum StoredText {
    /// The full text.
    Stored(String),
    /// The SHA-256 hash of a text that is only in the opening transaction.
    Carried(Binary),
    /// The URI and SHA-256 hash of an external text.
    Linked(String, Binary),
}

/// A seat's latest ballot on a proposal.
#[derive(Encode, Decode, Clone, Debug)]
pub struct StoredBallot {
    pub cast: Cast,
    pub reason: String,
    pub weight: u64,
    /// The wallets that signed or sent the ballot, in [`compact`] form.
    pub by: Vec<Vec<u8>>,
    /// When the ballot was cast, in Unix seconds.
    pub at: u64,
    /// Increases with each ballot that the seat casts on this proposal.
    pub revision: u32,
    /// The round in which the ballot was cast. See [`Proposal::round_number`].
    pub turn: u32,
}

impl StoredBallot {
    /// Returns the ballot's contribution to the tally, if the seat or its delegate made a choice.
    #[must_use]
    pub const fn counted_choice(&self) -> Option<Counted> {
        self.cast.counted(self.weight)
    }
}

/// The vote that a mirror cast in the other group.
#[derive(Encode, Decode, Clone, Copy, Debug)]
pub struct RollUp {
    pub ballot: UpstreamBallot,
    /// The other group's verdict. It is provisionally "counted" until that group replies.
    pub verdict: Verdict,
    /// When the vote was cast, in Unix seconds.
    pub at: u64,
}

/// The progress of a consent round that ended with blocks.
#[derive(Encode, Decode, Clone, Debug, Default, PartialEq, Eq)]
pub struct Contested {
    /// When the round was closed early because everybody had answered, in Unix seconds.
    pub(crate) closed_at: Option<u64>,
    /// When the last block was lifted, in Unix seconds.
    pub(crate) resolved_at: Option<u64>,
    /// Boxed, because proposals are moved often and few have a fallback round.
    #[serde(skip)]
    pub(crate) fallback: Box<FallbackRound>,
}

/// The fallback round, in which everybody votes again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FallbackRound {
    pub(crate) tally: Tally,
    /// The total weight and number of the group seats that were asked.
    pub(crate) asked: Electorate,
}
