//! The ballots of decided proposals in a compact form.
//!
//! Ballots make up most of a group's history, and are rarely read once their proposal is decided.

use std::collections::BTreeMap;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use folkmoot_api::msg::BallotView;
use folkmoot_chain::TxHash;
use folkmoot_rules::{ProposalId, SeatId};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::model::state::{Proposal, State};

/// The most patterns of one seat that a new ballot is compared with. It bounds the cost for a seat whose weight keeps changing.
const RECENT_PATTERNS: usize = 8;

/// The archived ballots of one group. Cloning it is cheap.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Ballots(BTreeMap<ProposalId, Arc<Packed>>);

/// One proposal's ballots, in order of their seats.
#[derive(Debug, PartialEq, Eq)]
struct Packed {
    /// Each ballot's pattern and time.
    ballots: Box<[(Arc<BallotView>, u64)]>,
    /// The reasons that are not empty.
    reasons: Box<[(SeatId, Box<str>)]>,
}

/// Ballots without their time and reason. A member's ballots on different proposals share a few of them.
#[derive(Debug, Default)]
pub(crate) struct Patterns(BTreeMap<SeatId, Vec<Arc<BallotView>>>);

impl Patterns {
    fn share(&mut self, pattern: BallotView) -> Arc<BallotView> {
        let known = self.0.entry(pattern.seat).or_default();
        if let Some(same) = known.iter().find(|one| ***one == pattern) {
            return Arc::clone(same);
        }
        let new = Arc::new(pattern);
        known.truncate(RECENT_PATTERNS - 1);
        known.insert(0, Arc::clone(&new));
        new
    }
}

impl Ballots {
    /// Moves a proposal's ballots here, if it is decided.
    pub(crate) fn take_from(&mut self, proposal: &mut Arc<Proposal>, patterns: &mut Patterns) {
        if proposal.is_undecided() || proposal.ballots.is_empty() {
            return;
        }
        let id = proposal.view.proposal;
        let all = std::mem::take(&mut Arc::make_mut(proposal).ballots);
        let (mut ballots, mut reasons) = (Vec::with_capacity(all.len()), Vec::new());
        for mut ballot in all {
            let (at, reason) = (ballot.at, std::mem::take(&mut ballot.reason));
            if !reason.is_empty() {
                reasons.push((ballot.seat, reason.into()));
            }
            ballot.at = 0;
            ballots.push((patterns.share(ballot), at));
        }
        let (ballots, reasons) = (ballots.into(), reasons.into());
        self.0.insert(id, Arc::new(Packed { ballots, reasons }));
    }

    pub(crate) fn retain(&mut self, keep: impl Fn(&ProposalId) -> bool) {
        self.0.retain(|id, _| keep(id));
    }

    /// Puts the ballots back into their proposals.
    pub(crate) fn restore(self, state: &mut State) {
        for (id, proposal) in &mut state.proposals {
            if let Some(ballots) = self.all(*id) {
                Arc::make_mut(proposal).ballots = ballots;
            }
        }
    }

    /// Returns `None` if the proposal is not archived.
    pub(crate) fn all(&self, id: ProposalId) -> Option<Vec<BallotView>> {
        let packed = self.0.get(&id)?;
        let ballots = packed.ballots.iter();
        Some(ballots.map(|ballot| packed.unpack(ballot)).collect())
    }

    /// Iterates over a proposal's archived ballots, which lack their times and reasons.
    pub(crate) fn patterns(&self, id: ProposalId) -> impl Iterator<Item = &BallotView> {
        let ballots = self.0.get(&id).map_or(&[][..], |packed| &packed.ballots);
        ballots.iter().map(|(pattern, _)| pattern.as_ref())
    }

    /// Returns the ballots of this seat and the later ones, or `None` if the proposal is not archived.
    pub(crate) fn starting_at(
        &self,
        id: ProposalId,
        first: SeatId,
    ) -> Option<impl Iterator<Item = BallotView>> {
        let packed = self.0.get(&id)?;
        let start = (packed.ballots).partition_point(|(pattern, _)| pattern.seat < first);
        let ballots = packed.ballots.iter().skip(start);
        Some(ballots.map(|ballot| packed.unpack(ballot)))
    }

    pub(crate) fn of_seat(&self, id: ProposalId, seat: SeatId) -> Option<BallotView> {
        let packed = self.0.get(&id)?;
        let place = (packed.ballots).binary_search_by_key(&seat, |(pattern, _)| pattern.seat);
        Some(packed.unpack(packed.ballots.get(place.ok()?)?))
    }
}

impl Packed {
    fn unpack(&self, (pattern, at): &(Arc<BallotView>, u64)) -> BallotView {
        let place = (self.reasons).binary_search_by_key(&pattern.seat, |(seat, _)| *seat);
        let reason = place.ok().and_then(|place| self.reasons.get(place));
        BallotView {
            at: *at,
            reason: reason.map_or("", |(_, text)| text).to_owned(),
            ..BallotView::clone(pattern)
        }
    }
}

/// Seat, height and transaction hash. The numbers are big-endian, so that records sort by seat and then by height.
type Record = ([u8; 4], [u8; 8], [u8; 32]);

/// The transactions that contained one proposal's ballots, sorted by seat and then in chain order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Transactions(Arc<[Record]>);

impl Transactions {
    /// Adds transactions that came after all archived ones.
    pub(crate) fn extend(&mut self, later: BTreeMap<SeatId, Vec<(u64, TxHash)>>) {
        let mut all = self.0.to_vec();
        for (seat, cast) in later {
            let record = |(height, tx): (u64, TxHash)| {
                (seat.0.to_be_bytes(), height.to_be_bytes(), *tx.as_bytes())
            };
            all.extend(cast.into_iter().map(record));
        }
        // Stable, because a seat may vote twice in one block.
        all.sort_by_key(|(seat, ..)| *seat);
        self.0 = all.into();
    }

    pub(crate) fn last_of(&self, seat: SeatId) -> Option<(u64, TxHash)> {
        let seat = seat.0.to_be_bytes();
        let end = self.0.partition_point(|(other, ..)| *other <= seat);
        let (found, height, tx) = self.0.get(end.checked_sub(1)?)?;
        (*found == seat).then(|| (u64::from_be_bytes(*height), TxHash::from(*tx)))
    }

    /// Removes the transactions above a height, after a rollback.
    pub(crate) fn roll_back(&mut self, to: u64) {
        let is_kept = |(_, height, _): &&Record| u64::from_be_bytes(*height) <= to;
        self.0 = self.0.iter().filter(is_kept).copied().collect();
    }
}

impl Serialize for Transactions {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut bytes = Vec::with_capacity(size_of_val(&*self.0));
        for (seat, height, tx) in self.0.iter() {
            bytes.extend(seat.iter().chain(height).chain(tx));
        }
        serializer.serialize_str(&STANDARD.encode(bytes))
    }
}

impl<'de> Deserialize<'de> for Transactions {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let bytes = STANDARD.decode(text).map_err(D::Error::custom)?;
        let record = |bytes: &[u8]| {
            let (seat, rest) = bytes.split_first_chunk()?;
            let (height, tx) = rest.split_first_chunk()?;
            Some((*seat, *height, tx.try_into().ok()?))
        };
        let records: Option<_> = bytes.chunks(size_of::<Record>()).map(record).collect();
        records
            .map(Self)
            .ok_or_else(|| D::Error::custom("a transaction record is truncated"))
    }
}
