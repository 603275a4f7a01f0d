//! Atom feeds (RFC 4287). A member's feed contains only data that is public on the chain.

use askama::Template;
use folkmoot_journal::News;

use crate::respond::{Answer, Reply};
use crate::ui::rfc3339;
use crate::visit::Visit;

/// The most entries in a feed.
const LATEST: usize = 50;

#[derive(Template)]
#[template(path = "feed.xml")]
struct Feed<'a> {
    visit: &'a Visit,
    origin: &'a str,
    title: String,
    updated: String,
    entries: Vec<Entry>,
}

struct Entry {
    key: String,
    title: String,
    path: String,
    at: String,
}

pub(crate) fn of_group(visit: &Visit) -> Reply {
    let group = visit.group()?;
    Ok(feed(
        visit,
        visit.words.foreign(group.name()),
        group.news(None, visit.now()),
    ))
}

pub(crate) fn of_member(visit: &Visit) -> Reply {
    Ok(feed(
        visit,
        "Folkmoot".to_owned(),
        super::news_for(&visit.model, &visit.segment("member").to_lowercase()),
    ))
}

fn feed(visit: &Visit, title: String, mut news: Vec<News<'_>>) -> Answer {
    news.sort_by_key(|one| one.at);
    let entries = news.iter().rev().take(LATEST).map(|one| {
        let (title, path) = super::headline(&visit.words, one);
        Entry {
            key: one.key(),
            title,
            path,
            at: rfc3339(one.at),
        }
    });
    let updated = rfc3339(news.last().map_or(0, |one| one.at));
    let feed = Feed {
        visit,
        origin: &visit.site.settings.origin,
        title,
        updated,
        entries: entries.collect(),
    };
    Answer::Document("application/atom+xml; charset=utf-8", feed.to_string())
}
