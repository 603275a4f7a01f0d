//! Checks that the code and the catalogs agree about each key, and how a detail's values are shown.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use folkmoot_detail::detail;
use regex::Regex;

use super::*;

fn spanish() -> Words {
    Words {
        language: Language::Spanish,
        ..Words::default()
    }
}

fn sources(path: &Path) -> String {
    match std::fs::read_dir(path) {
        Ok(_) if path.ends_with("node_modules") || path.ends_with("tests") => String::new(),
        Ok(entries) => entries
            .map(|entry| sources(&entry.unwrap().path()))
            .collect(),
        Err(_) if path.extension().is_some_and(|extension| extension == "rs") => {
            std::fs::read_to_string(path).unwrap()
        }
        Err(_) => String::new(),
    }
}

/// Returns the names of the values that follow a key, up to the end of the macro's arguments.
fn value_names(arguments: &str) -> BTreeSet<&str> {
    let mut names = BTreeSet::new();
    let mut depth = 0;
    for (at, character) in arguments.char_indices() {
        match character {
            '(' | '[' | '{' => depth += 1,
            ')' if depth == 0 => break,
            ')' | ']' | '}' => depth -= 1,
            ',' if depth == 0 => {
                let rest = arguments[at + 1..].trim_start();
                names.extend(rest.split([' ', ',', ')', '\n']).next());
            }
            _ => {}
        }
    }
    names
}

/// Returns each English message's text by its name.
fn messages() -> BTreeMap<&'static str, String> {
    let mut messages = BTreeMap::<_, String>::new();
    let mut name = "";
    for line in Language::English.lines() {
        if !line.starts_with(' ') {
            name = line.split(' ').next().unwrap();
        }
        let text = messages.entry(name).or_default();
        text.push_str(line.strip_prefix(name).unwrap_or(line));
    }
    messages
}

#[test]
fn each_key_has_a_sentence_and_the_values_for_it_and_each_sentence_is_used() {
    let source = sources("../..".as_ref());
    let call = r#"(?s)(?:detail!\(|ensure!\([^;]*?,\s*[A-Z]\w+,)\s*"([a-z0-9-]+)""#;
    let mut unused: BTreeSet<_> = folkmoot_detail::ENGLISH
        .lines()
        .filter_map(|line| line.strip_prefix("detail-")?.split(' ').next())
        .collect();
    let value = "7".to_owned();
    for found in Regex::new(call).unwrap().captures_iter(&source) {
        let key = found.get(1).unwrap();
        let names = value_names(&source[key.end() + 1..]);
        let arguments: Vec<_> = names
            .into_iter()
            .map(|name| (&*name.to_owned().leak(), &value as &dyn Argument))
            .collect();
        let key = key.as_str();
        let words = spanish();
        assert!(words.knows(&format!("detail-{key}")), "{key}");
        for message in [format!("detail-{key}"), format!("plain-detail-{key}")] {
            if words.knows(&message) {
                let shown = words.message(&message, &arguments);
                assert!(!shown.contains("{$"), "{message} lacks a value: {shown}");
            }
        }
        unused.remove(key);
    }
    assert!(unused.is_empty(), "no code uses {unused:?}");
}

#[test]
fn no_error_on_a_page_counts_bytes() {
    let messages = messages();
    let counts_bytes = |text: &String| text.contains(" bytes");
    for (name, text) in &messages {
        let is_error = name.starts_with("why-") || name.starts_with("detail-");
        if is_error && counts_bytes(text) {
            let plain = messages.get(format!("plain-{name}").as_str());
            assert!(plain.is_some_and(|plain| !counts_bytes(plain)), "{name}");
        }
    }
}

#[test]
fn a_members_text_stays_whole_even_if_it_reads_like_an_error() {
    for title in ["It is old, so it is slow", "open", "12.50 EUR", "seat 3"] {
        let detail = detail!("step-impossible", title, status = "in_use");
        assert_eq!(
            spanish().reason_for_members(detail).0,
            format!("{title} figura como «en uso», así que este paso no es posible ahora")
        );
    }
}

#[test]
fn the_same_english_without_its_key_is_not_translated() {
    let detail = detail!("cooperative-departed", name = "Mill");
    assert_eq!(
        spanish().reason_for_members(detail.as_str()),
        ("Mill has left the network".to_owned(), Language::English)
    );
    assert_eq!(
        spanish().reason_for_members(detail),
        ("Mill ha dejado la red".to_owned(), Language::Spanish)
    );
}

#[test]
fn members_get_times_and_money_in_their_own_formats() {
    let period = detail!(
        "period",
        start = "2027-01-15T09:00:00+01:00",
        end = "2027-01-15T09:00:00Z"
    );
    for (detail, expected) in [
        (
            detail!("max-cost-negative", amount = "-1200.50 EUR"),
            "-€1,200.50",
        ),
        (
            detail!("period-empty", period),
            "from 15 January 2027, 8 am UTC to 15 January 2027, 9 am UTC",
        ),
        (
            detail!("ballot-expired", expires_at = 1_800_000_000, now_at = 1),
            "expired at 15 January 2027, 8 am UTC",
        ),
    ] {
        let (shown, _) = Words::default().reason_for_members(detail);
        assert!(shown.contains(expected), "{shown}");
    }
}
