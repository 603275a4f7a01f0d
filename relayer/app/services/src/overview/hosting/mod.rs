//! The operations of a site's host: suspend groups, manage founders, and hand over or delete a group's data.
//!
//! The host's page and the `folkmoot site` commands both work through an [`Admin`]. Being the host is no role in any
//! group, so it opens no private text.

mod attached_files;
mod groups;
mod host_key;
mod moved_keys;
pub mod offsite;
mod suspension;

pub use crate::base::admin::Admin;
pub use crate::governance::founding::founders::Founder;
pub use attached_files::{ATTACHED_FILES, attached_files};
pub use groups::{GroupState, HostedGroup};
pub use host_key::{
    LINK_PATH, awaits_first_host, check_link, is_host, name_first_host, new_link,
    new_link_for_move, use_link,
};
pub(crate) use moved_keys::move_task;
pub use moved_keys::{NotMoved, has_anybody_moved, has_spare_key, record_visit};
pub use suspension::suspend_subgroups;
