//! Notifications: mail settings, Atom feeds, calendars and live updates.

mod calendar;
mod feed;
mod for_mail;
pub(crate) mod inbox;
pub(crate) mod letters;
mod listed;
mod proposal_mail;
pub(crate) mod reply_address;
pub(crate) mod stream;
mod subscriptions;

pub(crate) use calendar::{
    meeting_file, of_group as group_calendar, of_meeting as meeting_calendar,
    of_member as member_calendar,
};
pub(crate) use feed::{of_group as group_feed, of_member as member_feed};
pub use for_mail::mail_view;
pub(crate) use stream::stream;
pub(crate) use subscriptions::{confirm, settings, stop, stop_at_one_click};
