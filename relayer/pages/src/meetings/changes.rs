//! The forms that move, cancel and adjourn a meeting.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_journal::Group;
use folkmoot_services::Error;
use folkmoot_services::meetings::routes::{Adjournment, MeetingChange};
use folkmoot_services::meetings::{self, MAX_REASON, Meeting, MeetingRecord};
use folkmoot_words::say;

use super::fields;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Form, Page};
use crate::{paths, signing};

pub(super) async fn change<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let mut form = Form::new(req, "change-meeting");
    page.permitted(
        &form,
        meetings::require_editor(req.services(), group, meeting, record),
    )?;
    form.preset("when", fields::time_value(req, meeting.at));
    form.preset("meeting-place", &meeting.place);
    form.preset("link", &meeting.link);
    form.preset("meeting-minutes", meeting.minutes());
    form.preset("voting-after", meeting.voting_after_minutes());
    let at = fields::start(&mut form, Some(meeting.at));
    let has_motions = !meeting.standing_motions(group).is_empty();
    if has_motions {
        form.describe_as("when-with-motions");
    }
    form.name_zone();
    let venue = fields::venue(&mut form);
    let in_room = meetings::require_choice_of_voting(group, meeting, record)
        .ok()
        .and_then(|()| fields::in_room(&mut form, meeting.is_in_room()));
    let length = (!has_motions).then(|| fields::length(&mut form));
    if let Some(at) = form.submitted(at) {
        let change = MeetingChange {
            at: Some(at),
            place: Some(venue.place.unwrap_or_default()),
            link: Some(venue.link.unwrap_or_default()),
            minutes: length.as_ref().and_then(|length| length.minutes),
            voting_after_minutes: length
                .map(|length| length.voting_after_minutes.unwrap_or_default()),
            in_room,
        };
        let changed = meetings::change(req.services(), group, meeting.id, change).await;
        let summary = vec![
            ("title", req.words.foreign(&meeting.title)),
            ("when", req.words.full_moment(at)),
        ];
        let reply = finish(req, group, changed, "act-move-meeting", summary).await;
        page.attempt_form(&mut form, reply);
    }
    page.check(&form);
    let has_votes = has_motions && meeting.spec().opens_at <= req.now();
    (form.is_sent() || !has_votes).then_some(form)
}

pub(super) async fn cancel<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let mut form = Form::new(req, "cancel-meeting");
    page.permitted(
        &form,
        meetings::require_editor(req.services(), group, meeting, record),
    )?;
    let reason = form.optional(|form| form.line("cancellation-reason", MAX_REASON));
    if let Some(reason) = form.submitted(Some(reason)) {
        let cancelled =
            meetings::cancel(req.services(), group, meeting.id, reason.as_deref()).await;
        let summary = vec![("title", req.words.foreign(&meeting.title))];
        page.attempt(finish(req, group, cancelled, "act-cancel-meeting", summary).await);
    }
    page.check(&form);
    let has_votes =
        meeting.spec().opens_at <= req.now() && !meeting.standing_motions(group).is_empty();
    (record.minutes.is_none() && !has_votes && !record.has_results()).then_some(form)
}

pub(super) async fn adjourn<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Option<Form<'a>> {
    let req = page.req;
    let cx = req.services();
    let mut form = Form::new(req, "adjourn");
    page.permitted(
        &form,
        meetings::require_minutes_editor(cx, group, meeting, record),
    )?;
    // A secretary who works from paper may enter a sitting that has already been held.
    let at = fields::start(&mut form, None);
    form.name_zone();
    form.preset("meeting-place", &meeting.place);
    let place = form.optional(|form| form.line("meeting-place", MAX_TITLE));
    if let Some(at) = form.submitted(at) {
        let next = meetings::adjourn(cx, group, meeting.id, Adjournment { at, place }).await;
        page.attempt_form(&mut form, next.map(|_| Answer::redirect(req.uri.path())));
    }
    page.check(&form);
    Some(form)
}

/// Returns a sentence and a button for each motion that missed its quorum before an adjournment.
pub(super) async fn repeat_motions<'a>(
    page: &mut Page<'a>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Vec<(String, Form<'a>)>, Refusal> {
    let req = page.req;
    let mut forms = Vec::new();
    let motions = meetings::motions_to_repeat(req.services(), group, meeting).await?;
    for (place, spec) in motions.into_iter().enumerate() {
        let mut form = Form::about(req, "repeat-motion", place);
        form.hidden_field(paths::MEETING, meeting.id);
        let sentence = say!(
            req.words,
            "meeting-repeat",
            title = req.words.quoted(&spec.title)
        );
        if let Some(spec) = form.submitted(Some(spec)) {
            page.attempt(signing::propose(req, group, spec).await);
        }
        forms.push((sentence, form));
    }
    Ok(forms)
}

/// Returns to the meeting, or first asks for the signature that its motions need.
async fn finish(
    req: &RequestContext,
    group: &Group,
    result: Result<Option<ExecuteMsg>, Error>,
    name: &str,
    summary: Vec<(&'static str, String)>,
) -> Reply {
    let Some(act) = result? else {
        return Ok(Answer::redirect(req.uri.path()));
    };
    let wallet = req.wallet.as_ref().ok_or_else(Refusal::members_only)?;
    Box::pin(signing::order(
        req,
        group,
        wallet,
        act,
        name.to_owned(),
        summary,
    ))
    .await
}
