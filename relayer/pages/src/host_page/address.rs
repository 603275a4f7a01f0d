//! The section of the host's page that lists the members who haven't moved to a new address.

use askama::Template;
use folkmoot_services::hosting::{Admin, NotMoved};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::RequestContext;

/// The most members that are named for one group. `folkmoot site address` lists them all.
const MAX_NAMED: usize = 50;

#[derive(Template)]
#[template(path = "components/host_address.html")]
pub(super) struct AddressMove<'v> {
    req: &'v RequestContext,
    lead: String,
    groups: Vec<GroupRow>,
}

impl askama::filters::HtmlSafe for AddressMove<'_> {}

struct GroupRow {
    heading: String,
    members: String,
}

/// Returns `None` unless a former address is still open.
pub(super) async fn section<'v>(
    req: &'v RequestContext,
    admin: Admin<'_>,
) -> Result<Option<AddressMove<'v>>, Refusal> {
    let former = req.site.former_addresses();
    if former.is_empty() {
        return Ok(None);
    }
    let late = admin.not_moved(&req.site.settings.origin).await?;
    Ok(Some(AddressMove {
        req,
        lead: say!(req.words, "moved-former-open", former = former.join(", ")),
        groups: late.iter().map(|group| row(req, group)).collect(),
    }))
}

/// Names the members of a group that the host may read, and numbers the others.
fn row(req: &RequestContext, late: &NotMoved) -> GroupRow {
    let words = &req.words;
    let readable = req.model.group(&late.group);
    let names = late
        .seats
        .iter()
        .take(MAX_NAMED)
        .map(|seat| match readable {
            Some(group) => req.member_name(group, *seat),
            None => say!(words, "member-number", seat = seat.to_string()),
        });
    let mut names: Vec<_> = names.collect();
    if late.seats.len() > MAX_NAMED {
        names.push("…".to_owned());
    }
    GroupRow {
        heading: say!(
            words,
            "moved-group",
            group = words.foreign(&late.name),
            count = late.seats.len()
        ),
        members: names.join(", "),
    }
}
