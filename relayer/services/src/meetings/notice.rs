//! Finds the members who need a meeting's notice on paper.

use std::collections::HashSet;

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use super::editing::require_editor;
use super::meeting::Meeting;
use super::record::MeetingRecord;
use crate::context::Context;
use crate::error::Error;
use crate::subscriptions::{mail, mailed};

/// The members whom a meeting's latest notice hasn't reached by mail.
#[derive(Default)]
pub struct Unreached {
    /// They get no mail about the group, or the mail server has rejected their address.
    pub without_mail: Vec<SeatId>,
    /// The mail server hasn't accepted their notice yet. Empty unless the meeting is upcoming.
    pub waiting: Vec<SeatId>,
}

/// Only the members who can edit the meeting may ask.
pub async fn unreached_members(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    record: &MeetingRecord,
) -> Result<Unreached, Error> {
    require_editor(cx, group, meeting, record)?;
    cx.member_of(group)?;
    let key = meeting.notice_key();
    let finished = mailed::finished(cx.db, &key).await?;
    let rejected = mailed::rejected(cx.db, &key).await?;
    let mut subscribed = HashSet::new();
    let mut reached = HashSet::new();
    for subscription in mail::confirmed(cx.db).await? {
        if let Some(seat) = group.state.seats.of(&subscription.wallet)
            && subscription.groups.covers(cx.chain, group.address())
            && !rejected.contains(&subscription.wallet)
        {
            subscribed.insert(seat.seat);
            if finished.contains(&subscription.wallet) {
                reached.insert(seat.seat);
            }
        }
    }
    let mut unreached = Unreached::default();
    let seats = group.state.seats.held();
    for person in seats.filter(|seat| !seat.holder.is_group()) {
        if !subscribed.contains(&person.seat) {
            unreached.without_mail.push(person.seat);
        } else if !reached.contains(&person.seat) && meeting.is_upcoming(cx) {
            unreached.waiting.push(person.seat);
        }
    }
    Ok(unreached)
}
