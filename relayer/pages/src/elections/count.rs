//! The result of an election, or the reason that a vote in the ballot box has none yet.

use std::cmp::Reverse;

use askama::Template;
use folkmoot_api::ballot_box::{ElectionResult, VoteStage, VoteView};
use folkmoot_api::bylaws::Method;
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::election::{blank_ballots, needs_confirmation};
use folkmoot_rules::{Outcome, Status};
use folkmoot_words::say;

use super::rounds::Rounds;
use super::secrecy::silent_tellers;
use crate::describe::status;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Avatar, Bar, Chip, Link, Tone};

#[derive(Template)]
#[template(path = "elections/count.html")]
pub(crate) struct Count {
    rows: Vec<Row>,
    notes: Vec<String>,
    rounds: Option<Rounds>,
    links: Vec<Link>,
}

impl askama::filters::HtmlSafe for Count {}

struct Row {
    avatar: Avatar,
    name: String,
    votes: String,
    bar: Bar,
    chip: Option<Chip>,
}

impl Count {
    pub(crate) fn of(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Self> {
        let (stage, vote) = (status::stage(proposal)?, proposal.box_vote()?);
        let result = status::result(group, proposal);
        let result = result.as_ref();
        let rows = result.map(|result| rows(req, group, proposal, vote, result));
        Some(Self {
            rows: rows.unwrap_or_default(),
            notes: match result {
                Some(result) => result_notes(req, group, proposal, vote, result),
                None => [
                    stage_note(req, group, proposal, stage),
                    minimum_note(req, vote, stage),
                ]
                .into_iter()
                .flatten()
                .collect(),
            },
            rounds: result.and_then(|_| Rounds::of(req, group, proposal, vote)),
            links: links(req, group, proposal, vote),
        })
    }

    /// Returns the votes and the notes as plain text, for minutes.
    pub(crate) fn lines(self) -> impl Iterator<Item = String> {
        let rows = self.rows.into_iter();
        rows.map(|row| format!("{}: {}", row.name, row.votes))
            .chain(self.notes)
    }
}

/// Lists the winners first. A ranked election shows first choices, because most ballots rank most candidates.
fn rows(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    vote: &VoteView,
    result: &ElectionResult,
) -> Vec<Row> {
    let is_ranked = status::election(proposal).is_some_and(|one| one.method == Method::ScottishStv);
    let first_choices = |seat| {
        let rankings = proposal
            .box_ballots()
            .iter()
            .filter_map(|one| one.candidates.as_ref());
        rankings
            .filter(|ranking| ranking.first() == Some(&seat))
            .count() as u64
    };
    let mut all = Vec::new();
    for (candidate, marks) in vote.candidates.iter().zip(&result.support) {
        let votes = if is_ranked {
            first_choices(candidate.seat)
        } else {
            *marks
        };
        all.push((candidate.seat, votes));
    }
    all.sort_by_key(|(seat, votes)| Reverse((result.elected.contains(seat), *votes)));
    let unit = if is_ranked {
        "count-first-choices"
    } else {
        "count-marks"
    };
    let undecided = if needs_confirmation(vote, proposal.election_result().unwrap_or(result)) {
        "outcome-unconfirmed"
    } else {
        "outcome-tied"
    };
    let rows = all.into_iter().map(|(seat, votes)| {
        let (class, chip) = if result.elected.contains(&seat) {
            ("yes", Some(("candidate-elected", Tone::Good)))
        } else {
            (
                "abstain",
                result
                    .tied
                    .contains(&seat)
                    .then_some((undecided, Tone::Warn)),
            )
        };
        Row {
            avatar: req.person(group, seat).0,
            name: req.member_name(group, seat),
            votes: say!(req.words, unit, count = votes),
            bar: Bar::new(&[(class, votes.into())], vote.turnout.into()),
            chip: chip.map(|(key, tone)| Chip::new(req.t(key), tone)),
        }
    });
    rows.collect()
}

fn result_notes(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    vote: &VoteView,
    result: &ElectionResult,
) -> Vec<String> {
    let (words, found) = (&req.words, &vote.formalities);
    let about = |key: &str, seats: &[_]| {
        (!seats.is_empty()).then(|| say!(words, key, names = status::names(req, group, seats)))
    };
    let is_done = proposal.view.status == Status::Executed;
    let ballots = proposal.box_ballots().iter();
    let rankings: Vec<_> = ballots
        .filter_map(|ballot| ballot.candidates.as_deref())
        .collect();
    let blank = blank_ballots(vote, &rankings);
    let count = proposal.election_result().unwrap_or(result);
    let needed = folkmoot_booth::votes_needed(vote, &rankings, count).ok();
    let tie = match (found.runoff_of, needs_confirmation(vote, count)) {
        (Some(_), false) => "tie-after-runoff",
        (Some(_), true) => "tie-without-runoff",
        _ if is_done && group.runoff_of(proposal.view.proposal).is_none() => "tie-without-runoff",
        (None, true) => "leaders-need-runoff",
        (None, false) => "tie-has-runoff",
    };
    let mut gone = count.elected.clone();
    gone.retain(|seat| {
        let has_left = group
            .state
            .seats
            .get(*seat)
            .is_some_and(|seat| seat.left_at.is_some());
        has_left && !result.elected.contains(seat)
    });
    let notes = [
        about("winner-has-left", &gone),
        about("took-office", &result.elected).filter(|_| is_done),
        about("left-office", &result.leaving).filter(|_| is_done),
        about("stay-in-office", &result.staying).filter(|_| is_done),
        (is_done && result.elected.len() < count.elected.len()).then(|| req.t("winner-not-seated")),
        (!is_done && !result.elected.is_empty()).then(|| req.t("not-in-office-yet")),
        (proposal.view.outcome == Outcome::Rejected).then(|| req.t("candidates-rejected")),
        about(tie, &result.tied),
        (blank > 0).then(|| say!(words, "count-blank", count = blank)),
        needed.map(|count| say!(words, "support-needed", count = count, all = vote.turnout)),
    ];
    notes.into_iter().flatten().collect()
}

/// A small group's quorum can be lower than the number of ballots that keeps each of them secret.
fn minimum_note(req: &RequestContext, vote: &VoteView, stage: VoteStage) -> Option<String> {
    let is_short = vote.formalities.secret && vote.turnout < MIN_SECRET_BALLOTS;
    (is_short && matches!(stage, VoteStage::Voting | VoteStage::TooFewBallots)).then(|| {
        say!(
            req.words,
            "result-needs-ballots",
            count = MIN_SECRET_BALLOTS
        )
    })
}

fn stage_note(
    req: &RequestContext,
    group: &Group,
    proposal: &Proposal,
    stage: VoteStage,
) -> Option<String> {
    let key = match stage {
        VoteStage::Notice | VoteStage::Counted => return None,
        VoteStage::Voting if status::is_secret(proposal) => "result-after-count",
        VoteStage::Voting => "result-after-close",
        VoteStage::Counting => "result-being-counted",
        VoteStage::TooFewBallots => "result-too-few",
        VoteStage::NotCounted if proposal.mirrors().is_some() => "result-not-counted-joint",
        VoteStage::NotCounted => "result-not-counted",
    };
    let (at, silent) = (
        req.words.moment(proposal.view.deadline, req.now()),
        silent_tellers(proposal),
    );
    Some(say!(
        req.words,
        key,
        at = at,
        names = status::names(req, group, &silent)
    ))
}

/// Offers to fill the places that an election has left, unless a run-off or a later election is for the same role.
fn another_election(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Link> {
    req.seat_in(group)?;
    let election = status::election(proposal)?;
    let elected = status::result(group, proposal).map_or(0, |result| result.elected.len());
    let has_ended = matches!(
        proposal.view.status,
        Status::Executed | Status::Rejected | Status::NoQuorum
    );
    if !has_ended || elected >= election.places as usize {
        return None;
    }
    let later = group
        .proposals()
        .filter(|other| other.view.proposal > proposal.view.proposal);
    let is_repeated = later
        .filter_map(status::election)
        .any(|other| other.role == election.role);
    let id = proposal.view.proposal.to_string();
    let fields = [("role", election.role.as_str()), ("rest-of", id.as_str())];
    let href = paths::propose(group.address(), "election", &fields);
    (!is_repeated).then(|| req.nav_link("call-another-election", href))
}

fn links(req: &RequestContext, group: &Group, proposal: &Proposal, vote: &VoteView) -> Vec<Link> {
    let (id, path) = (proposal.view.proposal, |id| {
        paths::proposal(group.address(), id)
    });
    let runoff = group.runoff_of(id);
    let is_due = vote.stage == VoteStage::Counting
        && req
            .seat_in(group)
            .is_some_and(|own| silent_tellers(proposal).contains(&own.seat));
    let links = [
        is_due.then(|| req.nav_link("page-count", format!("{}/count", path(id)))),
        runoff.map(|one| req.nav_link("go-to-runoff", path(one.view.proposal))),
        (vote.formalities.runoff_of).map(|first| req.nav_link("go-to-first-election", path(first))),
        another_election(req, group, proposal),
        (vote.stage == VoteStage::Counted)
            .then(|| req.nav_link("check-the-count", format!("{}/check", path(id)))),
    ];
    links.into_iter().flatten().collect()
}
