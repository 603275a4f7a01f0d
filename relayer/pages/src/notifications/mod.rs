//! Notifications: reminders by mail, Atom feeds, calendars and live updates.

mod calendar;
mod edits;
mod feed;
mod icalendar;
mod letters;
mod mail;
mod reminders;
mod stream;
mod stream_limits;
mod subscriptions;
mod up_to_date;

pub(crate) use calendar::{of_group as group_calendar, of_member as member_calendar};
pub(crate) use edits::EditedGroups;
pub(crate) use feed::{of_group as group_feed, of_member as member_feed};
pub(crate) use icalendar::{CalendarEvent, EventStatus, calendar as calendar_of};
pub(crate) use stream::stream;
pub(crate) use stream_limits::StreamLimits;
pub(crate) use subscriptions::{confirm, settings, stop, stop_at_one_click};
pub(crate) use up_to_date::UpToDate;
