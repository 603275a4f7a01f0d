//! Short-lived values that are reached through a token.

use std::net::IpAddr;

use folkmoot_database::{Database, Source};
use folkmoot_rules::Seconds;
use folkmoot_services::database::schema;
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
