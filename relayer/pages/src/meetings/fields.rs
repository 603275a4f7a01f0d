//! The fields that the forms for calling and for changing a meeting share.

use folkmoot_api::limits::{MAX_TITLE, MAX_URI};
use folkmoot_api::meetings::MIN_VOTING;
use folkmoot_journal::Group;
use folkmoot_services::meetings::{
    MAX_AGENDA, MAX_MINUTES, USUAL_MINUTES, can_vote_in_room, own_boards,
};
use folkmoot_services::members;
use folkmoot_services::membership::has_partners;
use jiff::Timestamp;

use crate::request::RequestContext;
use crate::ui::{Control, Form};

/// Members can suggest amendments only until voting opens, so the form leaves time for a debate.
const DEBATE_MINUTES: u32 = 30;

pub(crate) struct Venue {
    pub(crate) place: Option<String>,
    pub(crate) link: Option<String>,
}

pub(crate) struct Length {
    pub(crate) minutes: Option<u32>,
    pub(crate) voting_after_minutes: Option<u32>,
}

/// Formats a Unix time as the value of a field, in the visitor's zone.
pub(super) fn time_value(req: &RequestContext, at: u64) -> String {
    let time = Timestamp::from_second(at.cast_signed()).unwrap_or_default();
    time.to_zoned_datetime(req.words.zone.clone())
        .strftime("%Y-%m-%dT%H:%M")
        .to_string()
}

/// Adds the field for a meeting's start. If `current` is left unchanged, it keeps its seconds.
pub(crate) fn start(form: &mut Form<'_>, current: Option<u64>) -> Option<u64> {
    let req = form.req;
    form.field("when", Control::Minute, |typed| {
        let unchanged = current.filter(|at| time_value(req, *at) == typed);
        unchanged
            .or_else(|| req.words.read_date(typed))
            .ok_or_else(|| req.t("fault-day"))
    })
}

pub(crate) fn venue(form: &mut Form<'_>) -> Venue {
    let place = form.optional(|form| form.line("meeting-place", MAX_TITLE));
    let link = form.optional(|form| form.line("link", MAX_URI));
    Venue { place, link }
}

pub(crate) fn length(form: &mut Form<'_>) -> Length {
    let shortest = MIN_VOTING / 60;
    let minutes =
        form.optional(|form| form.number("meeting-minutes", shortest..=MAX_MINUTES.into()));
    let latest = minutes.unwrap_or(MAX_MINUTES.into()) - shortest;
    let delay = form.optional(|form| form.number("voting-after", 0..=latest));
    Length {
        minutes: minutes.and_then(|minutes| minutes.try_into().ok()),
        voting_after_minutes: delay.and_then(|minutes| minutes.try_into().ok()),
    }
}

/// Like [`length`], with the usual values for a new meeting.
pub(super) fn new_length(form: &mut Form<'_>) -> Length {
    form.preset("meeting-minutes", USUAL_MINUTES);
    form.preset("voting-after", DEBATE_MINUTES);
    length(form)
}

pub(super) fn topics(form: &mut Form<'_>) -> Vec<String> {
    let topics = form.optional(|form| {
        form.rows("agenda-topics", 0..=MAX_AGENDA, |line, _| {
            Ok(line.to_owned())
        })
    });
    topics.unwrap_or_default()
}

/// Asks whether a new meeting votes in the room, if it can. The room is preselected if some voters couldn't vote on its
/// motions on the site, as member groups can't.
pub(super) fn new_in_room(form: &mut Form<'_>, group: &Group) -> bool {
    if !can_vote_in_room(group) {
        return false;
    }
    let counts = members::counts(form.req.services(), group).unwrap_or_default();
    let is_preset = has_partners(group) || counts.signed_in_voters < counts.voters;
    in_room(form, is_preset).unwrap_or_default()
}

pub(super) fn in_room(form: &mut Form<'_>, is_preset: bool) -> Option<bool> {
    form.preset("meeting-votes", if is_preset { "room" } else { "site" });
    let words = &form.req.words;
    let options = [(false, "site"), (true, "room")].map(|(in_room, value)| {
        (
            in_room,
            value.to_owned(),
            words.term("meeting-votes", value),
        )
    });
    form.choice("meeting-votes", options)
}

/// Lets a member of a board call a meeting of that board only.
pub(super) fn office(form: &mut Form<'_>, group: &Group) -> Option<String> {
    let req = form.req;
    let boards = own_boards(req.services(), group);
    if boards.is_empty() {
        return None;
    }
    let mut options = vec![(None, "members".to_owned(), req.t("meeting-of-members"))];
    for role in boards {
        options.push((
            Some(role.to_owned()),
            format!("role:{role}"),
            req.words.preset_label(role),
        ));
    }
    form.preset("meeting-of", "members");
    form.choice("meeting-of", options)?
}
