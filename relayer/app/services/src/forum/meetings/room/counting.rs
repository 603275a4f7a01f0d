//! Works out a question's outcome from the secretary's figures, and finds the figures that contradict the rules.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use folkmoot_api::action::Action;
use folkmoot_api::msg::Text;
use folkmoot_journal::Group;
use folkmoot_rules::{Base, Rule, SeatId};
use folkmoot_words::{Words, say};

use super::places;
use super::types::{Decision, Matter, Method, Outcome, Question, RoomItem, RoomResult};
use crate::base::context::Context;
use crate::forum::meetings::meeting::Meeting;
use crate::forum::meetings::roll::Roll;
use crate::forum::meetings::rules_of_day::RulesOfDay;

/// The chair's declaration takes precedence over the counts.
pub fn decide(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    roll: &Roll,
    item: &RoomItem,
) -> Decision {
    let result = &item.result;
    let decided = amended(&item.question, result);
    let mut winners = Vec::new();
    let outcome = match decided.matter {
        _ if item.is_adjourned => None,
        Matter::Election { places, .. } => match result.outcome {
            None | Some(Outcome::Passed) => {
                winners = elected(item, places as usize);
                (!winners.is_empty()).then_some(Outcome::Passed)
            }
            declared => declared,
        },
        _ => result.outcome.or_else(|| match result.method {
            Method::Agreed => Some(Outcome::Passed),
            Method::Count => {
                let rule = RulesOfDay::of(group, meeting).rule_for(decided.actions());
                by_count(rule, roll, result)
            }
            Method::CastingVote | Method::Lot => None,
        }),
    };
    Decision {
        item: RoomItem {
            held_at: group.is_federation().then_some(meeting.at),
            ..item.clone()
        },
        decided,
        outcome: outcome.unwrap_or(Outcome::NotReached),
        winners,
        outgoing: places::outgoing(cx, group, meeting, item),
    }
}

pub(crate) fn amended(question: &Question, result: &RoomResult) -> Question {
    let mut question = question.clone();
    if let Some(title) = &result.title {
        question.title.clone_from(title);
    }
    match result.text.as_deref() {
        Some("") => question.text = Text::None,
        Some(text) => question.text = Text::Stored(text.to_owned()),
        None => {}
    }
    if let Some((old, new)) = question.amount_mut().zip(result.amount.as_ref()) {
        old.clone_from(new);
    }
    question
}

/// Returns `None` until both sides have been counted.
fn by_count(rule: Rule, roll: &Roll, result: &RoomResult) -> Option<Outcome> {
    let yes = u128::from(result.yes?);
    let no = u128::from(result.no?);
    let has_majority = match rule {
        Rule::Consent(consent) => no <= consent.max_objections.into(),
        Rule::Threshold(vote) => {
            let whole = match vote.base {
                Base::Cast => yes + no,
                Base::Eligible => roll.votes().total.into(),
            };
            if vote.strict {
                vote.threshold.exceeded_by(yes, whole)
            } else {
                vote.threshold.reached_by(yes, whole)
            }
        }
    };
    Some(if has_majority && yes > 0 {
        Outcome::Passed
    } else {
        Outcome::Lost
    })
}

fn elected(item: &RoomItem, places: usize) -> Vec<SeatId> {
    let result = &item.result;
    if result.method == Method::Agreed
        && result.elected.is_empty()
        && item.candidates.len() <= places
    {
        return item.candidates.clone();
    }
    let mut winners = result.elected.clone();
    // A lot or a casting vote only settles a tie, so the clear winners needn't be declared too.
    if winners.is_empty() || matches!(result.method, Method::Lot | Method::CastingVote) {
        let clear = clear_winners(result, places).into_iter();
        winners.extend(clear.filter(|member| !result.elected.contains(member)));
        winners.truncate(places);
    }
    winners
}

/// Leaves out the candidates who are tied for the last place.
fn clear_winners(result: &RoomResult, places: usize) -> Vec<SeatId> {
    let mut ranking = result.votes.clone();
    ranking.sort_by_key(|candidate| Reverse(candidate.votes));
    let best_loser = ranking.get(places).map_or(0, |candidate| candidate.votes);
    ranking.retain(|candidate| candidate.votes > best_loser);
    ranking.iter().map(|candidate| candidate.member).collect()
}

/// Says what the secretary should check. None of it stops the minutes.
pub fn warnings(
    words: &Words,
    group: &Group,
    meeting: &Meeting,
    roll: &Roll,
    decision: &Decision,
) -> Vec<String> {
    let mut warnings = Vec::new();
    if decision.item.is_adjourned {
        return warnings;
    }
    let mut actions = decision.decided.actions().to_vec();
    let problem = match &decision.decided.matter {
        Matter::Election { role, places } => {
            actions.extend(appointments(role, &decision.winners));
            election_problem(decision, *places as usize)
        }
        _ => {
            let rule = RulesOfDay::of(group, meeting).rule_for(&actions);
            motion_problem(rule, roll, decision)
        }
    };
    warnings.extend(problem.map(|key| say!(words, key)));
    warnings.extend(places::mismatch(words, group, meeting, decision));
    let count = roll.represented();
    let needed = roll.quorum_for(group, meeting, &actions);
    if decision.outcome != Outcome::NotReached && count < needed {
        warnings.push(say!(
            words,
            "room-warn-quorum",
            count = count,
            needed = needed
        ));
    }
    warnings.extend(excess_votes(words, decision, roll));
    warnings
}

/// Each vote in the room counts once on a motion, and once for each place in an election.
fn excess_votes(words: &Words, decision: &Decision, roll: &Roll) -> Option<String> {
    let count = usize::try_from(roll.votes().represented).unwrap_or(usize::MAX);
    if count == 0 {
        return None;
    }
    let result = &decision.item.result;
    let sides = [result.yes, result.no, result.abstained];
    let on_motion: usize = sides.iter().flatten().map(|votes| *votes as usize).sum();
    let candidates = result
        .votes
        .iter()
        .map(|candidate| candidate.votes as usize);
    let votes = candidates.clone().fold(on_motion, usize::max);
    let warn = |key: &str, votes: usize, most: usize| {
        let key = roll.votes.map_or(key, |_| "room-warn-weighted-votes");
        say!(words, key, votes = votes, count = count, most = most)
    };
    if votes > count {
        return Some(warn("room-warn-votes", votes, count));
    }
    let Matter::Election { places, .. } = decision.decided.matter else {
        return None;
    };
    let votes: usize = candidates.sum();
    let most = count.saturating_mul(places as usize);
    let key = if places == 1 {
        "room-warn-votes"
    } else {
        "room-warn-election-votes"
    };
    (votes > most).then(|| warn(key, votes, most))
}

fn motion_problem(rule: Rule, roll: &Roll, decision: &Decision) -> Option<&'static str> {
    let result = &decision.item.result;
    let has_count = result.yes.or(result.no).is_some();
    let is_open = result.outcome.is_none() && decision.outcome == Outcome::NotReached;
    match result.method {
        Method::Count if is_open && has_count => Some("room-warn-half-count"),
        Method::CastingVote | Method::Lot if is_open => Some("room-warn-no-outcome"),
        Method::CastingVote | Method::Lot if result.yes == result.no => {
            // Breaking a tie gives a simple majority, which isn't enough for every rule.
            let with_deciding_vote = RoomResult {
                yes: Some(result.yes?.saturating_add(1)),
                no: result.no,
                ..RoomResult::default()
            };
            let falls_short = by_count(rule, roll, &with_deciding_vote)? == Outcome::Lost;
            (falls_short && decision.outcome == Outcome::Passed).then_some("room-warn-count")
        }
        _ => (by_count(rule, roll, result)? != decision.outcome).then_some("room-warn-count"),
    }
}

fn election_problem(decision: &Decision, places: usize) -> Option<&'static str> {
    let result = &decision.item.result;
    let winners = BTreeSet::from_iter(&decision.winners);
    let clear = clear_winners(result, places);
    if clear.iter().any(|member| !winners.contains(member)) {
        return Some("room-warn-count");
    }
    let contenders = match result.method {
        Method::Count => result
            .votes
            .iter()
            .filter(|candidate| candidate.votes > 0)
            .count(),
        _ => decision.item.candidates.len(),
    };
    if winners.len() < places.min(contenders) {
        return Some("room-warn-tie");
    }
    // With several places, the counts don't show how many members voted.
    let counts = result
        .votes
        .iter()
        .map(|candidate| u64::from(candidate.votes));
    let (most, all) = (counts.clone().max()?, counts.sum::<u64>());
    let is_plurality = places == 1 && result.method == Method::Count && most > 0 && 2 * most <= all;
    is_plurality.then_some("room-warn-plurality")
}

pub(super) fn appointments(role: &str, seats: &[SeatId]) -> Vec<Action> {
    let appoint = |seat: &SeatId| Action::Appoint {
        seat: *seat,
        role: Some(role.to_owned()),
        apprentice: false,
    };
    seats.iter().map(appoint).collect()
}
