//! Checks that every test named in docs/development/invariants.md exists.

use std::fs;
use std::path::{Path, PathBuf};

/// The folders that have tests.
const TEST_FOLDERS: [&str; 5] = ["contracts", "localnet", "relayer", "scripts", "tests"];
/// The modules in which the `stories!` macro generates a test for each story.
const HOSTS: [&str; 2] = ["over_rpc", "on_wasmd"];

/// A test's path: its folders, file and modules, followed by its name.
type TestPath = Vec<String>;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            if !path.ends_with("target") && !path.ends_with("node_modules") {
                sources(&path, found);
            }
        } else if path.extension().is_some_and(|end| end == "rs") {
            found.push(path);
        }
    }
}

/// Finds every test in the repository.
fn tests() -> Vec<TestPath> {
    let mut files = vec![];
    for folder in TEST_FOLDERS {
        sources(&root().join(folder), &mut files);
    }
    let mut found = vec![];
    for file in files {
        let path = file
            .strip_prefix(root())
            .unwrap_or(&file)
            .with_extension("");
        let prefix = path.iter().map(|part| part.to_string_lossy().into_owned());
        let prefix: TestPath = prefix
            .filter(|part| !["src", "mod", "main", "lib"].contains(&part.as_str()))
            .collect();
        tests_of(&read(&file), &prefix, &mut found);
    }
    found
}

/// Finds the tests in one file. Inline modules are tracked by indentation.
fn tests_of(text: &str, prefix: &TestPath, found: &mut Vec<TestPath>) {
    let mut inner: Vec<(usize, String)> = vec![];
    let mut marked = false;
    for line in text.lines() {
        let code = line.trim_start();
        let depth = line.len() - code.len();
        if code == "}" {
            inner.retain(|(at, _)| *at < depth);
        } else if let Some(name) = code
            .strip_prefix("mod ")
            .and_then(|rest| rest.strip_suffix(" {"))
        {
            inner.push((depth, name.into()));
        } else if code.starts_with("#[test]") || code.starts_with("#[tokio::test") {
            marked = true;
        }
        let place = |more: &[&str], name: &str| {
            let modules = inner.iter().map(|(_, name)| name.as_str());
            let behind = modules.chain(more.iter().copied()).chain([name]);
            let behind = behind.map(str::to_owned);
            prefix.iter().cloned().chain(behind).collect::<TestPath>()
        };
        let head = word(code);
        let tail = &code[head.len()..];
        if let (true, Some(start)) = (marked, code.find("fn ")) {
            marked = false;
            found.push(place(&[], word(&code[start + 3..])));
        } else if tail.starts_with("(host)") && head != "fn" {
            found.extend(HOSTS.iter().map(|host| place(&[host], head)));
        } else if tail.starts_with(" => ") && tail.ends_with(';') {
            found.extend([place(&[], head), place(&["wasmd"], head)]);
        }
    }
}

/// Returns the identifier at the start of `text`.
fn word(text: &str) -> &str {
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    &text[..end.unwrap_or(text.len())]
}

/// Finds the test and module names in a document: words outside backticks that contain `::` or at least two
/// underscores.
fn named(document: &str) -> Vec<&str> {
    let plain = document.split('`').step_by(2);
    let is_in_name = |letter: char| letter.is_ascii_alphanumeric() || "_:…".contains(letter);
    let words = plain.flat_map(move |part| part.split(move |letter| !is_in_name(letter)));
    let words = words.map(|word| word.trim_matches(':'));
    words
        .filter(|word| word.contains("::") || word.matches('_').count() > 1 || word.ends_with("_…"))
        .collect()
}

/// Whether `name` matches some part of a test's path. `…` matches any modules, or the rest of a word.
fn matches_anywhere(place: &[String], name: &[&str]) -> bool {
    (0..place.len()).any(|start| matches_prefix(&place[start..], name))
}

fn matches_prefix(place: &[String], name: &[&str]) -> bool {
    match (place.split_first(), name.split_first()) {
        // The name of a module or file matches every test inside it.
        (_, None) => true,
        (None, Some(_)) => false,
        (Some((_, rest)), Some((&"…", later))) => {
            later.is_empty() || matches_prefix(place, later) || matches_prefix(rest, name)
        }
        (Some((first, rest)), Some((word, later))) => {
            let fits = match word.strip_suffix('…') {
                Some(beginning) => first.starts_with(beginning),
                None => first == word,
            };
            fits && matches_prefix(rest, later)
        }
    }
}

#[test]
fn every_test_that_the_table_names_is_there() {
    let document = read(&root().join("docs/development/invariants.md"));
    let tests = tests();
    let lost: Vec<&str> = named(&document)
        .into_iter()
        .filter(|name| {
            let parts: Vec<&str> = name.split("::").collect();
            !tests.iter().any(|place| matches_anywhere(place, &parts))
        })
        .collect();
    assert_eq!(lost, Vec::<&str>::new(), "named, and not there");
}

/// Each row in the table of known failures must name a test.
#[test]
fn every_failure_has_its_test() {
    let document = read(&root().join("docs/development/invariants.md"));
    let begun = document
        .split("\n## Known failures of other systems\n")
        .nth(1);
    let table = begun.and_then(|rest| rest.split("\n## ").next());
    let rows = table.unwrap_or_default().lines();
    let rows = rows.filter(|line| line.starts_with("| ")).skip(1);
    let bare: Vec<&str> = rows.clone().filter(|row| named(row).is_empty()).collect();
    assert_eq!(bare, Vec::<&str>::new(), "no test is named");
    assert!(rows.count() > 40, "the table of failures");
}

#[test]
fn names_are_found_as_tables_write_them() {
    let file = "macro! {\n    a_story_is_told(host) => played;\n    a_command_is_run => run, 6;\n}\n\
                mod inner {\n    #[test]\n    #[ignore = \"slow\"]\n    async fn it_is_kept() {\n    }\n}\n\
                fn is_no_test() {\n}\n#[test]\nfn it_ends() {\n}\n";
    let mut found = vec![];
    tests_of(file, &vec!["crate".into(), "file".into()], &mut found);
    let found_as = |name: &str| {
        let parts: Vec<&str> = name.split("::").collect();
        found.iter().any(|place| matches_anywhere(place, &parts))
    };
    let document = "| file::inner::it_is_kept, file::…::a_story_is_told | `not::this_one_here`, a_command_… | plain |";
    let names = named(document);
    assert_eq!(
        names,
        [
            "file::inner::it_is_kept",
            "file::…::a_story_is_told",
            "a_command_…"
        ]
    );
    assert!(names.iter().all(|name| found_as(name)));
    for right in [
        "it_ends",
        "file",
        "file::…",
        "file::wasmd::a_command_is_run",
        "on_wasmd::a_story_is_told",
    ] {
        assert!(found_as(right), "{right}");
    }
    for wrong in ["is_no_test", "inner::it_ends", "it_is", "other::…::it_ends"] {
        assert!(!found_as(wrong), "{wrong}");
    }
}
