//! The scope of a caller's permissions.

use folkmoot_commons::{Caller, Permission, Refusal};
use uuid::Uuid;

/// Returns the cooperative to which a caller's permission is limited, or `None` if it is network-wide.
pub(crate) fn scope(caller: &Caller, permission: Permission) -> Result<Option<Uuid>, Refusal> {
    caller.needs(permission)?;
    if caller.may_everywhere(permission) {
        return Ok(None);
    }
    Ok(Some(caller.acting()?.cooperative))
}
