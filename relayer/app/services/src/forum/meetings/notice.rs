//! Finds the members who need a meeting's notice or its results on paper.

use folkmoot_journal::Group;

use super::editing::require_editor;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use super::room::results;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::notices::notice::RECENT;
use crate::base::posts::post::Author;
use crate::forum::subscriptions::reach::{self, Audience, Unreached};

/// Reports on the latest notice, which may be a cancellation. Returns `None` once the meeting has begun, and unless the
/// caller organises it or is an officer. A partner's secretary gets that partner's members.
pub async fn unreached_members(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Option<Unreached>, Error> {
    if meeting.has_begun(cx) {
        return Ok(None);
    }
    // Nobody can edit a meeting that is cancelled, or was called on another site.
    let is_responsible =
        is_organiser(cx, group, meeting) || require_editor(cx, group, meeting, record).is_ok();
    let key = meeting.notice_key();
    let mut report = reach::for_caller(
        cx,
        group,
        &key,
        meeting.at,
        is_responsible,
        Audience::WholeList,
    )
    .await?;
    if let Some((report, office)) = report.as_mut().zip(meeting.office()) {
        let holders = group.holders_of(office, cx.now());
        report.without_mail.retain(|seat| holders.contains(seat));
        report.waiting.retain(|seat| holders.contains(seat));
        report.partners.clear();
    }
    Ok(report)
}

/// Like [`unreached_members`], for the results of recently signed minutes.
pub async fn unreached_by_results(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
) -> Result<Option<Unreached>, Error> {
    if !meeting.has_begun(cx) {
        return Ok(None);
    }
    let signed = results(cx, group, meeting).await?;
    let Some(recent) = signed.filter(|signed| cx.now() < RECENT.after(signed.signed_at)) else {
        return Ok(None);
    };
    let is_responsible = is_organiser(cx, group, meeting);
    reach::for_caller(
        cx,
        group,
        &recent.key,
        recent.signed_at,
        is_responsible,
        Audience::WholeList,
    )
    .await
}

fn is_organiser(cx: Context<'_>, group: &Group, meeting: &Meeting) -> bool {
    cx.membership_in(group)
        .is_ok_and(|own| meeting.organiser == Author::of(&own))
}
