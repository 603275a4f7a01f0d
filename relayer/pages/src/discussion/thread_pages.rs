//! Splits a discussion into pages by size, so that neither long comments nor many replies make a page large.

use std::ops::Range;

use folkmoot_services::discussion::Post;
use folkmoot_words::say;

use crate::paths::COMMENT;
use crate::ui::{Page, Pager};

/// The query parameter with the number of a row on the page, from 0.
const ROW: &str = "posts";
/// How much of a page its comments may take, in bytes of HTML.
const PAGE_BYTES: usize = 60_000;
/// An allowance for a comment's heading and forms, in bytes.
const ROW_BYTES: usize = 1_400;
/// An allowance for the escape sequence or the tag that a punctuation mark can become, in bytes.
const MARKUP_BYTES: usize = 8;

/// A comment, with the one that it replies to.
#[derive(Clone, Copy)]
pub(super) struct Row<'p> {
    pub(super) post: &'p Post,
    pub(super) parent: Option<&'p Post>,
}

/// Returns the requested page of a thread's posts, in which each comment is followed by its replies.
pub(super) fn paginate<'p>(page: &Page<'_>, posts: &'p [Post]) -> (Vec<Row<'p>>, Pager) {
    let req = page.req;
    let rows = in_order(posts);
    let pages = split(&rows);
    let comment = req.query_param(COMMENT).parse::<i64>().ok();
    let linked = rows.iter().position(|row| Some(row.post.id) == comment);
    let wanted = req
        .query_param(ROW)
        .parse::<usize>()
        .ok()
        .or(linked)
        .unwrap_or(0);
    let index = pages
        .iter()
        .rposition(|range| range.start <= wanted)
        .unwrap_or(0);
    let Some(shown) = pages.get(index).filter(|_| pages.len() > 1) else {
        return (rows, Pager::default());
    };
    let link = |key, range: &Range<usize>| {
        let url = page.url_with(&[(ROW, &range.start.to_string())]);
        req.link(key, format!("{url}#{ROW}"))
    };
    let count = say!(
        req.words,
        "rows",
        first = shown.start + 1,
        last = shown.end,
        all = rows.len()
    );
    let links = [
        Some(count.into()),
        pages[..index]
            .last()
            .map(|range| link("rows-before", range)),
        pages.get(index + 1).map(|range| link("rows-next", range)),
    ];
    (
        rows[shown.clone()].to_vec(),
        Pager(links.into_iter().flatten().collect()),
    )
}

/// Whether a thread still has a single page after a comment with this text is added.
pub(super) fn has_room(posts: &[Post], text: &str) -> bool {
    posts.iter().map(|post| size(&post.text)).sum::<usize>() + size(text) <= PAGE_BYTES
}

/// `posts` must be sorted by ID. A reply whose parent was lost in a rollback becomes a comment of its own.
fn in_order(posts: &[Post]) -> Vec<Row<'_>> {
    let find = |id: i64| posts.get(posts.binary_search_by_key(&id, |post| post.id).ok()?);
    let mut rows: Vec<_> = posts
        .iter()
        .map(|post| Row {
            post,
            parent: post.reply_to().and_then(find),
        })
        .collect();
    rows.sort_by_key(|row| (row.parent.unwrap_or(row.post).id, row.post.id));
    rows
}

/// A page that starts with a reply repeats its parent, which counts towards its size.
fn split(rows: &[Row<'_>]) -> Vec<Range<usize>> {
    let mut pages: Vec<Range<usize>> = Vec::new();
    let mut used = 0;
    for (index, row) in rows.iter().enumerate() {
        let bytes = size(&row.post.text);
        match pages.last_mut() {
            Some(page) if used + bytes <= PAGE_BYTES => page.end = index + 1,
            _ => {
                pages.push(index..index + 1);
                used = row.parent.map_or(0, |parent| size(&parent.text));
            }
        }
        used += bytes;
    }
    pages
}

/// Estimates the bytes of HTML for a comment.
fn size(text: &str) -> usize {
    let marks = text
        .bytes()
        .filter(|byte| byte.is_ascii_punctuation() || *byte == b'\n');
    ROW_BYTES + text.len() + MARKUP_BYTES * marks.count()
}
