//! The page from which a group invites people and groups, and sees who has accepted.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::invitation::Batch;
use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::notices::purpose_form;
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::Privacy;
use folkmoot_words::say;

use super::batch;
use super::propose::Invite;
use crate::describe::status;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Bar, Chip, Figure, Link, Page, ProposalCard, Text, Tone};

#[derive(Template)]
#[template(path = "screens/invitations.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    is_member: bool,
    batches: Vec<ProposalCard>,
    /// Shown to signed-in members.
    invite: Option<Invite<'a>>,
    /// The form that proposes the purpose which the founder typed. Only a decision can adopt it.
    purpose: Option<String>,
    /// The link that a newcomer sends to a member, who can then propose admitting them.
    request: Option<String>,
    /// The proposal to admit the newcomer, once there is one.
    admission: Option<Text>,
    /// Each invited group, and the state of its invitation.
    groups: Vec<(Avatar, String, Text)>,
    /// The link for newcomers who bring their own key, and its QR code. Only members can read a private group's pages.
    invitation: Option<(String, Option<Figure>)>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let words = &req.words;
    let origin = &req.site.settings.origin;
    let mut page = Page::named(req, "invitations");
    crate::ui::warn_if_local(&mut page);
    let own = req.seat_in(group);
    if !super::founded::congratulate(&mut page, group)
        && let Some(seat) = own.filter(|seat| req.now() < Seconds::days(1).after(seat.since))
    {
        page.success(say!(words, "is-seated", name = words.foreign(&seat.name)));
    }
    super::founded::add_next_steps(&mut page, group);
    super::order::warn(&mut page, group).await?;
    crate::signing::warn_if_unsynced(&mut page, crate::signing::BackupButton::Shown).await;
    let has_people = group.state.seats.held().any(|seat| seat.link.is_none());
    let newcomer = req
        .wallet
        .as_ref()
        .filter(|_| own.is_none() && has_people && !req.belongs_to(group));
    let admission = newcomer.and_then(|wallet| {
        let admits = |action: &Action| matches!(action, Action::AdmitSeat { seat } if seat.holder.keys().contains(&wallet.key()));
        pending_proposal(req, group, admits)
    });
    let request = newcomer.map(|wallet| {
        let form = req.propose_link(group, "admit", &[("wallet", wallet.key())]);
        format!("{origin}{}", form.href)
    });
    let seats = group.state.seats.held_by_groups();
    let invited: Vec<_> = seats
        .filter_map(|seat| Some((seat, state(req, group, seat)?)))
        .collect();
    page.export("invited", ["group", "status"], &invited, |(seat, state)| {
        [req.seat_link(group, seat.seat), state.clone()]
    });
    let groups = (invited.into_iter())
        .map(|(seat, state)| (Avatar::group(&seat.name), words.foreign(&seat.name), state));
    let link = format!("{origin}{}", paths::wallet(req.uri.path()));
    let code = || Figure::qr_code(req.t("invitation-code"), &link);
    let invite = Invite::new(&mut page, group).await?;
    let may_read = req.services().may(group, Operation::ReadInvitations);
    let batches = group.batches().iter().rev().filter(|_| may_read);
    let is_readable = req.profile(group).privacy != Privacy::Members;
    page.screen(&Screen {
        batches: batches.map(|batch| batch_card(req, group, batch)).collect(),
        invite,
        req,
        path: paths::group(group.address()),
        is_member: own.is_some(),
        purpose: purpose_form(req.services(), group).filter(|_| own.is_some()),
        groups: groups.collect(),
        invitation: (is_readable && request.is_none()).then(|| (link.clone(), code())),
        request,
        admission,
    });
    page.finish()
}

fn batch_card(req: &RequestContext, group: &Group, batch: &Batch) -> ProposalCard {
    let is_open = group.is_open(batch, req.now());
    let inviter = req.member_name(group, batch.spec.inviter);
    ProposalCard {
        details: vec![say!(req.words, "invitation-inviter", name = inviter)],
        bar: Some(Bar::new(
            &[("yes", batch.claimed.into())],
            batch.spec.count.into(),
        )),
        chip: match (is_open, batch.revision) {
            (false, _) => Some(Chip::new(req.t("invitation-expired"), Tone::Neutral)),
            (true, 0) => Some(Chip::new(req.t("invitation-not-sent"), Tone::Warn)),
            (true, _) => None,
        },
        ..ProposalCard::new(Link {
            label: batch::progress(req, batch),
            href: batch::path(group, batch),
        })
    }
}

/// Says how far the invitation of a member group has come. Returns `None` for a person.
fn state(req: &RequestContext, group: &Group, seat: &SeatView) -> Option<Text> {
    let Holder::Group { address, lead_time } = &seat.holder else {
        return None;
    };
    if seat.link == Some(LinkState::Linked) {
        return Some(req.say("has-accepted").styled("pill good"));
    }
    let Some(below) = req.model.group(address) else {
        return Some(req.say("link-offered"));
    };
    let title = say!(req.words, "join-title", group = group.name());
    let days = (lead_time.0 / Seconds::days(1).0).to_string();
    let fields = [
        ("title", title.as_str()),
        ("group", group.address()),
        ("lead-time", &days),
    ];
    let label = say!(
        req.words,
        "invitation-for",
        group = req.words.foreign(below.name())
    );
    let invitation = Text::link(label, req.propose_link(below, "join", &fields).href);
    let joins = |action: &Action| matches!(action, Action::Join { group: above, .. } if above == group.address());
    let proposal = pending_proposal(req, below, joins);
    Some(proposal.unwrap_or_else(|| invitation.noted(req.t("send-this-link"))))
}

/// Returns a link to the group's latest pending proposal with a matching action.
pub(crate) fn pending_proposal(
    req: &RequestContext,
    group: &Group,
    is_it: impl Fn(&Action) -> bool,
) -> Option<Text> {
    let found = group
        .unfinished()
        .rfind(|one| one.content.actions.iter().any(&is_it))?;
    Some(
        req.proposal_link(group, found)
            .noted(status::cell(req, group, found).text),
    )
}

/// Tells an inviter that their unused links end with their membership.
pub(crate) fn warn_before_leaving(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    let own = req.seat_in(group).map(|seat| seat.seat);
    let open = group
        .batches()
        .iter()
        .filter(|batch| Some(batch.spec.inviter) == own && group.is_open(batch, req.now()));
    let count: u32 = open
        .map(|batch| batch.spec.count.saturating_sub(batch.claimed))
        .sum();
    if count > 0 {
        page.warning(say!(req.words, "leave-ends-invitations", count = count));
    }
}
