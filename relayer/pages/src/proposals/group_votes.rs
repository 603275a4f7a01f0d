//! Describes each member group's vote on a joint proposal, for the proposal's history.

use folkmoot_api::msg::{AskState, AskView, Cast, Verdict};
use folkmoot_journal::{Group, Proposal, Step};
use folkmoot_rules::{Signal, UpstreamBallot};
use folkmoot_words::{Words, say};

use crate::request::RequestContext;

/// A group's vote, or its loss.
pub(super) struct GroupVote<'a> {
    /// In Unix seconds.
    pub(super) at: u64,
    pub(super) sentence: String,
    /// Says whether the group's own account signed.
    pub(super) signer: Option<String>,
    /// Whether a deadline was missed.
    pub(super) is_lost: bool,
    /// The member group's step, which has the transaction and its sender.
    pub(super) step: Option<&'a Step>,
}

/// Returns the votes in the order of their arrival.
pub(super) fn of<'a>(
    req: &'a RequestContext,
    group: &Group,
    joint: &Proposal,
) -> Vec<GroupVote<'a>> {
    let votes = joint
        .asks
        .iter()
        .filter_map(|ask| of_one(req, group, joint, ask));
    let mut votes: Vec<_> = votes.collect();
    if group.is_federation() && !joint.asks.is_empty() {
        votes.extend(of_delegates(req, group, joint));
    }
    votes.sort_by_key(|vote| vote.at);
    votes
}

/// Returns the votes of a federation's co-ops that vote through a delegate.
fn of_delegates<'a>(
    req: &RequestContext,
    federation: &Group,
    joint: &Proposal,
) -> Vec<GroupVote<'a>> {
    let mut votes = Vec::new();
    for ballot in federation.ballots(joint).iter() {
        let is_asked = joint.asks.iter().any(|ask| ask.seat == ballot.seat);
        if is_asked || ballot.lapsed || matches!(ballot.cast, Cast::Absent {}) {
            continue;
        }
        let coop = req.member_name(federation, ballot.seat);
        let vote = req.vote_label(&ballot.cast, joint.view.ballot_options);
        votes.push(GroupVote {
            at: ballot.at,
            sentence: say!(req.words, "history-voted", group = coop, vote = vote),
            signer: None,
            is_lost: false,
            step: None,
        });
    }
    votes
}

fn of_one<'a>(
    req: &'a RequestContext,
    group: &Group,
    joint: &Proposal,
    ask: &AskView,
) -> Option<GroupVote<'a>> {
    let (words, name) = (&req.words, req.member_name(group, ask.seat));
    if let AskState::NotAsked { .. } = ask.state {
        let (at, facts) = (joint.view.ask_until, &joint.view.facts);
        let was_open = facts
            .moved
            .map_or(facts.ended.is_none(), |moved| moved.at >= at);
        return was_open.then(|| GroupVote {
            at,
            sentence: say!(words, "history-not-asked", group = name),
            signer: None,
            is_lost: true,
            step: None,
        });
    }
    let below = req
        .chain
        .group(&ask.group)
        .filter(|below| below.remote().is_none());
    let mirror = below.and_then(|below| below.mirror_of(group.address(), joint.view.proposal));
    let counted = group
        .ballot(joint, ask.seat)
        .map(|ballot| (ballot.cast, ballot.at));
    let (ballot, at, verdict, by_group_account) = match counted {
        Some((
            Cast::Upstream {
                ballot,
                by_group_account,
                ..
            },
            at,
        )) => (ballot, at, Verdict::Counted, by_group_account),
        _ => {
            let vote = mirror?
                .view
                .roll_up
                .as_ref()
                .filter(|vote| vote.verdict != Verdict::Counted)?;
            (vote.ballot, vote.at, vote.verdict, vote.by_group_account)
        }
    };
    let timeline = below
        .zip(mirror)
        .and_then(|(below, mirror)| below.timeline(mirror.view.proposal));
    let signer = if by_group_account {
        "history-signed-by-group"
    } else {
        "history-signed-by-other"
    };
    Some(GroupVote {
        at,
        sentence: sentence(words, &name, &ballot, verdict),
        // Only the other site knows who signed there.
        signer: below.map(|_| req.t(signer)),
        is_lost: verdict == Verdict::Late && ballot != UpstreamBallot::Signal(Signal::NotCast),
        step: timeline
            .and_then(|timeline| timeline.steps.iter().rfind(|step| step.kind == "rolled_up")),
    })
}

fn sentence(words: &Words, group: &str, ballot: &UpstreamBallot, verdict: Verdict) -> String {
    if *ballot == UpstreamBallot::Signal(Signal::NotCast) {
        return say!(words, "history-no-vote", group = group);
    }
    let vote = words.upstream_ballot(ballot);
    let voted = say!(words, "history-voted", group = group, vote = vote);
    match verdict {
        Verdict::Counted => voted,
        Verdict::Late => say!(words, "history-late", voted = voted),
        Verdict::Superseded | Verdict::Moot => say!(words, "history-uncounted", voted = voted),
    }
}

/// Returns where a vote at this time belongs among a proposal's steps, given each step's time: before the decision that
/// it caused, but never first.
pub(super) fn position(times: impl Iterator<Item = u64>, at: u64, is_lost: bool) -> usize {
    let is_before =
        |(place, time): &(usize, u64)| *place == 0 || *time < at || (is_lost && *time == at);
    times.enumerate().take_while(is_before).count()
}
