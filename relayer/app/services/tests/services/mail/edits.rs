//! Processes on one database pass their edits to the one that sends mail.

use folkmoot_database::{Database, Source};
use folkmoot_mail::internal::EditedGroups;
use folkmoot_services::database::schema;

#[tokio::test]
async fn the_edits_of_another_process_are_taken_once() {
    let db = Database::open(Source::Memory, &schema()).await.unwrap();
    let follower = EditedGroups::default();
    follower.note_address("wasm1club");
    follower.share(&db, 1_000).await;

    let leader = EditedGroups::default();
    let edits = leader.take(&db, 1_001).await.unwrap();
    assert_eq!(edits.groups.into_iter().collect::<Vec<_>>(), ["wasm1club"]);
    assert!(leader.take(&db, 1_002).await.unwrap().groups.is_empty());
}
