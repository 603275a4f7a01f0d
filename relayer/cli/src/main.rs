//! The `folkmoot` binary. All of its code is in the library, starting at `lib.rs`.

use std::process::ExitCode;

fn main() -> ExitCode {
    folkmoot::main()
}
