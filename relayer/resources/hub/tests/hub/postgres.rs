//! PostgreSQL behind PgBouncer, and the manual's recipe for reports.

use folkmoot_backup::Layout;
use folkmoot_daemon::config::{Home, Secret};
use folkmoot_hub::Location;
use harness::browser::between;

use super::cluster::{Cluster, connect, count, run, service};

const MANUAL: &str = include_str!("../../../../../docs/integrating/commons-api.md");

#[tokio::test]
#[ignore = "needs PgBouncer: scripts/commons-tests"]
async fn a_pooler_that_does_not_keep_sessions_is_refused_with_a_remedy() {
    let pooler = service("PGBOUNCER").unwrap();
    for (path, remedy) in [
        ("by_transaction", "pool_mode = session"),
        (
            "folkmoot?options=-cunknown.setting%3D1",
            "ignore_startup_parameters",
        ),
    ] {
        let location = Location::Postgres(format!("{pooler}/{path}").into());
        let errors = [
            location.open().await.err().map(|error| error.to_string()),
            folkmoot_hub::migrate(&location, None)
                .await
                .err()
                .map(|error| error.to_string()),
        ];
        for error in errors.map(Option::unwrap_or_default) {
            assert!(error.contains(remedy), "{path}: {error:?}");
        }
    }
}

#[tokio::test]
#[ignore = "needs PgBouncer: scripts/commons-tests"]
async fn the_commons_work_behind_a_pooler_that_keeps_sessions() {
    let cluster = Cluster::of(2, 1, |config| {
        let Secret(url) = config.postgres.as_mut().unwrap();
        let (_, database) = url.rsplit_once('/').unwrap();
        *url = format!("{}/{database}", service("PGBOUNCER").unwrap());
    })
    .await;
    let id = cluster.exchange(0, 1).await;
    let trail = cluster
        .hub(0)
        .trails(&cluster.caller(0, "bakery"), &[id])
        .await;
    assert_eq!(trail.unwrap().len(), 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn the_manuals_role_for_reports_reads_all_rows_and_no_keys() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    for side in [0, 1] {
        cluster.adopt(side, id).await;
    }
    cluster.settle().await;
    let blocks = MANUAL.split("```sql\n").skip(1);
    let blocks: Vec<_> = blocks.map(|rest| between(rest, "", "```")).collect();
    let [setup, report] = blocks[..] else {
        panic!("{blocks:?}");
    };
    // Roles belong to the cluster, which outlives this test.
    let role = format!("reports_{}", id.simple());
    let setup = setup.replace("folkmoot_reports", &role);
    run(&mut cluster.database(0).await, &setup).await.unwrap();

    let Secret(url) = cluster.servers[0].config.postgres.as_ref().unwrap();
    let (_, server) = url.rsplit_once('@').unwrap();
    let options = between(MANUAL, "@HOST/DATABASE", "'");
    let mut db = connect(&format!("postgres://{role}:PASSWORD@{server}{options}")).await;
    assert_eq!(count(&mut db, "cooperatives").await, 2);
    let report = report.trim().trim_end_matches(';');
    let approved =
        format!("({report}) AS approved WHERE event_type = 'resource_exchange_approved'");
    assert_eq!(count(&mut db, &approved).await, 1);
    for statement in [
        "SELECT * FROM member_keys",
        "SELECT * FROM sessions",
        "DELETE FROM votes",
    ] {
        let error = run(&mut db, statement).await.unwrap_err();
        assert!(error.contains("permission denied"), "{error}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn the_commons_move_from_sqlite_and_still_verify() {
    let mut cluster = Cluster::of(2, 1, |config| config.postgres = None).await;
    let id = cluster.exchange(0, 1).await;
    cluster.adopt(0, id).await;
    cluster.settle().await;
    let before = cluster.hub(0).read(|state| state.all().to_vec());
    cluster.stop(0).await;

    let url = faults::new_postgres_database().await.unwrap();
    let home = Home::find(Some(cluster.world.folder.path())).unwrap();
    std::fs::write(
        home.config(),
        format!("database = \"0.db\"\npostgres = {url:?}"),
    )
    .unwrap();
    let moved = folkmoot_backup::move_to_postgres(&Layout::read(&home, None).unwrap()).await;
    assert_eq!(moved.unwrap().len(), 4);
    cluster.servers[0].config.postgres = Some(Secret(url));
    cluster.start(0).await;
    assert_eq!(cluster.hub(0).read(|state| state.all().to_vec()), before);

    cluster.adopt(1, id).await;
    cluster.settle().await;
    assert_eq!(cluster.status(0, id), "approved");
    let hub = cluster.hub(0);
    let verified = folkmoot_hub::verify(&hub.settings.database, &*hub.journal, Vec::new()).await;
    assert_eq!(verified.unwrap().events, hub.position());
}
