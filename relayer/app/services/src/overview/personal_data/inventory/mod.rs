//! Says what export, erasure, the archive and backups do with every table and every kind of stored text.
//!
//! **Add a new table or kind here.** A test compares these lists with the migrated databases, with the tables that a
//! backup copies, and with the tables that an erasure or an import changes. Erasure takes its kinds from here. Whatever
//! an erasure leaves must also be named in `docs/concepts/privacy.md` and on the page "Your data".

mod kinds;
mod tables;
mod treatment;

pub use kinds::{POST_KINDS, TEXT_KINDS, TOKEN_KINDS};
pub use tables::{CHAIN, COMMONS, JOURNAL, RELAYER, WEB_APP};
pub use treatment::{Class, Covered, Treatment};

use crate::base::posts::post::Kind;

/// Returns the kinds of private text that are erased whenever they were stored with the member's seat.
pub(super) fn erased_text_kinds() -> Vec<&'static str> {
    let classes = TEXT_KINDS.iter();
    let erased = classes.filter(|(_, treatment)| treatment.erasure == Covered::Yes);
    let kinds = erased.flat_map(|(kinds, _)| kinds.iter());
    kinds.map(|kind| kind.as_str()).collect()
}

pub(super) fn erases_post(kind: Kind) -> bool {
    let mut classes = POST_KINDS.iter();
    classes.any(|(kinds, treatment)| kinds.contains(&kind) && treatment.erasure.is_touched())
}
