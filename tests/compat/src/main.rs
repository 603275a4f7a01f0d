//! The current `folkmoot` command. Cargo builds only a package's own binaries for its tests, so the suite has this
//! copy.

fn main() -> std::process::ExitCode {
    folkmoot::main()
}
