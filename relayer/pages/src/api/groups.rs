//! Reads groups, members, proposals, ballots and the inbox.

use folkmoot_services::deciding::offices;
use folkmoot_services::deciding::routes::{OFFICES, Offices};
use folkmoot_services::groups::types::{
    GroupDetails, GroupMember, InboxEntry, InboxKind, MemberQuery, OwnGroup, ProposalDetails,
    ProposalQuery, ProposalSummary, RecordedBallot,
};
use folkmoot_services::groups::{self, routes};
use folkmoot_services::notices::{Kind, Notice};
use folkmoot_services::paging::{PageQuery, PageRequest, Paged};
use folkmoot_services::secret::id_of;

use super::operation::{Operation, operation};
use crate::error::Refusal;
use crate::notifications::inbox;
use crate::paths;
use crate::request::RequestContext;

pub(super) fn operations() -> Vec<Operation> {
    vec![
        operation!(routes::OWN, own).filters_by_token(),
        operation!(routes::DETAILS, details),
        operation!(routes::MEMBERS, members),
        operation!(OFFICES, list_offices),
        operation!(routes::PROPOSALS, proposals),
        operation!(routes::PROPOSAL, proposal),
        operation!(routes::BALLOTS, ballots),
        operation!(routes::INBOX, list_inbox).filters_by_token(),
    ]
}

async fn own(req: &RequestContext, query: PageQuery) -> Result<Paged<OwnGroup>, Refusal> {
    Ok(groups::own(req.services(), &query)?)
}

async fn details(req: &RequestContext, (): ()) -> Result<GroupDetails, Refusal> {
    Ok(groups::details(req.services(), req.segment("group"))?)
}

async fn members(req: &RequestContext, query: MemberQuery) -> Result<Paged<GroupMember>, Refusal> {
    Ok(groups::members(
        req.services(),
        req.segment("group"),
        query,
    )?)
}

async fn list_offices(req: &RequestContext, (): ()) -> Result<Offices, Refusal> {
    Ok(offices::list(req.services(), req.segment("group"))?)
}

async fn proposals(
    req: &RequestContext,
    query: ProposalQuery,
) -> Result<Paged<ProposalSummary>, Refusal> {
    Ok(groups::proposals(
        req.services(),
        req.segment("group"),
        query,
    )?)
}

async fn proposal(req: &RequestContext, (): ()) -> Result<ProposalDetails, Refusal> {
    Ok(groups::proposal(req.services(), req.segment("group"), req.id()?).await?)
}

async fn ballots(req: &RequestContext, query: PageQuery) -> Result<Paged<RecordedBallot>, Refusal> {
    Ok(groups::ballots(
        req.services(),
        req.segment("group"),
        req.id()?,
        &query,
    )?)
}

async fn list_inbox(req: &RequestContext, query: PageQuery) -> Result<Paged<InboxEntry>, Refusal> {
    let page = PageRequest::<String>::new(&query)?;
    let mut items = inbox::all(req).await?;
    if let Some(grant) = &req.grant {
        // An item of a joint group names the member's own group, so only its link says where it belongs.
        let own_pages = paths::group(&grant.group);
        items.retain(|item| item.path.starts_with(&own_pages));
    }
    let mut entries: Vec<_> = items
        .into_iter()
        .filter_map(|item| entry(req, item))
        .collect();
    entries.sort_by_cached_key(cursor);
    entries.retain(|entry| Some(cursor(entry)) > page.after);
    Ok(page.take(entries, cursor))
}

/// Sorts by deadline, with the items that have none at the end.
fn cursor(entry: &InboxEntry) -> String {
    format!("{:020}-{}", entry.until.unwrap_or(u64::MAX), entry.id)
}

fn entry(req: &RequestContext, item: Notice) -> Option<InboxEntry> {
    Some(InboxEntry {
        id: id_of(&item.key),
        kind: match item.kind {
            Kind::Vote => InboxKind::Vote,
            Kind::Task => InboxKind::Task,
            Kind::Comment => InboxKind::Comment,
            Kind::Booking => InboxKind::Booking,
            Kind::Meeting => InboxKind::Meeting,
            Kind::Update => InboxKind::Update,
            Kind::News | Kind::Reminder | Kind::Cancellation => return None,
        },
        group: item.group,
        title: item.title,
        headline: item.headline,
        url: format!("{}{}", req.site.settings.origin, item.path),
        since: item.since,
        until: item.until.filter(|until| *until != u64::MAX),
    })
}
