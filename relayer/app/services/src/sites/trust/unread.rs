//! Keeps the evidence that this release can't parse, for a later release to read.

use folkmoot_protocol::links::{Attachment, RELEASE};
use serde::{Deserialize, Serialize};

use crate::base::error::Error;
use crate::links::trust::store::{Changes, Kind, Store};

/// The most JSON and the most attachments that one link keeps. Further ones are only counted.
const MAX_BYTES: usize = 10_000_000;
const MAX_KEPT: u64 = 5_000;

#[derive(Default, Serialize, Deserialize)]
pub(super) struct Unread {
    pub count: u64,
    /// When the first one was set aside, in Unix seconds.
    pub since: Option<u64>,
    bytes: usize,
    read_by: String,
}

impl Unread {
    pub async fn load(store: Store<'_>) -> Result<Self, Error> {
        let stored: Option<Self> = store.last(Kind::UnreadTotals, "").await?;
        Ok(stored.unwrap_or_default())
    }

    pub(crate) fn is_from_other_release(&self) -> bool {
        self.count > 0 && self.read_by != RELEASE
    }

    pub fn keep(
        &mut self,
        changes: &mut Changes,
        attachment: &Attachment,
        now: u64,
    ) -> Result<(), Error> {
        let size = attachment.kind.len() + attachment.body.to_string().len();
        self.bytes = self.bytes.saturating_add(size);
        self.count += 1;
        self.since.get_or_insert(now);
        RELEASE.clone_into(&mut self.read_by);
        if self.bytes <= MAX_BYTES && self.count <= MAX_KEPT {
            changes.put_at(Kind::Unread, "", self.count, attachment)?;
        }
        Ok(())
    }
}
