//! Files that members share with their group, and that the group can adopt by their hash.

pub mod routes;

use folkmoot_api::action::Action;
use folkmoot_journal::{Group, Model};

use super::access::{read_post, read_thread};
use super::authors::PartnerAuthors;
use super::files::{self, DOCUMENTS, FileDetails, NewFile};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::photos::without_location;
use crate::base::posts::post::Post;
use routes::{DocumentContent, SharedDocument};

/// Returns a group's documents, newest first.
pub async fn list(cx: Context<'_>, group: &Group) -> Result<Vec<Post>, Error> {
    let mut posts = read_thread(cx, group, DOCUMENTS).await?;
    posts.retain(|post| !post.text.is_empty());
    posts.reverse();
    Ok(posts)
}

/// Returns the document with a SHA-256 hash, in lower-case hexadecimal.
pub async fn find(cx: Context<'_>, group: &Group, sha256: &str) -> Result<Post, Error> {
    let has_hash = |post: &Post| FileDetails::of(post).is_some_and(|file| file.sha256 == sha256);
    let found = list(cx, group).await?.into_iter().find(has_hash);
    found.ok_or_else(|| Error::missing("no-such-path"))
}

/// Returns a file as [`share`] stores it: a photo loses its location. A proposal adopts the hash of this content.
pub fn as_stored(content: &[u8]) -> Result<Vec<u8>, Error> {
    without_location(content)
}

/// Stores a document, unless the group has one with the same content. Returns the one that it has afterwards.
pub async fn share(cx: Context<'_>, group: &Group, file: NewFile<'_>) -> Result<Post, Error> {
    let content = as_stored(file.content)?;
    let file = NewFile {
        name: file.name,
        content: &content,
    };
    let sha256 = file.sha256();
    match find(cx, group, &sha256).await {
        Err(error) if error.status == 404 => {
            files::store(cx, group, DOCUMENTS, file).await?;
            find(cx, group, &sha256).await
        }
        found => found,
    }
}

/// Whether a post is a document that its group has adopted, or is deciding on. Its author can't delete or erase that.
pub fn is_group_record(cx: Context<'_>, post: &Post) -> bool {
    is_record_in(cx.chain, post)
}

/// Like [`is_group_record`], without a caller.
pub(crate) fn is_record_in(chain: &Model, post: &Post) -> bool {
    let file = FileDetails::of(post).filter(|_| post.thread == DOCUMENTS);
    let Some((file, group)) = file.zip(chain.group(&post.group)) else {
        return false;
    };
    let is_adopting = |action: &Action| match action {
        Action::AdoptDocument(document) => document.sha256.to_hex() == file.sha256,
        _ => false,
    };
    let mut adopted = group.state.about.documents.iter();
    let mut undecided = group.unfinished();
    adopted.any(|document| document.sha256.to_hex() == file.sha256)
        || undecided.any(|proposal| proposal.content.actions.iter().any(is_adopting))
}

/// Returns one page of a group's documents, newest first.
pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<SharedDocument>, Error> {
    let all = list(cx, group).await?;
    let request = PageRequest::<i64>::new(query)?;
    let rest = all
        .iter()
        .filter(|post| request.after.is_none_or(|after| post.id < after));
    let page = request.take(rest, |post| post.id);
    let authors = PartnerAuthors::of(cx, &page.items).await?;
    Ok(page.map(|post| view(cx, group, &authors, post)))
}

/// Returns a document as the REST API lists it.
pub async fn describe(
    cx: Context<'_>,
    group: &Group,
    post: &Post,
) -> Result<SharedDocument, Error> {
    let authors = PartnerAuthors::of(cx, &[post]).await?;
    Ok(view(cx, group, &authors, post))
}

pub async fn content(cx: Context<'_>, group: &Group, id: i64) -> Result<DocumentContent, Error> {
    let post = read_post(cx, group, id).await?;
    if post.thread != DOCUMENTS {
        return Err(Error::missing("no-such-path"));
    }
    Ok(DocumentContent {
        content: files::content_of(cx, &post).await?.into(),
        name: post.text,
    })
}

fn view(cx: Context<'_>, group: &Group, authors: &PartnerAuthors, post: &Post) -> SharedDocument {
    let (author, author_group) = authors.as_fields(cx.words, group, &post.author());
    let file = FileDetails::of(post);
    SharedDocument {
        id: post.id,
        name: post.text.clone(),
        bytes: file.as_ref().map_or(0, |file| file.bytes),
        sha256: file.map(|file| file.sha256).unwrap_or_default(),
        author,
        author_group,
        at: post.at,
    }
}
