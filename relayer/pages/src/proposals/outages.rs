//! Tells members when the site was down, and lets them propose again what failed meanwhile.

use std::ops::Range;

use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::outages::{NOTICEABLE, has_interrupted_review};
use folkmoot_rules::{Seconds, Status};
use folkmoot_services::deciding::cancelled::was_cancelled;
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
    let outages = req.site.intake.uptime().outages;
    // A member group's vote is part of a joint decision, and only that can be proposed again.
    let original = req.model.original(group, proposal);
    let (group, proposal) = original.unwrap_or((group, proposal));
    let view = &proposal.view;
    let is_interrupted = has_interrupted_review(&view.facts, &outages);
    let shortest = if is_interrupted {
        Seconds::ZERO
    } else {
        NOTICEABLE
    };
    let mut sentences = outages_in(req, &active_period(req, proposal), shortest);
    if sentences.is_empty() || view.facts.ended.is_some_and(|ended| ended.is_taken_back()) {
        return;
    }
    let failure = match view.status {
        Status::Delayed { .. } | Status::Passed | Status::Expired if is_interrupted => {
            Some("review-interrupted")
        }
        Status::Rejected
        | Status::NoQuorum
        | Status::Blocked
        | Status::Lapsed
        | Status::Expired => Some("site-was-down-failed"),
        _ => None,
    };
    if is_interrupted && matches!(view.status, Status::Referred { .. }) {
        sentences.push(req.t("review-being-interrupted"));
    }
    sentences.extend(failure.map(|key| req.t(key)));
    match failure
        .and(original)
        .filter(|_| !was_cancelled(group, proposal))
    {
        Some(_) => again::offer(page, group, proposal, sentences.join(" ")).await,
        None => page.warning(sentences.join(" ")),
    }
}

/// Returns a sentence for each of the latest outages that overlap a period.
fn outages_in(req: &RequestContext, period: &Range<u64>, shortest: Seconds) -> Vec<String> {
    let words = &req.words;
    let outages = req.site.intake.uptime().outages;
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
