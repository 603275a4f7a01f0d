//! The page with a group's invitation links, which also shows who has accepted.

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Figure, Page, Text};

#[derive(Template)]
#[template(path = "screens/invitations.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    is_member: bool,
    /// The form that proposes the purpose which the founder typed. Only a decision can adopt it.
    purpose: Option<String>,
    /// The link that a newcomer sends to a member, who can then propose admitting them.
    request: Option<String>,
    /// The proposal to admit the newcomer, once there is one.
    admission: Option<Text>,
    /// Each invited group, and the state of its invitation.
    groups: Vec<(Avatar, String, Text)>,
    /// The link for newcomers, and its QR code.
    invitation: Option<(String, Option<Figure>)>,
}

pub(crate) fn invitations(req: &RequestContext) -> Reply {
    let (group, words, origin) = (req.group()?, &req.words, &req.site.settings.origin);
    let (mut page, own) = (Page::named(req, "invitations"), req.seat_in(group));
    if !req.query_param("founded").is_empty() {
        page.success(say!(
            words,
            "is-founded",
            group = words.quoted(group.name())
        ));
    } else if let Some(seat) = own {
        page.success(say!(words, "is-seated", name = words.foreign(&seat.name)));
    }
    crate::signing::warn_if_unsynced(&mut page);
    let has_people = group.state.seats.held().any(|seat| seat.link.is_none());
    let newcomer = req.wallet.as_ref().filter(|_| own.is_none() && has_people);
    let admission = newcomer.and_then(|wallet| {
        let admits = |action: &Action| matches!(action, Action::AdmitSeat { seat } if seat.holder.keys().contains(&wallet.key()));
        pending_proposal(req, group, admits)
    });
    let request = newcomer.map(|wallet| {
        let form = req.propose_link(group, "admit", &[("wallet", wallet.key())]);
        format!("{origin}{}", form.href)
    });
    let seats = group.state.seats.held();
    let invited = Vec::from_iter(seats.filter_map(|seat| Some((seat, state(req, group, seat)?))));
    page.export("invited", ["group", "status"], &invited, |(seat, state)| {
        [req.seat_link(group, seat.seat), state.clone()]
    });
    let groups = (invited.into_iter())
        .map(|(seat, state)| (Avatar::group(&seat.name), words.foreign(&seat.name), state));
    let link = format!("{origin}{}", paths::wallet(req.uri.path()));
    let code = || Figure::qr_code(req.t("invitation-code"), &link);
    page.screen(&Screen {
        req,
        path: paths::group(group.address()),
        is_member: own.is_some(),
        purpose: purpose_form(req, group).filter(|_| own.is_some()),
        groups: groups.collect(),
        invitation: request.is_none().then(|| (link.clone(), code())),
        request,
        admission,
    });
    page.finish()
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

fn purpose_form(req: &RequestContext, group: &Group) -> Option<String> {
    let purpose = Some(req.query_param("purpose")).filter(|it| !it.is_empty())?;
    let title = req.t("purpose-title");
    let fields = [
        ("title", title.as_str()),
        ("document-kind", "purpose"),
        ("document", purpose),
        ("text", purpose),
    ];
    Some(req.propose_link(group, "document", &fields).href)
}

/// Returns a link to the group's latest pending proposal with a matching action.
pub(super) fn pending_proposal(
    req: &RequestContext,
    group: &Group,
    is_it: impl Fn(&Action) -> bool,
) -> Option<Text> {
    let found = group
        .proposals()
        .rfind(|one| !one.view.status.is_final() && one.content.actions.iter().any(&is_it))?;
    Some(
        req.proposal_link(group, found)
            .noted(req.status(found.view.status).text),
    )
}
