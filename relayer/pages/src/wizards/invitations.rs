//! The page with a group's invitation links, which also shows who has accepted.

use folkmoot_api::action::Action;
use folkmoot_api::msg::LinkState;
use folkmoot_api::wallet::Holder;
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::paths;
use crate::respond::Reply;
use crate::ui::{Page, Text};
use crate::visit::Visit;

pub(crate) fn invitations(visit: &Visit) -> Reply {
    let (group, origin) = (visit.group()?, &visit.site.settings.origin);
    let mut page = Page::named(visit, "invitations");
    if !visit.asked("founded").is_empty() {
        let said = say!(
            visit.words,
            "is-founded",
            group = visit.words.quoted(group.name())
        );
        page.text(Text::from(said).styled("success"));
    } else if let Some(seat) = visit.seat_in(group) {
        page.text(say!(
            visit.words,
            "is-seated",
            name = visit.words.foreign(&seat.name)
        ));
        page.buttons([visit.link("to-what-needs-me", "/")]);
    }
    crate::signing::warn_if_unsynced(&mut page);
    if let Some(wallet) = visit.wallet.as_ref().filter(|_| {
        visit.seat_in(group).is_none() && group.state.seats.held().any(|seat| seat.link.is_none())
    }) {
        page.say("ask-for-a-seat");
        page.text(Text::code(format!(
            "{origin}{}",
            visit
                .proposing(group, "admit", &[("wallet", wallet.key())])
                .href
        )));
        if group.state.seats.held().all(|seat| seat.link.is_none()) {
            return page.done();
        }
    }
    let invited = group
        .state
        .seats
        .held()
        .filter_map(|seat| match &seat.holder {
            Holder::Group { address, lead_time } => {
                Some((seat, visit.model.group(address), lead_time))
            }
            _ => None,
        });
    page.table("invited", ["group", "status"], invited, |(seat, below, lead_time)| {
        let state = match below {
            _ if seat.link == Some(LinkState::Linked) => visit.say("has-accepted").styled("badge good"),
            None => visit.say("link-offered"),
            Some(below) => {
                let (title, days) = (say!(visit.words, "join-title", group = group.name()), (lead_time.0 / Seconds::days(1).0).to_string());
                let link = visit.proposing(below, "join", &[("title", &title), ("group", group.address()), ("lead-time", &days)]);
                let joins = |action: &Action| matches!(action, Action::Join { group: above, .. } if above == group.address());
                let invitation = Text::link(say!(visit.words, "invitation-for", group = visit.words.foreign(below.name())), link.href);
                under_way(visit, below, joins).unwrap_or_else(|| invitation.noted(say!(visit.words, "send-this-link")))
            }
        };
        [visit.seat_link(group, seat.seat), state]
    });
    page.heading("for-people");
    page.say("invite-people");
    page.text(Text::code(format!(
        "{origin}{}",
        paths::with("/wallet", &[("back", visit.uri.path())])
    )));
    page.buttons([
        visit.link("page-propose", paths::below(group.address(), "propose")),
        visit.link("to-what-needs-me", "/"),
    ]);
    page.done()
}

/// Returns a link to the group's latest pending proposal with a matching action.
pub(super) fn under_way(
    visit: &Visit,
    group: &Group,
    is_it: impl Fn(&Action) -> bool,
) -> Option<Text> {
    let found = group
        .proposals()
        .rfind(|one| !one.view.status.is_final() && one.content.actions.iter().any(&is_it))?;
    Some(
        visit
            .proposal_link(group, found)
            .noted(visit.status(found.view.status).text),
    )
}
