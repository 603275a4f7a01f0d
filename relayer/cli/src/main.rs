//! The `folkmoot` command: see the library beside it.

use std::process::ExitCode;

/// Requests, writer and database hand their values from thread to thread, which the system's allocator is slow at
/// (docs/performance.md).
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    folkmoot::main()
}
