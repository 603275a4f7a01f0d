//! Short-lived values that are reached through a token.

use std::net::IpAddr;

use folkmoot_database::{Database, Source};
use folkmoot_rules::Seconds;
use folkmoot_services::database::schema;
use folkmoot_services::secret::id_of;
use folkmoot_services::sessions::{Expiring, TokenStore};
use serde::{Deserialize, Serialize};

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Note(String);

impl Expiring for Note {
    const KIND: &'static str = "note";
    const LIFETIME: Seconds = Seconds(60);
}

#[derive(Serialize, Deserialize)]
struct Visit(String);

impl Expiring for Visit {
    const KIND: &'static str = "visit";
    const LIFETIME: Seconds = Seconds::days(1);
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Draft(String);

impl Expiring for Draft {
    const KIND: &'static str = "draft";
    const LIFETIME: Seconds = Seconds(60);

    fn needs_sync(&self) -> bool {
        false
    }
}

async fn tokens() -> TokenStore {
    let db = Database::open(Source::Memory, &schema()).await.unwrap();
    TokenStore::new(db)
}

#[tokio::test]
async fn a_flood_evicts_only_its_own_values() {
    let tokens = tokens().await;
    let [member, flooder] = [1, 2].map(|last| Some(IpAddr::from([10, 0, 0, last])));
    let ballot = Note("a ballot".into());
    tokens.put("ballot", &ballot, member, 1_000).await.unwrap();
    let junk = Note("x".repeat(12 << 20));
    for (token, now) in [("first", 1_001), ("second", 1_002), ("third", 1_003)] {
        tokens.put(token, &junk, flooder, now).await.unwrap();
    }
    for (token, is_kept) in [("ballot", true), ("first", false), ("second", true)] {
        let found = tokens.get::<Note>(token, 1_059).await.unwrap();
        assert_eq!(found.is_some(), is_kept, "{token}");
    }
}

#[tokio::test]
async fn a_value_has_one_type_expires_and_is_taken_once() {
    let tokens = tokens().await;
    let visit = Visit("wallet".into());
    tokens.put("token", &visit, None, 1_000).await.unwrap();
    assert_eq!(tokens.get::<Note>("token", 1_000).await.unwrap(), None);
    let end = Visit::LIFETIME.after(1_000);
    for (now, is_found) in [(end, false), (end - 1, true), (end - 1, false)] {
        let found = tokens.take::<Visit>("token", now).await.unwrap();
        assert_eq!(found.is_some(), is_found, "at {now}");
    }
}

#[tokio::test]
async fn the_database_syncs_again_after_an_unsynced_write_even_if_that_failed() {
    const FULL: i64 = 2;
    let folder = tempfile::tempdir().unwrap();
    let source = Source::File(folder.path().join("pages.sqlite"));
    let db = Database::open(source, &schema()).await.unwrap();
    let tokens = TokenStore::new(db.clone());
    let setting = || sqlx::query_scalar::<_, i64>("PRAGMA synchronous").fetch_one(db.writer());

    let [first, second] = ["first", "second"].map(|text| Draft(text.to_owned()));
    tokens.put("token", &first, None, 1_000).await.unwrap();
    assert_eq!(setting().await.unwrap(), FULL);
    tokens.replace(&id_of("token"), &second).await.unwrap();
    assert_eq!(setting().await.unwrap(), FULL);
    assert_eq!(tokens.get("token", 1_000).await.unwrap(), Some(second));

    let break_table = sqlx::query("DROP TABLE tokens");
    break_table.execute(db.writer()).await.unwrap();
    assert!(tokens.put("other", &first, None, 1_000).await.is_err());
    assert_eq!(setting().await.unwrap(), FULL);
}
