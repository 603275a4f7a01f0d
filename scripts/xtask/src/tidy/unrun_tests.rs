//! Finds the tests and examples that Cargo would skip, because their target has `test = false` or `doctest = false`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::Value;
use syn::visit::Visit;

use super::files::files;
use crate::workspace;

/// Rustdoc tests a code block whose first label is one of these.
const RUST_LABELS: [&str; 5] = ["", "rust", "no_run", "should_panic", "compile_fail"];

pub fn check(root: &Path, problems: &mut Vec<String>) -> Result<()> {
    let metadata = workspace::metadata(root)?;
    for package in metadata["packages"].as_array().into_iter().flatten() {
        let manifest = package["manifest_path"].as_str().context("no manifest")?;
        let src = Path::new(manifest).with_file_name("src");
        if !src.is_dir() {
            continue;
        }
        let targets = package["targets"].as_array().context("no targets")?;
        for file in files(&src, &["rs"])? {
            let Some(target) = target_of(&file, &src, targets) else {
                continue;
            };
            let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
            let name = file.strip_prefix(root).unwrap_or(&file).display();
            if target["test"] == false && has_test(&text).with_context(|| name.to_string())? {
                problems.push(format!(
                    "{name} has a test, but its target has `test = false`: move it to an integration test"
                ));
            }
            if target["doctest"] == false && has_example(&text) {
                problems.push(format!(
                    "{name} has an example, but its target runs no doctests: turn them on, or label the block `text`"
                ));
            }
        }
    }
    Ok(())
}

/// A file that isn't the root of a target belongs to the library, or else to the program.
fn target_of<'a>(file: &Path, src: &Path, targets: &'a [Value]) -> Option<&'a Value> {
    let starting_at = |root: &PathBuf| {
        let mut targets = targets.iter();
        targets.find(|target| target["src_path"].as_str() == root.to_str())
    };
    let roots = [file.to_owned(), src.join("lib.rs"), src.join("main.rs")];
    roots.iter().find_map(starting_at)
}

/// Finds `#[test]` and `#[tokio::test]`.
fn has_test(text: &str) -> syn::Result<bool> {
    struct HasTest(bool);

    impl Visit<'_> for HasTest {
        fn visit_attribute(&mut self, attribute: &syn::Attribute) {
            let name = attribute.path().segments.last();
            self.0 |= name.is_some_and(|name| name.ident == "test");
        }
    }

    let mut found = HasTest(false);
    found.visit_file(&syn::parse_file(text)?);
    Ok(found.0)
}

fn has_example(text: &str) -> bool {
    let fences = text.lines().filter_map(|line| {
        let line = line.trim_start();
        let comment = line.strip_prefix("///").or(line.strip_prefix("//!"))?;
        comment.trim().strip_prefix("```")?.split(',').next()
    });
    // Every second fence closes a block.
    fences.step_by(2).any(|label| RUST_LABELS.contains(&label))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEST: &str = "#[test]\nfn adds() {}";
    const EXAMPLE: &str = "//! ```\n//! add();\n//! ```";

    /// Checks a package with a library and a program, in which one file has `text`.
    fn problems(library_settings: &str, file: &str, text: &str) -> Vec<String> {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().canonicalize().unwrap();
        let manifest = format!("[workspace]\n[package]\nname = 'sums'\n[lib]\n{library_settings}");
        fs::write(root.join("Cargo.toml"), manifest).unwrap();
        fs::create_dir(root.join("src")).unwrap();
        for (file, text) in [("lib.rs", ""), ("main.rs", ""), (file, text)] {
            fs::write(root.join("src").join(file), text).unwrap();
        }
        let mut problems = Vec::new();
        check(&root, &mut problems).unwrap();
        problems
    }

    #[test]
    fn a_test_or_example_that_would_never_run_is_reported() {
        for (settings, text, expected) in [
            ("test = false", TEST, "a test"),
            (
                "test = false",
                "#[tokio::test(start_paused = true)] async fn waits() {}",
                "a test",
            ),
            ("doctest = false", EXAMPLE, "an example"),
            (
                "doctest = false",
                "/// ```rust,no_run\n/// ```",
                "an example",
            ),
        ] {
            let found = problems(settings, "add.rs", text).concat();
            assert!(
                found.starts_with(&format!("src/add.rs has {expected}")),
                "{text}: {found}"
            );
        }
    }

    #[test]
    fn tests_that_run_and_blocks_of_text_are_accepted() {
        for (settings, file, text) in [
            ("doctest = false", "add.rs", TEST),
            ("test = false", "main.rs", TEST),
            ("test = false", "add.rs", EXAMPLE),
            ("test = false", "add.rs", "// #[test]\nfn test() {}"),
            (
                "doctest = false",
                "add.rs",
                "//! ```text\n//! 1 + 1\n//! ```",
            ),
        ] {
            assert_eq!(problems(settings, file, text), [""; 0], "{text}");
        }
    }
}
