//! Deletes a post at its author's request. Authors keep this right after they have left the group.

use super::discussion::{Posts, documents, require_own};
use super::meetings;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::posts::post::{Kind, Post};
use crate::base::register::Withdrawal;

/// Deletes any kind of post. A meeting goes with its agenda and minutes, unless those are final. A draft's
/// payment is hidden again, unless it has been proposed.
pub async fn delete_post(cx: Context<'_>, id: i64) -> Result<(), Error> {
    let post = Posts(cx.db).get(id).await?;
    require_own(cx, &post)?;
    if documents::is_group_record(cx, &post) {
        return Err(Error::conflict("document-adopted"));
    }
    meetings::demands::require_deletable(cx, &post).await?;
    erase_post(cx, &post).await
}

/// Like [`delete_post`], for an operation that has checked the caller's permission.
pub(crate) async fn erase_post(cx: Context<'_>, post: &Post) -> Result<(), Error> {
    if let Some(withdrawal) = Withdrawal::of(cx, post).await? {
        let mut transaction = cx.db.begin_write().await?;
        withdrawal.hide(transaction.connection()).await?;
        transaction.commit().await?;
    }
    match post.kind {
        Kind::Meeting => meetings::erase(cx, post).await,
        _ => Posts(cx.db).erase(post.id).await,
    }
}

/// Like [`delete_post`], but only if the post is of this kind and in this group.
pub async fn delete_post_in(
    cx: Context<'_>,
    group: &str,
    kind: Kind,
    id: i64,
) -> Result<(), Error> {
    let post = Posts(cx.db).get(id).await?;
    if post.group != group || post.kind != kind {
        return Err(Error::missing("no-such-path"));
    }
    delete_post(cx, id).await
}
