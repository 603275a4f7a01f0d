//! Finds the events that a group's webhook should have received by now.

use folkmoot_journal::{Group, Model, NewsKind, Notice, Proposal, reminder_time};
use folkmoot_rules::{ProposalId, Status};
use folkmoot_services::groups::reviews;
use folkmoot_services::notices::news::needs_vote;
use folkmoot_store::JobOutcome;

pub(super) struct Event<'a> {
    /// Permanent, and unique among the events of one webhook.
    pub key: String,
    /// In Unix seconds.
    pub at: u64,
    pub kind: Kind<'a>,
}

#[derive(Clone, Copy)]
pub(super) enum Kind<'a> {
    Vote(VoteStep, &'a Proposal),
    /// The group reviews another group's decision.
    Review(ReviewStep, &'a Notice),
    /// A decision of the group, or one that it reviews, was vetoed.
    Vetoed(&'a Group, &'a Proposal),
    /// Such a decision was executed after its review.
    WentAhead(&'a Group, &'a Proposal),
}

#[derive(Clone, Copy)]
pub(super) enum VoteStep {
    Opened,
    Closing,
    Decided,
    Lost,
}

#[derive(Clone, Copy)]
pub(super) enum ReviewStep {
    Opened,
    Closing,
}

/// Returns the events after `since` and until `now`. A vote or a review that has ended is no longer announced.
pub(super) fn between<'a>(
    model: &'a Model,
    group: &'a Group,
    losses: &[JobOutcome],
    since: u64,
    now: u64,
) -> Vec<Event<'a>> {
    let mut events = votes(model, group, since);
    events.extend(
        group
            .changed_since(since)
            .filter_map(|own| end_of_review(group, own)),
    );
    for notice in reviews::of(group) {
        let decision = model.under_review(notice);
        events.extend(decision.and_then(|(team, decision)| end_of_review(team, decision)));
        if notice.is_open() && now < notice.view.ends.at {
            events.extend(review(notice));
        }
    }
    events.extend(
        losses
            .iter()
            .filter_map(|loss| lost_vote(model, group, loss, since)),
    );
    events.retain(|event| since < event.at && event.at <= now);
    events
}

fn votes<'a>(model: &Model, group: &'a Group, since: u64) -> Vec<Event<'a>> {
    let mut events = Vec::new();
    // An open vote is among the news, however long ago it opened.
    for news in group.recent_news(None, since, u64::MAX) {
        let event = |step, vote| Event {
            key: news.key(),
            at: news.at,
            kind: Kind::Vote(step, vote),
        };
        match news.what {
            NewsKind::Opened(vote)
                if vote.view.status == Status::Open && needs_vote(model, group, vote) =>
            {
                events.push(event(VoteStep::Opened, vote));
                let formalities = vote.formalities();
                let opens_at = formalities.map_or(news.at, |found| found.opens_at.max(news.at));
                if model.now.at < vote.closes_at() {
                    events.push(Event {
                        key: format!("{}/closing/{}", news.key(), vote.closes_at()),
                        at: reminder_time(opens_at, vote.closes_at()),
                        kind: Kind::Vote(VoteStep::Closing, vote),
                    });
                }
            }
            NewsKind::Decided(vote) => events.push(event(VoteStep::Decided, vote)),
            _ => {}
        }
    }
    events
}

/// Concerns can extend a review, which then gets another reminder.
fn review(notice: &Notice) -> [Event<'_>; 2] {
    let view = &notice.view;
    let opened = Event {
        key: reviews::key(notice),
        at: view.taken.at,
        kind: Kind::Review(ReviewStep::Opened, notice),
    };
    let closing = Event {
        key: format!("{}/closing/{}", opened.key, view.ends.at),
        at: reminder_time(view.taken.at, view.ends.at),
        kind: Kind::Review(ReviewStep::Closing, notice),
    };
    [opened, closing]
}

fn end_of_review<'a>(team: &'a Group, decision: &'a Proposal) -> Option<Event<'a>> {
    let id = decision.view.proposal;
    let steps = &team.timeline(id)?.steps;
    let last = |kind: &str| steps.iter().rfind(|step| step.kind == kind);
    let (step, kind) = match decision.view.status {
        Status::Vetoed => (last("house_spoke")?, Kind::Vetoed(team, decision)),
        Status::Executed if last("proposal_referred").is_some() => {
            (last("proposal_executed")?, Kind::WentAhead(team, decision))
        }
        _ => return None,
    };
    Some(Event {
        key: format!("reviewed/{}/{id}", team.address()),
        at: step.at,
        kind,
    })
}

/// A joint group hears of its partners' lost votes, and a partner of a loss in the joint group.
fn lost_vote<'a>(
    model: &Model,
    group: &'a Group,
    loss: &JobOutcome,
    since: u64,
) -> Option<Event<'a>> {
    let id = ProposalId(loss.proposal?);
    let vote = if loss.group == group.address() {
        group.proposal(id)?
    } else if let Some(mirror) = group.mirror_of(&loss.group, id) {
        mirror
    } else {
        let mirrored = model.group(&loss.group)?.proposal(id)?.mirrors();
        let (_, original) = mirrored.filter(|(joint, _)| *joint == group.address())?;
        group.proposal(original)?
    };
    // A relayer's first start also finds the losses of earlier times.
    let is_history = vote.view.status.is_final() && vote.view.deadline <= since;
    (!is_history).then_some(Event {
        key: format!("lost/{}", vote.view.proposal),
        at: loss.missed_at?,
        kind: Kind::Vote(VoteStep::Lost, vote),
    })
}
