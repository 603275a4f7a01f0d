//! Finds the members who need a meeting's notice on paper.

use folkmoot_journal::Group;

use super::editing::require_editor;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::posts::post::Author;
use crate::forum::subscriptions::reach::{self, Unreached};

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
    let is_organiser = cx
        .membership_in(group)
        .is_ok_and(|own| meeting.organiser == Author::of(&own));
    let is_responsible = is_organiser || require_editor(cx, group, meeting, record).is_ok();
    reach::for_caller(cx, group, &meeting.notice_key(), meeting.at, is_responsible).await
}
