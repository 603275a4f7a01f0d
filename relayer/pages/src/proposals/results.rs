//! A proposal's results as bars, or a joint decision's as a tree of groups.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Outcome, Phase, Status};
use folkmoot_services::deciding::offices::{is_outdated, office_of};
use folkmoot_services::groups::wording;
use folkmoot_words::say;

use super::joint::Node;
use crate::describe::status;
use crate::describe::unpaid::UnpaidReason;
use crate::elections::Count;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, Link, Meter, Tone, tone};

#[derive(Template)]
#[template(path = "screens/results.html")]
pub(super) struct Results<'a> {
    req: &'a RequestContext,
    /// The outcome, once there is one.
    outcome: Option<String>,
    chip: Chip,
    notes: Vec<String>,
    /// Why the last execution failed.
    failure: Option<String>,
    meters: Vec<Meter>,
    /// The CSS class and the count of each choice.
    key: Vec<(&'static str, String)>,
    pub(super) record: Option<Link>,
    tree: Option<Node>,
    /// Whether the whole joint decision is still open, even if this group has voted.
    is_tree_open: bool,
    count: Option<Count>,
}

impl askama::filters::HtmlSafe for Results<'_> {}

impl<'a> Results<'a> {
    pub(super) fn of(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
        unpaid: Option<UnpaidReason>,
        joint_unpaid: Option<UnpaidReason>,
    ) -> Self {
        let (words, view) = (&req.words, &proposal.view);
        let outcome = outcome(req, group, proposal, proposal.mirrors().is_some());
        let failure = view
            .failure
            .as_ref()
            .filter(|_| view.status != Status::Executed && !is_outdated(proposal));
        let failure = failure.map(|reason| words.reason_for_members(reason).0);
        let record = format!("{}/record", paths::proposal(group.address(), view.proposal));
        let original = req.model.original(group, proposal);
        let mut notes = notes(req, group, proposal);
        if office_of(proposal).is_none() {
            notes.extend(req.quorum_note(group));
        }
        Self {
            req,
            record: outcome
                .as_ref()
                .map(|_| req.nav_link("page-record", record)),
            outcome,
            chip: match unpaid {
                Some(reason) => reason.chip(req),
                None => chip(req, group, proposal),
            },
            notes,
            failure: failure.map(|reason| words.foreign(&reason)),
            meters: status::meters(words, proposal),
            key: status::choice_counts(req, proposal),
            count: Count::of(req, group, proposal),
            tree: Node::around(req, group, proposal, joint_unpaid.or(unpaid)),
            is_tree_open: original.map_or(proposal, |(_, joint)| joint).is_undecided(),
        }
    }
}

fn outcome(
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
    Some(match names_group {
        true if status::abstains(proposal) => say!(words, "group-abstains", group = name),
        true => say!(words, "outcome-in", outcome = outcome, group = name),
        false => outcome,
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

/// A decision that passed can still be vetoed or fail to be paid, so its status follows its outcome.
fn banner(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    names_group: bool,
    unpaid: Option<UnpaidReason>,
) -> Option<Chip> {
    let (view, status) = (&proposal.view, proposal.view.status);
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
    let text = match view.outcome == Outcome::Passed && status != Status::Passed && !is_seated {
        true if status::has_lapsed_unreviewed(proposal) => {
            format!("{outcome} · {}", req.t("status-unreviewed"))
        }
        // This status already says that the proposal has passed.
        true if matches!(status, Status::Delayed { .. }) && outcome == req.t("outcome-passed") => {
            req.status(status).text
        }
        true => format!("{outcome} · {}", req.status(status).text),
        false => outcome,
    };
    let tone = match status::abstains(proposal) {
        true => Tone::Neutral,
        false => tone(status),
    };
    Some(Chip::new(text, tone))
}

fn chip(req: &RequestContext, group: &Group, proposal: &Proposal) -> Chip {
    let view = &proposal.view;
    let so_far = folkmoot_rules::outcome(&view.rule, &view.electorate, &view.tally);
    let (key, tone) = match so_far {
        _ if view.status != Status::Open || !status::has_tally(proposal) => {
            return status::chip(req, group, proposal);
        }
        _ if req.model.is_called_off(group, proposal) => return status::chip(req, group, proposal),
        Outcome::Passed => ("outlook-passing", Tone::Good),
        _ if status::abstains_after(proposal, so_far) => ("outlook-abstaining", Tone::Neutral),
        // Every group that has voted so far agrees.
        Outcome::Rejected
            if !proposal.asks.is_empty() && view.tally.seats.yes == view.tally.seats.present() =>
        {
            ("outlook-too-few", Tone::Neutral)
        }
        Outcome::Rejected | Outcome::Blocked => ("outlook-failing", Tone::Bad),
        Outcome::NoQuorum | Outcome::Undecided => ("outlook-too-few", Tone::Neutral),
    };
    Chip::new(req.t(key), tone)
}

/// Says how many more votes the proposal needs or that its outcome is certain, and what it is waiting for.
fn notes(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let (words, view) = (&req.words, &proposal.view);
    let outlook = match (view.status, view.outcome) {
        _ if !status::has_tally(proposal) || req.model.is_called_off(group, proposal) => None,
        (Status::Open, Outcome::Undecided)
            if proposal.asks.len() == view.electorate.seats as usize =>
        {
            words.missing_yes_of_groups(&view.rule, &view.electorate, &view.tally)
        }
        (Status::Open, Outcome::Undecided) => {
            words.missing_yes(&view.rule, &view.electorate, &view.tally)
        }
        (Status::Open, Outcome::Rejected) if view.translation.is_some() => {
            Some(req.t("group-cannot-vote-yes"))
        }
        (Status::Open, Outcome::Passed) if wording::is_partners_vote(proposal) => {
            Some(req.t("own-vote-is-certain"))
        }
        (Status::Open, outcome) => {
            let outcome = words.term("status", outcome.as_str());
            Some(say!(words, "is-certain", outcome = outcome))
        }
        _ => None,
    };
    let is_fallback = view
        .consent
        .is_some_and(|consent| consent.phase == Phase::Fallback);
    let notes = [
        status::abstention(words, proposal),
        outlook.map(|outlook| format!("{outlook}.")),
        is_fallback.then(|| req.t("is-in-fallback")),
        proposal
            .until()
            .filter(|at| *at <= req.now())
            .map(|_| req.t("waits-for-blocks")),
    ];
    notes.into_iter().flatten().collect()
}
