//! A proposal's results as bars, or a joint decision's as a picture of its groups.

use askama::Template;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{Outcome, Phase, Status};
use folkmoot_services::deciding::offices::is_outdated;
use folkmoot_services::groups::wording;
use folkmoot_words::say;

use super::flow::Flow;
use super::joint::{self, Node};
use crate::describe::status;
use crate::elections::Count;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Chip, Link, Meter, Tone};

#[derive(Template)]
#[template(path = "screens/results.html")]
pub(super) struct Results<'a> {
    req: &'a RequestContext,
    heading: String,
    /// How an open vote would end if it closed now.
    outlook: Option<Chip>,
    notes: Vec<String>,
    /// Why the last execution failed.
    failure: Option<String>,
    /// Whether the votes are drawn in grey, because a review has stopped the decision.
    is_stopped: bool,
    meters: Vec<Meter>,
    /// The CSS class and the count of each choice.
    key: Vec<(&'static str, String)>,
    /// How the result becomes the group's vote in another group.
    translation: Option<[String; 3]>,
    pub(super) record: Option<Link>,
    /// Replaces the bars.
    joint: Option<Joint>,
    count: Option<Count>,
}

impl askama::filters::HtmlSafe for Results<'_> {}

struct Joint {
    flow: Flow,
    /// The same votes in words, with their details.
    tree: Node,
    /// The group that the notes are about, unless it is the joint group.
    own_group: Option<String>,
}

impl<'a> Results<'a> {
    pub(super) fn of(req: &'a RequestContext, group: &Group, proposal: &Proposal) -> Self {
        let (words, view) = (&req.words, &proposal.view);
        let failure = view
            .failure
            .as_ref()
            .filter(|_| view.status != Status::Executed && !is_outdated(proposal));
        let failure = failure.map(|reason| words.reason_for_members(reason).0);
        let record = format!("{}/record", paths::proposal(group.address(), view.proposal));
        let original = req.model.original(group, proposal);
        let decision = original.map_or(proposal, |(_, decision)| decision);
        let tree = Node::around(req, group, proposal);
        let joint = tree.map(|tree| Joint {
            flow: Flow::of(words, &tree),
            tree,
            own_group: proposal.mirrors().map(|_| req.group_label(group)),
        });
        let mut notes = notes(req, group, proposal);
        // The picture has these sentences in the group's card.
        if joint.is_none() {
            notes.extend(status::abstention(words, proposal));
            notes.extend(joint::delivery(req, group, proposal));
        }
        Self {
            req,
            heading: match joint {
                Some(_) if decision.is_undecided() => req.t("groups-voting"),
                Some(_) => req.t("groups-voted"),
                None => heading(req, group, proposal),
            },
            record: (proposal.receipt.as_ref()).map(|_| req.nav_link("page-record", record)),
            outlook: outlook(req, group, proposal),
            notes,
            failure: failure.map(|reason| words.foreign(&reason)),
            is_stopped: match joint {
                Some(_) => status::is_stopped(decision),
                None => status::is_stopped(proposal),
            },
            meters: status::meters(words, proposal),
            key: status::choice_counts(req, proposal),
            translation: (view.translation.as_ref()).map(|how| words.translation(&view.rule, how)),
            count: Count::of(req, group, proposal),
            joint,
        }
    }

    pub(super) const fn is_picture(&self) -> bool {
        self.joint.is_some()
    }
}

fn heading(req: &RequestContext, group: &Group, proposal: &Proposal) -> String {
    // The vote isn't the result of a decision that goes to a review.
    if status::is_reviewed(proposal) {
        return say!(
            req.words,
            "votes-before-review",
            group = req.group_label(group)
        );
    }
    if proposal.is_undecided() {
        req.t("votes-so-far")
    } else {
        req.t("table-result")
    }
}

fn outlook(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Chip> {
    let view = &proposal.view;
    let is_running = view.status == Status::Open && !status::is_moot(req, group, proposal);
    if !is_running || !status::has_tally(proposal) || view.tally.seats.answered() == 0 {
        return None;
    }
    let so_far = folkmoot_rules::outcome(&view.rule, &view.electorate, &view.tally);
    let (key, tone) = match so_far {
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
    Some(Chip::new(req.t(key), tone))
}

/// Says how many more votes the proposal needs or that its outcome is certain, and what it is waiting for.
fn notes(req: &RequestContext, group: &Group, proposal: &Proposal) -> Vec<String> {
    let (words, view) = (&req.words, &proposal.view);
    let outlook = match (view.status, view.outcome) {
        _ if !status::has_tally(proposal) || status::is_moot(req, group, proposal) => None,
        (Status::Open, Outcome::Undecided)
            if proposal.asks.len() == view.electorate.seats as usize =>
        {
            // Groups of different weights vote in blocks, and the picture shows those.
            let is_one_each = view.electorate.weight == u64::from(view.electorate.seats);
            let missing = words.missing_yes_of_groups(&view.rule, &view.electorate, &view.tally);
            missing.filter(|_| is_one_each)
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
        outlook.map(|outlook| format!("{outlook}.")),
        is_fallback.then(|| req.t("is-in-fallback")),
        proposal
            .until()
            .filter(|at| *at <= req.now())
            .map(|_| req.t("waits-for-blocks")),
    ];
    notes.into_iter().flatten().collect()
}
