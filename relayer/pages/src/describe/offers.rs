//! Decides which proposals a page may offer. Each page asks for those that change the thing it shows.

use folkmoot_api::limits::MAX_ACTIONS;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_services::membership::has_closed;
use folkmoot_services::remote::has_page;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// The kinds that members can propose to a joint group on another site. The others need its own site's data.
const WORK_ACROSS_SITES: [&str; 11] = [
    "statement",
    "document",
    "spend",
    "rule",
    "charter",
    "rescind",
    "remove",
    "change",
    "leave-group",
    "withdraw-upstream",
    "dismiss-house",
];

/// The field of the forms that suspend and restore votes.
pub(crate) const VOTERS_FIELD: &str = "voters";

/// A venture's partners vote for as long as they share its money.
pub(crate) fn has_suspendable_vote(group: &Group, seat: &SeatView) -> bool {
    seat.left_at.is_none() && (!seat.holder.is_group() || group.is_federation())
}

impl RequestContext {
    /// Links to the form `suspend` or `restore-vote`, with as many of these members ticked as one proposal can have.
    pub(crate) fn offer_for_voters<'s>(
        &self,
        group: &Group,
        kind: &str,
        members: impl IntoIterator<Item = &'s SeatView>,
    ) -> Option<Text> {
        let members = members
            .into_iter()
            .filter(|seat| has_suspendable_vote(group, seat));
        let names = members.map(|seat| format!("{VOTERS_FIELD}-{}", seat.seat));
        let names: Vec<_> = names.take(MAX_ACTIONS).collect();
        let fields: Vec<_> = names.iter().map(|name| (name.as_str(), "on")).collect();
        self.offer(group, kind, &fields)
            .filter(|_| !fields.is_empty())
    }

    /// Whether the group takes new proposals, and the visitor isn't just reading it from another group.
    pub(crate) fn is_open_to_proposals(&self, group: &Group) -> bool {
        !has_closed(group)
            && self.services().require_active(group.address()).is_ok()
            && has_page(&self.chain, group, "propose")
            && !self.only_reads(group)
    }

    /// Returns a link with the label `page-{name}`, unless that page is on the group's own site only.
    pub(crate) fn page_link(&self, group: &Group, name: &str) -> Option<Text> {
        let href = paths::below(group.address(), name);
        has_page(&self.chain, group, name).then(|| Text::link(self.words.term("page", name), href))
    }

    /// Returns a link to a proposal form, if the visitor is a member and that kind of proposal can work in the group.
    pub(crate) fn offer(&self, group: &Group, kind: &str, fields: &[(&str, &str)]) -> Option<Text> {
        let is_offered = self.is_open_to_proposals(group)
            && self.proposer_in(group).is_ok()
            && can_work(self, group, kind);
        is_offered.then(|| self.propose_link(group, kind, fields))
    }
}

/// Whether a kind of proposal suits a group's site, money and members.
pub(crate) fn can_work(req: &RequestContext, group: &Group, kind: &str) -> bool {
    let about = &group.state.about;
    match kind {
        _ if group.remote().is_some() && !WORK_ACROSS_SITES.contains(&kind) => false,
        "spend" => req.uses_coins(group) || req.books_denom(group).is_some(),
        "spend-several" | "cycle" | "give" | "stake" | "pledge" | "take-stake" | "subgroup" => {
            req.uses_coins(group)
        }
        "representative" | "committee" | "appoint" | "apprentice" => has_people(group),
        "election" | "meeting-rules" => {
            about.group.group_electorate.seats == 0 && has_people(group)
        }
        // A member group needs time to vote within each of this group's votes.
        "admit-group" => {
            let charter = &about.charter.charter;
            charter.upstream.round.period > charter.relay_buffer
        }
        _ => true,
    }
}

fn has_people(group: &Group) -> bool {
    group.state.seats.held().any(|seat| !seat.holder.is_group())
}
