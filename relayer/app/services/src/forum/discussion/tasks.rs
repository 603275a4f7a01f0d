//! Gives tasks to members and subgroups, and ends them. A task is a thread, so it has replies and files like any other.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_words::say;
use serde_json::json;

use super::access::is_own;
use super::comments::add_to_thread;
use super::routes::NewComment;
use super::store::Posts;
use super::threads::routes::NewThread;
use super::threads::{self, Assignee, Task, TaskState, Thread};
use crate::base::committees;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::{Delivery, Notice};
use crate::base::paths;
use crate::base::permissions::{Office, Operation, Role};
use crate::base::posts::post::Kind;
use crate::base::register::members::MemberList;

/// The longest note with which a task is ended, in bytes.
pub const MAX_NOTE: usize = 2_000;

pub struct NewTask {
    pub title: String,
    /// It may be empty.
    pub text: String,
    pub assignee: Assignee,
    pub due: Option<u64>,
    pub amount: Option<Coin>,
}

#[derive(Clone, Copy)]
pub enum Outcome {
    Done,
    Declined,
}

/// Only a group's own members can, because its partners' members can't read its list.
pub fn may_give(cx: Context<'_>, group: &Group) -> bool {
    cx.member_of(group).is_ok() && group.remote().is_none()
}

/// Returns the subgroups that can be given a task.
pub fn subgroups<'a>(cx: Context<'a>, group: &'a Group) -> Vec<&'a Group> {
    let all = committees::of(cx.chain, group);
    all.filter(|subgroup| !committees::has_ended(subgroup, cx.now()))
        .collect()
}

/// Returns the ID of the task's thread.
pub async fn give(cx: Context<'_>, group: &Group, new: NewTask) -> Result<i64, Error> {
    let thread = NewThread {
        title: new.title,
        text: new.text,
        is_announcement: false,
    };
    let mut post = threads::opening_post(cx, group, &thread, None).await?;
    if !may_give(cx, group) {
        return Err(Error::forbidden("own-members-only"));
    }
    if !can_be_assigned(cx, group, &new.assignee) {
        return Err(Error::invalid("task-assignee"));
    }
    let task = Task {
        state: TaskState::Open,
        assignee: new.assignee,
        due: new.due,
        amount: new.amount,
    };
    post.details = json!(task).to_string();
    Posts(cx.db).add(&post).await
}

/// False for a former member, and for a subgroup that has ended.
pub fn can_be_assigned(cx: Context<'_>, group: &Group, assignee: &Assignee) -> bool {
    match assignee {
        Assignee::Member(number) => {
            let list = MemberList::of(cx, group);
            list.get(*number).is_some_and(|entry| entry.is_member())
        }
        Assignee::Subgroup(address) => subgroups(cx, group)
            .iter()
            .any(|subgroup| subgroup.address() == address),
    }
}

/// Whether the caller is to do a task, alone or as a member of its subgroup.
pub fn is_assigned(cx: Context<'_>, group: &Group, task: &Task) -> bool {
    let Ok(own) = cx.member_of(group) else {
        return false;
    };
    match &task.assignee {
        Assignee::Member(number) => {
            let list = MemberList::of(cx, group);
            let seat = list.get(*number).and_then(|entry| entry.seat);
            seat.is_some_and(|seat| seat.seat == own.seat)
        }
        Assignee::Subgroup(address) => {
            let subgroup = cx.chain.group(address);
            subgroup.is_some_and(|subgroup| cx.member_of(subgroup).is_ok())
        }
    }
}

/// Its author and the officers may too, because its member may have left, or may never sign in.
pub fn may_end(cx: Context<'_>, group: &Group, thread: &Thread, task: &Task) -> bool {
    is_assigned(cx, group, task)
        || is_own(cx, &thread.post)
        || Role::of(cx, group, Some(Office::Any)) == Role::Officer
}

/// Whether the caller can pass on an open task, because its member has left or its subgroup has ended.
pub fn may_reassign(cx: Context<'_>, group: &Group, thread: &Thread, task: &Task) -> bool {
    task.is_open()
        && !can_be_assigned(cx, group, &task.assignee)
        && may_give(cx, group)
        && may_end(cx, group, thread, task)
}

pub async fn reassign(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    assignee: Assignee,
) -> Result<(), Error> {
    cx.require(group, Operation::Comment)?;
    let thread = threads::read(cx, group, id).await?;
    let task = thread.task().filter(Task::is_open);
    let mut task = task.ok_or_else(|| Error::conflict("task-ended"))?;
    if !may_reassign(cx, group, &thread, &task) {
        return Err(Error::forbidden("task-not-passable"));
    }
    if !can_be_assigned(cx, group, &assignee) {
        return Err(Error::invalid("task-assignee"));
    }
    task.assignee = assignee;
    let details = json!(task).to_string();
    let is_saved = Posts(cx.db)
        .replace_details(id, &thread.post.details, &details)
        .await?;
    if !is_saved {
        return Err(Error::conflict("task-not-passable"));
    }
    Ok(())
}

/// Ends an open task with a reply in its thread. The reply records who did so, and notifies the task's author.
pub async fn end(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    outcome: Outcome,
    note: &str,
) -> Result<(), Error> {
    let thread = threads::read(cx, group, id).await?;
    let task = thread.task().filter(Task::is_open);
    let mut task = task.ok_or_else(|| Error::conflict("task-ended"))?;
    if !may_end(cx, group, &thread, &task) {
        return Err(Error::forbidden("task-not-yours"));
    }
    task.state = match outcome {
        Outcome::Done => TaskState::Done,
        Outcome::Declined => TaskState::Declined,
    };
    let result = cx.words.term("task-reply", task.state.as_str());
    let reply = NewComment {
        text: format!("{result}\n\n{note}"),
        reply_to: None,
    };
    add_to_thread(cx, group, &id.to_string(), Kind::Comment, reply).await?;
    let details = json!(task).to_string();
    let was_open = Posts(cx.db)
        .replace_details(id, &thread.post.details, &details)
        .await?;
    if !was_open {
        return Err(Error::conflict("task-ended"));
    }
    Ok(())
}

/// Returns a group's open tasks, with the earliest date first and those without a date last.
pub async fn open(cx: Context<'_>, group: &Group) -> Result<Vec<(Thread, Task)>, Error> {
    let mut all = Vec::new();
    for thread in threads::current(cx, group).await? {
        if let Some(task) = thread.task().filter(Task::is_open) {
            all.push((thread, task));
        }
    }
    all.sort_by_key(|(_, task)| task.due.unwrap_or(u64::MAX));
    Ok(all)
}

/// Returns the caller's entry under **To do**, if the thread is an open task of theirs.
pub(crate) fn notice(cx: Context<'_>, group: &Group, thread: &Thread) -> Option<Notice> {
    let task = thread.task()?;
    if !task.is_open() || !is_assigned(cx, group, &task) {
        return None;
    }
    let words = cx.words;
    let title = words.foreign(thread.title());
    let path = paths::thread(group.address(), thread.post.id);
    let mut notice = Notice::need_by(cx, group, "task", &title, path, task.due);
    notice.title = title;
    notice.since = Some(thread.post.at);
    notice.action = Some(say!(words, "task-open"));
    if let Some(due) = task.due {
        let day = words.day(due, cx.now());
        notice.details.push(say!(words, "task-due", day = day));
    }
    if is_own(cx, &thread.post) {
        notice.mail.delivery = Delivery::Never;
    }
    Some(notice)
}
