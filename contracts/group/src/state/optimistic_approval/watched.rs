//! This group's decisions that are under an optimistic review, and those that an overseer has recently vetoed.

use cosmwasm_std::Storage;
use folkmoot_wire::{Decode, Encode};

use crate::limits::MAX_BARRED;
use crate::msg::ProposalId;
use crate::state::table::Single;
use crate::wallet::compact;

const WATCHED: Single<Vec<Watched>> = Single::new("_");

/// One overseer's review of one decision.
#[derive(Encode, Decode)]
pub(crate) struct Watched {
    /// In [`compact`] form.
    overseer: Vec<u8>,
    pub proposal: ProposalId,
    pub is_vetoed: bool,
    /// When the veto stops holding, or else when the vote on a veto must have ended, in Unix seconds. 0 without a veto.
    pub until: u64,
}

impl Watched {
    pub(crate) fn is_by(&self, overseer: &str) -> bool {
        self.overseer == compact(overseer)
    }
}

/// Returns the reviews, with the latest change last.
pub(crate) fn all(storage: &dyn Storage) -> Vec<Watched> {
    WATCHED.may_load(storage).unwrap_or_default()
}

/// Replaces what the list says about one review.
pub(crate) fn record(
    list: &mut Vec<Watched>,
    overseer: &str,
    proposal: ProposalId,
    is_vetoed: bool,
    until: u64,
) {
    list.retain(|other| other.proposal != proposal || !other.is_by(overseer));
    list.push(Watched {
        overseer: compact(overseer),
        proposal,
        is_vetoed,
        until,
    });
}

/// Forgets the oldest veto if there are too many. A veto that has run out is kept until then, because it still applies
/// to the proposals that opened while it held.
pub(crate) fn save(storage: &mut dyn Storage, mut list: Vec<Watched>) {
    let vetoes = list.iter().filter(|review| review.is_vetoed).count();
    if vetoes > MAX_BARRED
        && let Some(oldest) = list.iter().position(|review| review.is_vetoed)
    {
        list.remove(oldest);
    }
    WATCHED.save(storage, &list);
}
