//! Atom feeds (RFC 4287). A member's feed contains only data that is public on the chain.

use askama::Template;
use folkmoot_journal::News;

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::rfc3339;

/// The most entries in a feed.
const MAX_ENTRIES: usize = 50;

#[derive(Template)]
#[template(path = "feed.xml")]
struct Feed<'a> {
    req: &'a RequestContext,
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

pub(crate) fn of_group(req: &RequestContext) -> Reply {
    let group = req.group()?;
    Ok(feed(
        req,
        req.words.foreign(group.name()),
        group.news(None, req.now()),
    ))
}

pub(crate) fn of_member(req: &RequestContext) -> Reply {
    Ok(feed(
        req,
        "Folkmoot".to_owned(),
        super::news_for(&req.model, &req.segment("member").to_lowercase()),
    ))
}

fn feed(req: &RequestContext, title: String, mut news: Vec<News<'_>>) -> Answer {
    news.sort_by_key(|one| one.at);
    let entries = news.iter().rev().take(MAX_ENTRIES).map(|one| {
        let (title, path) = super::headline(&req.words, one);
        Entry {
            key: one.key(),
            title,
            path,
            at: rfc3339(one.at),
        }
    });
    let updated = rfc3339(news.last().map_or(0, |one| one.at));
    let feed = Feed {
        req,
        origin: &req.site.settings.origin,
        title,
        updated,
        entries: entries.collect(),
    };
    Answer::Document("application/atom+xml; charset=utf-8", feed.to_string())
}
