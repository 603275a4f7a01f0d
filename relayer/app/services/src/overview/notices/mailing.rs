//! Decides which notices a subscriber is mailed now, and which of them share a mail.

use folkmoot_journal::Model;
use folkmoot_rules::Seconds;

use super::summary_day::SummaryDay;
use crate::base::notices::notice::{Delivery, FullText, Kind, Notice};
use crate::base::secret::random_token;
use crate::forum::subscriptions::mail::Subscription;
use crate::forum::subscriptions::mailed::{Mailed, RETENTION};

const DAY: u64 = Seconds::days(1).0;
/// Older news is not mailed.
const MAX_NEWS_AGE: Seconds = Seconds::days(14);
/// If more tasks with the same subject are due together, such as a batch of payments, they share a mail.
const MAX_ALIKE: usize = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// Has the subject of its first notice.
    Urgent,
    /// The day's news.
    Summary,
    /// The daily list of everything to do, for a subscriber who wants nothing at once.
    ToDoList,
}

pub struct DueMail<'a> {
    /// The Message-ID. A retry has the same one, so that mail clients can detect duplicates.
    pub id: String,
    pub layout: Layout,
    /// The keys to record as mailed.
    pub keys: Vec<String>,
    /// Never empty.
    pub notices: Vec<&'a Notice>,
}

impl<'a> DueMail<'a> {
    fn new(layout: Layout, pending_id: Option<&str>) -> Self {
        Self {
            id: pending_id.map_or_else(random_token, str::to_owned),
            layout,
            keys: Vec::new(),
            notices: Vec::new(),
        }
    }

    fn add(&mut self, key: String, notice: &'a Notice) {
        self.keys.push(key);
        self.notices.push(notice);
    }
}

pub struct Due<'a> {
    /// In the order in which to send them.
    pub mails: Vec<DueMail<'a>>,
    /// The Unix time at which these notices next need a summary or a to-do list.
    pub next_mail: Option<u64>,
}

/// Returns the Unix time of the oldest news that a subscriber is mailed.
pub fn horizon(to: &Subscription, now: u64) -> u64 {
    let subscribed_at = to.since.map_or(now, i64::cast_unsigned);
    subscribed_at.max(now.saturating_sub(MAX_NEWS_AGE.0))
}

pub fn due<'a>(
    model: &Model,
    to: &Subscription,
    notices: &'a [Notice],
    earlier: &Mailed,
) -> Due<'a> {
    let now = model.now.at;
    let mut covered: Vec<_> = notices.iter().collect();
    covered.retain(|notice| to.groups.covers_notice(model, notice));
    let mut urgent = Vec::new();
    let mut news = Vec::new();
    for notice in covered.iter().copied() {
        if !earlier.is_unsent(&notice.key, happened_at(notice)) {
            news.extend(overdue_key(notice, earlier, now).map(|key| (key, notice)));
        } else if is_relevant(to, notice, earlier, now) || is_missed_vote(to, notice, notices, now)
        {
            match notice.mail.delivery {
                Delivery::Always => urgent.push(notice),
                Delivery::AtOnce if !to.is_digest => urgent.push(notice),
                Delivery::InSummary => news.push((notice.key.clone(), notice)),
                Delivery::AtOnce | Delivery::Never => {}
            }
        }
    }
    let mut mails = urgent_mails(&urgent, earlier);
    let tasks = covered.iter().filter(|notice| notice.kind == Kind::Task);
    let mut times: Vec<_> = tasks.map(|task| next_recall(task, earlier, now)).collect();
    if to.is_digest {
        times.extend((!covered.is_empty()).then_some((now / DAY + 1) * DAY));
        mails.extend(to_do_list(&covered, earlier, now));
    } else if !news.is_empty() {
        let day = SummaryDay::at(now, &to.words().zone);
        times.push(day.end);
        news.sort_by_key(|(_, notice)| notice.since);
        mails.extend(summary(news, &day, earlier));
    }
    // Retries take turns after new mail, so that one message that the server keeps refusing holds up no other.
    mails.sort_by_cached_key(|mail| earlier.last_attempt_at(&mail.id));
    Due {
        mails,
        next_mail: times.into_iter().min(),
    }
}

/// Only the keys of news can be used again after a rollback. See [`Mailed::is_new`].
fn happened_at(notice: &Notice) -> u64 {
    match notice.kind {
        Kind::News | Kind::Reminder => notice.since.unwrap_or(0),
        _ => 0,
    }
}

fn is_relevant(to: &Subscription, notice: &Notice, earlier: &Mailed, now: u64) -> bool {
    match (notice.kind, &notice.full_text) {
        (Kind::Update, _) => notice.since >= Some(horizon(to, now)),
        (Kind::News, _) => notice.since > Some(horizon(to, now)),
        (Kind::Cancellation, Some(FullText::Meeting { key_prefix, .. })) => {
            earlier.has_any(key_prefix)
        }
        _ => true,
    }
}

/// Whether a vote from before the [`horizon`] still waits for the subscriber. Its reminder replaces it.
fn is_missed_vote(to: &Subscription, notice: &Notice, all: &[Notice], now: u64) -> bool {
    if notice.kind != Kind::News || notice.mail.delivery != Delivery::AtOnce {
        return false;
    }
    let opened_at = notice.since.unwrap_or(now);
    // Release 0.1.1 deleted old records even while their votes were open.
    let may_have_been_mailed =
        to.since < Some(opened_at.cast_signed()) && RETENTION.after(opened_at) < now;
    let is_reminder = |other: &Notice| other.kind == Kind::Reminder && other.path == notice.path;
    !may_have_been_mailed && !all.iter().any(is_reminder)
}

/// Returns the key under which a summary recalls a task that was mailed long ago, if that is due.
fn overdue_key(notice: &Notice, earlier: &Mailed, now: u64) -> Option<String> {
    let periods = now.saturating_sub(earlier.time_of(&notice.key)?) / RETENTION.0;
    let is_overdue = notice.kind == Kind::Task && periods > 0;
    let key = is_overdue.then(|| format!("overdue/{periods}/{}", notice.key))?;
    earlier.is_unsent(&key, 0).then_some(key)
}

/// Returns the Unix time at which a task gets its next [`overdue_key`].
fn next_recall(task: &Notice, earlier: &Mailed, now: u64) -> u64 {
    let age = now.saturating_sub(earlier.time_of(&task.key).unwrap_or(now));
    now + RETENTION.0 - age % RETENTION.0
}

fn urgent_mails<'a>(notices: &[&'a Notice], earlier: &Mailed) -> Vec<DueMail<'a>> {
    let mut mails: Vec<DueMail<'a>> = Vec::new();
    for notice in notices.iter().copied() {
        let pending_id = earlier.pending_id_of(&notice.key);
        // A retry must not add content under the same Message-ID.
        let is_alike = |other: &Notice| {
            other.full_text.is_none()
                && other.mail.subject == notice.mail.subject
                && earlier.pending_id_of(&other.key).is_none()
        };
        let shared = match pending_id {
            Some(id) => mails.iter().position(|mail| mail.id == id),
            None if notices.iter().filter(|other| is_alike(other)).count() > MAX_ALIKE => {
                mails.iter().position(|mail| is_alike(mail.notices[0]))
            }
            None => None,
        };
        let index = shared.unwrap_or_else(|| {
            mails.push(DueMail::new(Layout::Urgent, pending_id));
            mails.len() - 1
        });
        mails[index].add(notice.key.clone(), notice);
    }
    mails
}

/// `news` has each unsent notice, with the key to record for it.
fn summary<'a>(
    news: Vec<(String, &'a Notice)>,
    day: &SummaryDay,
    earlier: &Mailed,
) -> Option<DueMail<'a>> {
    let has_waited = news
        .iter()
        .any(|(_, notice)| notice.since < Some(day.start));
    if !has_waited || !earlier.is_unsent(&day.key, 0) {
        return None;
    }
    let pending_id = earlier.pending_id_of(&day.key);
    let mut mail = DueMail::new(Layout::Summary, pending_id);
    mail.keys.push(day.key.clone());
    for (key, notice) in news {
        if pending_id.is_none() || earlier.pending_id_of(&key) == pending_id {
            mail.add(key, notice);
        }
    }
    (!mail.notices.is_empty()).then_some(mail)
}

fn to_do_list<'a>(notices: &[&'a Notice], earlier: &Mailed, now: u64) -> Option<DueMail<'a>> {
    let key = format!("digest/{}", now / DAY);
    if !earlier.is_unsent(&key, 0) {
        return None;
    }
    let mut mail = DueMail::new(Layout::ToDoList, earlier.pending_id_of(&key));
    mail.keys.push(key);
    mail.notices = notices.to_vec();
    mail.notices.retain(|notice| is_on_to_do_list(notice, now));
    for notice in &mail.notices {
        // An announcement's author sees whom it has reached.
        if matches!(notice.full_text, Some(FullText::Announcement { .. }))
            && earlier.is_unsent(&notice.key, 0)
        {
            mail.keys.push(notice.key.clone());
        }
    }
    (!mail.notices.is_empty()).then_some(mail)
}

fn is_on_to_do_list(notice: &Notice, now: u64) -> bool {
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
