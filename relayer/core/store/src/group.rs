//! A cache of each group's state, so that a restart reads only what has changed.

use async_trait::async_trait;

use crate::{Page, PageRequest, StoreError};

/// A group's cached state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    /// The group's contract address.
    pub address: String,
    /// The serialized state. The caller chooses the format.
    pub knowledge: String,
}

/// Stores cached group state. An entry is at least as recent as the cursor that was saved with it.
#[async_trait]
pub trait GroupRepository: Send {
    /// Inserts or replaces a group's entry.
    async fn keep(&mut self, group: &Group) -> Result<(), StoreError>;

    /// Deletes a group's entry, if it has one. Its seats stay, so that the next entry needs only those that changed.
    async fn forget(&mut self, address: &str) -> Result<(), StoreError>;

    /// Deletes every entry, and all seats.
    async fn forget_all(&mut self) -> Result<(), StoreError>;

    /// Returns one page of entries.
    async fn list(&mut self, page: PageRequest) -> Result<Page<Group>, StoreError>;

    /// Inserts or replaces one chunk of a group's serialized seats.
    async fn keep_seats(
        &mut self,
        address: &str,
        chunk: u32,
        seats: &str,
    ) -> Result<(), StoreError>;

    /// Returns the chunks of a group's seats, in order.
    async fn seats(&mut self, address: &str) -> Result<Vec<String>, StoreError>;

    /// Deletes the seats of the groups that have no entry.
    async fn forget_unused_seats(&mut self) -> Result<(), StoreError>;

    /// Deletes a group's seats.
    async fn forget_seats(&mut self, address: &str) -> Result<(), StoreError>;
}
