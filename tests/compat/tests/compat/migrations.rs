//! A database stores the checksum of each migration that it ran, and refuses to open if the migration was edited.

use sha2::{Digest, Sha256};

use crate::release::{Release, repository};

/// The folders in which releases kept migrations, each with today's folder.
const MOVED: [(&str, &str); 5] = [
    ("relayer/hub/", "relayer/resources/hub/"),
    ("relayer/journal/", "relayer/app/journal/"),
    ("relayer/pages/", "relayer/app/services/"),
    ("relayer/services/", "relayer/app/services/"),
    ("relayer/store/", "relayer/core/store/"),
];

fn current_path(released: &str) -> String {
    for (old, new) in MOVED {
        if let Some(rest) = released.strip_prefix(old) {
            return format!("{new}{rest}");
        }
    }
    released.to_owned()
}

#[test]
fn released_sql_migrations_are_unchanged() {
    for release in Release::all() {
        let recorded = release.text("migrations.sha256");
        let breaks = recorded.lines().filter_map(|line| {
            let (checksum, path) = line.split_once("  ").unwrap();
            let path = current_path(path);
            match std::fs::read(repository().join(&path)) {
                Ok(sql) if hex::encode(Sha256::digest(&sql)) == checksum => None,
                Ok(_) => Some(format!("{path} was edited; add a new migration instead")),
                Err(error) => Some(format!("{path}: {error}")),
            }
        });
        release.assert_kept("migrations", breaks);
    }
}
