//! A database stores the checksum of each migration that it ran, and refuses to open if the migration was edited.

use sha2::{Digest, Sha256};

use crate::release::{Release, repository};

#[test]
fn released_sql_migrations_are_unchanged() {
    for release in Release::all() {
        let recorded = release.text("migrations.sha256");
        let breaks = recorded.lines().filter_map(|line| {
            let (checksum, path) = line.split_once("  ").unwrap();
            let path = path.replace("relayer/pages/", "relayer/services/");
            match std::fs::read(repository().join(&path)) {
                Ok(sql) if hex::encode(Sha256::digest(&sql)) == checksum => None,
                Ok(_) => Some(format!("{path} was edited; add a new migration instead")),
                Err(error) => Some(format!("{path}: {error}")),
            }
        });
        release.assert_kept("migrations", breaks);
    }
}
