//! Runs the scenarios on every backend, and tests recovery from a crash.
#![expect(clippy::unwrap_used, reason = "a test ends at the first surprise")]

mod scenarios;

use std::future::Future;
use std::path::Path;
use std::sync::Arc;

use folkmoot_store::{JobState, NewJob, PageRequest, Planned, Source, SqlStore, Store, StoreError};

/// Runs a scenario on an in-memory database, on a file, and on PostgreSQL if `TEST_POSTGRES` names a server.
async fn on_each_backend<F, Fut>(story: F)
where
    F: Fn(Arc<dyn Store>) -> Fut,
    Fut: Future<Output = ()>,
{
    story(Arc::new(SqlStore::in_memory().await.unwrap())).await;
    let folder = tempfile::tempdir().unwrap();
    story(Arc::new(open(&folder.path().join("book.sqlite")).await)).await;
    if let Some(url) = faults::new_postgres_database().await {
        let store = SqlStore::connect(Source::Postgres(url.into())).await;
        story(Arc::new(store.unwrap())).await;
    }
}

async fn open(path: &Path) -> SqlStore {
    SqlStore::open(path).await.unwrap()
}

#[tokio::test]
async fn a_cursor_moves_without_gaps() {
    on_each_backend(scenarios::cursor::lifecycle).await;
}

#[tokio::test]
async fn a_job_is_planned_run_retried_and_done() {
    on_each_backend(scenarios::job::lifecycle).await;
}

#[tokio::test]
async fn a_job_rejects_invalid_state_transitions() {
    on_each_backend(scenarios::job::every_forbidden_change_is_refused).await;
}

#[tokio::test]
async fn a_late_attempt_leaves_a_job_missed() {
    on_each_backend(scenarios::job::stays_missed).await;
}

#[tokio::test]
async fn a_missed_job_that_was_stored_as_failed_is_converted() {
    let folder = tempfile::tempdir().unwrap();
    let mut sources = vec![(Source::File(folder.path().join("old.sqlite")), 13)];
    let postgres = faults::new_postgres_database().await;
    sources.extend(postgres.map(|url| (Source::Postgres(url.into()), 5)));
    for (source, version) in sources {
        let schema = folkmoot_store::schema();
        schema.migrate(&source, Some(version)).await.unwrap();
        let pool = source.pool(1, "").unwrap();
        let old_rows = "INSERT INTO duties (unique_key, kind, group_address, proposal, state, attempts, failures, \
             not_before, last_error, created_at, updated_at, outcome, missed_at) VALUES \
             ('lost', 'execute', 'g', 1, 'failed', 3, 2, 10, 'too late', 11, 12, 'too late', 13), \
             ('refused', 'execute', 'g', 2, 'failed', 1, 0, 10, 'no', 11, 12, NULL, NULL), \
             ('late', 'roll_up', 'g', 3, 'running', 1, 0, 10, 'late', 11, 12, 'late', 14)";
        sqlx::query(old_rows).execute(&pool).await.unwrap();
        pool.close().await;

        let store = SqlStore::connect(source).await.unwrap();
        let mut book = store.begin().await.unwrap();
        let mut jobs = book.jobs();
        let lost = jobs.lookup("lost").await.unwrap().unwrap();
        assert_eq!(lost.state, JobState::Missed);
        assert_eq!((lost.attempts, lost.failures), (3, 2));
        assert_eq!(
            (lost.not_before, lost.created_at, lost.updated_at),
            (10, 11, 12)
        );
        let outcome = jobs.outcome("lost").await.unwrap().unwrap();
        assert_eq!(
            (&*outcome.sentence, outcome.missed_at),
            ("too late", Some(13))
        );
        for (key, state) in [("refused", JobState::Failed), ("late", JobState::Running)] {
            assert_eq!(jobs.lookup(key).await.unwrap().unwrap().state, state);
        }
        assert_eq!(jobs.plan(job("new"), 20).await.unwrap(), Planned::New);
    }
}

#[tokio::test]
async fn jobs_are_listed_in_pages() {
    on_each_backend(scenarios::job::listed).await;
}

#[tokio::test]
async fn a_ballot_is_received_once_and_settled_once() {
    on_each_backend(scenarios::ballot::lifecycle).await;
}

#[tokio::test]
async fn many_ballots_are_looked_up_and_settled_in_one_step() {
    on_each_backend(scenarios::ballot::in_bulk).await;
}

#[tokio::test]
async fn groups_are_learned_once() {
    on_each_backend(scenarios::group::lifecycle).await;
}

#[tokio::test]
async fn a_fee_is_counted_once_for_its_day_group_and_kind() {
    on_each_backend(scenarios::payment::lifecycle).await;
    on_each_backend(scenarios::payment::backlog).await;
}

#[tokio::test]
async fn a_dropped_or_cancelled_transaction_changes_nothing() {
    on_each_backend(scenarios::crash::dropped).await;
}

#[tokio::test]
async fn finished_records_are_pruned_by_age() {
    on_each_backend(scenarios::age::forgotten).await;
}

#[tokio::test]
async fn a_database_belongs_to_one_chain() {
    on_each_backend(scenarios::crash::bound).await;
}

#[tokio::test]
async fn a_store_that_is_opened_again_has_what_was_saved_and_no_more() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("book.sqlite");
    let store = open(&path).await;
    let mut saved = store.begin().await.unwrap();
    saved.cursor().start("chain-1", 5).await.unwrap();
    saved.jobs().plan(job("kept"), 1).await.unwrap();
    saved.jobs().claim("kept", 2).await.unwrap();
    saved.save().await.unwrap();
    let mut lost = store.begin().await.unwrap();
    lost.cursor().advance("chain-1", 5, 6).await.unwrap();
    lost.jobs().plan(job("lost"), 3).await.unwrap();
    // Simulate a crash: the transaction is neither saved nor cancelled before the file is reopened.
    drop(lost);
    drop(store);

    let store = open(&path).await;
    let mut found = store.begin().await.unwrap();
    assert_eq!(
        found.cursor().next_height("chain-1").await.unwrap(),
        Some(5)
    );
    assert_eq!(
        found.jobs().lookup("kept").await.unwrap().unwrap().state,
        JobState::Running
    );
    assert_eq!(found.jobs().lookup("lost").await.unwrap(), None);
    assert_eq!(
        found
            .jobs()
            .list(&Default::default(), PageRequest::first(9))
            .await
            .unwrap()
            .items
            .len(),
        1
    );
}

#[tokio::test]
async fn two_relayers_on_one_file_never_both_claim_a_job() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("book.sqlite");
    let (one, two) = (open(&path).await, open(&path).await);
    let mut plan = one.begin().await.unwrap();
    for number in 0..20 {
        assert_eq!(
            plan.jobs()
                .plan(job(&format!("job-{number}")), 1)
                .await
                .unwrap(),
            Planned::New
        );
    }
    plan.save().await.unwrap();
    let (by_one, by_two) = tokio::join!(claim_all(one), claim_all(two));
    assert_eq!(by_one + by_two, 20);
}

async fn claim_all(store: SqlStore) -> u32 {
    let mut claimed = 0;
    for number in 0..20 {
        let mut book = store.begin().await.unwrap();
        let outcome = book.jobs().claim(&format!("job-{number}"), 2).await;
        match outcome {
            Ok(_) => {
                book.save().await.unwrap();
                claimed += 1;
            }
            Err(StoreError::Conflict { .. }) => book.cancel().await.unwrap(),
            Err(other) => panic!("{other}"),
        }
    }
    claimed
}

#[tokio::test]
async fn a_file_that_is_not_a_database_is_refused_by_name() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("letter.txt");
    std::fs::write(
        &path,
        "Dear all, this is a letter and no database at all. ".repeat(40),
    )
    .unwrap();
    let error = SqlStore::open(&path).await.unwrap_err().to_string();
    assert!(error.contains("letter.txt"), "{error}");
    let error = SqlStore::open(&folder.path().join("no/such/folder.sqlite"))
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("folder.sqlite"), "{error}");
}

fn job(key: &str) -> NewJob {
    NewJob {
        key: key.to_owned(),
        kind: "roll_up".to_owned(),
        group: "wasm1group".to_owned(),
        proposal: Some(1),
        not_before: 0,
    }
}
