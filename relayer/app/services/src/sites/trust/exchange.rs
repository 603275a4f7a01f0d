//! Sends and receives the attachments that the checks need. They have a cursor of their own.

use folkmoot_api::msg::LinkSide;
use folkmoot_protocol::links::proxy::limits::MAX_PAGE;
use folkmoot_protocol::links::{Attachment, Backlog, LinkStatus, MINIMUM_RELEASE};
use serde::{Deserialize, Serialize};

use super::unread::Unread;
use super::{records_in, records_out};
use crate::base::error::Error;
use crate::links::trust::env::Env;
use crate::links::trust::index;
use crate::links::trust::items::Item;
use crate::links::trust::store::{Changes, Kind, Store, damaged};

/// Starts the kinds of evidence about joint payments that earlier releases send, and that no check uses.
const JOINT_KINDS: &str = "joint_";

#[derive(Default, Serialize, Deserialize)]
struct Cursor {
    /// The sender's epoch. After a restore, it sends everything again.
    epoch: u64,
    records: records_out::Position,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_asked_for_upgrade: bool,
}

fn store<'a>(env: Env<'a>, link: &'a LinkStatus) -> Store<'a> {
    Store {
        db: env.db,
        proxy: &link.own().proxy,
    }
}

/// Whether the partner's votes are counted on this site.
const fn counts_votes(link: &LinkStatus) -> bool {
    matches!(link.side, LinkSide::Above | LinkSide::Reviewed)
}

/// Notes the partner's new votes and vetoes, so that one without a record is noticed too. Returns true if there were votes.
pub async fn note_votes(env: Env<'_>, link: &LinkStatus) -> Result<bool, Error> {
    let proxy = &link.own().proxy;
    let epoch = link.position.sent.epoch;
    if link.side == LinkSide::Reviewed {
        index::search_results(env, proxy, epoch).await?;
    }
    if counts_votes(link) {
        index::refresh(env, proxy, epoch).await
    } else {
        Ok(false)
    }
}

/// Release 0.1.1 announces no release and has no backlog. It does show its host why it can't parse evidence, and that
/// reason quotes the body.
fn request_to_upgrade() -> Attachment {
    let text = format!(
        "Your partner's site needs Folkmoot {MINIMUM_RELEASE} or later here. Votes still cross, but joint payments wait. Upgrade this site."
    );
    Attachment {
        kind: format!("{JOINT_KINDS}roster"),
        body: text.into(),
    }
}

/// Returns the next attachments for the partner and its next cursor, or `None` if it has everything.
pub async fn outgoing(
    env: Env<'_>,
    link: &LinkStatus,
    after: &str,
) -> Result<Option<(Vec<Attachment>, String)>, Error> {
    let epoch = link.position.sent.epoch;
    let cursor = serde_json::from_slice(after.as_bytes()).ok();
    let cursor = cursor.filter(|cursor: &Cursor| cursor.epoch == epoch);
    let mut cursor = cursor.unwrap_or_else(|| Cursor {
        epoch,
        ..Cursor::default()
    });
    let before = cursor.records.statement;
    let mut attachments = Vec::new();
    if !counts_votes(link)
        && let Some(item) = records_out::next(env, link, &mut cursor.records).await?
    {
        attachments.push(item.attachment().map_err(damaged)?);
    }
    // An empty page now and then keeps the next search for votes short.
    let searched = cursor.records.statement - before;
    if attachments.is_empty() && searched < u64::from(MAX_PAGE) {
        let has_no_release = link.has_outdated_partner() && link.partner_release.is_none();
        if !has_no_release || cursor.has_asked_for_upgrade {
            return Ok(None);
        }
        // The partner never stores this page, so it comes after every record.
        attachments.push(request_to_upgrade());
        cursor.has_asked_for_upgrade = true;
    }
    let cursor = serde_json::to_string(&cursor).map_err(damaged)?;
    Ok(Some((attachments, cursor)))
}

/// Returns the cursor of the last attachments that were stored, or an empty text.
pub async fn cursor(env: Env<'_>, link: &LinkStatus) -> Result<String, Error> {
    let stored = store(env, link).last(Kind::Cursor, "").await?;
    Ok(stored.unwrap_or_default())
}

/// Adds the evidence that this release can't read to a link's backlog.
pub async fn add_backlog(
    env: Env<'_>,
    link: &LinkStatus,
    backlog: &mut Backlog,
) -> Result<(), Error> {
    let unread = Unread::load(store(env, link)).await?;
    backlog.unreadable += unread.count;
    backlog.since = backlog.since.into_iter().chain(unread.since).min();
    Ok(())
}

/// After an upgrade, reads the attachments that the earlier release kept.
pub async fn reread(env: Env<'_>, link: &LinkStatus) -> Result<(), Error> {
    let store = store(env, link);
    if !Unread::load(store).await?.is_from_other_release() {
        return Ok(());
    }
    let kept: Vec<Attachment> = store.all(Kind::Unread, "").await?;
    let mut changes = Changes::default();
    changes.clear(Kind::Unread, "");
    changes.clear(Kind::UnreadTotals, "");
    read(env, link, &kept, Unread::default(), changes).await
}

/// Checks and stores the partner's attachments. One that can't be read is kept and reported, and holds up no other.
pub async fn accept(
    env: Env<'_>,
    link: &LinkStatus,
    attachments: &[Attachment],
    cursor: &str,
) -> Result<(), Error> {
    let unread = Unread::load(store(env, link)).await?;
    let mut changes = Changes::default();
    changes.put(Kind::Cursor, "", &cursor)?;
    read(env, link, attachments, unread, changes).await
}

async fn read(
    env: Env<'_>,
    link: &LinkStatus,
    attachments: &[Attachment],
    mut unread: Unread,
    mut changes: Changes,
) -> Result<(), Error> {
    let (store, now) = (store(env, link), env.chain.now.at);
    let unread_before = unread.count;
    let mut items = Vec::new();
    for attachment in attachments {
        match Item::read(attachment) {
            Ok(Some(item)) => items.push(item),
            Ok(None) if attachment.kind.starts_with(JOINT_KINDS) => {}
            Ok(None) | Err(_) => unread.keep(&mut changes, attachment, now)?,
        }
    }
    if unread.count > unread_before {
        changes.put(Kind::UnreadTotals, "", &unread)?;
    }
    if counts_votes(link) {
        note_votes(env, link).await?;
        for Item::VoteRecord(piece) in items {
            records_in::accept(env, store, link, piece).await?;
        }
    }
    store.save(changes, now).await
}
