//! Describes tasks in lists, and lists the open ones on a meeting's page.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::discussion::tasks;
use folkmoot_services::discussion::threads::{Assignee, Task, TaskState, Thread};
use folkmoot_services::meetings::Meeting;
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, Link, ProposalCard, Tone};

/// The most tasks on a meeting's page.
const MAX_LISTED: usize = 100;

pub(crate) fn chip(req: &RequestContext, group: &Group, task: &Task) -> Chip {
    let (state, tone) = match task.state {
        TaskState::Open if lacks_assignee(req, group, task) => ("unassigned", Tone::Warn),
        TaskState::Open if task.due.is_some_and(|due| due < req.now()) => ("overdue", Tone::Bad),
        TaskState::Open => ("open", Tone::Info),
        TaskState::Done => ("done", Tone::Good),
        TaskState::Declined => ("declined", Tone::Neutral),
    };
    Chip::new(req.words.term("task-is", state), tone)
}

/// Only the group's own members can read its list.
fn lacks_assignee(req: &RequestContext, group: &Group, task: &Task) -> bool {
    let cx = req.services();
    tasks::may_give(cx, group) && !tasks::can_be_assigned(cx, group, &task.assignee)
}

/// Says who is to do a task, by when, and for how much.
pub(crate) fn facts(req: &RequestContext, group: &Group, task: &Task) -> Vec<String> {
    let words = &req.words;
    let mut name = match &task.assignee {
        Assignee::Member(number) => MemberList::of(req.services(), group).label(words, *number),
        Assignee::Subgroup(address) => req.group_link(address).text,
    };
    if task.is_open() && lacks_assignee(req, group, task) {
        name = say!(words, "dues-name-former", name = name);
    }
    let mut facts = vec![say!(words, "task-for", name = name)];
    if let Some(due) = task.due {
        facts.push(say!(words, "task-due", day = words.day(due, req.now())));
    }
    facts.extend(task.amount.as_ref().map(|amount| words.money(amount)));
    facts
}

#[derive(Template)]
#[template(path = "components/open_tasks.html")]
pub(crate) struct OpenTasks<'a> {
    req: &'a RequestContext,
    cards: Vec<ProposalCard>,
    /// Leads to the tasks that didn't fit.
    more: Option<Link>,
    add: Link,
}

impl askama::filters::HtmlSafe for OpenTasks<'_> {}

impl<'a> OpenTasks<'a> {
    /// Returns `None` once the meeting is over, and before it begins if there is nothing to list.
    pub(crate) async fn at_meeting(
        req: &'a RequestContext,
        group: &Group,
        meeting: &Meeting,
    ) -> Result<Option<Self>, Refusal> {
        let cx = req.services();
        if meeting.is_cancelled || meeting.has_ended(cx) || !tasks::may_give(cx, group) {
            return Ok(None);
        }
        let open = tasks::open(cx, group).await?;
        if open.is_empty() && !meeting.has_begun(cx) {
            return Ok(None);
        }
        let link = |label, page| req.nav_link(label, paths::below(group.address(), page));
        let listed = open.iter().take(MAX_LISTED);
        Ok(Some(Self {
            req,
            cards: listed
                .map(|(thread, task)| card(req, group, thread, task))
                .collect(),
            more: (open.len() > MAX_LISTED).then(|| link("tasks-more", "talk")),
            add: link("page-task", "threads/task"),
        }))
    }
}

fn card(req: &RequestContext, group: &Group, thread: &Thread, task: &Task) -> ProposalCard {
    let title = Link {
        label: req.words.foreign(thread.title()),
        href: paths::thread(group.address(), thread.post.id),
    };
    ProposalCard {
        details: facts(req, group, task),
        chip: Some(chip(req, group, task)),
        ..ProposalCard::new(title)
    }
}
