//! Storage for proposals. A proposal is split into four parts, so that a ballot never reads or rewrites its text and
//! actions: the fixed record, the changing state, the content and the ballots.

use cosmwasm_std::{Coin, Order, Storage};
use cw_storage_plus::Map;

use crate::action::Action;
use crate::error::ProposalError;
use crate::msg::{ProposalId, SeatId};
use crate::state::abort::OrAbort;
use crate::state::proposals::proposal::{Proposal, StoredBallot, StoredOrigin, StoredText};
use crate::state::proposals::state::ProposalState;
use crate::state::storage::{bound_after, page_size};
use crate::state::table::Table;
use crate::wallet::compact;

const PROPOSALS: Table<u64, Proposal> = Table::new("p");
const STATES: Table<u64, ProposalState> = Table::new("q");
const TEXTS: Table<u64, StoredText> = Table::new("x");
const ACTIONS: Table<u64, Vec<Action>> = Table::new("a");
const BALLOTS: Table<(u64, u32), StoredBallot> = Table::new("b");
const MIRRORS: Map<(&[u8], u64), ProposalId> = Map::new("m");
const FAILURES: Map<u64, String> = Map::new("e");
const DEPOSITS: Table<u64, Coin> = Table::new("T");

/// Stores a new proposal and returns its id.
pub(crate) fn insert(storage: &mut dyn Storage, proposal: &Proposal) -> ProposalId {
    let id = last_id(storage).next();
    PROPOSALS.save(storage, id.0, proposal);
    id
}

/// Rewrites the fixed record, which changes only with a new version or a demand for a secret ballot.
pub(crate) fn save_fixed_record(storage: &mut dyn Storage, id: ProposalId, proposal: &Proposal) {
    PROPOSALS.save(storage, id.0, proposal);
}

/// Stores a proposal's next version. The caller must then store the new content.
pub(crate) fn save_version_and_clear_content(
    storage: &mut dyn Storage,
    id: ProposalId,
    proposal: &Proposal,
) {
    save_fixed_record(storage, id, proposal);
    TEXTS.remove(storage, id.0);
    ACTIONS.remove(storage, id.0);
    save_state(storage, id, proposal);
}

/// Stores a proposal's text and actions.
pub(crate) fn save_content(
    storage: &mut dyn Storage,
    id: ProposalId,
    text: Option<&StoredText>,
    actions: &Vec<Action>,
) {
    if let Some(text) = text {
        TEXTS.save(storage, id.0, text);
    }
    if !actions.is_empty() {
        ACTIONS.save(storage, id.0, actions);
    }
}

pub(crate) fn last_id(storage: &dyn Storage) -> ProposalId {
    ProposalId(PROPOSALS.last_key(storage).unwrap_or_default())
}

pub(crate) fn load(storage: &dyn Storage, id: ProposalId) -> Result<Box<Proposal>, ProposalError> {
    Ok(merge_stored_state(
        storage,
        id,
        load_without_tally(storage, id)?,
    ))
}

/// Loads only the fixed record, with an empty tally and no progress.
pub(crate) fn load_without_tally(
    storage: &dyn Storage,
    id: ProposalId,
) -> Result<Box<Proposal>, ProposalError> {
    let record = PROPOSALS.may_load(storage, id.0).map(Box::new);
    record.ok_or(ProposalError::Unknown { proposal: id })
}

/// Merges the proposal's stored state into its fixed record.
fn merge_stored_state(
    storage: &dyn Storage,
    id: ProposalId,
    mut record: Box<Proposal>,
) -> Box<Proposal> {
    if let Some(state) = STATES.may_load(storage, id.0) {
        state.apply_to(&mut record);
    }
    record
}

/// Stores a proposal's changing state.
pub(crate) fn save_state(storage: &mut dyn Storage, id: ProposalId, proposal: &Proposal) {
    STATES.save(storage, id.0, &ProposalState::from_proposal(proposal));
}

pub(crate) fn text(storage: &dyn Storage, id: ProposalId) -> Option<StoredText> {
    TEXTS.may_load(storage, id.0)
}

pub(crate) fn actions(storage: &dyn Storage, id: ProposalId) -> Vec<Action> {
    ACTIONS.may_load(storage, id.0).unwrap_or_default()
}

pub(crate) fn ballot(storage: &dyn Storage, id: ProposalId, seat: SeatId) -> Option<StoredBallot> {
    BALLOTS.may_load(storage, (id.0, seat.0))
}

pub(crate) fn save_ballot(
    storage: &mut dyn Storage,
    id: ProposalId,
    seat: SeatId,
    ballot: &StoredBallot,
) {
    BALLOTS.save(storage, (id.0, seat.0), ballot);
}

pub(crate) fn ballots(
    storage: &dyn Storage,
    id: ProposalId,
    start_after: Option<SeatId>,
    limit: Option<u32>,
) -> Vec<(SeatId, StoredBallot)> {
    BALLOTS
        .range_with_key_prefix(storage, id.0, bound_after(start_after))
        .take(page_size(limit))
        .collect()
}

pub(crate) fn mirror_of(
    storage: &dyn Storage,
    group: &str,
    proposal: ProposalId,
) -> Option<ProposalId> {
    MIRRORS
        .may_load(storage, (&compact(group), proposal.0))
        .or_abort()
}

/// Finds a mirror whose vote the parent group may still count, among the latest 100 mirrors of that group's proposals.
pub(crate) fn mirror_awaiting_roll_up(
    storage: &dyn Storage,
    group: &str,
    now: u64,
) -> Result<Option<ProposalId>, ProposalError> {
    let group = compact(group);
    let mirrors = MIRRORS.prefix(&group);
    let latest = mirrors.range(storage, None, None, Order::Descending);
    for entry in latest.take(page_size(Some(u32::MAX))) {
        let (_, id) = entry.or_abort();
        let mirror = load(storage, id)?;
        let waits = mirror.progress.roll_up.is_none() && mirror.progress.ended.is_none();
        if waits && matches!(mirror.origin, StoredOrigin::Mirror { deadline, .. } if now < deadline)
        {
            return Ok(Some(id));
        }
    }
    Ok(None)
}

pub(crate) fn save_mirror_id(
    storage: &mut dyn Storage,
    group: &str,
    proposal: ProposalId,
    mirror: ProposalId,
) {
    MIRRORS
        .save(storage, (&compact(group), proposal.0), &mirror)
        .or_abort()
}

pub(crate) fn execution_failure_reason(storage: &dyn Storage, id: ProposalId) -> Option<String> {
    FAILURES.may_load(storage, id.0).or_abort()
}

pub(crate) fn save_failure(storage: &mut dyn Storage, id: ProposalId, reason: &String) {
    FAILURES.save(storage, id.0, reason).or_abort()
}

/// Stores a proposal's deposit until it is returned.
pub(crate) fn save_deposit(storage: &mut dyn Storage, id: ProposalId, deposit: &Coin) {
    DEPOSITS.save(storage, id.0, deposit);
}

/// Returns a proposal's deposit, unless it has been returned.
pub(crate) fn deposit(storage: &dyn Storage, id: ProposalId) -> Option<Coin> {
    DEPOSITS.may_load(storage, id.0)
}

/// Removes a deposit that has become a claim of its payer.
pub(crate) fn remove_deposit(storage: &mut dyn Storage, id: ProposalId) {
    DEPOSITS.remove(storage, id.0);
}

pub(crate) fn list(
    storage: &dyn Storage,
    start_after: Option<ProposalId>,
    limit: Option<u32>,
    newest_first: bool,
) -> Vec<(ProposalId, Box<Proposal>)> {
    let edge = bound_after(start_after);
    let (low, high, order) = if newest_first {
        (None, edge, Order::Descending)
    } else {
        (edge, None, Order::Ascending)
    };
    PROPOSALS
        .range(storage, low, high, order)
        .take(page_size(limit))
        .map(|(id, record)| (id, merge_stored_state(storage, id, Box::new(record))))
        .collect()
}
