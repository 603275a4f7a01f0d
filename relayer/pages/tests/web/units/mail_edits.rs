//! Processes on one database pass their edits to the one that sends mail, which may run another release.

use folkmoot_database::{Database, Source};
use folkmoot_mail::internal::EditedGroups;
use folkmoot_services::database::schema;

#[tokio::test]
async fn edited_groups_are_shared_in_the_released_format() {
    let db = Database::open(Source::Memory, &schema()).await.unwrap();
    let follower = EditedGroups::default();
    follower.note_address("wasm1club");
    follower.share(&db, 1_000).await;

    let query = sqlx::query_as("SELECT kind, body FROM tokens");
    let rows: Vec<(String, String)> = query.fetch_all(db.readers()).await.unwrap();
    assert_eq!(rows, [("edited-groups".into(), r#"["wasm1club"]"#.into())]);

    let leader = EditedGroups::default();
    let edits = leader.take(&db, 1_001).await.unwrap();
    assert_eq!(edits.groups.into_iter().collect::<Vec<_>>(), ["wasm1club"]);
    assert!(leader.take(&db, 1_002).await.unwrap().groups.is_empty());
}
