//! Decides when the outbox may send. This is kept in memory, so a restart or new settings end every wait.
//!
//! Times are the wall clock, in Unix seconds.

use std::collections::{HashMap, VecDeque};
use std::num::NonZeroU32;
use std::ops::RangeInclusive;

use folkmoot_services::mail::{Cause, Pause};

use crate::replies::{Problem, SendError, Step};
use crate::server::MailServer;

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
pub(crate) const DAY: u64 = 24 * HOUR;
/// Below the default rate of Amazon SES, which is 14 a second.
const DEFAULT_PER_MINUTE: u32 = 600;
/// Short enough that a reminder still arrives before its deadline.
const USUAL_WAITS: RangeInclusive<u64> = 5 * MINUTE..=2 * HOUR;
/// Invitations wait this long for the next round of notices, which normally comes within a minute.
const NOTICES_FIRST_FOR: u64 = 15 * MINUTE;
/// A limit that the same recipient meets more often in a row is taken to be about that recipient.
const MAX_LIMITS_IN_A_ROW: u32 = 2;
/// After this many attempts, a message whose content fails is dropped if the server is accepting other mail.
const MAX_CONTENT_FAILURES: u32 = 6;
/// Mail that isn't tried again this soon after its wait is no longer due.
const RETRY_WITHIN: u64 = 15 * MINUTE;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Priority {
    /// Somebody is waiting for the answer, so it is tried even if the last attempt failed.
    Requested,
    Notice,
    /// Waits for notices, and leaves a tenth of each configured limit to them.
    Invitation,
}

/// Why a message was not sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Failure {
    /// All mail is waiting.
    Paused(Pause),
    /// This recipient's mail is waiting.
    Deferred { until: u64 },
    /// The recipient has non-ASCII characters before the `@`, and the server lacks SMTPUTF8 (RFC 6531).
    NeedsUtf8,
    /// This message will never be accepted.
    Rejected,
}

#[derive(Clone, Copy, Default)]
struct Backoff {
    tried_at: u64,
    seconds: u64,
}

impl Backoff {
    /// Returns the end of a wait that is still running. Setting the clock back ends it.
    fn until(self, now: u64) -> Option<u64> {
        let until = self.tried_at + self.seconds;
        (self.tried_at..until).contains(&now).then_some(until)
    }

    /// Starts a wait of twice the last one, unless that one is still running. Returns its end.
    fn extend(&mut self, waits: &RangeInclusive<u64>, now: u64) -> u64 {
        self.until(now).unwrap_or_else(|| {
            self.tried_at = now;
            self.seconds = (2 * self.seconds).clamp(*waits.start(), *waits.end());
            now + self.seconds
        })
    }
}

/// The first and the longest wait.
const fn waits(cause: Cause) -> RangeInclusive<u64> {
    match cause {
        Cause::RateLimit | Cause::Pace | Cause::NoticesFirst => 1..=5 * MINUTE,
        Cause::Busy => 30..=15 * MINUTE,
        Cause::Unreachable => 5..=15 * MINUTE,
        Cause::DailyQuota => 10 * MINUTE..=HOUR,
        Cause::NoEncryption | Cause::Password | Cause::Sender => USUAL_WAITS,
    }
}

/// A reason for which the server last took no mail.
#[derive(Clone)]
pub(crate) struct Outage {
    pub(crate) cause: Cause,
    pub(crate) since: u64,
    backoff: Backoff,
}

#[derive(Default)]
struct Recipient {
    backoff: Backoff,
    limits_in_a_row: u32,
    needs_utf8: bool,
    content_failures: u32,
    /// `None` if only a requested message failed, because its sender has seen the error.
    unsent: Option<Unsent>,
}

/// Why a recipient's mail is waiting, or was dropped.
#[derive(Clone)]
pub(crate) struct Unsent {
    pub(crate) detail: String,
    pub(crate) is_permanent: bool,
    pub(crate) tried_at: u64,
    reported_until: u64,
}

#[derive(Default)]
pub(crate) struct Schedule {
    pub(crate) outage: Option<Outage>,
    /// The [detail](SendError::detail) of the last error.
    pub(crate) detail: String,
    /// How many messages the server has refused one by one, since it last accepted any.
    pub(crate) refused_in_a_row: usize,
    /// Whether any of those refusals [blamed the sender](SendError::blames_sender).
    pub(crate) is_sender_blamed: bool,
    /// How many notices the last round couldn't send during a pause.
    pub(crate) held_notices: usize,
    held_at: u64,
    is_checked: bool,
    /// The addresses whose last mail failed.
    recipients: HashMap<String, Recipient>,
    /// When each message of the last day was accepted, oldest first.
    pub(crate) sent: VecDeque<u64>,
}

impl Schedule {
    /// Says whether a message may be tried now.
    pub(crate) fn admit(
        &self,
        server: &MailServer,
        to: &str,
        priority: Priority,
        now: u64,
    ) -> Result<(), Failure> {
        let is_requested = priority == Priority::Requested;
        if let Some(recipient) = self.recipients.get(to).filter(|_| !is_requested)
            && let Some(until) = recipient.backoff.until(now)
        {
            return Err(if recipient.needs_utf8 {
                Failure::NeedsUtf8
            } else {
                Failure::Deferred { until }
            });
        }
        match self.pause(server, priority, now) {
            Some(pause) => Err(Failure::Paused(pause)),
            None => Ok(()),
        }
    }

    pub(crate) fn pause(&self, server: &MailServer, priority: Priority, now: u64) -> Option<Pause> {
        if let Some(outage) = &self.outage
            && let Some(until) = outage.backoff.until(now)
            && !(outage.cause.is_fault() && priority == Priority::Requested)
        {
            let cause = outage.cause;
            return Some(Pause { cause, until });
        }
        let per_minute = server
            .per_minute
            .map_or(DEFAULT_PER_MINUTE, NonZeroU32::get);
        let per_day = server.per_day.map_or(u32::MAX, NonZeroU32::get);
        let in_minute = self.full_until(per_minute, MINUTE, priority, now);
        if let Some(until) = in_minute.max(self.full_until(per_day, DAY, priority, now)) {
            let cause = Cause::Pace;
            return Some(Pause { cause, until });
        }
        let until = self.held_at + NOTICES_FIRST_FOR;
        let must_yield = priority == Priority::Invitation
            && self.held_notices > 0
            && (self.held_at..until).contains(&now);
        // The inviter should see a fault, and not the notices that it holds up.
        let last_cause = self.outage.as_ref().map(|outage| outage.cause);
        let cause = last_cause.unwrap_or(Cause::NoticesFirst);
        must_yield.then_some(Pause { cause, until })
    }

    /// Returns when a limit of `limit` messages in any `period` has room again, if it has none now.
    fn full_until(&self, limit: u32, period: u64, priority: Priority, now: u64) -> Option<u64> {
        let limit = match priority {
            Priority::Invitation => (limit - limit.div_ceil(10)).max(1),
            Priority::Requested | Priority::Notice => limit,
        };
        let oldest = self.sent.len().checked_sub(limit as usize)?;
        let sent_at = *self.sent.get(oldest)?;
        let until = sent_at + period;
        (sent_at..until).contains(&now).then_some(until)
    }

    pub(crate) fn record_sent(&mut self, to: &str, now: u64) {
        self.is_checked = true;
        self.outage = None;
        self.refused_in_a_row = 0;
        self.is_sender_blamed = false;
        self.recipients.remove(to);
        self.sent.push_back(now);
        while self.sent.front().is_some_and(|at| at + DAY <= now) {
            self.sent.pop_front();
        }
    }

    pub(crate) fn record_error(
        &mut self,
        to: &str,
        priority: Priority,
        error: &SendError,
        now: u64,
    ) -> Failure {
        self.detail.clone_from(&error.detail);
        let mut problem = error.problem;
        if error.step >= Step::Recipient
            && matches!(problem, Problem::Server(Cause::RateLimit | Cause::Busy))
        {
            let recipient = self.recipients.entry(to.to_owned()).or_default();
            recipient.limits_in_a_row += 1;
            if recipient.limits_in_a_row > MAX_LIMITS_IN_A_ROW {
                problem = Problem::Deferred;
            }
        }
        if let Problem::Server(cause) = problem {
            return Failure::Paused(self.begin_pause(cause, now));
        }
        self.record_working();
        self.refused_in_a_row += 1;
        self.is_sender_blamed |= error.blames_sender;
        if problem == Problem::Rejected {
            self.recipients.remove(to);
            return Failure::Rejected;
        }
        let recipient = self.recipients.entry(to.to_owned()).or_default();
        let accepts_others = self.sent.back() >= Some(&recipient.backoff.tried_at);
        let until = recipient.backoff.extend(&USUAL_WAITS, now);
        recipient.needs_utf8 = problem == Problem::NeedsUtf8;
        let failure = if recipient.needs_utf8 {
            Failure::NeedsUtf8
        } else {
            Failure::Deferred { until }
        };
        if priority == Priority::Requested {
            return failure;
        }
        recipient.content_failures = if error.is_about_content() {
            recipient.content_failures + 1
        } else {
            0
        };
        let gives_up = accepts_others && recipient.content_failures >= MAX_CONTENT_FAILURES;
        recipient.unsent = Some(Unsent {
            detail: error.detail.clone(),
            is_permanent: gives_up || error.is_permanent(),
            tried_at: now,
            reported_until: if gives_up {
                now + DAY
            } else {
                until + RETRY_WITHIN
            },
        });
        if !gives_up {
            return failure;
        }
        // The recipient's next message needn't wait.
        recipient.backoff = Backoff {
            tried_at: now,
            seconds: 1,
        };
        recipient.content_failures = 0;
        Failure::Rejected
    }

    /// Returns an entry for each recipient whose mail is waiting, or was dropped in the last day.
    pub(crate) fn unsent(&self, now: u64) -> impl Iterator<Item = &Unsent> {
        let all = self
            .recipients
            .values()
            .filter_map(|one| one.unsent.as_ref());
        all.filter(move |unsent| now < unsent.reported_until)
    }

    pub(crate) fn begin_pause(&mut self, cause: Cause, now: u64) -> Pause {
        self.is_checked = true;
        let same = self.outage.take().filter(|outage| outage.cause == cause);
        let outage = self.outage.insert(same.unwrap_or(Outage {
            cause,
            since: now,
            backoff: Backoff::default(),
        }));
        let until = outage.backoff.extend(&waits(cause), now);
        Pause { cause, until }
    }

    /// Records that the server accepted the login and the sender. That doesn't show that a limit has passed.
    pub(crate) fn record_working(&mut self) {
        self.is_checked = true;
        self.outage.take_if(|outage| outage.cause.is_fault());
    }

    /// Whether the settings are untried, or a fault is due for another attempt.
    pub(crate) fn needs_check(&self, now: u64) -> bool {
        let is_due =
            |outage: &Outage| outage.cause.is_fault() && outage.backoff.until(now).is_none();
        !self.is_checked || self.outage.as_ref().is_some_and(is_due)
    }

    /// Ends the waits after faults, but not those for limits.
    pub(crate) fn retry_now(&mut self) {
        if let Some(outage) = &mut self.outage
            && outage.cause.is_fault()
        {
            outage.backoff = Backoff::default();
            self.held_at = 0;
        }
    }

    /// Forgets all faults and waits. Sent messages still count towards the configured limits.
    pub(crate) fn reset(&mut self) {
        *self = Self {
            sent: std::mem::take(&mut self.sent),
            ..Self::default()
        };
    }

    pub(crate) fn finish_round(&mut self, held_notices: usize, now: u64) {
        self.held_notices = held_notices;
        self.held_at = now;
        self.recipients.retain(|_, recipient| {
            recipient.backoff.seconds == 0 || now < recipient.backoff.tried_at + DAY
        });
    }
}
