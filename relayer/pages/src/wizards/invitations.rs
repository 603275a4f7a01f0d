//! The page with a group's invitation links, which also shows who has accepted.

use folkmoot_api::action::Action;
use folkmoot_api::msg::LinkState;
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Text};

pub(crate) fn invitations(req: &RequestContext) -> Reply {
    let (group, origin) = (req.group()?, &req.site.settings.origin);
    let mut page = Page::named(req, "invitations");
    if !req.query_param("founded").is_empty() {
        let said = say!(
            req.words,
            "is-founded",
            group = req.words.quoted(group.name())
        );
        page.text(Text::from(said).styled("success"));
        offer_purpose(&mut page, group);
    } else if let Some(seat) = req.seat_in(group) {
        page.text(say!(
            req.words,
            "is-seated",
            name = req.words.foreign(&seat.name)
        ));
        page.buttons([req.link("to-what-needs-me", "/")]);
    }
    crate::signing::warn_if_unsynced(&mut page);
    if let Some(wallet) = req.wallet.as_ref().filter(|_| {
        req.seat_in(group).is_none() && group.state.seats.held().any(|seat| seat.link.is_none())
    }) {
        page.say("ask-for-a-seat");
        page.text(Text::code(format!(
            "{origin}{}",
            req.propose_link(group, "admit", &[("wallet", wallet.key())])
                .href
        )));
        if group.state.seats.held().all(|seat| seat.link.is_none()) {
            return page.finish();
        }
    }
    let invited = group
        .state
        .seats
        .held()
        .filter_map(|seat| match &seat.holder {
            Holder::Group { address, lead_time } => {
                Some((seat, req.model.group(address), lead_time))
            }
            _ => None,
        });
    page.table("invited", ["group", "status"], invited, |(seat, below, lead_time)| {
        let state = match below {
            _ if seat.link == Some(LinkState::Linked) => req.say("has-accepted").styled("pill good"),
            None => req.say("link-offered"),
            Some(below) => {
                let (title, days) = (say!(req.words, "join-title", group = group.name()), (lead_time.0 / Seconds::days(1).0).to_string());
                let link = req.propose_link(below, "join", &[("title", &title), ("group", group.address()), ("lead-time", &days)]);
                let joins = |action: &Action| matches!(action, Action::Join { group: above, .. } if above == group.address());
                let invitation = Text::link(say!(req.words, "invitation-for", group = req.words.foreign(below.name())), link.href);
                pending_proposal(req, below, joins).unwrap_or_else(|| invitation.noted(say!(req.words, "send-this-link")))
            }
        };
        [req.seat_link(group, seat.seat), state]
    });
    page.heading("for-people");
    page.say("invite-people");
    page.text(Text::code(format!(
        "{origin}{}",
        paths::with("/wallet", &[("back", req.uri.path())])
    )));
    page.buttons([
        req.link("page-propose", paths::below(group.address(), "propose")),
        req.link("to-what-needs-me", "/"),
    ]);
    page.finish()
}

/// Offers to propose the purpose that the founder typed. Only a decision can adopt it.
fn offer_purpose(page: &mut Page<'_>, group: &Group) {
    let (req, purpose) = (page.req, page.req.query_param("purpose"));
    if purpose.is_empty() || req.seat_in(group).is_none() {
        return;
    }
    let title = req.t("purpose-title");
    let fields = [
        ("title", title.as_str()),
        ("document-kind", "purpose"),
        ("document", purpose),
        ("text", purpose),
    ];
    page.say("purpose-next");
    let form = req.propose_link(group, "document", &fields).href;
    page.buttons([req.link("purpose-propose", form)]);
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
