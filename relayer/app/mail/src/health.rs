//! The health check of mail. Mail never makes a site unready.

use folkmoot_services::health::Check;
use folkmoot_services::mail::Cause;
use folkmoot_words::{Words, say};

use crate::outbox::Outbox;
use crate::schedule::Schedule;

pub const NAME: &str = "mail";
/// A few refusals in a row are typing errors. More suggest a problem with the account.
const MAX_REFUSED_IN_A_ROW: usize = 5;
/// A rate limit that lets nothing through for longer than this many seconds needs a look.
const MAX_LIMITED: u64 = 2 * 60 * 60;

pub fn check(outbox: &Outbox) -> Check {
    if !outbox.is_enabled() {
        return Check::ok(NAME, |words| say!(words, "outbox-off"));
    }
    let now = outbox.now();
    let waiting = outbox.waiting();
    let pause = outbox.pause();
    let schedule = outbox.schedule();
    let detail = schedule.detail.clone();
    // A limit that has run out while nothing was waiting is no longer news.
    let is_current = |cause: Cause| cause.is_fault() || pause.is_some() || waiting > 0;
    let outage = schedule.outage.as_ref();
    if let Some(outage) = outage.filter(|outage| is_current(outage.cause)) {
        let cause = outage.cause;
        let since = outage.since;
        let found = move |words: &Words| {
            let since = words.moment(since, now);
            let detail = words.foreign(&detail);
            let when = say!(words, "outbox-since", since = since, detail = detail);
            with_waiting(words, format!("{} {when}", cause.sentence(words)), waiting)
        };
        return if cause.is_fault() || cause == Cause::DailyQuota || now > since + MAX_LIMITED {
            Check::warning(NAME, found, move |words| remedy(words, cause))
        } else {
            Check::ok(NAME, found)
        };
    }
    if let Some(check) = refusals(&schedule, waiting, now) {
        return check;
    }
    let last_sent = schedule.sent.back().copied();
    Check::ok(NAME, move |words| {
        let found = match (pause, last_sent) {
            (Some(pause), _) => pause.cause.sentence(words),
            (None, Some(at)) => say!(words, "outbox-last-sent", at = words.moment(at, now)),
            (None, None) => say!(words, "outbox-nothing-sent"),
        };
        with_waiting(words, found, waiting)
    })
}

/// Reports the messages that the server refused one by one. Only refusals that won't pass by themselves are a warning.
fn refusals(schedule: &Schedule, waiting: usize, now: u64) -> Option<Check> {
    let worst = schedule
        .unsent(now)
        .max_by_key(|unsent| (unsent.is_permanent, unsent.tried_at));
    let in_a_row = schedule.refused_in_a_row;
    let (key, count, detail) = match worst {
        Some(unsent) => (
            "outbox-unsent",
            schedule.unsent(now).count(),
            unsent.detail.clone(),
        ),
        None if in_a_row > 0 => ("outbox-refusing", in_a_row, schedule.detail.clone()),
        None => return None,
    };
    let found = move |words: &Words| {
        let found = say!(words, key, count = count, detail = words.foreign(&detail));
        with_waiting(words, found, waiting)
    };
    let needs_host = worst.is_some_and(|unsent| unsent.is_permanent)
        || in_a_row > MAX_REFUSED_IN_A_ROW
        || schedule.is_sender_blamed;
    Some(if needs_host {
        Check::warning(NAME, found, |words| say!(words, "outbox-remedy-refusing"))
    } else {
        Check::ok(NAME, found)
    })
}

fn with_waiting(words: &Words, found: String, waiting: usize) -> String {
    match waiting {
        0 => found,
        count => format!("{found} {}", say!(words, "outbox-waiting", count = count)),
    }
}

fn remedy(words: &Words, cause: Cause) -> String {
    if cause.is_fault() {
        say!(words, "outbox-remedy-fault")
    } else {
        say!(words, "outbox-remedy-limit")
    }
}
