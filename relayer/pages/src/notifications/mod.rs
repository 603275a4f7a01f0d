//! Notifications: reminders by mail, Atom feeds, calendars and live updates.

mod calendar;
mod feed;
mod icalendar;
mod mail;
mod reminders;
mod retries;
mod smtp;
mod stream;
mod stream_limits;
mod subscriptions;

use folkmoot_api::msg::SeatView;
use folkmoot_hub::Hub;
use folkmoot_journal::{Group, Model, News, NewsKind};
use folkmoot_words::{Words, say};

use crate::commons::title::title_of;
use crate::elections::status;
use crate::paths;
use crate::views::inbox::Item;

pub(crate) use calendar::{of_group as group_calendar, of_member as member_calendar};
pub(crate) use feed::{of_group as group_feed, of_member as member_feed};
pub(crate) use icalendar::{CalendarEvent, EventStatus, calendar as calendar_of};
pub(crate) use retries::Retries;
pub(crate) use smtp::{Failure, public_address};
pub use smtp::{Mail, MailError};
pub(crate) use stream::stream;
pub(crate) use stream_limits::StreamLimits;
pub(crate) use subscriptions::{confirm, settings, stop, stop_at_one_click};

/// Returns the seats that a wallet currently holds.
fn seats<'a>(model: &'a Model, wallet: &str) -> impl Iterator<Item = (&'a Group, &'a SeatView)> {
    model
        .seats_of(wallet)
        .filter(|(_, seat)| seat.left_at.is_none())
}

/// Returns the addresses of a wallet's groups, separated by spaces for storage. Mail and calendars cover only the
/// groups that the member had when subscribing, because a founder can add a stranger to a group.
fn groups_of(model: &Model, wallet: &str) -> String {
    let all: Vec<&str> = seats(model, wallet)
        .map(|(group, _)| group.address())
        .collect();
    all.join(" ")
}

fn is_among(groups: &str, group: &Group) -> bool {
    groups.split(' ').any(|one| one == group.address())
}

/// Whether an inbox item belongs to one of the groups that a member subscribed to, or to none.
fn covers(groups: &str, item: &Item) -> bool {
    (item.group.as_ref()).is_none_or(|group| groups.split(' ').any(|one| one == group))
}

fn news_for<'a>(model: &'a Model, wallet: &str, since: impl Fn(&Group) -> u64) -> Vec<News<'a>> {
    seats(model, wallet)
        .flat_map(|(group, seat)| group.recent_news(Some(seat.seat), since(group), model.now.at))
        .collect()
}

/// Returns a sentence about the news, and the path of its page.
fn headline(hub: Option<&Hub>, model: &Model, words: &Words, news: &News<'_>) -> (String, String) {
    let (group, address) = (words.foreign(news.group.name()), news.group.address());
    let (key, proposal) = match news.what {
        NewsKind::Opened(one) if one.is_in_notice() => ("news-notice", one),
        NewsKind::Opened(one) => ("news-opened", one),
        NewsKind::Closing(one) => ("news-closing", one),
        NewsKind::Decided(one) => ("news-decided", one),
        NewsKind::Vetoed(one) => ("news-vetoed", one),
        NewsKind::OfficeEnding(role, until) => {
            return (
                say!(
                    words,
                    "news-office",
                    group = group,
                    role = words.quoted_name(role),
                    at = words.full_moment(until)
                ),
                paths::below(address, "roles"),
            );
        }
    };
    let (view, outcome) = (
        &proposal.view,
        status::outcome(words, news.group, proposal)
            .unwrap_or_else(|| words.term("status", proposal.view.outcome.as_str())),
    );
    let outcome = status::abstention(words, proposal).unwrap_or(outcome);
    let said = say!(
        words,
        key,
        group = group,
        title = words.quoted(&title_of(hub, model, words, news.group, proposal)),
        from = words.full_moment(status::opens_at(proposal).unwrap_or(view.opened_at)),
        at = words.full_moment(proposal.closes_at()),
        outcome = outcome
    );
    (said, paths::proposal(address, view.proposal))
}
