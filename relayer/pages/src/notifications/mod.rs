//! Notifications: reminders by mail, Atom feeds, calendars and live updates.

mod announcements;
mod calendar;
mod feed;
mod icalendar;
mod mail;
mod meetings;
mod reminders;
mod stream;
mod stream_limits;
mod subscriptions;

use folkmoot_hub::Hub;
use folkmoot_journal::{Group, Model, News, NewsKind};
use folkmoot_services::subscriptions::{Coverage, held_seats};
use folkmoot_words::{Words, say};

use crate::commons::title::title_of;
use crate::elections::status;
use crate::paths;
use crate::views::inbox::Item;

pub(crate) use calendar::{of_group as group_calendar, of_member as member_calendar};
pub(crate) use feed::{of_group as group_feed, of_member as member_feed};
pub(crate) use icalendar::{CalendarEvent, EventStatus, calendar as calendar_of};
pub(crate) use stream::stream;
pub(crate) use stream_limits::StreamLimits;
pub(crate) use subscriptions::{confirm, settings, stop, stop_at_one_click};

/// Whether an inbox item belongs to one of the groups that a member subscribed to, or to none.
fn covers(model: &Model, groups: &Coverage, item: &Item) -> bool {
    item.group
        .as_ref()
        .is_none_or(|group| groups.covers(model, group))
}

fn news_for<'a>(model: &'a Model, wallet: &str, since: impl Fn(&Group) -> u64) -> Vec<News<'a>> {
    held_seats(model, wallet)
        .flat_map(|(group, seat)| group.recent_news(Some(seat.seat), since(group), model.now.at))
        .collect()
}

/// Returns a sentence about the news, and the path of its page.
fn headline(hub: Option<&Hub>, model: &Model, words: &Words, news: &News<'_>) -> (String, String) {
    let group = words.foreign(news.group.name());
    let address = news.group.address();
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
    let view = &proposal.view;
    let outcome = status::outcome(words, news.group, proposal)
        .unwrap_or_else(|| words.term("status", view.outcome.as_str()));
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
