//! Finds the members who need a meeting's notice on paper.

use folkmoot_journal::Group;

use super::editing::require_editor;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use crate::context::Context;
use crate::discussion::Author;
use crate::error::Error;
use crate::subscriptions::reach::{self, Unreached};

/// Reports on the latest notice, which may be a cancellation. Returns `None` once the meeting has begun, and unless the
/// caller organises it or is an officer.
pub async fn unreached_members(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Option<Unreached>, Error> {
    // Nobody can edit a meeting that is cancelled, or was called on another site.
    let may_ask = cx.member_of(group).is_ok_and(|own| {
        require_editor(cx, group, meeting, record).is_ok()
            || meeting.organiser == Author::direct(own.seat)
            || reach::acts_as_secretary(cx, group, own.seat)
    });
    if !may_ask || meeting.has_begun(cx) {
        return Ok(None);
    }
    let found = reach::unreached(cx, group, &meeting.notice_key(), meeting.at).await?;
    Ok(Some(found))
}
