//! Atom feeds (RFC 4287). A feed under a member's wallet contains only data that is public on the chain. A feed
//! under a revocable token has their whole inbox.

use std::collections::HashSet;

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_services::notices::{Kind, Notice, news};
use folkmoot_services::secret::id_of;
use folkmoot_services::subscriptions::links::{self, Owner};

use super::inbox;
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

pub(crate) async fn of_group(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let notices = news::of_group(req.reader(), group, None, horizon(group, req.now())).await?;
    Ok(feed(req, req.words.foreign(group.name()), notices))
}

pub(crate) async fn of_member(req: &RequestContext) -> Reply {
    let member = req.segment("member").to_lowercase();
    let private = match folkmoot_wallets::wallet_of(&member) {
        Ok(_) => None,
        Err(_) => links::feed_owner(&req.site.db, &member).await?,
    };
    let wallet = private.as_ref().map_or(&member, |owner| &owner.wallet);
    let reader = match private {
        Some(_) => req.on_behalf_of(wallet).await?,
        None => req.about_wallet(wallet),
    };
    let now = req.now();
    let mut notices = news::of_member(reader.reader(), move |group| horizon(group, now)).await?;
    let news_keys: HashSet<_> = notices.iter().map(|notice| notice.key.clone()).collect();
    let mut others = inbox::all(&reader).await?;
    // The news has the votes and the vetoes.
    others.retain(|notice| {
        !matches!(notice.kind, Kind::Vote | Kind::Cancellation) && !news_keys.contains(&notice.key)
    });
    notices.extend(others);
    if let Some(Owner { groups, .. }) = &private {
        notices.retain(|notice| groups.covers_notice(&reader.model, notice));
    }
    Ok(feed(req, "Folkmoot".to_owned(), notices))
}

/// Returns a time since which the group has opened enough proposals to fill a feed, or else 0.
fn horizon(group: &Group, now: u64) -> u64 {
    let opened = group.proposals().rev().map(|one| one.view.opened_at);
    opened.filter(|at| *at <= now).nth(MAX_ENTRIES).unwrap_or(0)
}

fn feed(req: &RequestContext, title: String, notices: Vec<Notice>) -> Answer {
    let is_news = |notice: &Notice| matches!(notice.kind, Kind::News | Kind::Reminder);
    let updated = notices.iter().filter_map(|notice| notice.since).max();
    let updated = rfc3339(updated.unwrap_or(0));
    let (mut news, mut listed): (Vec<_>, Vec<_>) = notices.into_iter().partition(is_news);
    news.sort_by_key(|notice| notice.since);
    listed.extend(news.into_iter().rev().take(MAX_ENTRIES));
    let entries = listed.into_iter().map(|notice| Entry {
        // An entry's ID is a URI, and other keys can contain any text.
        key: if is_news(&notice) {
            notice.key
        } else {
            format!("inbox/{}", id_of(&notice.key))
        },
        title: notice.headline,
        path: notice.path,
        at: notice.since.map_or_else(|| updated.clone(), rfc3339),
    });
    let entries = entries.collect();
    let feed = Feed {
        req,
        origin: &req.site.settings.origin,
        title,
        updated,
        entries,
    };
    Answer::Document("application/atom+xml; charset=utf-8", feed.to_string())
}
