//! Cuts one page out of a list.
//!
//! A cursor is the key of the previous page's last item, so a page neither skips nor repeats an item when the list grows.

use std::str::FromStr;

use folkmoot_protocol::site_api::paging::{DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE};
pub use folkmoot_protocol::site_api::paging::{PageQuery, Paged};

use super::error::Error;

/// A checked request for one page.
#[derive(Debug, Clone, Copy)]
pub struct PageRequest<Key> {
    /// The page starts after the item with this key.
    pub after: Option<Key>,
    pub limit: usize,
}

impl<Key: FromStr + ToString> PageRequest<Key> {
    pub fn new(query: &PageQuery) -> Result<Self, Error> {
        let limit = query.limit.unwrap_or(DEFAULT_PAGE_SIZE);
        if !(1..=MAX_PAGE_SIZE).contains(&limit) {
            let detail = format!("limit must be from 1 to {MAX_PAGE_SIZE}, but is {limit}");
            return Err(Error::invalid("malformed").because(detail));
        }
        Ok(Self {
            after: query.cursor.as_deref().map(parse_cursor).transpose()?,
            limit: limit as usize,
        })
    }

    /// Takes a page from the items that follow [`Self::after`]. It reads one item more than the limit, and no others.
    pub fn take<T>(&self, rest: impl IntoIterator<Item = T>, key: impl Fn(&T) -> Key) -> Paged<T> {
        let mut rest = rest.into_iter();
        let items: Vec<T> = rest.by_ref().take(self.limit).collect();
        let last = items.last().filter(|_| rest.next().is_some());
        let next = last.map(|item| key(item).to_string());
        Paged { items, next }
    }
}

fn parse_cursor<Key: FromStr>(cursor: &str) -> Result<Key, Error> {
    cursor.parse().map_err(|_| {
        let detail = format!("cursor must be the `next` of an earlier page, but is {cursor:?}");
        Error::invalid("malformed").because(detail)
    })
}
