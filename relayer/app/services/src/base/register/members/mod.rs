//! The one list of a group's members, whether or not they have signed in. An entry alone gives no vote on the site.
//!
//! The list isn't stored as a whole. `admitted` derives it from the lists that the group has approved and from the log of
//! changes, and `index` adds the seats. It therefore can't disagree with the chain, and older data needs no conversion.
//!
//! Nothing here checks a permission.

mod admitted;
pub(super) mod cache;
mod change;
mod counts;
mod endings;
mod entry;
mod index;
mod list;
mod record;
pub(super) mod stored;
mod trigrams;
mod wishes;

pub(crate) use admitted::listed_name;
pub(crate) use change::ChangeRow;
pub use change::{EntryChange, ListChange};
pub use counts::Counts;
pub(crate) use counts::Day;
pub(crate) use endings::first_vote_after;
pub(crate) use entry::Place;
pub use entry::{Entry, Status};
pub(crate) use index::ListIndex;
pub use list::{MemberList, has_ended};
pub(crate) use list::{account, name, serving};
pub(crate) use record::ListRecord;
pub use record::{ListKind, ListedFigures};
pub(crate) use stored::FOUNDER_LIST;
pub(crate) use stored::note_change;
pub(crate) use wishes::WishRow;
pub use wishes::{ask_to_sign_in, set_mail_stopped};
pub(crate) use wishes::{forget_sign_in_requests, replace_mail_wish, set_switched_to_letters};
