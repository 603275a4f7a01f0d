//! Notices about threads, comments, polls and meetings.

use folkmoot_journal::Group;
use folkmoot_words::say;

use super::{letters, results};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::notices::notice::{Delivery, FullText, Kind, Notice, Picture, RECENT};
use crate::base::notices::reader::Reader;
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::posts::post::Kind as PostKind;
use crate::forum::discussion::recent::{self, Found, Subject};
use crate::forum::discussion::{attendee, is_own, polls, tasks, threads, topics};
use crate::forum::meetings::{self, Meeting, MeetingRecord};

/// The most characters of a comment that a list shows.
const MAX_EXCERPT: usize = 140;

/// Announces the drafts, sharing rounds and threads that others have started lately. Also returns the caller's open
/// tasks, which the same statement reads.
pub(super) async fn new_topics(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let since = cx.clock.saturating_sub(RECENT.0);
    let update = |message: &str, title: &str, path: String, at: u64| {
        let title = say!(cx.words, message, title = cx.words.quoted(title));
        Notice::update(cx, group, format!("update{path}"), title, path, at)
    };
    let mut all = Vec::new();
    for topic in topics::started_by_others(cx, group, since).await? {
        let message = match topic.kind {
            PostKind::Draft => "update-draft",
            _ => "update-round",
        };
        let path = paths::topic(group.address(), topic.id);
        all.push(update(message, &topic.text, path, topic.at));
    }
    for thread in threads::current(cx, group).await? {
        if let Some(task) = tasks::notice(cx, group, &thread) {
            all.push(task);
            continue;
        }
        all.extend(letters::of_announcement(cx, group, &thread));
        if is_own(cx, &thread.post) || !thread.is_recent(cx) {
            continue;
        }
        let message = match thread.task() {
            Some(task) if task.is_open() => "update-task",
            Some(_) => continue,
            None if thread.is_announcement() => "update-announcement",
            None => "update-thread",
        };
        let path = paths::thread(group.address(), thread.post.id);
        let mut notice = update(message, thread.title(), path, thread.post.at);
        notice.full_text = thread.is_announcement().then(|| FullText::Announcement {
            group: group.address().to_owned(),
            id: thread.post.id,
        });
        if thread.is_announcement() {
            notice.mail.delivery = Delivery::AtOnce;
        }
        all.push(notice);
    }
    Ok(all)
}

pub(super) async fn open_polls(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let words = cx.words;
    let mut all = Vec::new();
    for poll in polls::unanswered(cx, group).await? {
        let title = poll.details.title(words, &poll.post);
        let path = paths::poll(group.address(), poll.post.id);
        let closes_at = poll.details.closes_at;
        let mut notice = Notice::need_by(cx, group, "poll", &title, path, Some(closes_at));
        let at = words.moment(closes_at, cx.now());
        notice.mail.subject = format!("{}: {title}", notice.mail.subject);
        notice.title = title;
        notice.since = Some(poll.post.at);
        notice.details.push(say!(words, "closes", at = at));
        notice.action = Some(say!(words, "inbox-answer"));
        all.push(notice);
    }
    Ok(all)
}

/// Returns the meetings, comments and minutes of a group that the reader belongs to or oversees.
pub(super) async fn for_attendee(reader: Reader<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let cx = reader.cx;
    let mut all = Vec::new();
    if attendee(cx, group, Operation::ReadDiscussion).is_err() {
        return Ok(all);
    }
    let called = meetings::list(cx, group).await?;
    for meeting in &called {
        if !meeting.invites_caller(cx, group) {
            continue;
        }
        if meeting.has_begun(cx) {
            all.extend(in_progress(cx, group, meeting).await?);
        } else {
            all.push(of_meeting(cx, group, meeting));
        }
    }
    all.extend(Box::pin(letters::of_meetings(cx, group, &called)).await?);
    for found in recent::addressed_to_caller(cx, group, reader.mentions).await? {
        all.push(comment(reader, &found));
    }
    all.extend(Box::pin(results::notices(cx, group, &called)).await?);
    all.extend(Box::pin(meetings::room::notices(cx, group, &called)).await?);
    for meeting in meetings::unsigned(cx, group).await? {
        let about = cx.words.foreign(&meeting.title);
        let path = paths::meeting(group.address(), meeting.id);
        all.push(Notice::need(cx, group, "sign-minutes", "", about, path));
    }
    Ok(all)
}

/// A running meeting is a task until the reader is marked as present. Its notice was mailed, so this isn't.
async fn in_progress(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Option<Notice>, Error> {
    let is_over = meeting.has_ended(cx) || meeting.adjourned_to().is_some();
    if is_over || meeting.is_cancelled || meeting.is_entered_afterwards() {
        return Ok(None);
    }
    let (_, record) = MeetingRecord::read(cx, group, meeting.id).await?;
    if record.is_final(group) {
        return Ok(None);
    }
    let path = paths::meeting(group.address(), meeting.id);
    let key = format!("todo/attend{path}");
    let title = cx.words.quoted(&meeting.title);
    let title = say!(cx.words, "meeting-has-begun", title = title);
    let caller = meetings::arriving(cx, group, meeting, &record);
    let mut notice = if caller.is_ok_and(|caller| !record.present.contains(&caller)) {
        Notice::task(cx, group, key, title, path)
    } else {
        Notice::update(cx, group, key, title, path, meeting.at)
    };
    notice.mail.delivery = Delivery::Never;
    Ok(Some(notice))
}

fn of_meeting(cx: Context<'_>, group: &Group, meeting: &Meeting) -> Notice {
    let words = cx.words;
    let name = words.foreign(group.name());
    let title = words.foreign(&meeting.title);
    let path = paths::meeting(group.address(), meeting.id);
    let at = words.full_moment(meeting.at);
    let (kind, message) = if meeting.is_cancelled {
        (Kind::Cancellation, "notice-cancelled")
    } else {
        (Kind::Meeting, "news-meeting")
    };
    let headline = say!(words, message, group = name, title = title, at = at);
    Notice {
        since: Some(meeting.announced_at),
        until: Some(meeting.at),
        headline,
        details: vec![name],
        full_text: Some(FullText::Meeting {
            group: group.address().to_owned(),
            id: meeting.id,
            key_prefix: meeting.notice_prefix(),
        }),
        ..Notice::new(kind, meeting.notice_key(), title, path)
    }
}

/// Describes a comment. Only the details quote it.
pub fn comment(reader: Reader<'_>, found: &Found<'_>) -> Notice {
    let words = reader.cx.words;
    let Found { group, post, .. } = found;
    let author = match &found.partner_author {
        Some(name) => name.clone(),
        None => member_name(words, group, post.author().seat),
    };
    let mut excerpt = post.text.split_whitespace().collect::<Vec<_>>().join(" ");
    if let Some((end, _)) = excerpt.char_indices().nth(MAX_EXCERPT) {
        excerpt.replace_range(end.., "…");
    }
    let title = match &found.subject {
        Subject::Proposal(proposal) => reader.title(group, proposal),
        Subject::Thread { title, .. } if title.is_empty() => say!(words, "deleted"),
        Subject::Thread { title, .. } => words.foreign(title),
    };
    let page = match &found.subject {
        Subject::Proposal(proposal) => paths::proposal(group.address(), proposal.view.proposal),
        Subject::Thread { id, .. } => paths::thread(group.address(), *id),
    };
    let id = post.id;
    let path = format!("{page}?{}={id}#comment-{id}", paths::COMMENT);
    let group = words.foreign(group.name());
    let headline = say!(
        words,
        "news-comment",
        group = group,
        name = author,
        title = title
    );
    let mut notice = Notice {
        since: Some(post.at),
        headline,
        details: vec![format!("{author}: {}", words.quoted(&excerpt))],
        picture: Some(Picture::Person(author)),
        ..Notice::new(Kind::Comment, format!("comment/{id}"), title, path)
    };
    if let Subject::Proposal(proposal) = &found.subject {
        notice.mail.proposal = Some((found.group.address().to_owned(), proposal.view.proposal));
    }
    notice
}
