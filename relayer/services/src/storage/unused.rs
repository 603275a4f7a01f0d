//! Lists and deletes the files of former members that aren't part of the group's record.

use std::collections::{HashMap, HashSet};

use folkmoot_api::action::Action;
use folkmoot_api::msg::Origin;
use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Status};

use super::routes::UnusedFile;
use crate::archive::references::failed_requests;
use crate::archive::require_mover;
use crate::books::Payment;
use crate::context::Context;
use crate::discussion::documents::is_group_record;
use crate::discussion::files::FileDetails;
use crate::discussion::{LOGO_THREAD, Post, is_readable};
use crate::error::Error;
use crate::membership::with_partners_at;
use crate::paging::{PageQuery, PageRequest, Paged};
use crate::paths;

/// Each takes a file's ID. Triggers then delete the file.
const DELETE_OWNER: [&str; 2] = [
    "UPDATE posts SET text = '', details = '' WHERE id = (SELECT post FROM file_index WHERE id = $1)",
    "DELETE FROM private_texts WHERE (grp, hash) = (SELECT grp, receipt FROM file_index WHERE id = $1)",
];

struct IndexRow {
    id: i64,
    post: Option<i64>,
    receipt: Option<String>,
    bytes: u64,
    uploader: String,
    at: u64,
}

from_row!(IndexRow { id, post, receipt, bytes as i64, uploader, at as i64 });

/// The receipt of a request that ended without a payment.
struct UnpaidReceipt {
    name: String,
    proposer: SeatId,
}

/// Returns former members' attachments, their documents that the group hasn't adopted, and the receipts of their failed
/// requests, oldest first.
pub async fn unused(cx: Context<'_>, group: &Group) -> Result<Vec<UnusedFile>, Error> {
    require_mover(cx, group)?;
    let address = group.address();
    let mut attachments = unused_attachments(cx, group).await?;
    let mut receipts = unpaid_receipts(cx, group);
    let query = sqlx::query_as("SELECT * FROM file_index WHERE grp = $1 ORDER BY id");
    let rows: Vec<IndexRow> = query.bind(address).fetch_all(cx.db.readers()).await?;
    let describe = |row: IndexRow| {
        let (name, path) = match row.post {
            Some(post) => (attachments.remove(&post)?, format!("/files/{post}")),
            None => {
                let hash = row.receipt?;
                let receipt = receipts.remove(&hash)?;
                let (home, seat) =
                    parse_uploader(&row.uploader).unwrap_or((address, receipt.proposer));
                if !has_left(cx, group, home, seat) {
                    return None;
                }
                let path = paths::below(address, &format!("payments/receipts/{hash}"));
                let path = paths::with(&path, &[("name", &receipt.name)]);
                (receipt.name, path)
            }
        };
        Some(UnusedFile {
            id: row.id,
            name,
            bytes: row.bytes,
            at: row.at,
            path,
        })
    };
    Ok(rows.into_iter().filter_map(describe).collect())
}

pub async fn unused_page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<UnusedFile>, Error> {
    let all = unused(cx, group).await?;
    let request = PageRequest::<i64>::new(query)?;
    let rest = all
        .into_iter()
        .filter(|file| request.after.is_none_or(|after| file.id > after));
    Ok(request.take(rest, |file| file.id))
}

/// Deletes nothing unless all the files are among the [`unused`] ones.
pub async fn delete_unused(cx: Context<'_>, group: &Group, ids: &[i64]) -> Result<(), Error> {
    let unused = unused(cx, group).await?;
    if let Some(id) = ids
        .iter()
        .find(|id| unused.iter().all(|file| file.id != **id))
    {
        return Err(Error::conflict("file-in-use").because(id));
    }
    for id in ids {
        for statement in DELETE_OWNER {
            let delete = sqlx::query(statement).bind(*id);
            delete.execute(cx.db.writer()).await?;
        }
    }
    Ok(())
}

/// Returns the files' names, by post.
async fn unused_attachments(cx: Context<'_>, group: &Group) -> sqlx::Result<HashMap<i64, String>> {
    let query = sqlx::query_as(
        "SELECT * FROM posts WHERE grp = $1 AND kind = 'file' AND text != '' AND thread != $2",
    );
    let query = query.bind(group.address()).bind(LOGO_THREAD);
    let mut posts: Vec<Post> = query.fetch_all(cx.db.readers()).await?;
    let adopted = ever_adopted(group);
    posts.retain(|post| {
        let home = match post.home.is_empty() {
            true => &post.group,
            false => &post.home,
        };
        has_left(cx, group, home, SeatId(post.seat))
            && is_readable(cx, group, post)
            && !is_group_record(cx, post)
            && FileDetails::of(post).is_none_or(|file| !adopted.contains(&file.sha256))
    });
    Ok(posts.into_iter().map(|post| (post.id, post.text)).collect())
}

/// Returns the hashes of adopted documents, including the versions that later ones have replaced.
fn ever_adopted(group: &Group) -> HashSet<String> {
    let executed = group
        .proposals()
        .filter(|proposal| proposal.view.status == Status::Executed);
    let actions = executed.flat_map(|proposal| &proposal.content.actions);
    let hashes = actions.filter_map(|action| match action {
        Action::AdoptDocument(document) => Some(document.sha256.to_hex()),
        _ => None,
    });
    hashes.collect()
}

/// Returns the receipts by hash. While the journal lacks part of the group's history, any receipt may have been paid.
fn unpaid_receipts(cx: Context<'_>, group: &Group) -> HashMap<String, UnpaidReceipt> {
    let mut receipts = HashMap::new();
    if group.history.missing_to.is_some() || !group.state.unreadable.is_empty() {
        return receipts;
    }
    for (record, proposal) in failed_requests(group) {
        let payment = cx.record::<Payment>(group.address(), record);
        if let Some((name, file)) = payment.and_then(|payment| payment.receipt)
            && let Origin::Own { seat: proposer } = proposal.view.origin
        {
            receipts.insert(file.hex(), UnpaidReceipt { name, proposer });
        }
    }
    receipts
}

fn parse_uploader(uploader: &str) -> Option<(&str, SeatId)> {
    let (home, seat) = uploader.split_once('/')?;
    Some((home, SeatId(seat.parse().ok()?)))
}

/// Whether a person has left their own group `home`, or that group is a former partner of `group`.
fn has_left(cx: Context<'_>, group: &Group, home: &str, seat: SeatId) -> bool {
    let own_group = cx.chain.group(home).filter(|own| own.remote().is_none());
    let seat = own_group.and_then(|own| own.state.seats.get(seat));
    if seat.is_some_and(|seat| seat.left_at.is_some()) {
        return true;
    }
    let was_partner = !group.state.seats.with_key(home).is_empty();
    was_partner
        && with_partners_at(cx.chain, group, cx.now())
            .iter()
            .all(|partner| partner.address() != home)
}
