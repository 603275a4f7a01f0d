//! Every table and every kind of stored text is classified for export, erasure, the archive and backups.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use folkmoot_database::{Schema, Source};
use folkmoot_services::personal_data::inventory::{self, Class, Covered, Treatment};
use serde_json::json;
use sqlx::{AnyConnection, AssertSqlSafe};

use super::between;

const ADVICE: &str = "classify it in relayer/app/services/src/overview/personal_data/inventory";

pub(super) async fn connect(file: &Path) -> AnyConnection {
    let source = Source::File(file.to_owned());
    source.connect("PRAGMA busy_timeout = 30000").await.unwrap()
}

/// Leaves out SQLite's own tables, the internals of search indexes, and the record of migrations.
async fn tables(db: &mut AnyConnection) -> BTreeSet<String> {
    let select = "SELECT name FROM pragma_table_list WHERE type IN ('table', 'virtual') \
        AND name NOT LIKE 'sqlite%' AND name NOT LIKE '%migrations'";
    let names: Vec<String> = sqlx::query_scalar(select).fetch_all(db).await.unwrap();
    names.into_iter().collect()
}

/// Returns the content of each of the web app's tables, apart from the search index.
pub(super) async fn contents(file: &Path) -> BTreeMap<String, Vec<String>> {
    let mut db = connect(file).await;
    let mut contents = BTreeMap::new();
    for table in tables(&mut db).await {
        let columns =
            "SELECT group_concat('quote(\"' || name || '\")', ' || ') FROM pragma_table_info($1)";
        let columns = sqlx::query_scalar(columns).bind(&table);
        let columns: String = columns.fetch_one(&mut db).await.unwrap();
        if table != "post_terms" {
            let rows = sqlx::query_scalar(AssertSqlSafe(format!("SELECT {columns} FROM {table}")));
            contents.insert(table, rows.fetch_all(&mut db).await.unwrap());
        }
    }
    contents
}

/// Returns the names whose treatment meets a condition.
pub(super) fn classified<T>(
    classes: &[Class<T>],
    name: impl Fn(&T) -> String,
    condition: impl Fn(&Treatment) -> bool,
) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for (items, _) in classes.iter().filter(|(_, treatment)| condition(treatment)) {
        for item in *items {
            assert!(names.insert(name(item)), "{} is listed twice", name(item));
        }
    }
    names
}

fn all(classes: &[Class<&str>]) -> BTreeSet<String> {
    classified(classes, ToString::to_string, |_| true)
}

/// Returns the words that follow each occurrence of `start`.
fn words_after(text: &str, start: &str) -> Vec<String> {
    let is_separator = |character: char| !character.is_alphanumeric() && !"_-".contains(character);
    let rests = text.split(start).skip(1);
    let words = rests.filter_map(|rest| rest.split(is_separator).next());
    words.map(str::to_owned).collect()
}

async fn migrated(folder: &Path, name: &str, schema: &Schema) -> AnyConnection {
    let file = folder.join(name);
    let source = Source::File(file.clone());
    schema.migrate(&source, None).await.unwrap();
    connect(&file).await
}

#[tokio::test]
async fn every_table_is_classified_and_backups_copy_those_that_are_said_to_be() {
    let folder = tempfile::tempdir().unwrap();
    for (name, schema, copied) in folkmoot_backup::databases() {
        let classes = match name {
            "folkmoot.pages.sqlite" => inventory::WEB_APP,
            "folkmoot.sqlite" => inventory::RELAYER,
            "folkmoot.journal.sqlite" => inventory::JOURNAL,
            "folkmoot.commons.sqlite" => inventory::COMMONS,
            _ => panic!("{name} is a new database: {ADVICE}"),
        };
        let mut db = migrated(folder.path(), name, &schema).await;
        assert_eq!(tables(&mut db).await, all(classes), "{name}: {ADVICE}");
        for migration in schema.postgres.iter() {
            for table in words_after(migration.sql.as_str(), "CREATE TABLE ") {
                assert!(all(classes).contains(&table), "{table}: {ADVICE}");
            }
        }
        let is_saved = |treatment: &Treatment| treatment.backup == Covered::Yes;
        assert_eq!(
            copied
                .iter()
                .map(ToString::to_string)
                .collect::<BTreeSet<_>>(),
            classified(classes, ToString::to_string, is_saved),
            "{name}: list the table in relayer/host/backup/src/component.rs"
        );
    }

    let file = folder.path().join("chain.sqlite");
    let config = folkmoot_localnet::Config {
        state: Some(file.clone()),
        accounts: 1,
        ..Default::default()
    };
    let chain = folkmoot_localnet::spawn(config).await.unwrap();
    chain.shutdown().await.unwrap();
    let found = tables(&mut connect(&file).await).await;
    assert_eq!(found, all(inventory::CHAIN), "{ADVICE}");
}

/// Returns the values that a table's constraint allows in its column `kind`.
async fn allowed_kinds(db: &mut AnyConnection, table: &str) -> BTreeSet<String> {
    let sql = sqlx::query_scalar("SELECT sql FROM sqlite_schema WHERE name = $1").bind(table);
    let sql: String = sql.fetch_one(db).await.unwrap();
    let kinds = between(&sql, "CHECK (kind IN (", ")").split(", ");
    kinds
        .map(|kind| kind.trim_matches('\'').to_owned())
        .collect()
}

/// Collects the `KIND` of each type that the table `tokens` can store.
fn token_kinds(folder: &Path, kinds: &mut BTreeSet<String>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            token_kinds(&path, kinds);
        } else if !path.ends_with("tests.rs") {
            let source = std::fs::read_to_string(&path).unwrap();
            let product = source.split("#[cfg(test)]").next().unwrap();
            kinds.extend(words_after(product, "const KIND: &'static str = \""));
        }
    }
}

#[tokio::test]
async fn every_kind_of_text_post_and_token_is_classified() {
    let folder = tempfile::tempdir().unwrap();
    let mut db = migrated(
        folder.path(),
        "pages",
        &folkmoot_services::database::schema(),
    )
    .await;
    let texts = classified(
        inventory::TEXT_KINDS,
        |kind| kind.as_str().to_owned(),
        |_| true,
    );
    assert_eq!(
        allowed_kinds(&mut db, "private_texts").await,
        texts,
        "{ADVICE}"
    );
    let posts = classified(
        inventory::POST_KINDS,
        |kind| json!(kind).as_str().unwrap().to_owned(),
        |_| true,
    );
    assert_eq!(allowed_kinds(&mut db, "posts").await, posts, "{ADVICE}");

    let mut kinds = BTreeSet::new();
    for sources in [
        "src",
        "../app/mail/src",
        "../app/runtime/src",
        "../app/services/src",
    ] {
        token_kinds(
            &Path::new(env!("CARGO_MANIFEST_DIR")).join(sources),
            &mut kinds,
        );
    }
    assert_eq!(kinds, all(inventory::TOKEN_KINDS), "{ADVICE}");
}
