//! Words a room's questions and results, for pages, minutes, mail and letters alike.

use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Status};
use folkmoot_words::{Words, say};

use super::follow_up::{FollowUp, Step};
use super::invitees::candidate_name;
use super::types::{Decision, Matter, Method, Outcome, RoomItem};
use crate::base::context::Context;
use crate::forum::meetings::agenda::AgendaEntry;
use crate::forum::meetings::roll::person_name;
use crate::signing::deciding::offices::office_of;

/// Returns `None` for a proposal's actions, which the web app describes.
pub fn describe_matter(words: &Words, matter: &Matter) -> Option<String> {
    match matter {
        Matter::Actions(_) => None,
        Matter::Election { role, places } => Some(say!(
            words,
            "room-election-about",
            role = words.preset_label(role),
            count = *places
        )),
        Matter::Dues {
            amount,
            every,
            first_day,
        } => {
            let day = words.read_date(first_day).map(|at| words.full_date(at));
            Some(say!(
                words,
                "room-dues-about",
                amount = words.money(amount),
                every = say!(words, "dues-per", every = every.as_str()),
                day = day.unwrap_or_else(|| words.foreign(first_day))
            ))
        }
    }
}

pub(super) fn names(cx: Context<'_>, group: &Group, members: &[SeatId]) -> String {
    cx.words.list(
        members
            .iter()
            .map(|member| person_name(cx, group, *member, cx.now())),
    )
}

fn candidate_names(cx: Context<'_>, group: &Group, item: &RoomItem, numbers: &[SeatId]) -> String {
    let names = numbers
        .iter()
        .map(|number| candidate_name(cx, group, item, *number));
    cx.words.list(names)
}

/// Says whose places are up in an election.
pub fn describe_outgoing(cx: Context<'_>, group: &Group, outgoing: &[SeatId]) -> String {
    if outgoing.is_empty() {
        return say!(cx.words, "room-outgoing-none");
    }
    say!(
        cx.words,
        "room-outgoing",
        names = names(cx, group, outgoing)
    )
}

/// Returns the last section of a room's minutes, with the empty line before it. The signatures cover each decision's exact
/// effects through its code.
pub(crate) fn check_codes(
    words: &Words,
    agenda: &[AgendaEntry<'_>],
    decisions: &[Decision],
) -> Option<String> {
    let mut lines = Vec::new();
    for (number, entry) in (1_usize..).zip(agenda) {
        let decision = decisions.iter().find(|one| one.item.key == entry.key());
        let code = decision.and_then(Decision::fingerprint);
        lines.extend(code.map(|code| say!(words, "minutes-code", item = number, code = code)));
    }
    if lines.is_empty() {
        return None;
    }
    let heading = say!(words, "minutes-codes-heading");
    let about = say!(words, "minutes-codes-about");
    Some(format!("\n{heading}\n{about}\n{}\n", lines.join("\n")))
}

/// Says what keeps an election from taking full effect, apart from its steps.
pub fn describe_delay(cx: Context<'_>, group: &Group, follow_up: &FollowUp) -> Vec<String> {
    let words = cx.words;
    let mut sentences = Vec::new();
    if follow_up.is_held_back {
        sentences.push(say!(words, "room-held-back"));
    }
    let asked = &follow_up.asked_to_step_down;
    if !asked.is_empty() {
        let names = names(cx, group, asked);
        sentences.push(say!(words, "room-asked-to-step-down", names = names));
    }
    if follow_up.needs_upgrade {
        sentences.push(say!(words, "room-needs-upgrade"));
    }
    sentences
}

pub fn outcome_label(words: &Words, decision: &Decision) -> String {
    match decision.outcome {
        _ if decision.item.is_adjourned => say!(words, "room-adjourned"),
        Outcome::Passed if decision.decided.is_election() => say!(words, "room-decided"),
        outcome => words.term("room-outcome", outcome.as_str()),
    }
}

/// Returns sentences such as "Lost. For: 4, Against: 16."
pub fn describe_result(cx: Context<'_>, group: &Group, decision: &Decision) -> String {
    let words = cx.words;
    let result = &decision.item.result;
    let mut parts = vec![match decision.winners.as_slice() {
        [] => outcome_label(words, decision),
        winners => say!(
            words,
            "room-elected",
            names = candidate_names(cx, group, &decision.item, winners)
        ),
    }];
    if result.method != Method::Count && decision.outcome != Outcome::NotReached {
        parts.push(words.term("room-method", result.method.as_str()));
    }
    let mut counts = Vec::new();
    for candidate in &result.votes {
        counts.push(format!(
            "{}: {}",
            candidate_name(cx, group, &decision.item, candidate.member),
            candidate.votes
        ));
    }
    for (side, count) in [
        ("yes", result.yes),
        ("no", result.no),
        ("abstained", result.abstained),
    ] {
        counts.extend(count.map(|count| format!("{}: {count}", words.term("room-count", side))));
    }
    if !counts.is_empty() {
        parts.push(counts.join(", "));
    }
    if let Some(amount) = &result.amount {
        parts.push(say!(
            words,
            "room-amended-amount",
            amount = words.money(amount)
        ));
    }
    parts.join(". ") + "."
}

/// Like [`describe_result`], after the question's title and its amount.
pub fn describe_with_title(cx: Context<'_>, group: &Group, decision: &Decision) -> String {
    let words = cx.words;
    let question = &decision.decided;
    let mut title = words.foreign(&question.title);
    let effect = match question.matter {
        Matter::Dues { .. } => describe_matter(words, &question.matter),
        _ => question.amount().map(|amount| words.money(&amount)),
    };
    if let Some(effect) = effect {
        title = format!("{title} ({effect})");
    }
    format!("{title}: {}", describe_result(cx, group, decision))
}

/// Says what has happened, or what is missing. It never depends on an open vote's tally.
pub fn describe_step(cx: Context<'_>, group: &Group, item: &RoomItem, step: &Step) -> String {
    let words = cx.words;
    let about = |key: &str, member: &SeatId| {
        say!(words, key, name = candidate_name(cx, group, item, *member))
    };
    match step {
        Step::Finished => say!(words, "room-step-finished"),
        Step::Ready(_) => say!(words, "room-step-ready"),
        Step::Confirming(id) => match group.proposal(*id) {
            Some(vote) if vote.is_undecided() => match office_of(vote) {
                Some(role) => say!(words, "room-step-office", office = words.preset_label(role)),
                None => say!(words, "room-step-members"),
            },
            Some(vote) if vote.view.status == Status::ExecutionFailed => {
                say!(words, "room-step-stuck")
            }
            _ => say!(words, "room-step-waiting"),
        },
        Step::Confirmed(_) => say!(words, "room-step-confirmed"),
        Step::Failed(_) => say!(words, "room-step-failed"),
        Step::Contradicted(_) => say!(words, "room-step-contradicted"),
        Step::SetDues => say!(words, "room-step-dues"),
        Step::Invite(_) => say!(words, "room-step-invite"),
        Step::SignIn(member) => about("room-step-sign-in", member),
        Step::Unconfirmed(member) => about("room-step-unconfirmed", member),
        Step::NotJoined(member) => about("room-step-not-joined", member),
        Step::Left(member) => say!(
            words,
            "winner-has-left",
            names = candidate_name(cx, group, item, *member)
        ),
        Step::Occupied { winners, .. } if winners.is_empty() => say!(words, "room-step-still-held"),
        Step::Occupied { winners, until, .. } => {
            let names = candidate_names(cx, group, item, winners);
            match until {
                Some(at) => say!(
                    words,
                    "room-step-occupied-until",
                    names = names,
                    day = words.full_date(*at)
                ),
                None => say!(words, "room-step-occupied", names = names),
            }
        }
        Step::Obsolete => say!(words, "room-step-obsolete"),
    }
}
