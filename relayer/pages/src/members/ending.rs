//! The part of a member's page on which her membership is ended or restored.

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::members;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::{Entry, EntryChange, ListChange};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::Form;

/// The forms that the page of changes to the list handles.
pub(super) const END_FORM: &str = "end-membership";
pub(super) const RESTORE_FORM: &str = "restore-membership";

#[derive(Template)]
#[template(path = "screens/member_ending.html")]
pub(super) struct Ending<'a> {
    req: &'a RequestContext,
    /// Set once the membership has ended.
    status: Option<String>,
    form: Option<Form<'a>>,
}

impl askama::filters::HtmlSafe for Ending<'_> {}

impl<'a> Ending<'a> {
    pub(super) fn of(req: &'a RequestContext, group: &Group, entry: &Entry<'_>) -> Option<Self> {
        let is_keeper = req.services().may(group, Operation::DownloadRegister);
        let is_own = req.seat_in(group).map(|own| own.seat) == Some(entry.account);
        let form = |id| {
            let mut form = Form::new(req, id);
            form.post_to(paths::below(group.address(), "member-list"));
            form.hidden_field("member", entry.account);
            form
        };
        if !entry.awaits_removal() {
            let may_end = members::may_end(req.services(), group)
                && members::allows(group, entry, &EntryChange::End);
            return may_end.then(|| Self {
                req,
                status: None,
                form: Some(form(END_FORM)),
            });
        }
        let mut restore = form(RESTORE_FORM);
        let mut key = "ended-status";
        if is_own {
            restore.relabel(req.t("ended-own-undo"));
            key = "ended-own-status";
        }
        let day = req.words.full_date(entry.left_at?);
        Some(Self {
            req,
            status: Some(say!(req.words, key, day = day)),
            form: (is_own || is_keeper).then_some(restore),
        })
    }
}

/// Leads to the request if it waits, and otherwise back to the member.
pub(super) async fn submit(req: &RequestContext, group: &Group, change: EntryChange) -> Reply {
    let member = req.form_value("member").parse();
    let member = member.map_err(|_| Refusal::missing("no-such-account"))?;
    let changes = vec![ListChange { member, change }];
    let changed = Box::pin(members::request(req.services(), group, changes)).await?;
    Ok(Answer::redirect(if changed.is_waiting {
        req.uri.path().to_owned()
    } else {
        super::entry_card::path(group, member)
    }))
}
