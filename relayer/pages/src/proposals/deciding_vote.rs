//! Tells a member when their own vote would end a joint decision.

use askama::Template;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{
    Choice, Counted, Outcome, Phase, Rounds, SeatId, Stand, Status, Tally, UNITS_PER_WEIGHT, Voter,
    stand, upstream_ballot,
};
use folkmoot_words::say;

use crate::describe::own_votes::own_votes;
use crate::request::RequestContext;

#[derive(Template)]
#[template(path = "screens/deciding_vote.html")]
pub(super) struct DecidingVote {
    headline: String,
    consequences: Vec<String>,
}

impl askama::filters::HtmlSafe for DecidingVote {}

impl DecidingVote {
    pub(super) fn of(req: &RequestContext, group: &Group, proposal: &Proposal) -> Option<Self> {
        let mut votes = own_votes(req, group, proposal).into_iter();
        let (own, vote, seat) = votes.find(|(_, vote, seat)| vote.waits_for(*seat))?;
        let (_, joint) = req.model.original(own, vote)?;
        if joint.asks.is_empty() {
            return None;
        }
        let passes_after = |choice| {
            let outcome = outcome_after(req, own, vote, seat, choice)?;
            Some((choice, outcome == Outcome::Passed))
        };
        let endings = [Choice::Yes, Choice::No].map(passes_after);
        let key = match endings {
            [Some((_, after_yes)), Some((_, after_no))] if after_yes != after_no => "decides",
            [Some(_), None] | [None, Some(_)] => "can-decide",
            _ => return None,
        };
        let words = &req.words;
        let consequences = endings.into_iter().flatten().map(|(choice, passes)| {
            let key = if passes {
                "deciding-passes"
            } else {
                "deciding-fails"
            };
            let choice = words.choice(choice, vote.view.ballot_options);
            say!(words, key, choice = words.quoted(&choice))
        });
        Some(Self {
            headline: say!(words, format!("deciding-{key}"), count = joint.asks.len()),
            consequences: consequences.collect(),
        })
    }
}

/// Returns the outcome of the whole joint decision, if this one ballot would end the vote at every level.
fn outcome_after(
    req: &RequestContext,
    group: &Group,
    vote: &Proposal,
    seat: SeatId,
    choice: Choice,
) -> Option<Outcome> {
    if !vote.view.ballot_options.knows(choice) {
        return None;
    }
    let mut tally = vote.view.tally;
    let ballot = Counted::own(choice, weight_of(group, vote, seat)?);
    tally.cast(voter(vote, seat), None, ballot).ok()?;
    outcome_with(req, group, vote, tally)
}

/// Like [`outcome_after`], if a vote had this tally.
fn outcome_with(
    req: &RequestContext,
    group: &Group,
    vote: &Proposal,
    tally: Tally,
) -> Option<Outcome> {
    let view = &vote.view;
    // The tally of a secret ballot is unknown, and a prediction from it would give it away.
    if view.status != Status::Open || vote.uses_box() {
        return None;
    }
    let before = standing(req, vote, view.tally);
    let after = standing(req, vote, tally);
    if before.ripe || !after.ripe || after.phase != Phase::Deciding {
        return None;
    }
    let (parent, id) = match view.origin {
        Origin::Own { .. } | Origin::Outside { .. } => return Some(after.outcome),
        Origin::Mirror { .. } => vote.mirrors()?,
        Origin::Review { .. } => return None,
    };
    let parent = req.model.group(parent)?;
    let joint = parent.proposal(id)?;
    let ask = joint.asks.iter().find(|ask| ask.group == group.address())?;
    if !joint.waits_for(ask.seat) {
        return None;
    }
    let translation = view.translation.as_ref()?;
    let electorate = &view.electorate;
    let ballot =
        upstream_ballot(&view.rule, translation, electorate, &tally, after.outcome).ok()?;
    let weight = weight_of(parent, joint, ask.seat)?;
    let options = joint.view.ballot_options;
    let mut joint_tally = joint.view.tally;
    joint_tally
        .add_upstream_on(options, voter(joint, ask.seat), &ballot, weight)
        .ok()?;
    outcome_with(req, parent, joint, joint_tally)
}

fn standing(req: &RequestContext, vote: &Proposal, tally: Tally) -> Stand {
    let view = &vote.view;
    let rounds = Rounds {
        tally,
        ..view.rounds
    };
    let translation = view.translation.as_ref();
    stand(&rounds, view.early_finish, translation, None, req.now())
}

fn voter(vote: &Proposal, seat: SeatId) -> Voter {
    Voter {
        is_proposer: vote.view.origin == Origin::Own { seat },
        is_concerned: vote.view.concerned.contains(&seat),
    }
}

/// Returns the weight that a seat without a ballot had when the vote opened, unless it may have changed since.
pub(super) fn weight_of(group: &Group, vote: &Proposal, seat: SeatId) -> Option<u64> {
    let electorate = vote.view.electorate;
    if let (units, 1) = vote.view.tally.silent(&electorate) {
        return u64::try_from(units / UNITS_PER_WEIGHT).ok();
    }
    if electorate.weight == u64::from(electorate.seats) {
        return Some(1);
    }
    let is_unchanged = group.state.about.group.electorate == electorate;
    let seat = group.state.seats.get(seat).filter(|_| is_unchanged)?;
    Some(seat.weight)
}
