//! Stores a validated ballot once, checking its revision against the seat's other ballots.

use std::sync::Arc;

use folkmoot_api::msg::{Cast, SignedBallot};
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::ProposalId;
use folkmoot_store::{Ballot, BallotState, NewBallot, ReceiptId, Repository, StoreError, VoterKey};
use serde::Deserialize;

use super::costs::Costs;
use super::voter::Voter;
use crate::intake::admission::Payment;
use crate::intake::problems::store_error;
use crate::jobs::{ReceiptResult, signers};

/// A ballot whose signatures and seat have been validated.
pub(super) struct Checked {
    pub receipt: ReceiptId,
    pub group: String,
    pub proposal: ProposalId,
    pub voter: Voter,
    pub ballot: SignedBallot,
    /// When the ballot expires, or its proposal closes.
    pub until: u64,
    /// A ballot that is already stored keeps its receipt even if nobody can pay now.
    pub payment: Result<Arc<Payment>, Problem>,
    /// Whether it was pending at a peer, in which case it never replaces a ballot that is pending here.
    pub is_late: bool,
}

impl Checked {
    pub(super) fn voter_key(&self) -> VoterKey {
        VoterKey {
            group: self.group.clone(),
            proposal: self.proposal.0,
            seat: self.voter.seat.seat.0.into(),
        }
    }

    /// Admits the ballot of a voter who has none in the store. The caller stores it.
    pub(super) fn admit_first(&self, costs: &mut Costs<'_>) -> Result<NewBallot, Problem> {
        self.admit(costs, &[])?;
        self.row()
    }

    fn admit(&self, costs: &mut Costs<'_>, waiting: &[Ballot]) -> Result<(), Problem> {
        self.check_revision(waiting)?;
        costs.admit(self)
    }

    fn row(&self) -> Result<NewBallot, Problem> {
        let payload = serde_json::to_value(&self.ballot)
            .map_err(|error| Problem::malformed(error.to_string()))?;
        Ok(NewBallot {
            receipt: self.receipt.clone(),
            group: self.group.clone(),
            proposal: self.proposal.0,
            seat: Some(self.voter.seat.seat.0.into()),
            wallet: signers(&self.ballot),
            payload,
        })
    }

    /// Stores the ballot if its revision is the seat's next. One that is already on chain is marked as submitted, and
    /// one that is already stored is left alone.
    pub(super) async fn save(
        self,
        store: &mut dyn Repository,
        costs: &mut Costs<'_>,
        now: u64,
    ) -> Result<ReceiptId, Problem> {
        let known = store.ballots().lookup(&self.receipt).await;
        if let Some(known) = known.map_err(store_error)? {
            let reopened = self.reopen_if_possible(&known, store, costs, now).await;
            return reopened.map(|()| self.receipt).map_err(store_error);
        }
        let mut replaced = Vec::new();
        if !self.is_on_chain() {
            let waiting = self.waiting(store).await.map_err(store_error)?;
            self.admit(costs, &waiting)?;
            replaced.extend(waiting.into_iter().filter(|ballot| !is_in_flight(ballot)));
        }
        let inserted = self.insert(store, self.row()?, replaced, now).await;
        inserted.map(|()| self.receipt).map_err(store_error)
    }

    /// Inserts the ballot, and closes the pending ones that it replaces.
    async fn insert(
        &self,
        store: &mut dyn Repository,
        row: NewBallot,
        replaced: Vec<Ballot>,
        now: u64,
    ) -> Result<(), StoreError> {
        let mut ballots = store.ballots();
        ballots.receive(row, now).await?;
        for before in replaced {
            let result = ReceiptResult::Refused {
                reason: format!(
                    "the seat replaced it by a later ballot before it was carried, receipt {}",
                    self.receipt
                ),
                height: None,
            };
            ballots
                .refused(&before.receipt, &result.text(), now)
                .await?;
        }
        if self.is_on_chain() {
            let seat = self.voter.seat.seat;
            let result = ReceiptResult::Cast { seat, height: None };
            ballots.carried(&self.receipt, &result.text(), now).await?;
        }
        Ok(())
    }

    /// Reopens a ballot that was rejected before it was ever sent, if nothing prevents it now. Its group may have been
    /// unfollowed for a while, for example.
    async fn reopen_if_possible(
        &self,
        known: &Ballot,
        store: &mut dyn Repository,
        costs: &mut Costs<'_>,
        now: u64,
    ) -> Result<(), StoreError> {
        if known.state != BallotState::Refused || known.tx.is_some() {
            return Ok(());
        }
        let waiting = self.waiting(store).await?;
        if waiting.is_empty() && self.admit(costs, &waiting).is_ok() {
            store.ballots().reopen(&self.receipt, now).await?;
        }
        Ok(())
    }

    /// Whether exactly this ballot is on chain: it was submitted, but this relayer has no record of it.
    pub(super) fn is_on_chain(&self) -> bool {
        self.voter.before.as_ref().is_some_and(|before| {
            before.revision == self.ballot.revision
                && before.cast == Cast::Choice(self.ballot.choice)
                && before.reason == self.ballot.reason
                && before.by == signers(&self.ballot)
        })
    }

    async fn waiting(&self, store: &mut dyn Repository) -> Result<Vec<Ballot>, StoreError> {
        let seat = self.voter.seat.seat.0.into();
        let mut ballots = store.ballots();
        ballots
            .waiting_of_seat(&self.group, self.proposal.0, seat)
            .await
    }

    fn check_revision(&self, waiting: &[Ballot]) -> Result<(), Problem> {
        let (seat, revision) = (self.voter.seat.seat, self.ballot.revision);
        let has_voted = self.voter.before.is_some() || !waiting.is_empty();
        let may_be_older = self.is_late && !waiting.is_empty();
        if may_be_older || (has_voted && !self.voter.may_change) {
            let detail = detail!("already-voted", seat, proposal = self.proposal);
            return Err(Problem::new(Code::AlreadyVoted, detail));
        }
        let next = next_revision(self.voter.next_revision, waiting);
        if revision != next {
            let detail = detail!("wrong-revision", seat, next, revision);
            return Err(Problem::new(Code::WrongRevision, detail)
                .with("next", next)
                .with("found", revision));
        }
        Ok(())
    }
}

/// Whether a ballot may already be in a block, so that it can't be replaced.
fn is_in_flight(ballot: &Ballot) -> bool {
    ballot.tx.is_some()
}

/// Returns the revision of a seat's next ballot, given the chain's next revision. Ballots in flight count too, but one
/// that is only pending gets replaced.
pub(super) fn next_revision(next: u32, waiting: &[Ballot]) -> u32 {
    let revision =
        |ballot: &Ballot| SignedBallot::deserialize(&ballot.payload).map(|ballot| ballot.revision);
    let in_flight = waiting.iter().filter(|ballot| is_in_flight(ballot));
    let saved = in_flight.filter_map(|ballot| revision(ballot).ok());
    let last = saved.max().unwrap_or_default();
    next.max(last.saturating_add(1))
}
