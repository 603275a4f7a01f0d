//! Works out which seats can vote on a proposal.

use std::collections::BTreeSet;

use folkmoot_api::charter::ElectorateKind;
use folkmoot_api::msg::{BallotView, ProposalView, SeatView};
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::SeatId;
use futures::future::try_join_all;

use crate::model::seats::SeatSet;
use crate::model::state::{About, State};

pub(super) struct ElectorateReader<'a> {
    pub contract: GroupReader<'a>,
    /// The most concurrent requests.
    pub concurrency: usize,
    pub state: &'a State,
}

impl ElectorateReader<'_> {
    /// The contract reports the size of the electorate, but membership only one seat at a time. This queries the
    /// doubtful seats first, until the size settles the rest. Usually no query is needed.
    pub(super) async fn read(
        &self,
        view: &ProposalView,
        ballots: &[BallotView],
        recused: Option<SeatId>,
    ) -> Result<SeatSet, ChainError> {
        if !view.parties.is_empty() {
            return Ok(view.parties.clone().into());
        }
        let mut confirmed: Vec<SeatId> = ballots.iter().map(|ballot| ballot.seat).collect();
        let mut unconfirmed = candidates(view, self.state, &confirmed);
        unconfirmed.retain(|seat| Some(*seat) != recused);
        let size = view.electorate.seats as usize;
        // An office that is vacant on the day of a motion still has a size of 1, so the size proves nobody's vote.
        let is_office = view.electorate_kind.is_office();
        while confirmed.len() < size
            && !unconfirmed.is_empty()
            && (is_office || confirmed.len() + unconfirmed.len() > size)
        {
            let asked = unconfirmed.split_off(unconfirmed.len().saturating_sub(self.concurrency));
            let decides = |seat| async move {
                let weight = self.contract.weight(view.proposal, seat).await?;
                Ok::<_, ChainError>((weight > 0).then_some(seat))
            };
            let answers = try_join_all(asked.into_iter().map(decides)).await?;
            confirmed.extend(answers.into_iter().flatten());
        }
        if confirmed.len() < size {
            confirmed.append(&mut unconfirmed);
        }
        Ok(confirmed.into())
    }
}

/// Returns the seats that have not voted and may be in a proposal's electorate, with those to query first at the end.
fn candidates(view: &ProposalView, state: &State, voted: &[SeatId]) -> Vec<SeatId> {
    let may_decide = |seat: &&SeatView| {
        let is_changed = seat.revision > 1;
        let is_of_the_kind = match view.electorate_kind {
            ElectorateKind::CoreSeats => seat.standing.is_core(),
            ElectorateKind::GroupSeats => seat.holder.is_group(),
            ElectorateKind::Representatives | ElectorateKind::Role(_) => true,
        };
        // A mirror's electorate was fixed before the mirror opened.
        let was_gone =
            !view.origin.is_mirror() && seat.left_at.is_some_and(|at| at < view.opened_at);
        // The officers who decide a motion may have joined after its notice.
        let is_in_time = seat.since <= view.opened_at || view.electorate_kind.is_office();
        (is_changed || (is_of_the_kind && is_in_time))
            && !was_gone
            && voted.binary_search(&seat.seat).is_err()
    };
    let officers = officers(&view.electorate_kind, &state.about);
    let mut seats = Vec::new();
    let mut doubtful = Vec::new();
    for seat in state.seats.iter().filter(may_decide) {
        // Confirming the few holders of a role rules out all other members.
        let is_officer = !officers.is_empty() && officers.contains(&seat.seat);
        let is_unusual = seat.revision > 1 || seat.holder.is_group();
        match (is_officer, seat.weight == 0, is_unusual) {
            (false, false, false) => seats.push(seat.seat),
            priority => doubtful.push((priority, seat.seat)),
        }
    }
    doubtful.sort_unstable();
    seats.extend(doubtful.into_iter().map(|(_, seat)| seat));
    seats
}

/// Returns the current holders of the role that decides, if one does.
fn officers(kind: &ElectorateKind, about: &About) -> BTreeSet<SeatId> {
    match kind {
        ElectorateKind::CoreSeats | ElectorateKind::GroupSeats => BTreeSet::new(),
        ElectorateKind::Representatives => about.representatives.iter().copied().collect(),
        ElectorateKind::Role(name) => {
            let roles = about.roles.iter().filter(|role| role.role.name == *name);
            let holders = roles.flat_map(|role| &role.holders);
            holders.map(|holder| holder.seat).collect()
        }
    }
}
