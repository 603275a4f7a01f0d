//! A proposal's voters are fixed when it is made, so a co-op's next delegate or group can't vote on an earlier one.

use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Status};
use folkmoot_services::deciding::offices::office_of;
use folkmoot_words::say;

use crate::ui::Page;

/// Names the proposals, including motions for later meetings, on which the outgoing seat has yet to vote.
pub(super) fn warn(page: &mut Page<'_>, group: &Group, outgoing: SeatId) {
    let req = page.req;
    let lost = group.unfinished().filter(|proposal| {
        proposal.view.status == Status::Open
            && office_of(proposal).is_none()
            && proposal.electorate.contains(outgoing)
            && group.ballot(proposal, outgoing).is_none()
    });
    let titles: Vec<_> = lost
        .map(|proposal| req.proposal_link(group, proposal).text)
        .collect();
    if !titles.is_empty() {
        let titles = req.words.list(titles);
        page.warning(say!(req.words, "federation-lost-votes", titles = titles));
    }
}
