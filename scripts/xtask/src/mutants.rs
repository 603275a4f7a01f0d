//! Mutation testing of the rules and serialization crates: each mutant changes one place, and a test must catch it.
//!
//! `.cargo/mutants.toml` lists the exclusions and their reasons.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use clap::Args;

use crate::workspace::target;

/// The percentage of mutants that must be caught.
const MIN_CAUGHT_PERCENT: usize = 95;
/// cargo-mutants' exit codes for a complete run: all caught, some missed, and some timed out.
const COMPLETED: [i32; 3] = [0, 2, 3];

/// Keeps runs repeatable: few cases from the tests' own seeds, and no failures saved from an earlier mutant.
const REPEATABLE: [(&str, &str); 4] = [
    ("FOLKMOOT_THOROUGH", "1"),
    ("PROPTEST_CASES", "64"),
    ("PROPTEST_DISABLE_FAILURE_PERSISTENCE", "1"),
    ("PROPTEST_MAX_SHRINK_ITERS", "0"),
];

/// The arguments of `cargo xtask mutants`.
#[derive(Args, Debug)]
pub struct Options {
    /// Test only this shard of the mutants, such as 0/40
    #[arg(long, value_name = "K/N")]
    shard: Option<String>,
    /// Mutate only files that match this pattern
    #[arg(long, value_name = "GLOB")]
    file: Vec<String>,
    /// Test only mutants whose description matches this regular expression
    #[arg(long, value_name = "REGEX")]
    re: Vec<String>,
    /// Test only mutants that the previous run did not catch
    #[arg(long)]
    again: bool,
}

/// Tests the mutants in a copy of the tree, prints the missed ones, and fails if there are too many.
pub fn run(root: &Path, options: &Options) -> Result<()> {
    let tool = tool(root)?;
    let folder = target(root).join("mutants");
    let tree = folder.join("tree");
    copy(root, &tree)?;
    let status = Command::new(tool)
        .current_dir(&tree)
        .args([
            "mutants",
            "--package",
            "folkmoot-rules",
            "--package",
            "folkmoot-wire",
            "--in-place",
            "--no-shuffle",
        ])
        .args(options.arguments())
        .arg("--output")
        .arg(&folder)
        .env("CARGO_TARGET_DIR", folder.join("target"))
        .envs(REPEATABLE)
        .status()
        .context("cargo-mutants can't be run")?;
    let code = status.code().unwrap_or(1);
    ensure!(
        COMPLETED.contains(&code),
        "cargo-mutants stopped with {status}: do the tests pass on the unchanged code?"
    );
    report(&Outcomes::read(&folder.join("mutants.out"))?)
}

/// Copies every file that Git does not ignore. Unchanged files are left alone, so that they are not rebuilt.
fn copy(root: &Path, tree: &Path) -> Result<()> {
    let listed = Command::new("git")
        .current_dir(root)
        .args([
            "ls-files",
            "-z",
            "--cached",
            "--others",
            "--exclude-standard",
        ])
        .output()
        .context("git can't be run")?;
    ensure!(listed.status.success(), "git ls-files: {}", listed.status);
    let names = String::from_utf8(listed.stdout).context("a file name is not valid UTF-8")?;
    for name in names.split_terminator('\0') {
        let (from, to) = (root.join(name), tree.join(name));
        if !from.is_file() {
            continue;
        }
        let content = fs::read(&from).with_context(|| from.display().to_string())?;
        if fs::read(&to).is_ok_and(|there| there == content) {
            continue;
        }
        fs::create_dir_all(to.parent().unwrap_or(tree))
            .with_context(|| to.display().to_string())?;
        fs::write(&to, content).with_context(|| to.display().to_string())?;
    }
    Ok(())
}

/// Returns the path of cargo-mutants, installing it if needed.
fn tool(root: &Path) -> Result<PathBuf> {
    let status = Command::new(root.join("scripts/tools"))
        .arg("cargo-mutants")
        .status()
        .context("scripts/tools can't be run")?;
    ensure!(status.success(), "scripts/tools: {status}");
    let cache = env::var_os("XDG_CACHE_HOME").map(PathBuf::from);
    let home = || env::var_os("HOME").map(|home| PathBuf::from(home).join(".cache"));
    let cache = cache.or_else(home).context("HOME is not set")?;
    Ok(cache.join("folkmoot/tools/bin/cargo-mutants"))
}

impl Options {
    fn arguments(&self) -> Vec<&str> {
        let mut arguments = Vec::new();
        let shard = self.shard.iter().map(|value| ("--shard", value));
        let file = self.file.iter().map(|value| ("--file", value));
        let re = self.re.iter().map(|value| ("--re", value));
        for (name, value) in shard.chain(file).chain(re) {
            arguments.extend([name, value.as_str()]);
        }
        if self.again {
            arguments.push("--iterate");
        }
        arguments
    }
}

/// The outcomes of the mutants that compile.
#[derive(Debug, Default, PartialEq, Eq)]
struct Outcomes {
    caught: usize,
    missed: Vec<String>,
}

impl Outcomes {
    /// Reads cargo-mutants' output. A timeout counts as caught.
    fn read(folder: &Path) -> Result<Self> {
        let list = |name: &str| -> Result<Vec<String>> {
            let file = folder.join(name);
            if name.starts_with("previously") && !file.exists() {
                return Ok(Vec::new());
            }
            let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
            Ok(text.lines().map(str::to_owned).collect())
        };
        let caught = ["caught.txt", "timeout.txt", "previously_caught.txt"];
        let counts: Result<Vec<usize>> = caught.into_iter().map(|it| Ok(list(it)?.len())).collect();
        Ok(Self {
            caught: counts?.into_iter().sum(),
            missed: list("missed.txt")?,
        })
    }

    fn all(&self) -> usize {
        self.caught.saturating_add(self.missed.len())
    }

    fn is_enough(&self) -> bool {
        self.caught.saturating_mul(100) >= self.all().saturating_mul(MIN_CAUGHT_PERCENT)
    }
}

#[expect(clippy::print_stdout, reason = "a command's output")]
fn report(found: &Outcomes) -> Result<()> {
    for missed in &found.missed {
        println!("missed: {missed}");
    }
    let (caught, all) = (found.caught, found.all());
    println!("{caught} of {all} mutants were caught");
    ensure!(
        found.is_enough(),
        "fewer than {MIN_CAUGHT_PERCENT}% of the mutants were caught"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn left(lists: &[(&str, usize)]) -> Outcomes {
        let folder = tempfile::tempdir().unwrap();
        for (name, count) in lists {
            let lines: Vec<String> = (0..*count).map(|line| format!("{name} {line}")).collect();
            fs::write(folder.path().join(name), lines.join("\n")).unwrap();
        }
        Outcomes::read(folder.path()).unwrap()
    }

    #[test]
    fn what_never_ends_and_what_was_noticed_before_counts_as_noticed() {
        let lists = [("caught.txt", 90), ("timeout.txt", 3), ("missed.txt", 5)];
        let first = left(&lists);
        assert_eq!((first.caught, first.all()), (93, 98));
        assert_eq!(first.missed[4], "missed.txt 4");
        assert!(!first.is_enough());
        let again = [
            ("caught.txt", 2),
            ("timeout.txt", 0),
            ("missed.txt", 5),
            ("previously_caught.txt", 93),
        ];
        let second = left(&again);
        assert_eq!((second.caught, second.all()), (95, 100));
        assert!(second.is_enough());
    }
}
