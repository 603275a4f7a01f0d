//! Atom feeds (RFC 4287). A feed under a member's wallet contains only data that is public on the chain. A feed
//! under a revocable token has their whole inbox.

use askama::Template;
use folkmoot_journal::{Group, News};
use folkmoot_services::subscriptions::links::{self, Owner};

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::rfc3339;
use crate::views::inbox::{self, Item, Kind};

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
        group.recent_news(None, horizon(group, req.now()), req.now()),
        Vec::new(),
    ))
}

pub(crate) async fn of_member(req: &RequestContext) -> Reply {
    let member = req.segment("member").to_lowercase();
    let private = match folkmoot_wallets::wallet_of(&member) {
        Ok(_) => None,
        Err(_) => links::feed_owner(&req.site.db, &member).await?,
    };
    let wallet = private.as_ref().map_or(&member, |owner| &owner.wallet);
    let reader = match private {
        Some(_) => RequestContext::on_behalf_of(&req.site, wallet, &req.words).await?,
        None => RequestContext::about_wallet(&req.site, wallet, &req.words),
    };
    let mut news = super::news_for(&reader.model, wallet, |group| horizon(group, req.now()));
    let mut items = inbox::all(&reader).await?;
    // The news already has the votes.
    items.retain(|item| item.kind != Kind::Vote);
    if let Some(Owner { groups, .. }) = &private {
        news.retain(|entry| groups.covers(&reader.model, entry.group.address()));
        items.retain(|item| super::covers(&reader.model, groups, item));
    }
    Ok(feed(req, "Folkmoot".to_owned(), news, items))
}

/// Returns a time since which the group has opened enough proposals to fill a feed, or else 0.
fn horizon(group: &Group, now: u64) -> u64 {
    let opened = group.proposals().rev().map(|one| one.view.opened_at);
    opened.filter(|at| *at <= now).nth(MAX_ENTRIES).unwrap_or(0)
}

fn feed(req: &RequestContext, title: String, mut news: Vec<News<'_>>, inbox: Vec<Item>) -> Answer {
    news.sort_by_key(|one| one.at);
    let entries = news.iter().rev().take(MAX_ENTRIES).map(|one| {
        let (title, path) = super::headline(req.site.commons(), &req.model, &req.words, one);
        Entry {
            key: one.key(),
            title,
            path,
            at: rfc3339(one.at),
        }
    });
    let times = inbox.iter().map(|item| item.since);
    let updated = times.chain([news.last().map(|one| one.at)]).flatten().max();
    let updated = rfc3339(updated.unwrap_or(0));
    let inbox = inbox.into_iter().map(|item| Entry {
        // An entry's ID is a URI, and an item's key can contain any text.
        key: format!("inbox/{}", crate::token::id_of(&item.key)),
        title: item.headline,
        path: item.card.title.href,
        at: item.since.map_or_else(|| updated.clone(), rfc3339),
    });
    let entries = inbox.chain(entries).collect();
    let feed = Feed {
        req,
        origin: &req.site.settings.origin,
        title,
        updated,
        entries,
    };
    Answer::Document("application/atom+xml; charset=utf-8", feed.to_string())
}
