//! Adds and withdraws the questions that a room votes on.

use folkmoot_api::action::{Action, Bill};
use folkmoot_api::msg::{ExecuteMsg, Text};
use folkmoot_detail::{Detail, detail};
use folkmoot_journal::Group;
use jiff::civil::Date;
use serde_json::json;

use super::types::{Matter, Question, RoomItem, RoomResult};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::unsigned::Prepared;
use crate::books::first_day_of_dues;
use crate::books::require_running;
use crate::forum::discussion::text::malformed;
use crate::forum::discussion::{Posts, attendee};
use crate::forum::meetings::agenda::{check_count, checked_topic, topic_key};
use crate::forum::meetings::coops::{acting_seat, nearest_seat};
use crate::forum::meetings::editing::{edit_agenda, require_editor};
use crate::forum::meetings::meeting::Meeting;
use crate::forum::meetings::record::{Entry, MeetingRecord};
use crate::forum::meetings::saving::MAX_ATTEMPTS;
use crate::signing::preflight::{check_texts, require_proposer};

const MAX_QUESTIONS: usize = 30;
/// In bytes of JSON.
const MAX_QUESTION: usize = 128 * 1024;

/// Refuses a caller who can't add a question or a candidate now. After the meeting only its editors can, from their notes.
pub fn require_open(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<(), Error> {
    attendee(cx, group, Operation::CallMeeting)?;
    cx.membership_in(group)?;
    if !meeting.is_in_room() {
        return Err(Error::conflict("meeting-not-in-room"));
    }
    let as_editor = require_editor(cx, group, meeting, record);
    let is_over = meeting.is_cancelled || meeting.has_ended(cx) || record.minutes.is_some();
    if as_editor.is_ok() || is_over || !meeting.invites_caller(cx, group) {
        as_editor
    } else if acting_seat(cx, group).is_none() {
        Err(Error::forbidden("room-representatives-only"))
    } else {
        require_proposer(cx, group)
    }
}

/// Puts a question on the agenda. Nothing goes on the chain, so nobody signs it.
pub async fn add_question(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    mut question: Question,
) -> Result<(), Error> {
    let (meeting, mut record) = MeetingRecord::read(cx, group, id).await?;
    require_open(cx, group, &meeting, &record)?;
    question.title = checked_topic(&question.title)?;
    if let Text::Carried(text) = &question.text {
        question.text = Text::Stored(text.clone());
    }
    if let [Action::Elect(_)] = question.actions() {
        question = question.spec().into();
    }
    if let [Action::Invite(_)] = question.actions() {
        question.title = free_title(&record, &question);
    }
    check(cx, group, &question)?;
    // A payment's details were stored as if for a signature.
    let texts = Prepared::of(cx, &question).await?;
    let proposer = nearest_seat(cx, group)?.seat;
    for _ in 0..MAX_ATTEMPTS {
        match record.room_item(&topic_key(&question.title)) {
            Some(same) if same.question == question => return Ok(()),
            Some(_) => return Err(Error::conflict("room-same-title")),
            None if record.questions.len() >= MAX_QUESTIONS => {
                return Err(Error::conflict("motion-agenda-full"));
            }
            None => check_count(record.agenda(group, &meeting).len() + 1)?,
        }
        let title = question.title.clone();
        let question = question.clone();
        let entry = Entry::Question { question, proposer };
        if record.save_if_current(cx, group, title, &entry).await? {
            return texts.publish(cx.db).await;
        }
        record = MeetingRecord::load(cx, group, id).await?;
    }
    Err(Error::try_later())
}

/// Numbers a title that another question has. The site writes an admission's title, so its proposer can't choose another.
fn free_title(record: &MeetingRecord, question: &Question) -> String {
    let is_free = |title: &String| {
        let other = record.room_item(&topic_key(title));
        other.is_none_or(|other| other.question.matter == question.matter)
    };
    let numbered = (2..=MAX_QUESTIONS).map(|number| format!("{} ({number})", question.title));
    let mut titles = [question.title.clone()].into_iter().chain(numbered);
    titles
        .find(is_free)
        .unwrap_or_else(|| question.title.clone())
}

fn check(cx: Context<'_>, group: &Group, question: &Question) -> Result<(), Error> {
    let bytes = json!(question).to_string().len();
    if bytes > MAX_QUESTION {
        return Err(malformed(detail!(
            "draft-too-large",
            max_draft = MAX_QUESTION,
            bytes
        )));
    }
    let proposal = question.spec();
    check_texts(&ExecuteMsg::Propose { proposal }).map_err(malformed)?;
    match &question.matter {
        Matter::Actions(actions) => Bill::of(actions)
            .map(drop)
            .map_err(|error| malformed(Detail::of_contract(&error))),
        Matter::Election { role, places } => {
            let found = group.state.about.charter.charter.role(role);
            let most = found.map_or(0, |role| role.places);
            if (1..=most).contains(places) {
                Ok(())
            } else {
                Err(malformed(detail!(
                    "room-places",
                    role = format!("{role:?}"),
                    most,
                    places
                )))
            }
        }
        Matter::Dues {
            amount, first_day, ..
        } => {
            let denom = require_running(cx, group)?;
            if amount.denom != denom {
                return Err(malformed(detail!("room-currency", denom, amount)));
            }
            first_day_of_dues(cx, first_day).map_err(malformed)?;
            match first_day.parse::<Date>() {
                Ok(day) if day.to_string() == *first_day => Ok(()),
                _ => Err(malformed(detail!(
                    "room-day",
                    day = format!("{first_day:?}")
                ))),
            }
        }
    }
}

/// A proposer can withdraw their question until the meeting begins, and an editor until it has a result.
pub fn require_withdrawable(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
    item: &RoomItem,
) -> Result<(), Error> {
    attendee(cx, group, Operation::CallMeeting)?;
    let is_proposer = acting_seat(cx, group).is_some_and(|own| own.seat == item.proposer);
    if !is_proposer || meeting.has_begun(cx) {
        require_editor(cx, group, meeting, record)?;
    }
    if item.result != RoomResult::default() || item.is_adjourned {
        return Err(Error::conflict("room-has-result"));
    }
    Ok(())
}

/// An item with notes stays on the agenda, without a vote.
pub async fn withdraw(cx: Context<'_>, group: &Group, id: i64, key: &str) -> Result<(), Error> {
    let (meeting, record) = MeetingRecord::read(cx, group, id).await?;
    let item = record.room_item(key).ok_or_else(|| unknown_item(key))?;
    require_withdrawable(cx, group, &meeting, &record, &item)?;
    if require_editor(cx, group, &meeting, &record).is_ok() {
        let edited = edit_agenda(cx, group, id, |mut agenda| {
            agenda.retain(|entry| entry.key() != key || !entry.notes.is_empty());
            Ok(agenda)
        });
        edited.await?;
    }
    for stored in &record.questions {
        if stored.key == key {
            Posts(cx.db).erase(stored.post).await?;
        }
    }
    Ok(())
}

pub(super) fn unknown_item(key: &str) -> Error {
    malformed(detail!("room-item", key = format!("{key:?}")))
}
