//! The form that gives a task, and the part of its thread's page that ends it.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_services::discussion::comments::readers_of;
use folkmoot_services::discussion::tasks::{self, MAX_NOTE, NewTask, Outcome};
use folkmoot_services::discussion::threads::{Assignee, MAX_TEXT, Task, TaskState, Thread};
use folkmoot_services::register::members::MemberList;
use folkmoot_services::{Error, books};

use super::kinds;
use crate::request::{Reply, RequestContext};
use crate::rules::forms::fields;
use crate::signing::author::require_author;
use crate::ui::{Form, FormScreen, Link, Page};
use crate::{describe, paths};

const DECLINE: &str = "decline-task";

pub(crate) async fn give(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let mut page = Page::named(req, "task");
    if require_author(&mut page, group).await?.is_none() {
        return page.finish();
    }
    if !tasks::may_give(cx, group) {
        return Err(Error::forbidden("own-members-only").into());
    }
    let mut form = Form::new(req, "task");
    let title = form.line("title", MAX_TITLE);
    form.describe_as("task-title");
    let assignee = assignee(&mut form, group);
    let due = form.optional(|form| form.last_day("task-due"));
    let mut amount = None;
    if let Some(denom) = books::denom(cx, group) {
        amount = form.optional(|form| fields::amount(form, "task-amount", None, &denom));
    }
    let text = form.optional(|form| form.lines("text", MAX_TEXT));
    form.describe_as("task-text");
    if let Some((title, assignee)) = form.submitted(title.zip(assignee)) {
        let task = NewTask {
            title,
            text: text.unwrap_or_default(),
            assignee,
            due,
            amount,
        };
        let given = tasks::give(cx, group, task).await;
        page.redirect_after(given.map(|id| paths::thread(group.address(), id)));
    }
    let intro = [req.t("about-task"), readers_of(cx, group, "")];
    let mut screen = FormScreen::new(form).intro(intro);
    screen.tabs = kinds::tabs(req, group, "task");
    screen.show_on(&mut page);
    page.finish()
}

fn assignee(form: &mut Form<'_>, group: &Group) -> Option<Assignee> {
    let req = form.req;
    let is_member =
        |number| tasks::can_be_assigned(req.services(), group, &Assignee::Member(number));
    let member = |form: &mut Form<'_>| form.listed_member("task-member", group, is_member);
    let subgroups = tasks::subgroups(req.services(), group);
    if subgroups.is_empty() {
        return member(form).map(Assignee::Member);
    }
    let member = form.optional(member);
    let options = subgroups.into_iter().map(|subgroup| {
        let address = subgroup.address().to_owned();
        (address.clone(), address, req.group_label(subgroup))
    });
    let subgroup = form.optional(|form| form.choice("task-subgroup", options));
    match (member, subgroup) {
        (Some(number), None) => Some(Assignee::Member(number)),
        (None, Some(address)) => Some(Assignee::Subgroup(address)),
        _ => {
            form.add_error("task-subgroup", req.t("fault-task-assignee"));
            None
        }
    }
}

#[derive(Template)]
#[template(path = "components/task.html")]
pub(super) struct TaskCard<'a> {
    req: &'a RequestContext,
    facts: Vec<String>,
    reassign: Option<Form<'a>>,
    end: Option<Form<'a>>,
    payment: Option<Link>,
}

impl askama::filters::HtmlSafe for TaskCard<'_> {}

impl<'a> TaskCard<'a> {
    /// Handles the form that ends the task. Returns `None` for any other thread.
    pub(super) async fn of(page: &mut Page<'a>, group: &Group, thread: &Thread) -> Option<Self> {
        let req = page.req;
        let cx = req.services();
        let task = thread.task()?;
        let mut form = Form::new(req, "end-task");
        form.button(DECLINE);
        let note = form.optional(|form| form.lines("task-note", MAX_NOTE));
        if let Some(note) = form.submitted(Some(note.unwrap_or_default())) {
            let outcome = match req.form_value("button") {
                DECLINE => Outcome::Declined,
                _ => Outcome::Done,
            };
            let ended = tasks::end(cx, group, thread.post.id, outcome, &note).await;
            page.redirect_after(ended.map(|()| req.local_url()));
        }
        page.check(&form);
        let may_end = task.is_open() && tasks::may_end(cx, group, thread, &task);
        Some(Self {
            req,
            facts: describe::tasks::facts(req, group, &task),
            reassign: Box::pin(reassign(page, group, thread, &task)).await,
            end: may_end.then_some(form),
            payment: payment_link(req, group, thread, &task),
        })
    }
}

async fn reassign<'a>(
    page: &mut Page<'a>,
    group: &Group,
    thread: &Thread,
    task: &Task,
) -> Option<Form<'a>> {
    let req = page.req;
    let cx = req.services();
    let mut form = Form::new(req, "reassign-task");
    if !tasks::may_reassign(cx, group, thread, task) {
        return None;
    }
    let chosen = assignee(&mut form, group);
    if let Some(chosen) = form.submitted(chosen) {
        let saved = tasks::reassign(cx, group, thread.post.id, chosen).await;
        page.redirect_after(saved.map(|()| req.local_url()));
    }
    page.check(&form);
    Some(form)
}

/// The form reads the title and the amount from the thread, because they must not appear in a URL.
fn payment_link(req: &RequestContext, group: &Group, thread: &Thread, task: &Task) -> Option<Link> {
    let cx = req.services();
    if task.amount.is_none() || task.state == TaskState::Declined || !tasks::may_give(cx, group) {
        return None;
    }
    let form = paths::below(group.address(), "payments/new");
    let mut href = paths::with(&form, &[("thread", &thread.post.id.to_string())]);
    if !tasks::is_assigned(cx, group, task) {
        let list = MemberList::of(cx, group);
        let seat = match task.assignee {
            Assignee::Member(number) => list.get(number).and_then(|entry| entry.seat),
            Assignee::Subgroup(_) => None,
        };
        href = match seat {
            Some(seat) => paths::with(
                &href,
                &[("payee", "member"), ("seat", &seat.seat.to_string())],
            ),
            None => paths::with(&href, &[("payee", "supplier")]),
        };
    }
    Some(req.nav_link("money-request", href))
}
