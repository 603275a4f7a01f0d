//! The page of somebody who is on the list and hasn't signed in.

use askama::Template;
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;
use folkmoot_mail::public_address;
use folkmoot_services::books::accounts::{Directory, account_path, balance_in_words};
use folkmoot_services::invitations::Invitable;
use folkmoot_services::members;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::{Entry, EntryChange, ListChange};
use folkmoot_words::say;
use serde_json::json;

use super::bouncing::Bouncing;
use super::entry_card;
use crate::error::Refusal;
use crate::invitations::{batch, propose};
use crate::paths;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Avatar, Buttons, Control, Form, FormScreen, Page, Text};

#[derive(Template)]
#[template(path = "screens/entry.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    avatar: Avatar,
    name: String,
    facts: String,
    status: String,
    invitation: Option<Invitation<'a>>,
    balance: String,
    links: Buttons,
    bouncing: Option<Bouncing<'a>>,
    /// Each form, with the kind of change that it asks for.
    changes: Vec<(&'static str, Form<'a>)>,
}

#[derive(Default)]
struct Invitation<'a> {
    about: String,
    link: Buttons,
    form: Option<Form<'a>>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    let list = members::require_reader(cx, group)?;
    let entry = list
        .get(req.id()?)
        .ok_or_else(|| Refusal::missing("no-such-path"))?;
    if let Some(seat) = entry.seat {
        return Ok(Answer::redirect(paths::seat(group.address(), seat.seat)));
    }
    if req.query_param("download") == "data" {
        let data = json!(Box::pin(members::export(cx, group, entry.number)).await?);
        return Ok(Answer::File(
            format!("member-{}.json", entry.number),
            format!("{data:#}").into(),
        ));
    }
    match req.form_value("form") {
        "" => {}
        "invite-member" => cx.require(group, Operation::ProposeInvitations)?,
        "change-entry-end" if members::may_end(cx, group) => {}
        _ => cx.require(group, Operation::DownloadRegister)?,
    }
    let name = list.label(&req.words, entry.number);
    let mut page = Page::new(req, name.clone());
    let mut facts = entry_card::facts(req, &entry);
    let mut links: Vec<Text> = Vec::new();
    let mut balance = Vec::new();
    if cx.may(group, Operation::ReadArrears) {
        balance = balance_in_words(cx, group, entry.account).await?;
        let account = account_path(group, entry.account);
        links.extend((!balance.is_empty()).then(|| req.link("entry-open-account", account)));
    }
    if cx.may(group, Operation::DownloadRegister) {
        facts.extend((!entry.email.is_empty()).then(|| entry.email.to_owned()));
        links.push(req.link(
            "entry-download",
            format!("{}?download=data", req.uri.path()),
        ));
    }
    let changes = Box::pin(change_forms(&mut page, group, &entry)).await;
    let invitation = Box::pin(invitation(&mut page, group, &entry)).await;
    let bouncing = Bouncing::of(&mut page, group, &entry).await;
    page.screen(&Screen {
        req,
        bouncing,
        avatar: Avatar::person(&name).large(),
        name,
        facts: facts.join(" · "),
        status: if entry.is_erased {
            req.t("entry-erased")
        } else {
            req.words.term("entry-status", entry.status.as_str())
        },
        invitation,
        balance: balance.join(" "),
        links: Buttons::new(links),
        changes,
    });
    page.finish()
}

async fn invitation<'a>(
    page: &mut Page<'a>,
    group: &Group,
    entry: &Entry<'_>,
) -> Option<Invitation<'a>> {
    let req = page.req;
    if let Some((batch, _)) = entry.open_place(group, req.now()) {
        let inviter = req.member_name(group, batch.spec.inviter);
        let path = paths::with(&batch::path(group, batch), &[("search", entry.name)]);
        return Some(Invitation {
            about: say!(req.words, "entry-invite-open", name = inviter),
            link: Buttons::new([req.link("entry-open-invitation", path)]),
            form: None,
        });
    }
    if Invitable::new(req.services(), group).awaits_approval(entry) {
        return Some(Invitation {
            about: req.t("entry-invite-waits"),
            ..Invitation::default()
        });
    }
    if !entry.is_member() || !req.services().may(group, Operation::ProposeInvitations) {
        return None;
    }
    let form = Form::new(req, "invite-member");
    if form.submitted(Some(())).is_some() {
        page.attempt(propose::invite_members(req, group, &[entry.number]).await);
    }
    Some(Invitation {
        about: req.t("entry-invite-about"),
        form: Some(form),
        ..Invitation::default()
    })
}

async fn change_forms<'a>(
    page: &mut Page<'a>,
    group: &Group,
    entry: &Entry<'_>,
) -> Vec<(&'static str, Form<'a>)> {
    let req = page.req;
    let mut blanks = vec![
        EntryChange::Edit {
            name: None,
            email: None,
            standing: None,
        },
        EntryChange::Confirm { name: None },
        EntryChange::End,
        EntryChange::Restore,
        EntryChange::Join {
            account: entry.account,
        },
        EntryChange::Erase,
    ];
    let cx = req.services();
    blanks.retain(|change| {
        let is_permitted = match change {
            EntryChange::End => members::may_end(cx, group),
            _ => cx.may(group, Operation::DownloadRegister),
        };
        is_permitted && members::allows(group, entry, change)
    });
    let mut forms = Vec::new();
    for blank in blanks {
        let kind = blank.as_str();
        let mut form = Form::about(req, "change-entry", format!("-{kind}"));
        let change = fill_in(&mut form, group, entry, blank);
        if let Some(change) = form.submitted(change) {
            let changes = vec![ListChange {
                member: entry.number,
                change,
            }];
            let asked = members::request(req.services(), group, changes).await;
            page.redirect_after(asked.map(|_| paths::below(group.address(), "member-list")));
        }
        page.check(&form);
        forms.push((kind, form));
    }
    forms
}

/// Adds the fields that a kind of change needs, and reads them.
fn fill_in(
    form: &mut Form<'_>,
    group: &Group,
    entry: &Entry<'_>,
    blank: EntryChange,
) -> Option<EntryChange> {
    let req = form.req;
    match blank {
        EntryChange::Edit { .. } => {
            form.preset("name", entry.name);
            form.preset("email", entry.email);
            form.preset("standing", entry.standing.as_str());
            let name = form.line("name", MAX_NAME);
            let read =
                |text: &str| public_address(text).ok_or_else(|| req.t("fault-invitee-email"));
            let email = form.optional(|form| form.field("email", Control::Line(Vec::new()), read));
            let standings =
                [Standing::Core, Standing::Contributor, Standing::Observer].map(|standing| {
                    let name = standing.as_str();
                    (
                        standing,
                        name.to_owned(),
                        req.words.term("standing-choice", name),
                    )
                });
            Some(EntryChange::Edit {
                name,
                email: Some(email.map(|email| email.to_string()).unwrap_or_default()),
                standing: form.choice("standing", standings),
            })
        }
        EntryChange::Confirm { .. } if entry.has_lost_name() => Some(EntryChange::Confirm {
            name: form.line("name", MAX_NAME),
        }),
        EntryChange::Join { .. } => {
            let typed = form.line("other-account", MAX_TITLE)?;
            let found = Directory::new(req.services(), group).find(&typed);
            let account = found
                .map_err(|fault| form.add_error("other-account", fault))
                .ok()?;
            Some(EntryChange::Join { account })
        }
        change => Some(change),
    }
}

/// Asks to keep an entry without its seat, and leads to the proposal that removes the seat.
pub(crate) async fn wrong_person(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let cx = req.services();
    cx.require(group, Operation::ProposeInvitations)?;
    let seat = group.state.seats.get(req.id()?);
    let seat = seat.ok_or_else(|| Refusal::missing("no-such-path"))?;
    let title = req.t("undo-invitation");
    let next = match seat.left_at {
        Some(_) => paths::below(group.address(), "member-list"),
        None => paths::propose(
            group.address(),
            "remove",
            &[("seat", &seat.seat.to_string()), ("title", &title)],
        ),
    };
    let name = req.member_name(group, seat.seat);
    let mut page = Page::new(req, format!("{name}: {}", req.t("entry-detach")));
    let mut form = Form::about(req, "change-entry", "-detach");
    form.relabel(req.t("review-continue"));
    if let Some(change) = form.submitted(Some(EntryChange::Detach)) {
        let changes = vec![ListChange {
            member: seat.seat,
            change,
        }];
        let asked = Box::pin(members::request(cx, group, changes)).await;
        page.redirect_after(asked.map(|_| next));
    }
    FormScreen::new(form)
        .intro([req.t("entry-about-detach")])
        .show_on(&mut page);
    page.finish()
}
