//! Data that travels beside the statements, such as texts and records. The transport doesn't read it.

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::status::{Backlog, LinkStatus};

/// The most JSON in one [`AttachmentPage`], in bytes.
pub const MAX_ATTACHMENT_BYTES: usize = 256_000;

#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// A kind that the receiver doesn't know holds up nothing else.
    pub kind: String,
    pub body: Value,
}

/// The attachments between two cursors. Only the sender knows what a cursor means.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq, Eq)]
pub struct AttachmentPage {
    /// The receiver's cursor when the page was made.
    pub after: Option<String>,
    /// The receiver's cursor once it has stored the page, in at most 1,024 bytes.
    pub cursor: String,
    pub items: Vec<Attachment>,
}

/// The web app's end of the attachments. An error is logged and shown to the host, and never holds up statements.
#[async_trait]
pub trait Attachments: Send + Sync {
    /// Returns the next page for the partner, whose cursor is `after`, or `None` if the partner has everything.
    ///
    /// This is called for every message, also before the groups have linked and after the link has ended. After a restore
    /// of this site, `after` can be a cursor from the lost history, and `link.position.sent.epoch` has changed.
    async fn outgoing(
        &self,
        link: &LinkStatus,
        after: Option<&str>,
    ) -> Result<Option<AttachmentPage>, String>;

    /// Returns the cursor of the last page that was stored. Keep it with the data, so that a restore keeps them in step.
    async fn cursor(&self, link: &LinkStatus) -> Result<Option<String>, String>;

    /// Stores a page that the partner signed, and its cursor. Calls for one link never overlap, `page.after` is the stored
    /// cursor, and the statements of the same message have been offered to the proxy.
    async fn accept(&self, link: &LinkStatus, page: AttachmentPage) -> Result<(), String>;

    /// Counts what [`Self::accept`] has had to set aside. This is called for every message.
    async fn backlog(&self, link: &LinkStatus) -> Result<Backlog, String>;
}
