//! The votes of partners that share a joint group's site. They cross no link, so they have no signed statement.

use folkmoot_api::msg::{AskView, Cast};
use folkmoot_journal::{Group, Proposal, home_number};
use folkmoot_rules::{ProposalId, UpstreamBallot};
use serde::{Deserialize, Serialize};

use crate::base::context::Context;
use crate::links::status::is_relayed;

/// A vote as a joint group's site reports it, with its location on that site's chain. Addresses and numbers are that
/// chain's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportedVote {
    pub site: String,
    pub chain_id: String,
    /// The voting group's name.
    pub name: String,
    pub group: String,
    /// The number of the members' vote in their own group.
    pub mirror: ProposalId,
    pub joint: String,
    pub proposal: ProposalId,
    /// The vote that the joint group counted.
    pub ballot: UpstreamBallot,
    pub height: u64,
}

/// Returns each such vote, with the copy of the group that cast it. `joint` is a group that the caller may read.
pub fn votes<'a>(
    cx: Context<'a>,
    joint: &Group,
    proposal: &Proposal,
) -> Vec<(&'a Group, ReportedVote)> {
    let asks = proposal.asks.iter();
    asks.filter_map(|ask| vote(cx, joint, proposal, ask))
        .collect()
}

fn vote<'a>(
    cx: Context<'a>,
    joint: &Group,
    proposal: &Proposal,
    ask: &AskView,
) -> Option<(&'a Group, ReportedVote)> {
    let home = joint.remote().filter(|_| !is_relayed(joint))?;
    let partner = cx.chain.group(&ask.group)?;
    let partner_home = partner.remote()?;
    if is_relayed(partner) || partner_home.proxy != home.proxy {
        return None;
    }
    let Cast::Upstream { ballot, mirror, .. } = joint.ballot(proposal, ask.seat)?.cast else {
        return None;
    };
    let number = proposal.view.proposal;
    let members_vote = partner.mirror_of(joint.address(), number)?;
    let status = cx.links.and_then(|links| links.status(&home.proxy));
    let vote = ReportedVote {
        site: status.map_or_else(|| home.site.clone(), |link| link.partner_url),
        chain_id: cx.chain.proxy(&home.proxy)?.partner().chain_id.clone(),
        name: partner.name().to_owned(),
        group: partner_home.home_address.clone(),
        mirror,
        joint: home.home_address.clone(),
        proposal: home_number(number),
        ballot,
        height: members_vote.view.roll_up.as_ref()?.height.0,
    };
    Some((partner, vote))
}
