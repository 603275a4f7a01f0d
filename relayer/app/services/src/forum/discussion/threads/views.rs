//! Threads as the REST API returns them.

use folkmoot_journal::Group;

use super::proposing::proposals_from;
use super::routes::{ThreadSummary, ThreadView};
use super::thread::{Thread, by_activity, read};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::paging::{PageQuery, PageRequest, Paged};
use crate::base::posts::post::Kind;
use crate::forum::discussion::authors::PartnerAuthors;
use crate::forum::discussion::comments::{add_to_thread, list_thread, readers_of};
use crate::forum::discussion::routes::{Comments, NewComment, PostedComment};

/// Returns one page of a group's threads, newest first.
pub async fn page(
    cx: Context<'_>,
    group: &Group,
    query: &PageQuery,
) -> Result<Paged<ThreadSummary>, Error> {
    let listed = by_activity(cx, group).await?;
    let request = PageRequest::<i64>::new(query)?;
    let mut threads: Vec<_> = listed.iter().map(|(thread, _)| thread).collect();
    threads.retain(|thread| request.after.is_none_or(|after| thread.post.id < after));
    threads.sort_by_key(|thread| std::cmp::Reverse(thread.post.id));
    let page = request.take(threads, |thread| thread.post.id);
    let posts: Vec<_> = page.items.iter().map(|thread| &thread.post).collect();
    let authors = PartnerAuthors::of(cx, &posts).await?;
    Ok(page.map(|thread| summary(cx, group, &authors, thread)))
}

pub async fn show(cx: Context<'_>, group: &Group, id: i64) -> Result<ThreadView, Error> {
    let thread = read(cx, group, id).await?;
    let authors = PartnerAuthors::of(cx, &[&thread.post]).await?;
    let proposals = proposals_from(cx, group, &thread).await?;
    Ok(ThreadView {
        thread: summary(cx, group, &authors, &thread),
        text: thread.text().to_owned(),
        proposals: proposals
            .iter()
            .map(|proposal| proposal.view.proposal)
            .collect(),
    })
}

/// Returns one page of a thread's comments, oldest first.
pub async fn comments(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    query: &PageQuery,
) -> Result<Comments, Error> {
    read(cx, group, id).await?;
    list_thread(cx, group, &id.to_string(), query).await
}

pub async fn add_comment(
    cx: Context<'_>,
    group: &Group,
    id: i64,
    comment: NewComment,
) -> Result<PostedComment, Error> {
    read(cx, group, id).await?;
    let thread = id.to_string();
    Ok(PostedComment {
        id: add_to_thread(cx, group, &thread, Kind::Comment, comment).await?,
        readers: readers_of(cx, group, &thread),
    })
}

fn summary(
    cx: Context<'_>,
    group: &Group,
    authors: &PartnerAuthors,
    thread: &Thread,
) -> ThreadSummary {
    let (author, author_group) = authors.as_fields(cx.words, group, &thread.post.author());
    ThreadSummary {
        id: thread.post.id,
        title: thread.title().to_owned(),
        is_announcement: thread.is_announcement(),
        author,
        author_group,
        at: thread.post.at,
    }
}
