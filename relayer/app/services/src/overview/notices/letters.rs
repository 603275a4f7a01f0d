//! Reminds officers to print letters. The site can't know whether they have, so these notices aren't tasks.

use folkmoot_journal::Group;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::permissions::Operation;
use crate::base::posts::post::Author;
use crate::base::register::members::MemberList;
use crate::books::accounts::last_charge_on_paper;
use crate::forum::discussion::is_own;
use crate::forum::discussion::threads::Thread;
use crate::forum::meetings::{self, Meeting};
use crate::forum::subscriptions::reach::acts_as_secretary;

/// How many of the latest meetings are checked.
const MAX_MEETINGS: usize = 10;

fn reminder(
    cx: Context<'_>,
    group: &Group,
    key: &str,
    title: String,
    page: &str,
    at: u64,
) -> Notice {
    let key = format!("letters/{}/{key}", group.address());
    let path = format!("{page}/letters");
    Notice::update(cx, group, key, title, path, at).urgent(say!(cx.words, "page-letters"))
}

/// Reminds the secretary and the organiser. `called` are all of the group's meetings, in chronological order.
pub(super) async fn of_meetings(
    cx: Context<'_>,
    group: &Group,
    called: &[Meeting],
) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    let Ok(own) = cx.membership_in(group) else {
        return Ok(all);
    };
    if called.is_empty() || MemberList::of(cx, own.home).index.on_paper.is_empty() {
        return Ok(all);
    }
    let is_secretary = acts_as_secretary(cx, own.home, own.seat.seat);
    let caller = Author::of(&own);
    let of_members = called.iter().filter(|meeting| meeting.office().is_none());
    for meeting in of_members.rev().take(MAX_MEETINGS) {
        if !is_secretary && meeting.organiser != caller {
            continue;
        }
        let (message, key, at) = if meeting.has_begun(cx) {
            let signed = meetings::results(cx, group, meeting).await?;
            let Some(recent) = signed.filter(|signed| cx.now() < RECENT.after(signed.signed_at))
            else {
                continue;
            };
            ("letters-due-results", recent.key, recent.signed_at)
        } else {
            (
                "letters-due-notice",
                meeting.notice_key(),
                meeting.announced_at,
            )
        };
        let title = say!(cx.words, message, title = cx.words.quoted(&meeting.title));
        let page = paths::meeting(group.address(), meeting.id);
        all.push(reminder(cx, group, &key, title, &page, at));
    }
    Ok(all)
}

/// Reminds the secretary and the author of an announcement that is for the whole list.
pub(super) fn of_announcement(cx: Context<'_>, group: &Group, thread: &Thread) -> Option<Notice> {
    if !thread.is_for_list() {
        return None;
    }
    let own = cx.membership_in(group).ok()?;
    let post = &thread.post;
    let prints = is_own(cx, post) || acts_as_secretary(cx, own.home, own.seat.seat);
    if !prints || MemberList::of(cx, own.home).index.on_paper.is_empty() {
        return None;
    }
    let title = cx.words.quoted(thread.title());
    let title = say!(cx.words, "letters-due-announcement", title = title);
    let page = paths::thread(group.address(), post.id);
    let key = format!("announcement/{}", post.id);
    Some(reminder(cx, group, &key, title, &page, post.at))
}

/// Reminds the treasurer after each charge.
pub(super) async fn of_dues(cx: Context<'_>, group: &Group) -> Result<Option<Notice>, Error> {
    if !cx.may(group, Operation::KeepBooks) || !cx.may(group, Operation::ReadArrears) {
        return Ok(None);
    }
    let Some(at) = last_charge_on_paper(cx, group).await? else {
        return Ok(None);
    };
    let title = say!(cx.words, "letters-due-dues");
    let page = paths::below(group.address(), "dues");
    let key = format!("dues/{at}");
    Ok(Some(reminder(cx, group, &key, title, &page, at)))
}
