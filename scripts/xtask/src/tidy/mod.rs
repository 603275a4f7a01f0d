//! Repository checks that the compiler and Clippy don't cover.

mod files;
mod functions;
mod imports;
mod layers;
mod markdown;
mod unrun_tests;

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};

use self::files::files;
use self::functions::LongFunction;

/// The limit for files other than tests. `docs/development/style.md` must state the same number.
const MAX_LINES: usize = 500;
/// Each of these files is a single enum, which can't be split without changing the contract's released messages.
const SINGLE_ENUMS: [&str; 2] = [
    "contracts/api/src/msg/execute.rs",
    "contracts/api/src/msg/query.rs",
];
/// Serde compiles a type's parser once for each way of reading JSON, which slows down every first build.
const FROM_STR: &str = "serde_json::from_str";
const TO_DO_MARKERS: [&str; 3] = ["TODO", "FIXME", "XXX"];
const CODE: [&str; 6] = [
    "contracts",
    "localnet",
    "relayer",
    "scripts",
    "tests",
    ".ci",
];

/// Checks the whole tree and reports every problem.
pub fn run(root: &Path) -> Result<()> {
    let mut problems = Vec::new();
    for folder in CODE {
        for file in files(&root.join(folder), &["rs", "sh", "mjs"])? {
            check_code(root, &file, &mut problems)?;
        }
    }
    layers::check(root, &mut problems)?;
    unrun_tests::check(root, &mut problems)?;
    check_movements(root, &mut problems)?;
    check_style(root, &mut problems)?;
    for file in files(root, &["md"])? {
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        problems.extend(markdown::broken_references(root, &file, &text));
    }
    if problems.is_empty() {
        return Ok(());
    }
    bail!("{}", problems.join("\n"))
}

/// The books read the journal's movements through one module, so that they agree on what a payment is.
fn check_movements(root: &Path, problems: &mut Vec<String>) -> Result<()> {
    let books = root.join("relayer/app/services/src/books");
    for file in files(&books, &["rs"])? {
        let text = fs::read_to_string(&file).with_context(|| file.display().to_string())?;
        let code: String = text.split_whitespace().collect();
        if code.contains(".history.movements") && file != books.join("history/movements.rs") {
            problems.push(format!(
                "{}: read a group's movements through books/history/movements.rs",
                file.display()
            ));
        }
    }
    Ok(())
}

fn check_code(root: &Path, file: &Path, problems: &mut Vec<String>) -> Result<()> {
    let text = fs::read_to_string(file)?;
    let name = file.strip_prefix(root).unwrap_or(file).display();
    let is_test = name.to_string().contains("tests");
    let is_single_enum = SINGLE_ENUMS.iter().any(|path| file.ends_with(path));
    if !is_test && !is_single_enum && text.lines().count() > MAX_LINES {
        problems.push(format!("{name} has more than {MAX_LINES} lines"));
    }
    let product_code = text.split("#[cfg(test)]").next().unwrap_or_default();
    if !is_test && name.to_string().starts_with("relayer/") && product_code.contains(FROM_STR) {
        problems.push(format!(
            "{name}: call serde_json::from_slice, and not {FROM_STR}"
        ));
    }
    if !is_test && file.extension().is_some_and(|extension| extension == "rs") {
        let source = syn::parse_file(&text).with_context(|| name.to_string())?;
        for LongFunction {
            line,
            function,
            lines,
        } in functions::too_long(&source)
        {
            let limit = functions::MAX_LINES;
            problems.push(format!(
                "{name}:{line}: {function} has {lines} lines; the limit is {limit} unless it is one flat match"
            ));
        }
    }
    // This file contains the markers that it looks for.
    let own = file.ends_with("scripts/xtask/src/tidy/mod.rs");
    for (number, line) in text.lines().enumerate() {
        if !own && TO_DO_MARKERS.iter().any(|word| line.contains(word)) {
            problems.push(format!(
                "{name}:{}: remove this to-do marker: {}",
                number + 1,
                line.trim()
            ));
        }
    }
    Ok(())
}

/// Checks that the style guide states the limits that are enforced here.
fn check_style(root: &Path, problems: &mut Vec<String>) -> Result<()> {
    let style = fs::read_to_string(root.join("docs/development/style.md"))?;
    for limit in [
        format!("{MAX_LINES} lines a file"),
        format!("{} a function", functions::MAX_LINES),
    ] {
        if !style.contains(&limit) {
            problems.push(format!("docs/development/style.md does not say: {limit}"));
        }
    }
    Ok(())
}
