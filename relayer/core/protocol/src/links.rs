//! Links with groups on other sites: the messages that sites exchange, and the relayer's interface for them.
//!
//! A link is named by the address of its proxy on this site's chain, except on the wire, where it is named by its ID.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod attachments;
mod error;
mod lenient;
mod service;
mod status;
mod wire;

pub use folkmoot_proxy as proxy;
pub use folkmoot_proxy::msg::{Head, Position, Sent, Stage, Subject};
pub use folkmoot_proxy::statement::{Answer, Signature, SignedStatement};
pub use folkmoot_proxy::terms::{LinkKind, Party, Terms, fingerprint};

pub use self::attachments::{Attachment, AttachmentPage, Attachments, MAX_ATTACHMENT_BYTES};
pub use self::error::LinkError;
pub use self::service::{FederationPolicy, Links, Progress};
pub use self::status::{Backlog, LinkFault, LinkStatus, MINIMUM_RELEASE, SKEW_WARNING};
pub use self::wire::{
    Checkpoint, Envelope, MAX_ENVELOPE_BYTES, MAX_STATEMENT_BYTES, MAX_TIME_DIFFERENCE, RELEASE,
    Revocation, SyncMessage, VERSION, sync_path, wallet_signature,
};
