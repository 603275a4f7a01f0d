//! Compares a register with the chain, to publish the texts that are signed, and to hide or delete the others.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use folkmoot_journal::{Group, Model};
use folkmoot_protocol::reference::Reference;

use super::hidden::{self, Change, Row};
use super::mentions::{self, Mention};
use super::snapshot::Register;
use crate::base::database::Database;

/// Publishes the hidden texts that a group has referred to since it was last searched. Returns whether there were any.
pub(super) async fn publish_mentioned(
    db: &Database,
    register: &Register,
    source: &Arc<Group>,
) -> sqlx::Result<bool> {
    let searched = register.searched(source.address());
    let is_unchanged = (searched.as_ref()).is_some_and(|searched| Arc::ptr_eq(searched, source));
    if is_unchanged || !register.has_hidden() {
        return Ok(false);
    }
    // Somebody else who learns a reference can't reveal its text by signing it.
    let is_authors_own = |mention: &Mention| {
        register
            .author_of_hidden(mention.reference)
            .is_some_and(|author| {
                let is_author = |seat| author.group == source.address() && author.seat == seat;
                !author.is_known() || mention.signer.is_none_or(|signer| is_author(signer.0))
            })
    };
    let mut signed = mentions::added(source, searched.as_deref());
    signed.retain(is_authors_own);
    let references: Vec<_> = signed.iter().map(|mention| mention.reference).collect();
    let rows = with_contents(db, hidden::find(db, &references).await?).await?;
    hidden::change(db, &rows, Change::Publish).await?;
    Ok(!references.is_empty())
}

/// Adds the same authors' hidden texts that records refer to, such as a payment's receipt and the names on a list.
pub(super) async fn with_contents(db: &Database, mut rows: Vec<Row>) -> sqlx::Result<Vec<Row>> {
    let mut contents = Vec::new();
    for row in &rows {
        let references: Vec<_> = mentions::in_text(&row.record).collect();
        let author = row.author();
        let found = hidden::find(db, &references).await?.into_iter();
        contents.extend(found.filter(|inner| inner.author() == author));
    }
    rows.extend(contents);
    Ok(rows)
}

/// Hides the texts of an earlier release that nothing refers to. Returns false if that can't be known yet.
pub(super) async fn review(db: &Database, chain: &Model, group: &str) -> sqlx::Result<bool> {
    let Some(on_chain) = mentions::anywhere(chain, group) else {
        return Ok(false);
    };
    let rows = hidden::unreviewed(db, group).await?;
    let (_, unused) = split_by_use(db, group, on_chain, rows).await?;
    hidden::change(db, &unused, Change::Hide).await?;
    hidden::finish_review(db, group).await?;
    Ok(true)
}

/// Deletes a group's expired texts, unless one could have been signed.
pub(super) async fn delete_expired(db: &Database, chain: &Model, group: &str) -> sqlx::Result<()> {
    let Some(on_chain) = mentions::anywhere(chain, group) else {
        return Ok(());
    };
    let now = chain.now.at;
    let rows = hidden::expired(db, group, now).await?;
    let (mut doubtful, unused) = split_by_use(db, group, on_chain, rows).await?;
    let has_whole_history = |address: &str| {
        chain.group(address).is_some_and(|group| {
            group.history.missing_to.is_none() && group.state.unreadable.is_empty()
        })
    };
    let (unsigned, unknown): (Vec<_>, Vec<_>) = unused
        .into_iter()
        .partition(|row| has_whole_history(group) && has_whole_history(&row.author().group));
    doubtful.extend(unknown);
    hidden::change(db, &doubtful, Change::Keep).await?;
    hidden::change(db, &unsigned, Change::DeleteExpired(now)).await
}

/// Separates the texts that the chain or a post refers to, even through records, from the others.
async fn split_by_use(
    db: &Database,
    group: &str,
    mut used: HashSet<Reference>,
    rows: Vec<Row>,
) -> sqlx::Result<(Vec<Row>, Vec<Row>)> {
    for post in hidden::posts(db, group).await? {
        used.extend(mentions::in_text(&post));
    }
    let records: HashMap<_, _> = (rows.iter())
        .filter_map(|row| Some((Reference::from_hex(&row.hash)?, row.record.as_str())))
        .collect();
    let mut waiting: Vec<_> = used.iter().copied().collect();
    while let Some(reference) = waiting.pop() {
        let inner = mentions::in_text(records.get(&reference).copied().unwrap_or_default());
        waiting.extend(inner.filter(|inner| used.insert(*inner)));
    }
    let is_used =
        |row: &Row| Reference::from_hex(&row.hash).is_none_or(|hash| used.contains(&hash));
    Ok(rows.into_iter().partition(is_used))
}
