//! Sets `FOLKMOOT_VERSION` to the crate's version and the commit that it is built from.

use std::env;
use std::fs;
use std::path::Path;
use std::process::Command;

// Needed only for its features, as Cargo.toml explains.
use syn as _;

const SHORT_HASH: usize = 7;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let build = packaged_commit()
        .or_else(installed_commit)
        .or_else(release_commit);
    let build = build.as_deref().and_then(|hash| hash.get(..SHORT_HASH));
    println!(
        "cargo::rustc-env=FOLKMOOT_VERSION={} ({})",
        env!("CARGO_PKG_VERSION"),
        build.unwrap_or("development build")
    );
}

/// Reads the commit that `cargo package` recorded.
fn packaged_commit() -> Option<String> {
    let info = fs::read_to_string(".cargo_vcs_info.json").ok()?;
    let (_, rest) = info.split_once("\"sha1\"")?;
    rest.split('"').nth(1).map(str::to_owned)
}

/// `cargo install --git` checks each commit out into a directory named after it, and doesn't need git to be installed.
fn installed_commit() -> Option<String> {
    let checkout = Path::new("../..").canonicalize().ok()?;
    let name = checkout.file_name()?.to_str()?;
    let is_hash = name.chars().all(|digit| digit.is_ascii_hexdigit());
    (is_hash && checkout.join(".cargo-ok").exists()).then(|| name.to_owned())
}

/// Asks git, but only for a release build. Otherwise every commit would recompile this crate and its tests.
fn release_commit() -> Option<String> {
    if env::var("PROFILE").ok()? != "release" || !Path::new("../../.git").exists() {
        return None;
    }
    let log = git(&["rev-parse", "--git-path", "logs/HEAD"])?;
    println!("cargo::rerun-if-changed={log}");
    git(&["rev-parse", "HEAD"])
}

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
