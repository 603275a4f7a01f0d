//! Getting back in after losing a passkey. `docs/concepts/recovery.md` has the contract's rules.

pub(crate) mod backup;
pub(crate) mod code;
pub(crate) mod lost;
pub(crate) mod moving;
pub(crate) mod new_address;
pub(crate) mod progress;
pub(crate) mod reminder;
pub(crate) mod restore;
pub(crate) mod settlement;
pub(crate) mod short_code;
pub(crate) mod successor;

pub(crate) use short_code::{has_code_of, short_code};
