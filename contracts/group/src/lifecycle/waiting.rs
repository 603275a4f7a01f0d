//! Makes a new joint group or federation wait for its voters, so that the first to join can't decide for the rest.
//!
//! The wait starts at the founding, and ends permanently once more than half of the voters have joined. No time limit ends
//! it. Until then the group only forms links and accepts money, and [contributions](crate::treasury::contributions) stay
//! their givers'.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::founding::AbsentVoters;
use folkmoot_api::invitation::Batch;
use folkmoot_api::joint_books::VentureStage;

use crate::charter::ElectorateKind;
use crate::limits::BATCH_SECONDS;
use crate::msg::{Height, SeatId, Standing};
use crate::state::charter::charter_store::charter_in_force;
use crate::state::joint_books::books_store;
use crate::state::lifecycle::ended::deadline_for_first_voter;
use crate::state::lifecycle::group::Group;
use crate::state::lifecycle::voters_wait::VotersWait;
use crate::state::seats::{batches, registry};

/// The founding invitations of a waiting group are extended in steps of this many seconds, and always have a step left.
const EXTENSION_SECONDS: u64 = BATCH_SECONDS / 3;

/// Starts the wait if the group's voters need one. The caller must save the group.
#[inline(never)]
pub(crate) fn start_if_voters_are_absent(storage: &dyn Storage, group: &mut Group) {
    if group.wait_until == Some(0) {
        return;
    }
    let delegates = group.federation_voters();
    let (_, charter) = charter_in_force(storage);
    let procedures = &charter.spec().procedures;
    let has_groups = procedures
        .iter()
        .any(|procedure| matches!(procedure.electorate, ElectorateKind::GroupSeats));
    let has_people = procedures
        .iter()
        .any(|procedure| matches!(procedure.electorate, ElectorateKind::CoreSeats));
    let mut wait = VotersWait {
        last_founding_seat: SeatId(registry::totals(storage).ever),
        invited: 0,
        has_delegates: delegates.is_some(),
        has_only_groups: has_groups && !has_people,
        wind_up_from: deadline_for_first_voter(group),
        ended_height: None,
    };
    if let Some(voters) = delegates {
        wait.invited = voters.saturating_sub(wait.absent_voters(storage).voters());
    } else if let Some(batch) = batches::first_batch(storage)
        && batch.spec.voting
    {
        wait.invited = batch.spec.count.saturating_sub(batch.claimed);
    }
    group.voters_wait = wait.lacks_majority(storage).then_some(wait);
}

/// Ends the wait if enough voters have joined. Call it after a voter joins, and after an absent group declines its seat.
/// `claimed` is the standing of a person who has just claimed a founding invitation.
#[inline(never)]
pub(crate) fn end_if_enough_joined(
    storage: &mut dyn Storage,
    env: &Env,
    claimed: Option<Standing>,
) {
    let mut group = Group::load(storage);
    let Some(mut wait) = group.current_wait() else {
        return;
    };
    // A federation also invites its officers, and doesn't wait for them.
    if claimed.is_some_and(|standing| standing.is_core() || !wait.has_delegates) {
        wait.invited = wait.invited.saturating_sub(1);
    }
    // A venture with books needs all of its partners, and is called off without them.
    let books = books_store::may_load(storage);
    let has_started = books.is_none_or(|books| matches!(books.stage, VentureStage::Running {}));
    if has_started && !wait.lacks_majority(storage) {
        if let Some(mut batch) = batches::first_batch(storage) {
            extend_founding_batch(&group, env, &mut batch);
            batches::save_invitation_batch(storage, &batch);
        }
        wait.ended_height = Some(Height(env.block.height));
    }
    group.voters_wait = Some(wait);
    group.save(storage);
}

/// Keeps the founding invitations open while the group waits, because it can't decide on new ones.
pub(crate) fn extend_founding_batch(group: &Group, env: &Env, batch: &mut Batch) {
    if let Some(next_step) = next_extension(group, env) {
        batch.until = batch.until.max(next_step.saturating_add(EXTENSION_SECONDS));
    }
}

/// Returns when a waiting group's founding invitations are next extended, in Unix seconds.
pub(crate) fn next_extension(group: &Group, env: &Env) -> Option<u64> {
    group.current_wait()?;
    let next_second = env.block.time.seconds().saturating_add(1);
    let next_step = next_second.checked_next_multiple_of(EXTENSION_SECONDS);
    next_step.filter(|_| !group.is_past_sunset(env))
}

/// Returns the voters whom the group is waiting for. A venture's books report its own wait.
pub(crate) fn awaited_voters(
    storage: &dyn Storage,
    env: &Env,
    group: &Group,
) -> Option<AbsentVoters> {
    let wait = group.current_wait()?;
    let is_reported = !group.is_past_sunset(env) && books_store::may_load(storage).is_none();
    is_reported.then(|| wait.absent_voters(storage))
}
