//! The ICN reporting tables, as an SQL report reads them.

use folkmoot_commons::Event;
use serde_json::{Value, json};
use sqlx::{AnyConnection, AssertSqlSafe};

use super::cluster::{Cluster, count};

/// A column of an event's row, as text.
async fn cell(db: &mut AnyConnection, event: &Event, column: &str) -> Option<String> {
    let id = event.event_id;
    let statement = format!("SELECT CAST({column} AS TEXT) FROM economic_events WHERE id = '{id}'");
    let query = sqlx::query_scalar(AssertSqlSafe(statement));
    query.fetch_one(db).await.unwrap()
}

#[tokio::test]
async fn each_economic_event_has_a_row_that_says_the_same() {
    let cluster = Cluster::shared().await;
    let before = cluster.hub(0).position();
    let need =
        json!({ "need": "Flour, \"00\" {or} \\N, NULL 'y' añejo", "description": "Two\nlines" });
    let asked = cluster.record(0, "mutual_aid_requested", None, need).await;
    asked.unwrap();
    let exchange = cluster.exchange(0, 1).await;
    for by in [0, 1] {
        cluster.adopt(by, exchange).await;
    }
    cluster.settle().await;
    let log = cluster.hub(0).log_after(before).await.unwrap();
    let mut events: Vec<_> = log.iter().map(|entry| entry.event().unwrap()).collect();
    events.retain(|event| event.fact.name() != "resource_registered");
    let (mut db, mut seen) = (cluster.database(0).await, Vec::new());
    assert_eq!(count(&mut db, "economic_events").await, 3);
    for event in &events {
        let whole = json!(event);
        for (column, field) in [
            ("event_type", "/event_type"),
            ("aggregate_id", "/aggregate_id"),
            ("initiator_id", "/initiator/member"),
        ] {
            let expected = whole.pointer(field).and_then(Value::as_str);
            assert_eq!(cell(&mut db, event, column).await.as_deref(), expected);
        }
        for (column, field) in [
            ("participants", "participants"),
            ("event_data", "data"),
            ("governance_metadata", "governance_approval"),
        ] {
            let text = cell(&mut db, event, column).await.unwrap();
            assert_eq!(text.parse::<Value>().unwrap(), whole[field]);
        }
        let time = cell(&mut db, event, "created_at").await.unwrap();
        let expected = event.timestamp.format("%F %T").to_string();
        assert_eq!(time.replace('T', " ").trim_end_matches('Z'), expected);
        let status = cell(&mut db, event, "governance_status").await.unwrap();
        let readers = cell(&mut db, event, "readers").await.unwrap();
        seen.push((status, readers));
    }
    let both = events[1]
        .participants
        .iter()
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join(" ");
    let expected = [
        ("not_required", "*"),
        ("pending", &both),
        ("approved", &both),
    ];
    assert_eq!(
        seen,
        expected.map(|(status, readers)| (status.to_owned(), readers.to_owned()))
    );
}
