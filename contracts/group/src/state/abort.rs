//! Ends a call that meets corrupt storage. The chain then undoes the call, as it does after an error.

use std::fmt::Display;

use cosmwasm_std::StdResult;

#[cold]
pub(crate) fn abort(problem: &dyn Display) -> ! {
    let message = format!("the group's storage is corrupt: {problem}");
    // The shipped wasm's panics have no message, which keeps it small.
    #[cfg(all(feature = "bump-allocator", target_arch = "wasm32"))]
    folkmoot_allocator::abort(&message);
    #[cfg(not(all(feature = "bump-allocator", target_arch = "wasm32")))]
    panic!("{message}");
}

/// Unwraps a result of cw-storage-plus, which fails only if a key or a value is corrupt.
pub(crate) trait OrAbort<T> {
    fn or_abort(self) -> T;
}

impl<T> OrAbort<T> for StdResult<T> {
    fn or_abort(self) -> T {
        self.unwrap_or_else(|error| abort(&error))
    }
}
