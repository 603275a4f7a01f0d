//! How a vote ended, in one line.

use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Outcome, Status};
use folkmoot_services::groups::wording;
use folkmoot_words::say;

use crate::describe::interruptions::is_cut_short;
use crate::describe::status;
use crate::describe::unpaid::UnpaidReason;
use crate::request::RequestContext;
use crate::ui::{Chip, Tone, tone};

pub(super) fn outcome(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    names_group: bool,
) -> Option<String> {
    let words = &req.words;
    let outcome = words.term("outcome", proposal.receipt.as_ref()?.outcome.as_str());
    let outcome = status::outcome(words, group, proposal).unwrap_or(outcome);
    let name = words.foreign(group.name());
    if let Some(vote) = status::own_vote(proposal) {
        return Some(say!(words, format!("named-vote-{vote}"), group = name));
    }
    Some(if !names_group {
        outcome
    } else if status::abstains(proposal) {
        say!(words, "group-abstains", group = name)
    } else {
        say!(words, "outcome-in", outcome = outcome, group = name)
    })
}

/// Returns the lines that lead a closed proposal: the outcome of the joint decision that it is part of, and its own.
pub(super) fn banners(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    unpaid: Option<UnpaidReason>,
    joint_unpaid: Option<UnpaidReason>,
) -> Vec<Chip> {
    let model = req.model_with_original(group, proposal);
    let original = proposal.mirrors().and(model.original(group, proposal));
    let joint =
        original.and_then(|(home, original)| banner(req, home, original, true, joint_unpaid));
    let own = banner(req, group, proposal, proposal.mirrors().is_some(), unpaid);
    let progress = wording::joint_progress(req.services(), group, proposal);
    let waiting = progress
        .filter(|_| joint.is_none())
        .map(|text| Chip::new(text, Tone::Warn));
    joint.into_iter().chain(own).chain(waiting).collect()
}

/// A decision that passed can still fail to be paid, so its status follows its outcome. If a review holds it or has
/// stopped it, or an outage has cut it short, only the status is shown.
pub(super) fn banner(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    names_group: bool,
    unpaid: Option<UnpaidReason>,
) -> Option<Chip> {
    let (view, status) = (&proposal.view, proposal.view.status);
    let is_held = matches!(status, Status::Referred { .. }) || is_cut_short(req, group, proposal);
    if is_held || status::is_stopped(proposal) || status::has_vetoed(proposal) {
        let chip = status::chip(req, group, proposal);
        if !names_group {
            return Some(chip);
        }
        let outcome = status::cell(req, group, proposal).text;
        let name = req.words.foreign(group.name());
        let text = say!(req.words, "outcome-in", outcome = outcome, group = name);
        return Some(Chip::new(text, chip.tone()));
    }
    let Some(outcome) = outcome(req, group, proposal, names_group) else {
        return status.is_final().then(|| req.status_chip(status));
    };
    if let Some(reason) = unpaid {
        let text = format!("{outcome} · {}", reason.text(req));
        let tone = match reason {
            UnpaidReason::AwaitingTransfer => Tone::Good,
            UnpaidReason::Cancelled => Tone::Neutral,
        };
        return Some(Chip::new(text, tone));
    }
    if status::own_vote(proposal).is_some() || wording::is_outvoted(group, proposal) {
        return Some(Chip::new(outcome, Tone::Neutral));
    }
    let is_seated = status == Status::Executed && status::election(proposal).is_some();
    let text = if view.outcome != Outcome::Passed || status == Status::Passed || is_seated {
        outcome
    } else if matches!(status, Status::Delayed { .. }) && outcome == req.t("outcome-passed") {
        // This status already says that the proposal has passed.
        req.status(status).text
    } else {
        format!("{outcome} · {}", req.status(status).text)
    };
    let tone = if status::abstains(proposal) {
        Tone::Neutral
    } else {
        tone(status)
    };
    Some(Chip::new(text, tone))
}
