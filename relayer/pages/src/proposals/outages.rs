//! Tells members when the site was down or a group suspended or a vote late, and lets them propose again what failed meanwhile.

use std::ops::Range;

use folkmoot_api::charter::LaterStage;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::outages::{Interruption, NOTICEABLE};
use folkmoot_rules::{Seconds, Status};
use folkmoot_services::deciding::cancelled::was_cancelled;
use folkmoot_services::groups::interruptions::{has_lost_votes, interruption, unheard_groups};
use folkmoot_words::say;

use super::again;
use crate::request::RequestContext;
use crate::ui::Page;

/// How long a group's overview mentions an outage.
const NOTICE_PERIOD: Seconds = Seconds::days(14);
/// The most outages that one notice lists.
const MAX_LISTED: usize = 3;

/// Mentions the recent outages on a group's overview.
pub(crate) fn on_overview(page: &mut Page<'_>) {
    let req = page.req;
    let recent = req.now().saturating_sub(NOTICE_PERIOD.0)..req.now();
    let mut sentences = outages_in(req, &recent, NOTICEABLE);
    if !sentences.is_empty() {
        sentences.push(req.t("site-was-down-deadlines"));
        page.warning(sentences.join(" "));
    }
}

/// Mentions the outages that affected a proposal, and handles the form that proposes it again.
pub(super) async fn on_proposal(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let req = page.req;
    let uptime = &req.services().off_chain.uptime;
    let is_uncast = proposal.view.origin.is_mirror() && proposal.view.roll_up.is_none();
    if is_uncast
        && proposal.view.status == Status::Passed
        && interruption(uptime, group, proposal).is_some()
    {
        page.warning(req.t("joint-vote-interrupted"));
    }
    // A member group's vote is part of a joint decision, and only that can be proposed again.
    let original = req.model.original(group, proposal);
    let (group, proposal) = original.unwrap_or((group, proposal));
    let view = &proposal.view;
    let interruption = interruption(uptime, group, proposal);
    let shortest = interruption.map_or(NOTICEABLE, |_| Seconds::ZERO);
    let period = active_period(req, proposal);
    let mut sentences = outages_in(req, &period, shortest);
    sentences.extend(suspensions_in(req, group, proposal, &period));
    let is_late = has_lost_votes(&req.chain, group, proposal);
    let is_taken_back = view.facts.ended.is_some_and(|ended| ended.is_taken_back());
    if (sentences.is_empty() && !is_late) || is_taken_back {
        return;
    }
    let has_passed = matches!(
        view.status,
        Status::Delayed { .. } | Status::Passed | Status::Expired
    );
    let is_referred = matches!(view.status, Status::Referred { .. });
    let failure = match (interruption, view.status) {
        _ if is_late => Some("late-votes-again"),
        (Some(Interruption::Vote), _) if has_passed || is_referred => Some("vote-interrupted"),
        (Some(Interruption::Review), _) if has_passed => Some("review-interrupted"),
        (
            _,
            Status::Rejected
            | Status::NoQuorum
            | Status::Blocked
            | Status::Lapsed
            | Status::Expired,
        ) => Some("site-was-down-failed"),
        _ => None,
    };
    let note = match (interruption, view.status) {
        (Some(Interruption::Vote), Status::Open) => Some("vote-being-interrupted"),
        (Some(Interruption::Review), Status::Referred { .. }) => Some("review-being-interrupted"),
        (Some(Interruption::WaitingPeriod), Status::Delayed { .. } | Status::Passed) => {
            Some("wait-extended")
        }
        _ => None,
    };
    sentences.extend(note.map(|key| req.t(key)));
    sentences.extend(failure.map(|key| req.t(key)));
    match failure
        .and(original)
        .filter(|_| !was_cancelled(group, proposal))
    {
        Some(_) => again::offer(page, group, proposal, sentences.join(" ")).await,
        None => page.warning(sentences.join(" ")),
    }
}

/// Returns a sentence for each of the latest suspensions in a period, of any group that could have answered.
fn suspensions_in(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    period: &Range<u64>,
) -> Vec<String> {
    let words = &req.words;
    let uptime = req.site.clock.uptime();
    let reviewers = proposal
        .view
        .stages
        .iter()
        .filter_map(|stage| match &stage.stage {
            LaterStage::Refer(refer) => Some(refer.house.as_str()),
            LaterStage::Delay { .. } => None,
        });
    let mut sentences = Vec::new();
    let unheard = unheard_groups(&uptime, group, proposal);
    let voters = unheard.iter().map(String::as_str).chain([group.address()]);
    for address in reviewers.chain(voters) {
        let all = uptime.suspensions_of(address).into_iter().rev();
        let overlapping = all.filter(|one| one.start <= period.end && period.start < one.end);
        sentences.extend(overlapping.take(MAX_LISTED).map(|one| {
            say!(
                words,
                "group-was-suspended",
                group = req.group_link(address).text,
                from = words.full_moment(one.start),
                to = words.full_moment(one.end)
            )
        }));
    }
    sentences
}

/// Returns a sentence for each of the latest outages that overlap a period.
fn outages_in(req: &RequestContext, period: &Range<u64>, shortest: Seconds) -> Vec<String> {
    let words = &req.words;
    let outages = req.site.clock.uptime().outages;
    let overlapping = outages.iter().filter(|outage| {
        let is_long = shortest.after(outage.start) <= outage.end;
        is_long && outage.start <= period.end && period.start < outage.end
    });
    let latest = overlapping.rev().take(MAX_LISTED).map(|outage| {
        say!(
            words,
            "site-was-down",
            from = words.full_moment(outage.start),
            to = words.full_moment(outage.end)
        )
    });
    latest.collect()
}

/// Returns the period in which members or an oversight group could act on a proposal.
fn active_period(req: &RequestContext, proposal: &Proposal) -> Range<u64> {
    let view = &proposal.view;
    if proposal.until().is_some() {
        return view.opened_at..req.now();
    }
    let moved_at = view.facts.moved.map_or(u64::MAX, |moved| moved.at);
    let stage_ends = view.stages.iter().filter_map(|stage| stage.until);
    view.opened_at..stage_ends.fold(view.deadline.min(moved_at), u64::max)
}
