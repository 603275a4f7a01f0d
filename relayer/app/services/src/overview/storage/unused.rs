//! Lists and deletes the files of former members that aren't part of the group's record.

use std::collections::{HashMap, HashSet};

use folkmoot_api::action::Action;
use folkmoot_api::msg::Origin;
use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Status};

use super::routes::UnusedFile;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::with_partners_at;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::paths;
use crate::base::posts::post::Post;
use crate::base::register::{Withdrawal, references_in};
use crate::books::Payment;
use crate::forum::deletion::erase_post;
use crate::forum::discussion::documents::is_group_record;
use crate::forum::discussion::files::FileDetails;
use crate::forum::discussion::{LOGO_THREAD, Posts, is_readable};
use crate::overview::archive::references::failed_requests;
use crate::overview::archive::require_mover;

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

/// The receipt of a request that ended without a payment, or that is only a draft.
struct UnpaidReceipt {
    name: String,
    /// The group in which the proposer had their seat.
    home: String,
    proposer: SeatId,
    drafts: Vec<i64>,
}

struct Deletable {
    file: UnusedFile,
    /// These posts go with the file, so that nobody proposes a payment whose receipt is gone.
    drafts: Vec<i64>,
}

/// Returns former members' attachments, their documents that the group hasn't adopted, and the receipts of their failed
/// requests and their drafts, oldest first.
pub async fn unused(cx: Context<'_>, group: &Group) -> Result<Vec<UnusedFile>, Error> {
    let all = deletable(cx, group).await?;
    Ok(all.into_iter().map(|unused| unused.file).collect())
}

async fn deletable(cx: Context<'_>, group: &Group) -> Result<Vec<Deletable>, Error> {
    require_mover(cx, group)?;
    let address = group.address();
    let mut attachments = unused_attachments(cx, group).await?;
    let mut receipts = unpaid_receipts(cx, group).await?;
    let query = sqlx::query_as("SELECT * FROM file_index WHERE grp = $1 ORDER BY id");
    let rows: Vec<IndexRow> = query.bind(address).fetch_all(cx.db.readers()).await?;
    let describe = |row: IndexRow| {
        let (name, path, drafts) = match row.post {
            Some(post) => (
                attachments.remove(&post)?,
                format!("/files/{post}"),
                Vec::new(),
            ),
            None => {
                let hash = row.receipt?;
                let receipt = receipts.remove(&hash)?;
                let (home, seat) = parse_uploader(&row.uploader)
                    .unwrap_or((receipt.home.as_str(), receipt.proposer));
                if !has_left(cx, group, home, seat) {
                    return None;
                }
                let path = paths::below(address, &format!("payments/receipts/{hash}"));
                let path = paths::with(&path, &[("name", &receipt.name)]);
                (receipt.name, path, receipt.drafts)
            }
        };
        let file = UnusedFile {
            id: row.id,
            name,
            bytes: row.bytes,
            at: row.at,
            path,
        };
        Some(Deletable { file, drafts })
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
    let all = deletable(cx, group).await?;
    let mut chosen = Vec::new();
    for id in ids {
        let found = all.iter().find(|unused| unused.file.id == *id);
        chosen.push(found.ok_or_else(|| Error::conflict("file-in-use").because(id))?);
    }
    for unused in chosen {
        for id in &unused.drafts {
            let draft = Posts(cx.db).get(*id).await?;
            erase_post(cx, &draft).await?;
        }
        for statement in DELETE_OWNER {
            let delete = sqlx::query(statement).bind(unused.file.id);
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
        has_left(cx, group, home_of(post), SeatId(post.seat))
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
async fn unpaid_receipts(
    cx: Context<'_>,
    group: &Group,
) -> sqlx::Result<HashMap<String, UnpaidReceipt>> {
    if group.history.missing_to.is_some() || !group.state.unreadable.is_empty() {
        return Ok(HashMap::new());
    }
    let mut receipts = receipts_of_drafts(cx, group).await?;
    for (record, proposal) in failed_requests(group) {
        let payment = cx.record::<Payment>(group.address(), record);
        if let Some((name, file)) = payment.and_then(|payment| payment.receipt)
            && let Origin::Own { seat: proposer } = proposal.view.origin
        {
            let receipt = UnpaidReceipt {
                name,
                home: group.address().to_owned(),
                proposer,
                drafts: Vec::new(),
            };
            receipts.insert(file.hex(), receipt);
        }
    }
    Ok(receipts)
}

/// Returns the receipts that only former members' drafts refer to, by hash.
async fn receipts_of_drafts(
    cx: Context<'_>,
    group: &Group,
) -> sqlx::Result<HashMap<String, UnpaidReceipt>> {
    let address = group.address();
    let query = sqlx::query_as(
        "SELECT * FROM posts WHERE grp = $1 AND thread = 'topics' AND kind = 'draft' AND text != '' ORDER BY id",
    );
    let drafts: Vec<Post> = query.bind(address).fetch_all(cx.db.readers()).await?;
    let is_abandoned = |draft: &Post| has_left(cx, group, home_of(draft), SeatId(draft.seat));
    let withdrawals = Withdrawal::of_abandoned(cx, address, &drafts, is_abandoned).await?;
    let mut receipts = HashMap::new();
    for withdrawal in withdrawals {
        let draft = withdrawal.draft;
        let payments = references_in(&draft.details)
            .filter_map(|record| cx.record::<Payment>(address, record));
        for (name, file) in payments.filter_map(|payment| payment.receipt) {
            if withdrawal.includes(&file.hex()) {
                let receipt = receipts.entry(file.hex()).or_insert_with(|| UnpaidReceipt {
                    name,
                    home: home_of(draft).to_owned(),
                    proposer: SeatId(draft.seat),
                    drafts: Vec::new(),
                });
                receipt.drafts.push(draft.id);
            }
        }
    }
    Ok(receipts)
}

/// Returns the group in which a post's author had their seat.
fn home_of(post: &Post) -> &str {
    if post.home.is_empty() {
        &post.group
    } else {
        &post.home
    }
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
