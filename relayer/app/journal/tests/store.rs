//! The journal's store appends each event once, in order and permanently.

#[path = "store/units/mod.rs"]
mod units;

use folkmoot_journal::{Event, JournalError, Row, SqlStore, Store, verify};

fn events(numbers: std::ops::Range<u64>) -> Vec<Event> {
    let event = |height| Event {
        key: format!("chain/{height}"),
        stream: "group".to_owned(),
        name: "vote_cast".to_owned(),
        contract_name: None,
        at: 0,
        height,
        place: None,
        data: [("choice".to_owned(), "yes".to_owned())].into(),
    };
    numbers.map(event).collect()
}

#[tokio::test]
async fn two_writers_make_one_chain_with_each_event_once() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("journal");
    let (one, other) = (
        SqlStore::open(&path).await.unwrap(),
        SqlStore::open(&path).await.unwrap(),
    );
    let (early, late) = (
        [events(0..400), events(399..400)].concat(),
        events(200..600),
    );
    let (first, second) = tokio::join!(one.append(&early, Some("here")), other.append(&late, None));
    assert_eq!(first.unwrap() + second.unwrap(), 600);
    let head = verify(&one).await.unwrap();
    assert_eq!(
        (head.0, other.cursor().await.unwrap().as_deref()),
        (600, Some("here"))
    );
    assert_eq!(one.append(&late, None).await.unwrap(), 0);
    assert_eq!(verify(&other).await.unwrap(), head);

    let row = |body: &str| {
        [Row {
            part: "seats".to_owned(),
            body: body.to_owned(),
        }]
    };
    one.save("group", 600, &row("new"), false).await.unwrap();
    other.save("group", 599, &row("old"), true).await.unwrap();
    assert_eq!(one.rows("group").await.unwrap(), row("new"));
}

#[tokio::test]
async fn an_event_that_is_changed_or_taken_out_is_found() {
    for change in [
        "UPDATE events SET body = replace(body, 'yes', 'no') WHERE position = 3",
        "DELETE FROM events WHERE position = 3",
    ] {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        let store = SqlStore::open(&path).await.unwrap();
        store.append(&events(0..5), None).await.unwrap();
        let options = sqlx::sqlite::SqliteConnectOptions::new().filename(&path);
        let mut raw = sqlx::ConnectOptions::connect(&options).await.unwrap();
        let refused = sqlx::query(change).execute(&mut raw).await.unwrap_err();
        assert!(refused.to_string().contains("append-only"), "{refused}");
        for statement in [
            "DROP TRIGGER events_stay",
            "DROP TRIGGER events_stay_the_same",
            change,
        ] {
            sqlx::query(statement).execute(&mut raw).await.unwrap();
        }
        assert!(matches!(
            verify(&store).await,
            Err(JournalError::Altered { position: 3 })
        ));
    }
}
