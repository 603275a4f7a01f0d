//! Shows the comments that a search or a group's discussion page lists.

use folkmoot_journal::Group;
use folkmoot_services::discussion::recent;
use folkmoot_services::notices;

use crate::error::Refusal;
use crate::query::Query;
use crate::request::RequestContext;
use crate::ui::ProposalCard;

/// A comment, with the proposal or thread that it is on.
pub(crate) struct Found<'g>(recent::Found<'g>);

/// Returns the latest comment of each recent discussion.
pub(super) async fn latest(
    req: &RequestContext,
    group: &Group,
) -> Result<Vec<ProposalCard>, Refusal> {
    let found = recent::latest(req.services(), group).await?;
    Ok(found
        .into_iter()
        .map(|comment| Found(comment).card(req))
        .collect())
}

/// Returns the comments that match a search, newest first.
pub(crate) async fn matching<'g>(
    req: &RequestContext,
    group: &'g Group,
    sought: &Query,
) -> Result<Vec<Found<'g>>, Refusal> {
    let found = recent::matching(req.services(), group, sought).await?;
    Ok(found.into_iter().map(Found).collect())
}

impl Found<'_> {
    pub(crate) fn card(&self, req: &RequestContext) -> ProposalCard {
        req.notice_card(notices::comment(req.reader(), &self.0))
    }
}
