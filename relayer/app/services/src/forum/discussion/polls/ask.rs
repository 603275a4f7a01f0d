//! Opens polls and elections.

use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_api::msg::SeatView;
use folkmoot_chain::folded;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::Words;
use serde_json::json;

use super::poll::{Choice, Details, Listed, POLLS, list};
use super::routes::{NewDatePoll, NewPoll};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names;
use crate::base::permissions::Operation;
use crate::base::posts::anchors;
use crate::base::posts::post::Kind;
use crate::base::query::Query;
use crate::forum::discussion::access::{add_post, is_own, participant};
use crate::forum::discussion::store::REPEAT_SECONDS;
use crate::forum::discussion::text::{self, malformed};

pub const MAX_CHOICES: usize = 20;
pub const MAX_DAYS: u32 = 366;

/// Returns the new poll's ID. The same poll within ten minutes is stored once.
pub async fn ask(cx: Context<'_>, group: &Group, poll: NewPoll) -> Result<i64, Error> {
    participant(cx, group, Operation::AskOrAnswerPoll)?;
    let question = text::line("the question", &poll.question, MAX_TITLE)?;
    let mut choices = Vec::new();
    for label in &poll.choices {
        choices.push(Choice {
            label: text::line("a choice", label, MAX_NAME)?,
            seat: None,
            seat_since: None,
            at: None,
        });
    }
    open(cx, group, question, choices, poll.days).await
}

/// Like [`ask`], for a poll in which members say which dates they can make.
pub async fn ask_for_date(
    cx: Context<'_>,
    group: &Group,
    mut poll: NewDatePoll,
) -> Result<i64, Error> {
    participant(cx, group, Operation::AskOrAnswerPoll)?;
    let question = text::line("the question", &poll.question, MAX_TITLE)?;
    let first = cx.now() + 1;
    let last = Seconds::days(MAX_DAYS).after(cx.now());
    if let Some(date) = poll
        .dates
        .iter()
        .find(|date| !(first..=last).contains(*date))
    {
        return Err(malformed(detail!(
            "poll-date-out-of-range",
            first_at = first,
            last_at = last,
            date_at = date
        )));
    }
    poll.dates.sort_unstable();
    let choices = poll.dates.iter().map(|&at| Choice {
        label: Words::default().instant(at),
        seat: None,
        seat_since: None,
        at: Some(at),
    });
    let choices: Vec<_> = choices.collect();
    open(cx, group, question, choices, poll.days).await
}

/// Like [`ask`], for a poll on who should hold a role.
pub async fn open_election(
    cx: Context<'_>,
    group: &Group,
    role: String,
    candidates: &[SeatId],
    days: u32,
) -> Result<i64, Error> {
    participant(cx, group, Operation::AskOrAnswerPoll)?;
    if !group
        .state
        .about
        .roles
        .iter()
        .any(|known| known.role.name == role)
    {
        return Err(malformed(detail!(
            "no-such-role",
            role = format!("{role:?}")
        )));
    }
    let mut choices = Vec::new();
    for seat in candidates {
        choices.push(candidate(group, *seat)?);
    }
    open(cx, group, role, choices, days).await
}

/// Returns the possible candidates with this member number, or else with this name.
pub fn candidates_matching(group: &Group, typed: &str) -> Vec<SeatId> {
    let seats = &group.state.seats;
    let found = match typed.parse::<SeatId>() {
        Ok(number) => seats.get(number).into_iter().collect::<Vec<_>>(),
        Err(_) => {
            let name = folded(typed);
            let query = Query::new(typed);
            let similar = member_names::search(group, &query);
            similar
                .filter(|seat| folded(&seat.name) == name)
                .collect::<Vec<_>>()
        }
    };
    found
        .into_iter()
        .filter(|seat| can_stand(seat))
        .map(|seat| seat.seat)
        .collect()
}

/// Member groups can't hold a role.
fn can_stand(seat: &SeatView) -> bool {
    seat.left_at.is_none() && !seat.holder.is_group()
}

fn candidate(group: &Group, number: SeatId) -> Result<Choice, Error> {
    let seat = group.state.seats.get(number).filter(|seat| can_stand(seat));
    let seat = seat.ok_or_else(|| malformed(detail!("cannot-be-candidate", member = number)))?;
    // A private name is looked up when the poll is read, so that erasing it leaves no copy.
    let label = match group.on_chain().state.seats.get(number) {
        Some(public) if public.name == seat.name => format!("{} ({number})", seat.name),
        _ => String::new(),
    };
    Ok(Choice {
        label,
        seat: Some(number),
        seat_since: Some(anchors::seat_since(group, number)),
        at: None,
    })
}

async fn open(
    cx: Context<'_>,
    group: &Group,
    question: String,
    choices: Vec<Choice>,
    days: u32,
) -> Result<i64, Error> {
    check_choices(&choices)?;
    if !(1..=MAX_DAYS).contains(&days) {
        return Err(malformed(detail!(
            "days-out-of-range",
            limit = MAX_DAYS,
            days
        )));
    }
    let closes_at = cx.now().saturating_add(Seconds::days(days).0);
    // A form that is sent twice gives a later closing time, so the store can't recognise it.
    let is_twin = |Listed { post, details }: &Listed| {
        is_own(cx, post)
            && post.text == question
            && details.choices == choices
            && details.closes_at.abs_diff(closes_at) < REPEAT_SECONDS.unsigned_abs()
    };
    if let Some(twin) = list(cx, group).await?.into_iter().find(is_twin) {
        return Ok(twin.post.id);
    }
    let details = Details {
        is_election: choices.iter().all(|choice| choice.seat.is_some()),
        closes_at,
        choices,
        imported_answers: Vec::new(),
        author: None,
    };
    let details = json!(details).to_string();
    add_post(cx, group, POLLS, Kind::Poll, question, details).await
}

fn check_choices(choices: &[Choice]) -> Result<(), Error> {
    let count = choices.len();
    if !(2..=MAX_CHOICES).contains(&count) {
        return Err(malformed(detail!(
            "poll-choice-count",
            limit = MAX_CHOICES,
            count
        )));
    }
    match (1..count).find(|&index| choices[..index].contains(&choices[index])) {
        Some(index) => Err(malformed(detail!(
            "poll-choice-repeated",
            number = index + 1
        ))),
        None => Ok(()),
    }
}
