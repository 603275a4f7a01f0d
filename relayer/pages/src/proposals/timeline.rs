//! The steps that a proposal has taken, and those that are still to come.

use folkmoot_api::ballot_box::VoteStage;
use folkmoot_api::charter::LaterStage;
use folkmoot_api::msg::{Origin, Verdict};
use folkmoot_journal::{Group, Proposal, Step};
use folkmoot_rules::{HouseWord, Signal, Status, UpstreamBallot};
use folkmoot_services::off_chain::PaymentState;
use folkmoot_services::oversight::is_linked;
use folkmoot_services::remote::held_by;
use folkmoot_words::say;

use super::group_votes;
use crate::describe::{other_sites, own_votes, status};
use crate::request::RequestContext;
use crate::ui::{Progress, Timeline};

/// The kind of step in which an oversight group responds.
const RESPONSE: &str = "house_spoke";
/// With more member groups, only lost votes are listed. The table of steps has all.
const MAX_GROUP_VOTES: usize = 12;

pub(super) fn of(req: &RequestContext, group: &Group, proposal: &Proposal) -> Timeline {
    let (words, view) = (&req.words, &proposal.view);
    let is_election = status::election(proposal).is_some();
    let past = past(req, group, proposal).into_iter();
    if status::is_moot(req, group, proposal) {
        return Timeline(past.collect());
    }
    let mut steps: Vec<_> = past.chain(deadlines(req, group, proposal)).collect();
    // The message that finds the link ended is recorded like the one that sent the decision.
    if status::has_lapsed_unreviewed(&proposal.view)
        && let [.., (_, sent, _), (_, last, _)] = steps.as_mut_slice()
        && sent == last
    {
        *last = req.t("step-unreviewed");
    }
    let payment = req.services().off_chain.payment(group, proposal);
    steps.extend(match payment {
        Some(PaymentState::AwaitingTransfer) => {
            Some((Progress::Now, req.t("payment-transfer"), String::new()))
        }
        Some(PaymentState::Cancelled) => {
            Some((Progress::Done, req.t("cancelled-payment"), String::new()))
        }
        Some(PaymentState::Paid) | None => None,
    });
    if status::is_cut_short(req, group, proposal) {
        steps.push((Progress::Stopped, req.t("step-cut-short"), String::new()));
        return Timeline(steps);
    }
    if view.status.is_final() && view.status != Status::Passed {
        return Timeline(steps);
    }
    let mut later = |label: String, detail: String| steps.push((Progress::Later, label, detail));
    for stage in view.stages.iter().filter(|stage| stage.begun.is_none()) {
        match &stage.stage {
            LaterStage::Delay { duration } => later(req.t("later-delay"), words.time(*duration)),
            LaterStage::Refer(refer) if !is_linked(group, &refer.house) => {}
            LaterStage::Refer(refer) => {
                later(req.t("later-review"), req.group_link(&refer.house).text)
            }
        }
    }
    match &view.origin {
        Origin::Mirror { .. } | Origin::Review { .. } if view.roll_up.is_none() => {
            later(req.t("later-roll-up"), req.t("later-after-vote"));
        }
        _ if proposal.content.actions.is_empty() => {}
        _ if is_election => later(req.t("later-take-office"), req.t("later-after-count")),
        _ if status::is_reviewed(proposal) => later(req.t("later-execution"), String::new()),
        _ => later(req.t("later-execution"), req.t("later-automatic")),
    }
    Timeline(steps)
}

fn past(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
) -> Vec<(Progress, String, String)> {
    let steps = steps_taken(group, proposal);
    // Extensions, holds and verdicts are all recorded alike, so only the last of them can be named.
    let last_response = steps.iter().rposition(|step| step.kind == RESPONSE);
    let is_late = (proposal.view.roll_up.as_ref()).is_some_and(|vote| {
        vote.verdict == Verdict::Late && vote.ballot != UpstreamBallot::Signal(Signal::NotCast)
    });
    let mut past = Vec::new();
    for (place, step) in steps.iter().enumerate() {
        let (progress, label) = match step.kind {
            RESPONSE if Some(place) != last_response => continue,
            RESPONSE => verdict(req, proposal),
            "rolled_up" if is_late => (Progress::Stopped, req.t("step-rolled_up-late")),
            kind => (Progress::Done, status::step(req, group, proposal, kind)),
        };
        let when = req.words.moment(step.at, req.now());
        past.push((step.at, (progress, label, when)));
    }
    let mut votes = group_votes::of(req, group, proposal);
    votes.retain(|vote| vote.is_lost || proposal.asks.len() <= MAX_GROUP_VOTES);
    for vote in votes.into_iter().take(MAX_GROUP_VOTES).rev() {
        let progress = if vote.is_lost {
            Progress::Stopped
        } else {
            Progress::Done
        };
        let when = req.words.moment(vote.at, req.now());
        let detail: Vec<_> = [when].into_iter().chain(vote.signer).collect();
        let place = group_votes::position(past.iter().map(|(at, _)| *at), vote.at, vote.is_lost);
        past.insert(
            place,
            (vote.at, (progress, vote.sentence, detail.join(", "))),
        );
    }
    past.into_iter().map(|(_, row)| row).collect()
}

/// Leaves out each request for a review that started none.
pub(super) fn steps_taken<'a>(group: &'a Group, proposal: &Proposal) -> Vec<&'a Step> {
    let timeline = group.timeline(proposal.view.proposal);
    let all = timeline.into_iter().flat_map(|timeline| &timeline.steps);
    all.filter(|step| step.kind != "proposal_referred" || !was_refused(proposal, step.at))
        .collect()
}

/// Whether a request for a review at this time started none, as when the oversight group has no free place.
fn was_refused(proposal: &Proposal, at: u64) -> bool {
    let mut stages = proposal.view.stages.iter();
    let stage = stages.rfind(|stage| stage.begun.is_some_and(|begun| begun <= at));
    stage.is_some_and(|stage| {
        let facts = stage.review.unwrap_or_default();
        let is_before_start = match facts.asked {
            Some(asked) => at < asked.at,
            None => facts.word.is_none(),
        };
        is_before_start && facts.unanswered.is_none()
    })
}

fn verdict(req: &RequestContext, proposal: &Proposal) -> (Progress, String) {
    let stages = proposal.view.stages.iter().rev();
    let mut words = stages.filter_map(|stage| stage.review?.word);
    let (progress, key) = match words.next() {
        Some(HouseWord::Vetoed) => (Progress::Stopped, "step-vetoed"),
        Some(HouseWord::No | HouseWord::Silent) => (Progress::Stopped, "step-not-ratified"),
        Some(HouseWord::Yes { .. }) => (Progress::Done, "step-ratified"),
        Some(HouseWord::Released { .. }) | None => (Progress::Done, "step-house_spoke"),
    };
    (progress, req.t(key))
}

/// Returns the end of the current stage. Before a vote is over, its remaining periods follow.
fn deadlines(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
) -> Vec<(Progress, String, String)> {
    let (words, view, stage) = (&req.words, &proposal.view, status::stage(proposal));
    let when = |at| words.moment(at, req.now());
    let has_closed = view.status == Status::Open && proposal.until() != Some(proposal.closes_at());
    let awaits_count = status::is_secret(proposal)
        && matches!(
            stage,
            Some(VoteStage::Notice | VoteStage::Voting | VoteStage::Counting)
        );
    let until = if status::is_voting(proposal) {
        Some(own_votes::deadline(req, group, proposal))
    } else {
        status::deadline(proposal)
    };
    let all = [
        status::opens_at(proposal).map(|at| (req.t("next-notice"), when(at))),
        until
            .filter(|_| !has_closed)
            .map(|at| (words.term("next", view.status.as_str()), when(at)))
            .or_else(|| {
                let overseer = req.chain.group(held_by(proposal)?);
                let site = overseer.and_then(|overseer| other_sites::whereabouts(req, overseer));
                let detail = [req.t("remote-waits-for-answer"), site.unwrap_or_default()];
                Some((status::waiting_for(req, proposal)?, detail.join(" ")))
            }),
        status::why_unsent(req, group, proposal).map(|why| (req.t("next-review-begins"), why)),
        awaits_count.then(|| {
            (
                req.t("later-count"),
                say!(words, "later-by", at = when(view.deadline)),
            )
        }),
    ];
    let all = all
        .into_iter()
        .flatten()
        .zip([Progress::Now, Progress::Later, Progress::Later]);
    all.map(|((label, detail), progress)| (progress, label, detail))
        .collect()
}
