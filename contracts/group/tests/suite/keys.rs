//! The storage keys of the contract's records.

use std::fs;
use std::path::Path;

/// Collects the one-letter storage keys declared in a source folder.
fn keys(folder: &Path, found: &mut Vec<char>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            keys(&path, found);
            continue;
        }
        let source = fs::read_to_string(path).unwrap();
        for (place, named) in source.match_indices("::new(\"") {
            let mut rest = source[place..].chars().skip(named.len());
            if let (Some(key), Some('"')) = (rest.next(), rest.next()) {
                found.push(key);
            }
        }
    }
}

/// Two kinds of record under one key would be decoded as each other. The table in `storage.rs` must list each key once.
#[test]
fn storage_keys_are_unique_and_all_documented() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut found = Vec::new();
    keys(&source, &mut found);
    let table = fs::read_to_string(source.join("state/storage.rs")).unwrap();
    let rows: String = table
        .lines()
        .filter(|line| line.starts_with("//! |"))
        .map(|line| line.replace("\\|", "|"))
        .collect();
    assert!(found.len() > 40, "{found:?}");
    for key in &found {
        let same = found.iter().filter(|other| *other == key);
        assert_eq!(same.count(), 1, "{key}");
        assert_eq!(rows.matches(&format!("`{key}`")).count(), 1, "{key}");
    }
}
