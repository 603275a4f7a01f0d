//! Errors in changes to named rules and bylaws.

use folkmoot_wire::Coded;
use thiserror::Error;

use crate::limits::MAX_CHANGES;

/// The reason that changes can't be applied. `number` is a change's position in its list, counted from 1.
#[expect(missing_docs, reason = "each message explains its variant and fields")]
#[derive(Error, Coded, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ChangeError {
    #[code("change.wrong_count")]
    #[error("a list of changes has 1 to {limit} entries, not {found}")]
    Count { limit: usize, found: usize },
    #[code("change.does_not_fit")]
    #[error(
        "change {number} names a procedure or role that doesn't exist, or a setting that doesn't fit it"
    )]
    Unfit { number: usize },
    #[code("change.conflict")]
    #[error("change {number} is to a rule that another decision has changed: write it again")]
    Conflict { number: usize },
    #[code("change.bylaws_outdated")]
    #[error("the bylaws have changed since this proposal opened: write it again")]
    BylawsOutdated,
    #[code("change.bylaws_twice")]
    #[error("a proposal changes the bylaws in one action")]
    BylawsTwice,
    #[code("change.superseded")]
    #[error("a later proposal has already decided the same matter")]
    Superseded,
}

pub(super) const fn check_count(found: usize) -> Result<(), ChangeError> {
    match found {
        1..=MAX_CHANGES => Ok(()),
        _ => Err(ChangeError::Count {
            limit: MAX_CHANGES,
            found,
        }),
    }
}
