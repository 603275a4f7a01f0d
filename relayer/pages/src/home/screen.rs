//! A member's home page: what needs them, what is coming up, and what was decided.

use std::cmp::Reverse;

use askama::Template;
use folkmoot_chain::clock::Pace;
use folkmoot_journal::{Group, InboxItem, Proposal};
use folkmoot_services::groups::state;
use folkmoot_services::notices::{Kind, Notice};
use folkmoot_services::subscriptions::offers::omitted_groups;
use folkmoot_words::say;

use super::landing;
use crate::demo::tour::Tour;
use crate::describe::{cards, status};
use crate::error::Refusal;
use crate::members::holdings::holdings;
use crate::notifications::inbox;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{EmptyState, Form, Icon, Link, Page, Pager, Progress, ProposalCard, Timeline};
use crate::{groups, proposals, recovery};

/// The most entries in each of the lists other than the inbox.
const MAX_LISTED: usize = 6;
const MAX_UPDATES: usize = 20;
/// Holds the Unix time of the latest decision that the member has marked as read.
const READ_COOKIE: &str = "read-until";

#[derive(Template)]
#[template(path = "screens/home.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    greeting: String,
    summary: String,
    tour: Option<Tour<'a>>,
    inbox: Vec<ProposalCard>,
    pager: Pager,
    /// `None` unless the site knows that the inbox is complete.
    nothing: Option<EmptyState>,
    /// A link to the notification settings for each group that the member's mail leaves out.
    without_mail: Vec<Link>,
    /// The key that a visitor without a group must send to one.
    key: Option<&'a str>,
    comments: Vec<ProposalCard>,
    bookings: Vec<ProposalCard>,
    updates: Vec<ProposalCard>,
    decided: Vec<ProposalCard>,
    mark_seen: Option<Form<'a>>,
    coming_up: Timeline,
    groups: Vec<ProposalCard>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let Some(wallet) = &req.wallet else {
        return landing::show(req);
    };
    let seats = req.seats();
    let items = req.model.inbox(wallet.key());
    if seats.is_empty() && recovery::lost::is_under_way(req) {
        return Ok(Answer::redirect(recovery::lost::PATH));
    }
    // A private group is missing from the model until its member has signed in.
    let is_member = folkmoot_services::membership::is_site_member(&req.chain, wallet.key());
    let mut page = Page::named(req, "home");
    crate::ui::announce_move(&mut page);
    let has_hidden_groups = crate::signing::ask_if_groups_are_hidden(&mut page);
    if has_hidden_groups && seats.is_empty() {
        page.title = req.t("page-sign-in");
        export(&mut page, wallet.key(), &items);
        return page.finish();
    }
    crate::devices::remind(&mut page).await;
    crate::signing::warn_if_unsynced(&mut page, crate::signing::BackupButton::Shown).await;
    if req.signed_in().is_none() && !has_hidden_groups {
        crate::signing::prompt(&mut page, "home-sign-in", "/");
    }
    let is_current = check_groups(&mut page);
    let (mut inbox, mut comments, mut bookings) = (Vec::new(), Vec::new(), Vec::new());
    let mut meetings = Vec::new();
    let mut updates = Vec::new();
    for notice in inbox::all(req).await? {
        match notice.kind {
            Kind::Vote | Kind::Task => inbox.push(req.notice_card(notice)),
            Kind::Comment => comments.push(req.notice_card(notice)),
            Kind::Booking => bookings.push(req.notice_card(notice)),
            Kind::Meeting => meetings.push(notice),
            Kind::Update => updates.push(notice),
            Kind::News | Kind::Reminder | Kind::Cancellation => {}
        }
    }
    let summary = summary(req, inbox.len());
    page.waiting = Some(inbox.len());
    let (inbox, pager) = page.paginate("needs", inbox);
    let (decided, mark_seen) = decided(&mut page);
    state::load(req.services(), &decided).await?;
    let decided = decided
        .into_iter()
        .map(|(group, one)| cards::proposal_with_group(req, group, one))
        .collect();
    export(&mut page, wallet.key(), &items);
    let without_mail = without_mail(req).await?;
    page.screen(&Screen {
        req,
        greeting: greeting(req),
        summary,
        tour: Tour::on_home(req),
        inbox,
        pager,
        nothing: empty_inbox(req).filter(|_| is_current),
        without_mail,
        key: (is_current && !is_member).then(|| wallet.key()),
        comments,
        bookings,
        updates: newest(req, updates),
        decided,
        mark_seen,
        coming_up: coming_up(req, meetings),
        groups: own_groups(req),
    });
    page.finish()
}

fn summary(req: &RequestContext, waiting: usize) -> String {
    match waiting {
        0 => String::new(),
        count => say!(req.words, "home-summary", count = count),
    }
}

fn greeting(req: &RequestContext) -> String {
    let words = &req.words;
    let mut seats = req.seats();
    // A delegate's seat has the co-op's name, so prefer a seat in another group.
    seats.sort_by_key(|(group, _)| group.is_federation());
    match seats.first().filter(|_| req.signed_in().is_some()) {
        Some((_, seat)) => say!(words, "home-greeting", name = words.foreign(&seat.name)),
        None => req.t("page-home"),
    }
}

/// Without a session, the site doesn't know whether anything is waiting.
fn empty_inbox(req: &RequestContext) -> Option<EmptyState> {
    req.signed_in().map(|_| EmptyState {
        icon: Icon::Inbox,
        text: req.t("none-needs"),
        action: None,
    })
}

/// Warns if the site can't read everything in the member's groups, and returns false then.
fn check_groups(page: &mut Page<'_>) -> bool {
    let req = page.req;
    let is_loading = req.now() == 0 || matches!(req.site.clock.uptime().pace, Pace::CatchingUp);
    let mut is_current = !is_loading;
    for membership in req.memberships() {
        let group = membership.group();
        if membership.is_direct() {
            proposals::list::unreadable(page, group);
        }
        is_current &= group.state.unreadable.is_empty();
        is_current &= !req.chain.unread.contains_key(group.address());
    }
    if !is_current {
        page.warning(req.t("home-incomplete"));
    }
    is_current
}

async fn without_mail(req: &RequestContext) -> Result<Vec<Link>, Refusal> {
    if req.signed_in().is_none() || !req.site.outbox.is_enabled() {
        return Ok(Vec::new());
    }
    let words = &req.words;
    let groups = omitted_groups(req.services()).await?;
    let links = groups.into_iter().take(MAX_LISTED).map(|group| Link {
        label: say!(words, "home-no-mail", group = words.foreign(group.name())),
        href: "/notifications".to_owned(),
    });
    Ok(links.collect())
}

fn newest(req: &RequestContext, mut updates: Vec<Notice>) -> Vec<ProposalCard> {
    updates.sort_by_key(|update| Reverse(update.since));
    updates
        .into_iter()
        .take(MAX_UPDATES)
        .map(|update| req.notice_card(update))
        .collect()
}

fn own_groups(req: &RequestContext) -> Vec<ProposalCard> {
    let memberships = req.memberships().into_iter();
    memberships
        .map(|membership| ProposalCard {
            chip: None,
            ..groups::list::card(req, membership.group())
        })
        .collect()
}

/// Returns the latest decisions that the member hasn't marked as seen, and the form for doing so.
fn decided<'a>(page: &mut Page<'a>) -> (Vec<(&'a Group, &'a Proposal)>, Option<Form<'a>>) {
    let req = page.req;
    let seen: u64 = req.cookie(READ_COOKIE).parse().unwrap_or_default();
    let mut new: Vec<(u64, &Group, &Proposal)> = Vec::new();
    for (group, _) in req.seats() {
        let unseen = group.decided_since(seen.saturating_add(1)).rev();
        let latest: Vec<_> = unseen.take(page.rows_needed("decided")).collect();
        let dated = |one: &'a Proposal| Some((one.receipt.as_ref()?.decided_at, group, one));
        new.extend(latest.into_iter().rev().filter_map(dated));
    }
    new.sort_by_key(|(at, ..)| Reverse(*at));
    page.export(
        "decided",
        ["proposal", "group", "status", "when"],
        &new,
        |(at, group, one)| {
            [
                req.proposal_link(group, one),
                req.group_link(group.address()),
                status::cell(req, group, one),
                req.when(*at),
            ]
        },
    );
    // The form's ID includes the latest decision's time, so decisions made after the page was shown aren't marked as
    // seen.
    let form = new.first().map(|(at, ..)| {
        let form = Form::about(req, "seen", at);
        if form.is_sent() {
            req.services().mail_hints.only_caller();
            page.attempt(Ok(Answer::Redirect(
                "/".to_owned(),
                vec![(READ_COOKIE, at.to_string())],
            )));
        }
        form
    });
    let latest = new.iter().take(MAX_LISTED);
    (latest.map(|&(_, group, one)| (group, one)).collect(), form)
}

/// Lists the member's next meetings, and the ends of their terms, delegations and funding cycles.
fn coming_up(req: &RequestContext, meetings: Vec<Notice>) -> Timeline {
    let words = &req.words;
    let entry = |meeting: Notice| Some((meeting.until?, meeting.title, meeting.details.concat()));
    let mut all: Vec<_> = meetings.into_iter().filter_map(entry).collect();
    for (group, seat) in req.seats() {
        let ends = holdings(req, group, seat).into_iter();
        all.extend(ends.filter_map(|(what, until)| {
            let what = say!(words, "home-ends", what = what.text);
            Some((until?, what, words.foreign(group.name())))
        }));
    }
    all.retain(|(at, ..)| *at > req.now());
    all.sort_by_key(|(at, ..)| *at);
    let steps = all.into_iter().take(MAX_LISTED).map(|(at, what, group)| {
        let detail = format!("{} · {group}", words.moment(at, req.now()));
        (Progress::Later, what, detail)
    });
    Timeline(steps.collect())
}

fn export(page: &mut Page<'_>, wallet: &str, items: &[InboxItem<'_>]) {
    let req = page.req;
    let when = |at: Option<u64>| at.map(|at| req.when(at)).unwrap_or_default();
    page.export(
        "needs",
        ["what", "about", "group", "until"],
        items,
        |item| {
            [
                req.words.term("need", item.topic.as_str()).into(),
                inbox::subject(&req.words, item),
                req.group_link(item.group.address()),
                when(item.deadline(req.now())),
            ]
        },
    );
    let held = req.model.seats_of(wallet).flat_map(|(group, seat)| {
        let held = holdings(req, group, seat).into_iter();
        held.map(move |one| (group, one))
    });
    page.export(
        "mine",
        ["group", "what", "until"],
        held,
        |(group, (what, until))| [req.group_link(group.address()), what, when(until)],
    );
    groups::list::export(page);
}
