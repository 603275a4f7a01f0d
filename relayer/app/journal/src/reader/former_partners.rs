//! Keeps a former partner among the groups that were asked about a joint decision. The contract's `asks` query omits it.

use std::sync::Arc;

use folkmoot_api::msg::{AskState, AskView, SeatView};
use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::SeatId;

use super::Read;
use crate::model::seats::Seats;
use crate::model::state::{Proposal, State};

/// Adds the former partners that voted on the proposal, or were still members when it was decided.
pub(super) async fn add_asks(
    contract: GroupReader<'_>,
    seats: &Seats,
    proposal: &mut Proposal,
    known: Option<&Proposal>,
) -> Read<()> {
    if proposal.view.group_electorate.seats == 0 {
        return Ok(());
    }
    let former: Vec<_> = seats
        .of_groups()
        .filter(|seat| took_part(proposal, seat))
        .collect();
    let known_asks = known.map_or(&[][..], |known| &known.asks);
    for seat in former {
        let ask = match known_asks.iter().find(|ask| ask.seat == seat.seat) {
            Some(ask) => ask.clone(),
            None => recover(contract, proposal, seat).await?,
        };
        proposal.asks.push(ask);
    }
    // A partner can leave between the two queries.
    proposal.asks.sort_by_key(|ask| ask.seat);
    proposal.asks.dedup_by_key(|ask| ask.seat);
    Ok(())
}

fn took_part(proposal: &Proposal, seat: &SeatView) -> bool {
    let Some(left_at) = seat.left_at else {
        return false;
    };
    let receipt = proposal.receipt.as_ref();
    let was_decided = receipt.is_some_and(|receipt| receipt.decided_at <= left_at);
    proposal.ballot(seat.seat).is_some() || (was_decided && proposal.electorate.contains(seat.seat))
}

/// Asks the former partner when its own vote opened. It may run any code by now, so it needn't answer.
async fn recover(contract: GroupReader<'_>, proposal: &Proposal, seat: &SeatView) -> Read<AskView> {
    let group = seat.holder.keys().concat();
    let view = &proposal.view;
    let partner = GroupReader::new(contract.client(), &group);
    let asked_at = match partner.mirror_of(contract.address(), view.proposal).await {
        Ok(mirror) => mirror.map(|mirror| mirror.opened_at),
        Err(ChainError::Refused { .. } | ChainError::Decode { .. }) => {
            proposal.ballot(seat.seat).map(|_| view.opened_at)
        }
        Err(error) => return Err(error),
    };
    let state = match asked_at {
        Some(at) => AskState::Asked { at },
        None => AskState::NotAsked { reason: None },
    };
    Ok(AskView {
        seat: seat.seat,
        group,
        state,
    })
}

/// Gives `fresh` the stored rows of former partners, so that a check doesn't compare what the contract no longer reports.
pub(crate) fn copy_asks(stored: &State, fresh: &mut State) {
    let seats = Arc::clone(&fresh.seats);
    let has_left = |seat: SeatId| seats.get(seat).is_some_and(|seat| seat.left_at.is_some());
    for (id, proposal) in &mut fresh.proposals {
        let Some(stored) = stored.proposals.get(id) else {
            continue;
        };
        let current = proposal.asks.iter().filter(|ask| !has_left(ask.seat));
        let former = stored.asks.iter().filter(|ask| has_left(ask.seat));
        let mut asks: Vec<AskView> = current.chain(former).cloned().collect();
        asks.sort_by_key(|ask| ask.seat);
        if asks != proposal.asks {
            Arc::make_mut(proposal).asks = asks;
        }
    }
}
