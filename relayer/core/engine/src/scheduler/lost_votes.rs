//! Finds the member groups' votes that missed a joint proposal, and says what their loss changed.
//!
//! A vote is lost only if the group cast one, and the joint proposal still needed it at its deadline.

use folkmoot_api::limits::MAX_DEPTH;
use folkmoot_api::msg::{AskState, Origin, ProposalView, Verdict};
use folkmoot_chain::ChainError;
use folkmoot_plan::outcome_with;
use folkmoot_rules::{
    Ended, Outcome, ProposalId, SeatId, Signal, Tally, UpstreamBallot, upstream_ballot,
};

use crate::context::Context;
use crate::jobs::{effect, group_name, if_readable, proposal_name};
use crate::proposal_of;

/// The votes that one joint proposal lost.
pub(super) struct LostVotes {
    /// Each member group's address and mirror.
    pub mirrors: Vec<(String, ProposalId)>,
    pub sentence: String,
}

struct LostVote {
    group: String,
    mirror: ProposalId,
    ballot: UpstreamBallot,
    /// The group's seat and its weight in the joint proposal, if they are known.
    seat: Option<(SeatId, u64)>,
}

/// Returns `None` unless this mirror's vote was lost. Otherwise it also finds the other served groups that lost theirs.
pub(super) async fn find(
    context: &Context,
    group: &str,
    mirror: &ProposalView,
) -> Result<Option<LostVotes>, ChainError> {
    let (Some(ballot), Some(above)) = (late_ballot(mirror), proposal_of(mirror, 0, 0).mirror)
    else {
        return Ok(None);
    };
    let joint = if_readable(
        context
            .contract(&above.group)
            .proposal(above.proposal)
            .await,
    )?;
    let mut votes = Vec::new();
    let mut consequence = None;
    match (&mirror.origin, &joint) {
        (Origin::Mirror { .. }, Some(joint)) => {
            if had_ended_above(context, mirror, above.deadline).await? {
                return Ok(None);
            }
            votes = of_served_groups(context, &above.group, joint, &mirror.origin).await?;
            let would = outcome_with_votes(joint, above.deadline, &votes);
            consequence = Some(effect(joint.outcome, would, votes.len()));
        }
        (_, Some(reviewed)) if reviewed.facts.ended.is_some_and(Ended::is_taken_back) => {
            return Ok(None);
        }
        _ => {}
    }
    if votes.iter().all(|vote| vote.group != group) {
        consequence = None;
        votes = vec![LostVote {
            group: group.to_owned(),
            mirror: mirror.proposal,
            ballot,
            seat: None,
        }];
    }
    let describe = |vote: &LostVote| {
        let choice = match vote.ballot {
            UpstreamBallot::Signal(signal) => signal.as_str(),
            UpstreamBallot::Split(_) | UpstreamBallot::SplitAs { .. } => "split",
        };
        format!("{} ({choice})", group_name(context, &vote.group))
    };
    let names: Vec<String> = votes.iter().map(describe).collect();
    let loss = format!(
        "{} lost the {} of {}: not submitted before the deadline",
        proposal_name(context, &above.group, above.proposal),
        if votes.len() == 1 { "vote" } else { "votes" },
        names.join(", ")
    );
    let parts: Vec<String> = [loss].into_iter().chain(consequence).collect();
    Ok(Some(LostVotes {
        mirrors: (votes.into_iter())
            .map(|vote| (vote.group, vote.mirror))
            .collect(),
        sentence: parts.join("; "),
    }))
}

/// Whether a mirror's joint proposal, or one further up, was decided before this time, or was withdrawn or amended.
pub(super) async fn had_ended_above(
    context: &Context,
    mirror: &ProposalView,
    time: u64,
) -> Result<bool, ChainError> {
    let mut origin = mirror.origin.clone();
    for _ in 0..MAX_DEPTH {
        let Origin::Mirror {
            group,
            proposal,
            version,
            ..
        } = origin
        else {
            break;
        };
        let Some(joint) = if_readable(context.contract(&group).proposal(proposal).await)? else {
            break;
        };
        if joint.version != version
            || joint.facts.ended.is_some_and(Ended::is_taken_back)
            || joint.facts.moved.is_some_and(|moved| moved.at < time)
        {
            return Ok(true);
        }
        origin = joint.origin;
    }
    Ok(false)
}

/// Returns the vote that a mirror cast, if it was rolled up late or not at all. The joint deadline must have passed.
fn late_ballot(mirror: &ProposalView) -> Option<UpstreamBallot> {
    let ballot = match (&mirror.roll_up, &mirror.origin, mirror.outcome) {
        (Some(vote), ..) => (vote.verdict == Verdict::Late).then_some(vote.ballot)?,
        _ if mirror.facts.ended.is_some() => return None,
        (None, Origin::Review { .. }, Outcome::Passed) => UpstreamBallot::Signal(Signal::Yes),
        (None, Origin::Review { .. }, Outcome::NoQuorum) => return None,
        (None, Origin::Review { .. }, _) => UpstreamBallot::Signal(Signal::No),
        (None, _, outcome) => {
            let translation = mirror.translation.unwrap_or_default();
            let rule = &mirror.rule;
            let electorate = &mirror.electorate;
            upstream_ballot(rule, &translation, electorate, &mirror.tally, outcome).ok()?
        }
    };
    (ballot != UpstreamBallot::Signal(Signal::NotCast)).then_some(ballot)
}

/// Finds the late votes in the round of `origin`, among the groups that this relayer signs for.
async fn of_served_groups(
    context: &Context,
    joint_group: &str,
    joint: &ProposalView,
    origin: &Origin,
) -> Result<Vec<LostVote>, ChainError> {
    let contract = context.contract(joint_group);
    let asks = if_readable(contract.asks(joint.proposal).await)?;
    let mut votes = Vec::new();
    for ask in asks.unwrap_or_default() {
        if !matches!(ask.state, AskState::Asked { .. })
            || context.accounts.own(&ask.group).is_none()
        {
            continue;
        }
        let member = context.contract(&ask.group);
        let mirror = if_readable(member.mirror_of(joint_group, joint.proposal).await)?;
        let Some(mirror) = mirror.flatten().filter(|mirror| mirror.origin == *origin) else {
            continue;
        };
        if let Some(ballot) = late_ballot(&mirror) {
            let weight = if_readable(contract.weight(joint.proposal, ask.seat).await)?;
            votes.push(LostVote {
                group: ask.group,
                mirror: mirror.proposal,
                ballot,
                seat: weight.map(|weight| (ask.seat, weight)),
            });
        }
    }
    Ok(votes)
}

fn outcome_with_votes(joint: &ProposalView, deadline: u64, votes: &[LostVote]) -> Option<Outcome> {
    let proposal = proposal_of(joint, 0, 0);
    let seats: Option<Vec<_>> = votes.iter().map(|vote| vote.seat).collect();
    let seats = seats?;
    let add = |tally: &mut Tally| {
        votes
            .iter()
            .zip(seats)
            .try_for_each(|(vote, (seat, weight))| {
                // A party agrees as a whole, however its members were split.
                let ballot = if joint.parties.is_empty() {
                    vote.ballot
                } else {
                    UpstreamBallot::Signal(vote.ballot.signal())
                };
                tally.add_upstream_on(joint.ballot_options, proposal.voter(seat), &ballot, weight)
            })
    };
    outcome_with(&proposal, deadline, &[], add)
}
