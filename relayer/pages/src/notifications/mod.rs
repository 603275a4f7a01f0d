//! Notifications: reminders by mail, Atom feeds, calendars and live updates.

mod calendar;
mod edits;
mod feed;
pub(crate) mod inbox;
mod letters;
mod mail;
mod reminders;
pub(crate) mod stream;
mod subscriptions;
mod up_to_date;

pub(crate) use calendar::{
    meeting_file, of_group as group_calendar, of_meeting as meeting_calendar,
    of_member as member_calendar,
};
pub(crate) use edits::EditedGroups;
pub(crate) use feed::{of_group as group_feed, of_member as member_feed};
pub(crate) use stream::stream;
pub(crate) use subscriptions::{confirm, settings, stop, stop_at_one_click};
pub(crate) use up_to_date::UpToDate;
