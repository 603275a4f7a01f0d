//! The state of the link between a team and its oversight group.

use folkmoot_api::charter::LaterStage;
use folkmoot_api::msg::{HouseView, LinkState};
use folkmoot_journal::{Group, Model, Proposal};

use super::oversight_rules::names_overseer;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReviewState {
    AwaitsOverseer,
    AwaitsTeam,
    /// Both groups have agreed, but the team's rules send no decision for review.
    NotInRules,
    Running,
}

impl ReviewState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::AwaitsOverseer => "awaits-overseer",
            Self::AwaitsTeam => "awaits-team",
            Self::NotInRules => "not-in-rules",
            Self::Running => "running",
        }
    }
}

fn has_linked(links: &[HouseView], other: &str) -> bool {
    links
        .iter()
        .any(|link| link.group == other && link.state == LinkState::Linked)
}

/// Whether a team reports a completed link with an oversight group. Without one, it skips that group's reviews.
pub fn is_linked(team: &Group, overseer: &str) -> bool {
    has_linked(&team.state.about.houses, overseer)
}

/// `link` is one of the team's `houses`.
pub fn state_as_team(team: &Group, link: &HouseView) -> ReviewState {
    if link.state != LinkState::Linked {
        ReviewState::AwaitsOverseer
    } else if names_overseer(&team.state.about.charter.charter, &link.group) {
        ReviewState::Running
    } else {
        ReviewState::NotInRules
    }
}

/// `link` is one of the overseer's `reviewed`. For a team on another site, only a notice shows that reviews run.
pub fn state_as_overseer(chain: &Model, overseer: &Group, link: &HouseView) -> ReviewState {
    if link.state != LinkState::Linked {
        return ReviewState::AwaitsTeam;
    }
    let mut notices = overseer.state.notices.iter();
    let is_running = match chain.group(&link.group) {
        Some(team) => names_overseer(&team.state.about.charter.charter, overseer.address()),
        None => notices.any(|notice| notice.view.group == link.group),
    };
    if is_running {
        ReviewState::Running
    } else {
        ReviewState::NotInRules
    }
}

/// Returns `None` if neither group has agreed.
pub fn review_state(team: &Group, overseer: &Group) -> Option<ReviewState> {
    let mut appointed = team.state.about.houses.iter();
    if let Some(link) = appointed.find(|link| link.group == overseer.address()) {
        return Some(state_as_team(team, link));
    }
    let mut offered = overseer.state.about.reviewed.iter();
    offered
        .any(|link| link.group == team.address())
        .then_some(ReviewState::AwaitsTeam)
}

/// Any group can claim a link, so both sides must report it.
fn is_mutual(team: &Group, overseer: &Group) -> bool {
    is_linked(team, overseer.address())
        && has_linked(&overseer.state.about.reviewed, team.address())
}

pub fn overseers<'m>(model: &'m Model, team: &Group) -> Vec<&'m Group> {
    let links = team.state.about.houses.iter();
    let groups = links.filter_map(|link| model.group(&link.group));
    groups
        .filter(|overseer| is_mutual(team, overseer))
        .collect()
}

pub fn overseen_by<'m>(model: &'m Model, overseer: &Group) -> Vec<&'m Group> {
    let links = overseer.state.about.reviewed.iter();
    let groups = links.filter_map(|link| model.group(&link.group));
    groups.filter(|team| is_mutual(team, overseer)).collect()
}

/// Returns the addresses of the groups that review a proposal and still oversee its team.
pub fn reviewers<'p>(team: &Group, proposal: &'p Proposal) -> Vec<&'p str> {
    let stages = proposal.view.stages.iter();
    let named = stages.filter_map(|stage| match &stage.stage {
        LaterStage::Refer(review) => Some(review.house.as_str()),
        LaterStage::Delay { .. } => None,
    });
    named.filter(|overseer| is_linked(team, overseer)).collect()
}
