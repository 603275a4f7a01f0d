//! Keyset pagination, so that no response grows with the database.

use serde::{Deserialize, Serialize};

/// The largest page size. It bounds memory use and the size of a response.
pub const MAX_PAGE: u32 = 500;

/// The sort order of a list.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// In the order of arrival.
    #[default]
    OldestFirst,
    /// In reverse order of arrival.
    NewestFirst,
}

/// Selects one page of a list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PageRequest {
    /// The previous page's [`Page::next`], or `None` for the first page.
    pub after: Option<i64>,
    /// The page size, which is clamped to between 1 and [`MAX_PAGE`].
    pub limit: u32,
    /// The sort order, which must be the same for every page.
    pub order: Order,
}

impl PageRequest {
    /// Requests the first page, oldest first.
    pub fn first(limit: u32) -> Self {
        Self {
            after: None,
            limit,
            order: Order::OldestFirst,
        }
    }

    /// Requests the first page, newest first.
    pub fn latest(limit: u32) -> Self {
        Self {
            after: None,
            limit,
            order: Order::NewestFirst,
        }
    }

    /// Requests the page after the one whose [`Page::next`] is `mark`.
    #[must_use]
    pub fn after(self, mark: i64) -> Self {
        Self {
            after: Some(mark),
            ..self
        }
    }

    pub(crate) fn take(self) -> u32 {
        self.limit.clamp(1, MAX_PAGE)
    }
}

/// One page of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Page<T> {
    /// The entries, in the requested order.
    pub items: Vec<T>,
    /// The cursor for the next page, or `None` if this is the last.
    pub next: Option<i64>,
}

impl<T> Page<T> {
    /// Builds a page from up to `take + 1` rows with their ids. The extra row shows that another page follows.
    pub(crate) fn of(mut rows: Vec<(i64, T)>, take: u32) -> Self {
        let take = usize::try_from(take).unwrap_or(usize::MAX);
        let more = rows.len() > take;
        rows.truncate(take);
        let next = if more {
            rows.last().map(|(mark, _)| *mark)
        } else {
            None
        };
        Self {
            items: rows.into_iter().map(|(_, item)| item).collect(),
            next,
        }
    }
}
