//! Mails each announcement by itself, with its whole text.

use folkmoot_journal::Group;
use folkmoot_services::discussion::threads::{self, Thread};
use folkmoot_services::discussion::{PartnerAuthors, is_own};
use folkmoot_services::subscriptions::mail::Subscription;
use folkmoot_services::subscriptions::mailed::{self, Mailed};
use folkmoot_services::updates::RECENT;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::mail::{Letter, Round};
use crate::paths;
use crate::request::RequestContext;
use crate::token::random_token;

/// Sends the announcements that a subscriber hasn't had. Returns false if one must be retried.
///
/// A subscriber who chose the daily summary finds their titles there instead.
pub(super) async fn send_announcements(
    reader: &RequestContext,
    to: &Subscription,
    round: &mut Round<'_>,
) -> Result<bool, Refusal> {
    if to.is_digest {
        return Ok(true);
    }
    let db = &reader.site.db;
    for (group, thread) in announcements(reader, to).await? {
        let path = paths::thread(group.address(), thread.post.id);
        // The inbox's item has this key, so the next mail of news leaves it out.
        let key = format!("update{path}");
        let earlier = Mailed::load(db, &to.wallet).await?;
        let id = match earlier.pending_id_of(&key) {
            Some(id) => id.to_owned(),
            None if earlier.is_new(&key, 0) => random_token(),
            None => continue,
        };
        if !round.admits(&to.address) {
            return Ok(false);
        }
        let letter = letter(reader, to, group, &thread, path).await?.with_id(&id);
        mailed::mark_pending(db, &to.wallet, &id, &[key], reader.now()).await?;
        if !round.send(&letter).await {
            return Ok(false);
        }
        mailed::mark_sent(db, &to.wallet, &id).await?;
    }
    Ok(true)
}

/// Returns the recent announcements of others in the groups that a subscription covers, and in their joint groups.
async fn announcements<'r>(
    reader: &'r RequestContext,
    to: &Subscription,
) -> Result<Vec<(&'r Group, Thread)>, Refusal> {
    let subscribed_at = to.since.map_or(reader.now(), i64::cast_unsigned);
    let since = subscribed_at.max(reader.clock().saturating_sub(RECENT.0));
    let mut found = Vec::new();
    for membership in reader.memberships() {
        if !to.groups.covers(&reader.model, membership.home.address()) {
            continue;
        }
        let group = membership.group();
        for thread in threads::started_since(reader.services(), group, since).await? {
            if thread.is_announcement() && !is_own(reader.services(), &thread.post) {
                found.push((group, thread));
            }
        }
    }
    Ok(found)
}

async fn letter(
    reader: &RequestContext,
    to: &Subscription,
    group: &Group,
    thread: &Thread,
    path: String,
) -> Result<Letter, Refusal> {
    let words = to.words();
    let authors = PartnerAuthors::of(reader.services(), &[&thread.post]).await?;
    let name = authors.full_name(&words, group, &thread.post.author());
    let group = words.foreign(group.name());
    let subject = format!("{group}: {}", words.foreign(thread.title()));
    let opening = say!(words, "mail-announcement", name = name, group = group);
    let reply = say!(words, "mail-announcement-reply");
    let body = format!("{opening}\n\n{}\n\n{reply}", thread.text());
    Ok(reader.site.letter_to(to, &words, subject, &[(body, path)]))
}
