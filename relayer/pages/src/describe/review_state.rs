//! Says whether each of a group's oversight links really leads to reviews.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Procedure;
use folkmoot_journal::Group;
use folkmoot_services::oversight::{ReviewState, is_linked, state_as_overseer, state_as_team};
use folkmoot_words::{Words, say};

use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Link, ProposalCard, Text};

/// A group's oversight of another, or another's of it.
pub(crate) struct OversightLink<'g> {
    pub(crate) other: &'g str,
    /// Whether the other group is the one that reviews.
    is_overseer: bool,
    state: ReviewState,
}

pub(crate) fn links<'g>(req: &RequestContext, group: &'g Group) -> Vec<OversightLink<'g>> {
    let about = &group.state.about;
    let overseers = about.houses.iter().map(|link| OversightLink {
        other: &link.group,
        is_overseer: true,
        state: state_as_team(group, link),
    });
    let teams = about.reviewed.iter().map(|link| OversightLink {
        other: &link.group,
        is_overseer: false,
        state: state_as_overseer(&req.chain, group, link),
    });
    overseers.chain(teams).collect()
}

impl OversightLink<'_> {
    /// Returns the end of the message key `relation-…`.
    pub(crate) const fn relation(&self) -> &'static str {
        match (self.state, self.is_overseer) {
            (ReviewState::Running, true) => "house",
            (ReviewState::Running, false) => "reviewed",
            _ => "not-reviewing",
        }
    }

    /// Links a team that has yet to change its rules to the form for that.
    pub(crate) fn card(&self, req: &RequestContext, group: &Group) -> ProposalCard {
        let other = req.group_link(self.other);
        let mut details = vec![req.words.term("relation", self.relation())];
        if self.state != ReviewState::Running {
            details.push(req.words.term("oversight-state", self.state.as_str()));
        }
        let remote = req.chain.group(self.other);
        details.extend(remote.and_then(|other| super::other_sites::whereabouts(req, other)));
        let mut card = ProposalCard {
            avatar: Some(Avatar::group(&other.text)),
            details,
            ..ProposalCard::new(other.into())
        };
        if self.is_overseer
            && self.state == ReviewState::NotInRules
            && req.proposer_in(group).is_ok()
        {
            let title = req.words.term("propose", "guard");
            let fields = [("title", title.as_str()), ("group", self.other)];
            card.title.href = req.propose_link(group, "guard", &fields).href;
            card.action = Some(req.t("oversight-start-reviews"));
        }
        card
    }

    /// Returns a link to the books of a team in which the visitor has a seat, as its funders do.
    pub(crate) fn money(&self, req: &RequestContext) -> Option<Link> {
        let team = req.model.group(self.other).filter(|_| !self.is_overseer)?;
        req.seat_in(team)?;
        Some(Link {
            label: say!(req.words, "oversight-money", group = req.group_label(team)),
            href: paths::below(team.address(), "treasury"),
        })
    }
}

/// Returns a warning for each group that the rules name, but that reviews nothing because it has no link.
pub(crate) fn skipped_reviews(req: &RequestContext, team: &Group) -> Vec<String> {
    let procedures = team.state.about.charter.charter.procedures.iter();
    let named = procedures
        .flat_map(Procedure::refers)
        .map(|review| review.house.as_str());
    let mut unlinked: Vec<_> = named
        .filter(|overseer| !is_linked(team, overseer))
        .collect();
    unlinked.sort_unstable();
    unlinked.dedup();
    let warnings = unlinked.into_iter().map(|overseer| {
        say!(
            req.words,
            "oversight-skipped",
            group = req.group_link(overseer).text
        )
    });
    warnings.collect()
}

/// Returns the summary and the details of an action that starts oversight. The response time isn't the length of a review,
/// which the team's rules set, so it is only a detail.
pub(super) fn describe(words: &Words, action: &Action) -> Option<(String, Vec<Text>)> {
    let (message, other, response_time) = match action {
        Action::BecomeHouse {
            group,
            response_time,
        } => ("oversight-summary-oversee", group, response_time),
        Action::AppointHouse {
            group,
            response_time,
        } => ("oversight-summary-appoint", group, response_time),
        _ => return None,
    };
    let promise = say!(
        words,
        "oversight-response-time",
        time = words.time(*response_time)
    );
    let mut details = vec![Text::from(promise)];
    if matches!(action, Action::BecomeHouse { .. }) {
        details.push(say!(words, "oversight-needs-team").into());
    }
    Some((say!(words, message, group = words.address(other)), details))
}
