//! The answers to `?format=json` that the `folkmoot invitation` commands of release 6a8c008 read.

use folkmoot_journal::Group;
use folkmoot_protocol::site::{DraftInvitations, JoinQueue, Unclaimed, UnclaimedInvitee};
use folkmoot_services::invitations::routes::LinkAction;
use folkmoot_services::invitations::{BatchView, Medium, requests};

use super::issue::Selection;
use crate::request::{Answer, Reply, RequestContext};

/// Lists the people in a batch who haven't joined.
pub(super) async fn unclaimed(req: &RequestContext, view: &BatchView<'_>) -> Reply {
    view.require_inviter()?;
    let mut people = view.people(&view.search("").await?).await?;
    people.retain(|person| person.seat.is_none());
    let invitees = people.into_iter().map(|person| UnclaimedInvitee {
        place: person.place,
        name: person.name,
        email: person.email.unwrap_or_default(),
        needs_link: person.status.needs_link(),
    });
    Ok(Answer::json(Unclaimed {
        can_mail: req.site.outbox.is_enabled(),
        invitees: invitees.collect(),
    }))
}

/// Returns the root that the command signs, and the links that it then prints.
pub(super) async fn draft(req: &RequestContext, view: &BatchView<'_>) -> Reply {
    let selection = Selection::posted(req, view).await?;
    if selection.people.is_empty() {
        return Ok(Answer::redirect(req.uri.path()));
    }
    let action = selection.action;
    let draft = selection.draft(req, view, Medium::Response).await?;
    let links = match action {
        LinkAction::Print => draft.links(view, &req.site.settings.origin),
        LinkAction::Mail | LinkAction::Revoke => Vec::new(),
    };
    Ok(Answer::json(DraftInvitations {
        revision: view.batch.revision,
        root: draft.root,
        links: links.into_iter().map(Into::into).collect(),
    }))
}

pub(super) async fn queue(req: &RequestContext, group: &Group) -> Reply {
    let waiting = requests::waiting(req.services(), group).await?;
    Ok(Answer::json(JoinQueue {
        link: requests::link(req.services(), group, &req.site.settings.origin)?,
        requests: waiting.into_iter().map(Into::into).collect(),
    }))
}
