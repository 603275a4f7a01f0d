//! Finds the members who need a meeting's notice on paper.

use std::collections::HashSet;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::editing::require_editor;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use crate::context::Context;
use crate::error::Error;
use crate::subscriptions::mail;

/// Returns the group's members who get no mail about it. Only those who can edit the meeting may ask.
pub async fn members_without_mail(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Vec<SeatId>, Error> {
    require_editor(cx, group, meeting, record)?;
    cx.member_of(group)?;
    let mut mailed = HashSet::new();
    for subscription in mail::confirmed(cx.db).await? {
        if let Some(seat) = group.state.seats.of(&subscription.wallet)
            && subscription.groups.covers(cx.chain, group.address())
        {
            mailed.insert(seat.seat);
        }
    }
    let people = group
        .state
        .seats
        .held()
        .filter(|seat| !seat.holder.is_group());
    Ok(people
        .map(|seat| seat.seat)
        .filter(|seat| !mailed.contains(seat))
        .collect())
}
