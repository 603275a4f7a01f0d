//! The page of one batch, which shows who has joined. Its inviter sends, resends and revokes invitations here.

use askama::Template;
use folkmoot_api::invitation::Batch;
use folkmoot_journal::Group;
use folkmoot_services::invitations::BatchView;
use folkmoot_services::invitations::routes::{InvitationStatus, InvitedPerson};
use folkmoot_services::mail::Pause;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use super::issue;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Bar, Chip, Page, Pager, Text, Tone};

#[derive(Template)]
#[template(path = "screens/invitation_batch.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    progress: String,
    bar: Bar,
    about: String,
    may_send: bool,
    can_mail: bool,
    /// The number of people who need a link.
    unsent: usize,
    /// How many of them can get it by mail.
    mailable: usize,
    /// The number of links that this browser can print.
    printable: usize,
    /// The number of people whose mail a failure holds up, and an explanation.
    waiting: Option<(usize, String)>,
    /// Whether another attempt may help at once.
    may_retry: bool,
    rows: Vec<Row>,
    pager: Pager,
    cancel: Option<Text>,
}

struct Row {
    place: u32,
    avatar: Avatar,
    name: String,
    /// Only the inviter sees addresses.
    email: Option<String>,
    chip: Chip,
    /// For somebody who has joined, the proposal that would undo it.
    remove: Option<Text>,
    may_resend: bool,
    /// Only the list's keeper can ask to change a member's address.
    may_correct_address: bool,
    has_address: bool,
    may_revoke: bool,
    /// For a member, the page on which her membership can be ended.
    entry: Option<Text>,
    /// Opens the form for resending and revoking.
    fold: String,
}

impl Row {
    fn new(req: &RequestContext, view: &BatchView<'_>, person: InvitedPerson) -> Self {
        let (key, tone) = match person.status {
            InvitationStatus::Joined => ("joined", Tone::Good),
            InvitationStatus::NotSent => ("not-sent", Tone::Warn),
            InvitationStatus::Sending => ("sending", Tone::Info),
            InvitationStatus::Waiting => ("waiting", Tone::Warn),
            InvitationStatus::Sent => ("sent", Tone::Info),
            InvitationStatus::Printed => ("printed", Tone::Info),
            InvitationStatus::Failed => ("failed", Tone::Bad),
            InvitationStatus::Expired => ("expired", Tone::Neutral),
            InvitationStatus::Revoked => ("revoked", Tone::Neutral),
        };
        let seat = person.seat.and_then(|id| view.group.state.seats.get(id));
        let may_undo = req
            .services()
            .may(view.group, Operation::ProposeInvitations);
        let remove = seat
            .filter(|seat| may_undo && seat.left_at.is_none())
            .map(|seat| {
                let page = format!("people/{}/wrong-person", seat.seat);
                req.link("undo-invitation", paths::below(view.group.address(), &page))
            });
        Self {
            place: person.place,
            avatar: Avatar::person(&person.name),
            name: req.words.foreign(&person.name),
            may_correct_address: view.entry_with_notices(person.place).is_none()
                || req.services().may(view.group, Operation::DownloadRegister),
            has_address: person.email.as_ref().is_some_and(|email| !email.is_empty()),
            email: person.email,
            chip: Chip::new(req.words.term("invitation", key), tone),
            remove,
            may_resend: view.may_send && person.seat.is_none(),
            fold: req.t(match person.status {
                InvitationStatus::NotSent => "send-or-revoke",
                _ => "resend-or-revoke",
            }),
            may_revoke: person.status != InvitationStatus::Revoked,
            entry: view.listed_member(person.place).map(|number| {
                let page = paths::below(view.group.address(), &format!("people/{number}"));
                req.link("revoke-open-entry", page)
            }),
        }
    }
}

/// Loads the batch that the path names.
pub(crate) async fn of_path(req: &RequestContext) -> Result<BatchView<'_>, Refusal> {
    Ok(BatchView::load(req.services(), req.group()?, req.id()?).await?)
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let view = of_path(req).await?;
    let BatchView { group, batch, .. } = view;
    let is_issuing = req.form_value("form") == "issue";
    let mut page = Page::named(req, "invitations");
    crate::ui::warn_if_local(&mut page);
    if is_issuing {
        page.attempt(issue::from_form(req, &view).await);
    }
    super::founded::congratulate(&mut page, group);
    super::founded::add_next_steps(&mut page, group);
    super::order::warn(&mut page, group).await?;
    let counts = view.counts();
    let pause = view.pause();
    if view.may_send && counts.sending > 0 {
        page.success(on_their_way(req, counts.sending, pause));
    }
    let fault = pause.filter(|pause| pause.cause.is_fault());
    let found = view.search(req.query_param("search")).await?;
    let (places, pager) = page.paginate("invitees", found);
    let people = view.people(&places).await?.into_iter();
    let (printable, unopened) = issue::seed(req).map_or((0, 0), |seed| view.count_printable(&seed));
    let can_mail = req.site.outbox.is_enabled();
    let cancel = [
        ("batch", &*batch.batch.to_string()),
        ("title", &req.t("propose-cancel-invitations")),
    ];
    page.screen(&Screen {
        req,
        progress: progress(req, batch),
        bar: Bar::new(&[("yes", batch.claimed.into())], batch.spec.count.into()),
        about: about(req, &view),
        may_send: view.may_send,
        can_mail,
        // An unopened sheet comes first, because new links would replace it.
        unsent: if unopened > 0 { 0 } else { counts.need_link },
        mailable: counts.need_link_with_email * usize::from(can_mail),
        printable,
        waiting: (view.may_send && counts.waiting > 0)
            .then(|| (counts.waiting, held_up(req, fault))),
        may_retry: fault.is_some(),
        rows: people.map(|person| Row::new(req, &view, person)).collect(),
        pager,
        cancel: (view.is_open).then(|| req.propose_link(group, "cancel-invitations", &cancel)),
    });
    page.finish()
}

fn on_their_way(req: &RequestContext, count: usize, pause: Option<Pause>) -> String {
    let sending = req.t("invitations-on-their-way");
    let Some(pause) = pause else {
        return sending;
    };
    let cause = pause.cause.sentence(&req.words);
    let left = say!(req.words, "invitations-left", count = count);
    format!("{sending} {cause} {left}")
}

fn held_up(req: &RequestContext, fault: Option<Pause>) -> String {
    match fault {
        Some(pause) => {
            let cause = pause.cause.sentence(&req.words);
            format!("{cause} {}", req.t("invitations-wait-for-host"))
        }
        None => req.t("invitations-deferred"),
    }
}

fn about(req: &RequestContext, view: &BatchView<'_>) -> String {
    if !view.is_open {
        return req.t("batch-ended");
    }
    let inviter = req.member_name(view.group, view.batch.spec.inviter);
    let day = req.words.day(view.batch.until, req.now());
    say!(req.words, "batch-open", inviter = inviter, day = day)
}

pub(super) fn progress(req: &RequestContext, batch: &Batch) -> String {
    say!(
        req.words,
        "batch-progress",
        joined = batch.claimed,
        count = batch.spec.count
    )
}

pub(crate) fn path(group: &Group, batch: &Batch) -> String {
    paths::below(group.address(), &format!("invitations/{}", batch.batch))
}

impl Screen<'_> {
    fn counted(&self, key: &str, count: &usize) -> String {
        say!(self.req.words, key, count = *count)
    }
}
