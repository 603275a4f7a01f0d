//! Limits the size and cost of a write before it takes the lock.

use folkmoot_commons::{Fact, MAX_LIST, MAX_NAME, Refusal, ensure};

use crate::blocking::offload_if;

/// The most commands in one batch.
const MAX_BATCH: usize = 1_000;
/// Days that compiling the schedules of one batch may examine. The slowest single resource needs about 420,000.
const MAX_SCHEDULE_DAYS: usize = 1_000_000;
/// Examining this many days takes about as long as deciding one command.
const DAYS_PER_COMMAND: usize = 500;

pub(crate) fn check_batch_size(commands: usize) -> Result<(), Refusal> {
    ensure!(
        (1..=MAX_BATCH).contains(&commands),
        Invalid,
        "command-batch-size",
        max_batch = MAX_BATCH,
        found = commands
    );
    Ok(())
}

pub(crate) fn check_idempotency_key(key: &str) -> Result<(), Refusal> {
    ensure!(
        (1..=MAX_NAME).contains(&key.len()),
        Invalid,
        "idempotency-key-length",
        limit = MAX_NAME,
        bytes = key.len()
    );
    Ok(())
}

/// Estimates how long deciding the facts will hold the lock, in units of one simple command.
pub(super) fn estimate_cost(facts: &[&Fact]) -> Result<usize, Refusal> {
    let is_booking =
        |fact: &&&Fact| matches!(fact, Fact::BookingRequested(_) | Fact::BookingQueued(_));
    // Each booking is compared with all other bookings of its resource.
    let bookings = facts.iter().filter(is_booking).count();
    ensure!(
        bookings <= MAX_LIST,
        Invalid,
        "batch-too-many-bookings",
        max_list = MAX_LIST,
        found = bookings
    );
    let has_schedule = facts.iter().any(|fact| !fact.schedule().is_empty());
    offload_if(has_schedule, || {
        let mut days = 0;
        for fact in facts {
            days += fact.schedule_cost();
            ensure!(
                days <= MAX_SCHEDULE_DAYS,
                Invalid,
                "batch-too-many-days",
                limit = MAX_SCHEDULE_DAYS
            );
        }
        Ok(facts.len() + days / DAYS_PER_COMMAND)
    })
}
