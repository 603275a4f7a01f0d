//! Groups on other sites, as this site's members see them.
//!
//! Statements carry only hashes and references. Each site therefore also shares a set of items with its
//! partner: summaries of groups and proposals, private texts, and posts. [`Copies`] turns the summaries into read-only
//! groups in the model, so that pages, mail and the inbox treat them like any other group.

mod accounts;
mod answers;
mod authors;
mod bounds;
mod copies;
mod copy;
mod deletion;
mod details;
mod dues;
mod exchange;
mod former;
mod items;
mod marks;
mod outbox;
mod parts;
mod posts;
mod quotas;
mod receive;
mod scope;
mod summary;
mod texts;
mod transfers;
mod turnout;
mod unread;

pub use crate::links::acts::proposal_of_handle;
pub use crate::links::releases::Gap;
pub use crate::links::status::{
    Delivery, LinkNews, Sending, SendingKind, awaits_content, delivery, has_page, held_by,
    is_overseen_copy, is_relayed, is_unreachable, last_heard, news, require_content, sendings,
    site_of, spans_sites,
};
pub use copies::Copies;
pub(crate) use deletion::delete_link_data;
pub use exchange::Exchange;
pub(crate) use unread::retry_over_quota;
