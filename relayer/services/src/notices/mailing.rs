//! Decides which notices a subscriber is mailed now, and which of them share a mail.

use folkmoot_journal::Model;
use folkmoot_rules::Seconds;

use super::notice::{FullText, Kind, Notice};
use crate::secret::random_token;
use crate::subscriptions::mail::Subscription;
use crate::subscriptions::mailed::Mailed;

const DAY: u64 = Seconds::days(1).0;
/// Older news is not mailed.
pub const MAX_NEWS_AGE: Seconds = Seconds::days(14);

pub struct DueMail<'a> {
    /// The Message-ID. A retry has the same one, so that mail clients can detect duplicates.
    pub id: String,
    /// The keys to record as mailed.
    pub keys: Vec<String>,
    /// Never empty.
    pub notices: Vec<&'a Notice>,
    /// Set if the mail has the whole text of its only notice, instead of headlines.
    pub full_text: Option<&'a FullText>,
}

/// Returns the Unix time of the oldest news that a subscriber is mailed.
pub fn horizon(to: &Subscription, now: u64) -> u64 {
    let subscribed_at = to.since.map_or(now, i64::cast_unsigned);
    subscribed_at.max(now.saturating_sub(MAX_NEWS_AGE.0))
}

/// Returns the mails to send, in order.
pub fn due<'a>(
    model: &Model,
    to: &Subscription,
    notices: &'a [Notice],
    earlier: &Mailed,
) -> Vec<DueMail<'a>> {
    let now = model.now.at;
    let mut mails: Vec<DueMail<'a>> = Vec::new();
    let shared_id = random_token();
    for notice in notices {
        if !to.groups.covers_notice(model, notice) {
            continue;
        }
        let full_text = full_text(to, notice, earlier, now);
        let mut keys = Vec::new();
        if full_text.is_some() || (!to.is_digest && is_worth_a_line(to, notice, now)) {
            keys.push((notice.key.clone(), full_text));
        }
        if to.is_digest && is_in_digest(notice, now) {
            keys.push((format!("digest/{}", now / DAY), None));
        }
        for (key, full_text) in keys {
            // A retry must not add content under the same Message-ID.
            let id = match earlier.pending_id_of(&key) {
                Some(id) => id.to_owned(),
                None if !earlier.is_new(&key, happened_at(notice)) => continue,
                None if full_text.is_some() => random_token(),
                None => shared_id.clone(),
            };
            match mails.iter_mut().find(|mail| mail.id == id) {
                Some(mail) => {
                    mail.keys.push(key);
                    mail.notices.push(notice);
                    mail.full_text = None;
                }
                None => mails.push(DueMail {
                    id,
                    keys: vec![key],
                    notices: vec![notice],
                    full_text,
                }),
            }
        }
    }
    mails.sort_by_key(|mail| (mail.full_text.is_none(), mail.id == shared_id));
    mails
}

/// Only the keys of news can be used again after a rollback. See [`Mailed::is_new`].
fn happened_at(notice: &Notice) -> u64 {
    match notice.kind {
        Kind::News | Kind::Reminder => notice.since.unwrap_or(0),
        _ => 0,
    }
}

/// Returns a notice's full text, if this subscriber gets it.
fn full_text<'a>(
    to: &Subscription,
    notice: &'a Notice,
    earlier: &Mailed,
    now: u64,
) -> Option<&'a FullText> {
    notice.full_text.as_ref().filter(|text| match text {
        FullText::Announcement { .. } => !to.is_digest && is_worth_a_line(to, notice, now),
        // This can be a legal requirement, so a subscriber who chose the daily summary gets it too.
        FullText::Meeting { key_prefix, .. } => {
            notice.kind != Kind::Cancellation || earlier.has_any(key_prefix)
        }
    })
}

fn is_worth_a_line(to: &Subscription, notice: &Notice, now: u64) -> bool {
    match notice.kind {
        Kind::Task | Kind::Comment | Kind::Meeting | Kind::Reminder => true,
        Kind::Update => notice.since >= Some(horizon(to, now)),
        Kind::News => notice.since > Some(horizon(to, now)),
        // The news reports when a vote opens, and a reminder follows before it closes.
        Kind::Vote | Kind::Booking | Kind::Cancellation => false,
    }
}

fn is_in_digest(notice: &Notice, now: u64) -> bool {
    let is_near = |at: u64| (at / DAY).abs_diff(now / DAY) <= 1;
    match notice.kind {
        Kind::Vote | Kind::Task | Kind::Comment => true,
        // A member can't clear these, so they would otherwise cause a mail every day.
        Kind::Meeting | Kind::Update => {
            notice.since.is_some_and(is_near) || notice.until.is_some_and(is_near)
        }
        Kind::Booking | Kind::News | Kind::Reminder | Kind::Cancellation => false,
    }
}
