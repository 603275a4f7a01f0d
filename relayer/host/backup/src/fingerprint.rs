//! Hashes everything that a transaction or an edit changes, whichever process or command made it.

use sha2::{Digest, Sha256};

use crate::component::COMPONENTS;
use crate::manifest::{CHAIN, COMMONS, CONFIG, JOURNAL, PAGES, RELAYER, SITE};
use crate::{BackupError, Layout, blocking, files, postgres, sqlite};

/// The web app's tables that change without an edit, or that a restore empties. `file_index` stands for `files`.
const IGNORED_TABLES: [&str; 8] = [
    "api_tokens",
    "calendars",
    "files",
    "link_cursors",
    "mailed",
    "member_change_mail",
    "offsite_copies",
    "tokens",
];
/// Searches and rounds of mail change these columns.
pub(crate) const IGNORED_COLUMNS: [&str; 2] = ["terms", "needs_check"];

/// Returns the queries for a database's rows. A log only grows, so its length is enough.
fn queries(database: &str) -> Vec<String> {
    let fixed: &[&str] = match database {
        CHAIN => &["SELECT max(position) FROM txs"],
        JOURNAL => &["SELECT count(*) FROM events"],
        COMMONS => &["SELECT max(position) FROM log"],
        RELAYER => &["SELECT * FROM blocked_sites"],
        _ => &[],
    };
    let pages = COMPONENTS.into_iter().filter(|one| one.file == PAGES);
    let tables = pages.flat_map(|component| component.tables);
    let tables = tables.filter(|table| database == PAGES && !IGNORED_TABLES.contains(table));
    let whole = tables.map(|table| format!("SELECT * FROM {table}"));
    fixed.iter().map(ToString::to_string).chain(whole).collect()
}

pub(crate) async fn of(layout: &Layout) -> Result<String, BackupError> {
    let mut hash = Sha256::new();
    for database in [CHAIN, PAGES, COMMONS, JOURNAL, RELAYER] {
        let (path, queries) = (layout.path_of(database), queries(database));
        if path.exists() {
            hash.update(blocking(move || sqlite::hash_rows(&path, &queries)).await?);
        } else if let Some(url) = layout.postgres.as_ref().filter(|_| database != CHAIN) {
            hash.update(postgres::hash_rows(&url.reveal()?, &queries).await?);
        }
    }
    let keys = files::names(&layout.keystore)?.into_iter();
    let keys = keys.map(|name| layout.keystore.join(name));
    let keys = keys.filter(|path| path.extension().is_some_and(|end| end == "age"));
    for path in keys.chain([SITE, CONFIG].map(|name| layout.path_of(name))) {
        hash.update(std::fs::read(path).unwrap_or_default());
    }
    Ok(hex::encode(hash.finalize()))
}
