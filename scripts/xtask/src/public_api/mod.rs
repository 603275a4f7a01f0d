//! Compares each crate's public items with its list in `schema/rust`, so that the supported API never changes by accident.

mod items;
#[cfg(test)]
mod shape_tests;
mod shapes;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use serde_json::Value;

use self::items::{Descriptions, Form, Items, Support};
use crate::workspace;

/// The crates for integrators, which are the only ones whose supported API may grow.
const OPEN_CRATES: [&str; 6] = [
    "folkmoot_api",
    "folkmoot_booth",
    "folkmoot_client",
    "folkmoot_counting",
    "folkmoot_protocol",
    "folkmoot_rules",
];

const SHAPES: &str = "schema/rust/shapes.txt";
const RELEASES: &str = "tests/compat/fixtures";
/// A release's copy of [`SHAPES`], which still applies if that file is edited or deleted.
const RELEASED_SHAPES: &str = "rust-shapes.txt";

/// Reads the descriptions that `scripts/public-api` makes. Without `check`, it adds permitted new items to the lists.
pub fn run(root: &Path, check: bool) -> Result<()> {
    let mut crates = Descriptions::new();
    for name in libraries(root)? {
        let description = describe(&workspace::target(root), &name)?;
        crates.insert(name, description);
    }
    review(root, &crates, check)
}

/// Only ever adds lines to the lists, and adds none if it finds a problem.
fn review(root: &Path, crates: &Descriptions, check: bool) -> Result<()> {
    let mut problems = Vec::new();
    let mut additions: Vec<(String, Vec<String>)> = Vec::new();
    let mut all_listed = BTreeSet::new();
    for (name, description) in crates {
        let items = items::reachable(description);
        let file = format!("schema/rust/{name}.txt");
        let listed = read_list(&root.join(&file));
        let listed: BTreeSet<&str> = listed.lines().collect();
        let found = compare(&listed, &items, OPEN_CRATES.contains(&name.as_str()));
        problems.extend(found.problems.iter().map(|text| format!("{name}::{text}")));
        additions.push((file, found.added.into_iter().map(str::to_owned).collect()));
        all_listed.extend(listed.iter().map(|path| format!("{name}::{path}")));
    }

    let definitions = items::definitions(crates);
    let recorded = read_list(&root.join(SHAPES));
    let mut recorded: BTreeSet<&str> = recorded.lines().collect();
    let new_shapes = shapes::unrecorded(&recorded, &definitions, &all_listed);
    additions.push((SHAPES.to_owned(), new_shapes));
    let released = released_shapes(root)?;
    recorded.extend(released.lines());
    problems.extend(shapes::breaks(&recorded, &definitions));

    additions.retain(|(_, lines)| !lines.is_empty());
    if check && problems.is_empty() {
        let advice = "if it is meant for integrators, run `scripts/public-api`";
        for (file, lines) in &additions {
            problems.extend(
                lines
                    .iter()
                    .map(|line| format!("{file} lacks `{line}`: {advice}")),
            );
        }
    }
    if !problems.is_empty() {
        bail!("the public Rust API has changed:\n{}", problems.join("\n"));
    }
    for (file, lines) in additions {
        extend_list(&root.join(file), &lines)?;
    }
    Ok(())
}

/// A missing list is empty.
fn read_list(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_default()
}

#[expect(clippy::print_stdout, reason = "the task says which lists it changed")]
fn extend_list(file: &Path, added: &[String]) -> Result<()> {
    let listed = read_list(file);
    let mut lines: BTreeSet<&str> = listed.lines().collect();
    lines.extend(added.iter().map(String::as_str));
    fs::write(
        file,
        lines.into_iter().collect::<Vec<_>>().join("\n") + "\n",
    )?;
    println!("updated {}", file.display());
    Ok(())
}

fn released_shapes(root: &Path) -> Result<String> {
    let mut lines = String::new();
    for release in fs::read_dir(root.join(RELEASES))? {
        lines += &read_list(&release?.path().join(RELEASED_SHAPES));
    }
    Ok(lines)
}

/// Returns the names of the workspace's libraries that can be published.
fn libraries(root: &Path) -> Result<Vec<String>> {
    let metadata = workspace::metadata(root)?;
    let packages = metadata["packages"].as_array().into_iter().flatten();
    let published = packages.filter(|package| package["publish"].is_null());
    let targets = published.filter_map(|package| package["targets"].as_array());
    let libraries = targets.flatten().filter(|target| {
        let mut kinds = target["kind"].as_array().into_iter().flatten();
        kinds.any(|kind| kind == "lib" || kind == "rlib" || kind == "proc-macro")
    });
    let names = libraries.filter_map(|target| target["name"].as_str());
    Ok(names.map(str::to_owned).collect())
}

fn describe(target: &Path, name: &str) -> Result<Value> {
    let file = target.join(format!("doc/{name}.json"));
    let advice = || {
        format!(
            "reading {}, which `scripts/public-api` makes",
            file.display()
        )
    };
    let json = fs::read(&file).with_context(advice)?;
    let mut description: Value = serde_json::from_slice(&json)?;
    // All crates are in memory together, and most of each description is implementations of traits.
    if let Some(index) = description["index"].as_object_mut() {
        index.retain(|_, item| item["inner"]["impl"]["trait"].is_null());
    }
    Ok(description)
}

#[derive(Debug, Default, PartialEq, Eq)]
struct Comparison<'a> {
    /// New items that may join the list.
    added: Vec<&'a str>,
    /// Each starts with an item's path.
    problems: Vec<String>,
}

fn compare<'a>(listed: &BTreeSet<&str>, items: &'a Items, may_grow: bool) -> Comparison<'a> {
    let mut comparison = Comparison::default();
    for path in listed.iter().filter(|path| !is_kept(path, items)) {
        let advice = "is gone: keep it, or re-export it from the crate's `compat` module";
        comparison.problems.push(format!("{path} {advice}"));
    }
    for (path, item) in items {
        if listed.contains(path.as_str()) || item.support == Support::Internal {
            continue;
        }
        let advice = if item.support == Support::Hidden {
            "is new and hidden: say in its documentation that it is internal"
        } else if !may_grow {
            "is new: make it private, or mark it `#[doc(hidden)]` and document it as internal"
        } else if item.form == Form::Exhaustive {
            "is a new type: mark it `#[non_exhaustive]`, or list it by hand if it can never grow"
        } else {
            comparison.added.push(path);
            continue;
        };
        comparison.problems.push(format!("{path} {advice}"));
    }
    comparison
}

/// The members of an item that has moved to another crate are in that crate's list.
fn is_kept(path: &str, items: &Items) -> bool {
    let mut parents = path.match_indices("::").map(|(end, _)| &path[..end]);
    let has_moved = |parent| {
        items
            .get(parent)
            .is_some_and(|item| item.form == Form::Reexport)
    };
    items.contains_key(path) || parents.any(has_moved)
}

#[cfg(test)]
mod tests {
    use super::items::Item;
    use super::*;

    fn crate_of(items: &[(&str, Support, Form)]) -> Items {
        let entry =
            |&(path, support, form): &(&str, _, _)| (path.to_owned(), Item { support, form });
        items.iter().map(entry).collect()
    }

    fn refused<'a>(comparison: &'a Comparison<'_>) -> Vec<&'a str> {
        let problems = comparison.problems.iter();
        problems.filter_map(|text| text.split(' ').next()).collect()
    }

    #[test]
    fn only_a_crate_for_integrators_may_gain_supported_items() {
        let items = crate_of(&[
            ("Closed", Support::Documented, Form::Exhaustive),
            ("helper", Support::Internal, Form::Other),
            ("tally", Support::Documented, Form::Other),
            ("unexplained", Support::Hidden, Form::Other),
        ]);
        let open = compare(&BTreeSet::new(), &items, true);
        assert_eq!(open.added, ["tally"]);
        assert_eq!(refused(&open), ["Closed", "unexplained"]);
        let closed = compare(&BTreeSet::new(), &items, false);
        assert_eq!(refused(&closed), ["Closed", "tally", "unexplained"]);
    }

    #[test]
    fn a_listed_item_may_move_or_hide_but_not_go() {
        let items = crate_of(&[
            ("Fate", Support::Hidden, Form::Other),
            ("Moved", Support::Documented, Form::Reexport),
        ]);
        let listed = BTreeSet::from(["Fate", "Fate::lost", "Moved", "Moved::field"]);
        assert_eq!(refused(&compare(&listed, &items, false)), ["Fate::lost"]);
    }
}
