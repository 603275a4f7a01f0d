//! The contents of the databases, and the guarantees that they enforce.

use folkmoot_commons::wire::{Request, Reservation, Series};
use folkmoot_commons::{Kind, Rule};
use folkmoot_hub::{migrate, schema, verify};
use folkmoot_journal::Location;
use futures::future::join_all;
use harness::backup;
use serde_json::json;

use super::cluster::{Cluster, connect, count, hour, request, run};

const TABLES: [&str; 6] = [
    "cooperatives",
    "members",
    "economic_events",
    "proposals",
    "votes",
    "shared_resources",
];

fn need(what: &str) -> Request {
    request("mutual_aid_requested", None, json!({ "need": what }))
}

#[tokio::test]
async fn idempotency_keys_are_shared_between_processes() {
    let cluster = Cluster::shared().await;
    let second = cluster.start_replica().await;
    let (one, other) = (cluster.hub(0), &second.commons().unwrap().hub);
    let (baker, before) = (cluster.caller(0, "bakery"), one.position());
    let first = one.submit(&baker, "same", need("Rain")).await.unwrap();
    assert_eq!(other.submit(&baker, "same", need("Rain")).await, Ok(first));
    other.submit(&baker, "other", need("Rain")).await.unwrap();
    let refusal = one.submit(&baker, "other", need("Sun")).await.unwrap_err();
    assert_eq!(refusal.rule, Rule::KeyReused);
    assert_eq!([one.position(), other.position()], [before + 2; 2]);
}

#[tokio::test]
async fn raising_a_dispute_stays_idempotent_after_the_agreement_gains_a_party() {
    let cluster = Cluster::shared().await;
    let (hub, courier) = (cluster.hub(0), cluster.caller(1, "couriers"));
    let asked = hub
        .submit(&cluster.caller(0, "bakery"), "key", need("Rain"))
        .await;
    let id = asked.unwrap().aggregate_id;
    let complaint = |reason| {
        request(
            "dispute_raised",
            None,
            json!({ "about": id, "reason": reason }),
        )
    };
    let first = hub.submit(&courier, "key", complaint("No")).await.unwrap();
    for (by, name, data) in [
        (2, "mutual_aid_offered", json!({ "help": "A dance" })),
        (
            0,
            "mutual_aid_accepted",
            json!({ "cooperative": cluster.ids[2] }),
        ),
    ] {
        cluster.record(by, name, Some(id), data).await.unwrap();
    }
    assert_eq!(
        hub.submit(&courier, "key", complaint("No")).await,
        Ok(first)
    );
    let refusal = hub
        .submit(&courier, "key", complaint("Never"))
        .await
        .unwrap_err();
    assert_eq!(refusal.rule, Rule::KeyReused);
}

#[tokio::test]
async fn a_command_sees_writes_from_the_other_process() {
    let cluster = Cluster::shared().await;
    let second = cluster.start_replica().await;
    let van = cluster.offer(1, "Van", "open").await;
    let (other, baker) = (&second.commons().unwrap().hub, cluster.caller(0, "bakery"));
    let time = Reservation::of(hour(0));
    other.reserve(&baker, "key", van, &time).await.unwrap();
}

#[tokio::test]
async fn two_processes_that_read_one_feed_at_once_accuse_nobody() {
    let cluster = Cluster::of(2, 2, |_| {}).await;
    let second = cluster.start_replica().await;
    let (one, other) = (cluster.hub(0), &second.commons().unwrap().hub);
    let before = one.position();
    for nth in 0..40 {
        cluster.offer(1, &format!("Van {nth}"), "open").await;
    }
    futures::try_join!(one.settle(), other.settle()).unwrap();
    cluster.settle().await;
    assert_eq!((cluster.disputes(0), one.position()), (vec![], before + 40));
}

#[tokio::test]
async fn a_trail_has_its_first_event_or_none() {
    let cluster = Cluster::shared().await;
    let second = cluster.start_replica().await;
    let (other, baker) = (&second.commons().unwrap().hub, cluster.caller(0, "bakery"));
    let asked = cluster.hub(0).submit(&baker, "key", need("Rain")).await;
    let id = asked.unwrap().aggregate_id;
    let withdrawn = cluster.record(0, "withdrawn", Some(id), json!({})).await;
    withdrawn.unwrap();
    let versions = async || {
        let trail = other.trails(&baker, &[id]).await.unwrap();
        trail
            .iter()
            .map(|one| one.event.version)
            .collect::<Vec<_>>()
    };
    assert_eq!(versions().await, [0; 0]);
    other.conclude().await.unwrap();
    assert_eq!(versions().await, [1, 2]);
}

#[tokio::test]
async fn nothing_is_appended_to_a_log_that_was_replaced_under_a_running_server() {
    for change in [
        "DELETE FROM log WHERE position = {last}; DELETE FROM snapshots WHERE position = {last}",
        "UPDATE log SET hash = 'of another event' WHERE position = {last}",
    ] {
        let cluster = Cluster::of(2, 1, |_| {}).await;
        let (hub, baker) = (cluster.hub(0), cluster.caller(0, "bakery"));
        hub.submit(&baker, "last", need("Rain")).await.unwrap();
        let last = hub.position();
        let change = change.replace("{last}", &last.to_string());
        cluster.tamper(0, &change).await;
        for key in ["new", "last"] {
            let refusal = hub.submit(&baker, key, need("Rain")).await.unwrap_err();
            assert_eq!(refusal.rule, Rule::Unavailable, "{key} after {change}");
        }
        for table in ["log", "snapshots"] {
            let beyond = format!("{table} WHERE position > {last}");
            assert_eq!(count(&mut cluster.database(0).await, &beyond).await, 0);
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_of_two_hundred_competing_bookings_wins_across_two_processes() {
    let cluster = Cluster::shared().await;
    let van = cluster.offer(1, "Van", "open").await;
    let second = cluster.start_replica().await;
    let (hubs, baker) = (
        [cluster.hub(0), &second.commons().unwrap().hub],
        &cluster.caller(0, "bakery's hand"),
    );
    let answers = join_all((0..200).map(|nth| async move {
        hubs[nth % 2]
            .reserve(baker, &nth.to_string(), van, &Reservation::of(hour(0)))
            .await
    }))
    .await;
    assert_eq!(
        answers
            .into_iter()
            .filter_map(Result::err)
            .map(|refusal| refusal.rule)
            .collect::<Vec<_>>(),
        [Rule::Taken; 199]
    );
    assert_eq!(
        count(
            &mut cluster.database(0).await,
            "snapshots WHERE resource_id IS NOT NULL"
        )
        .await,
        1
    );
}

#[tokio::test]
async fn a_booking_waits_for_another_process_that_is_slow_to_commit() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let van = cluster.offer(1, "Van", "open").await;
    let mut db = cluster.database(0).await;
    let lock = match cluster.servers[0].config.postgres {
        Some(_) => "BEGIN; LOCK log IN SHARE MODE",
        None => "BEGIN IMMEDIATE",
    };
    run(&mut db, lock).await.unwrap();
    let mut booking = Box::pin(cluster.book(0, van, 0));
    let blocked = tokio::time::timeout(std::time::Duration::from_millis(100), &mut booking);
    assert!(blocked.await.is_err());
    run(&mut db, "COMMIT").await.unwrap();
    assert!(cluster.get(1, booking.await.unwrap()).is_some());
}

/// SQLite waits by the real clock, so this reads the limit instead of reaching it.
#[tokio::test]
async fn sqlite_waits_25_seconds_for_another_process() {
    let pool = folkmoot_database::Source::Memory
        .pool(1, schema().pragmas)
        .unwrap();
    let limit = sqlx::query_scalar("PRAGMA busy_timeout").fetch_one(&pool);
    let milliseconds: i64 = limit.await.unwrap();
    assert_eq!(milliseconds, 25_000);
}

#[tokio::test]
async fn idempotency_survives_a_restart_and_a_series_is_atomic() {
    let mut cluster = Cluster::shared().await;
    let (van, baker) = (
        cluster.offer(1, "Van", "open").await,
        cluster.caller(0, "bakery's hand"),
    );
    let daily = |days| Reservation {
        series: Some(Series {
            rrule: format!("FREQ=DAILY;COUNT={days}"),
            time_zone: "UTC".to_owned(),
        }),
        ..Reservation::of(hour(0))
    };
    cluster.book(2, van, 72).await.unwrap();
    assert_eq!(
        cluster
            .hub(0)
            .reserve(&baker, "key", van, &daily(4))
            .await
            .unwrap_err()
            .rule,
        Rule::Taken
    );
    assert_eq!(
        cluster.hub(0).read(|state| state.of(Kind::Booking).count()),
        1
    );
    let first = cluster
        .hub(0)
        .reserve(&baker, "key", van, &daily(3))
        .await
        .unwrap();
    let before = cluster.hub(0).read(|state| state.all().to_vec());
    cluster.stop(0).await;
    cluster.start(0).await;
    let hub = cluster.hub(0);
    assert_eq!(hub.reserve(&baker, "key", van, &daily(3)).await, Ok(first));
    assert_eq!(
        hub.reserve(&baker, "key", van, &daily(2))
            .await
            .unwrap_err()
            .rule,
        Rule::KeyReused
    );
    assert_eq!(hub.read(|state| state.all().to_vec()), before);
    let farmer = cluster.caller(0, "farm");
    hub.submit(&farmer, "key", need("Rain")).await.unwrap();
}

#[tokio::test]
async fn migrations_go_down_and_up_with_data_and_the_tables_fill_again() {
    let mut cluster = Cluster::shared().await;
    cluster.exchange(0, 1).await;
    let location = cluster.hub(0).settings.database.clone();
    let events = cluster.hub(0).position();
    for (version, expected) in [
        (4, [3, 3, 1, 6, 6, 1]),
        (3, [3, 3, 1, 6, 6, 1]),
        (2, [3, 3, 1, 6, 6, 1]),
        (1, [3, 3, 1, 6, 6, 1]),
        (0, [0, 0, 0, 6, 6, 0]),
    ] {
        cluster.settle().await;
        cluster.stop(0).await;
        migrate(&location, Some(version)).await.unwrap();
        assert_eq!(
            run(
                &mut cluster.database(0).await,
                "SELECT id FROM votes WHERE false"
            )
            .await
            .is_ok(),
            version > 1
        );
        cluster.start(0).await;
        cluster.settle().await;
        let mut db = cluster.database(0).await;
        for (table, rows) in TABLES.into_iter().zip(expected) {
            assert_eq!(
                count(&mut db, table).await,
                rows,
                "{table} after version {version}"
            );
        }
        let hub = cluster.hub(0);
        let verified = verify(&location, &*hub.journal, Vec::new()).await.unwrap();
        assert_eq!(verified.events, if version > 0 { events } else { 0 });
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn no_role_reads_the_rows_of_another_cooperative() {
    let cluster = Cluster::shared().await;
    let tractor = cluster.offer(2, "Tractor", "internal").await;
    cluster.book(2, tractor, 0).await.unwrap();
    cluster
        .client("farm")
        .await
        .aggregate(folkmoot_commons::Uuid::nil())
        .await
        .unwrap_err();
    cluster.settle().await;
    let (mut db, farm) = (cluster.database(0).await, cluster.ids[2].to_string());
    run(
        &mut db,
        &format!("INSERT INTO identities VALUES ('account', '{farm}', 'member', 'wallet')"),
    )
    .await
    .unwrap();
    // Cooperatives, proposals and votes are public, so they aren't listed here.
    let all =
        "log snapshots member_keys identities refusals members economic_events shared_resources";
    let grants = [
        ("NONE", all),
        ("folkmoot_events", "log snapshots"),
        ("folkmoot_feeds", "log"),
        ("folkmoot_identity", "member_keys identities refusals"),
        (
            "folkmoot_projections",
            "members economic_events shared_resources",
        ),
        (
            "folkmoot_reader",
            "log members economic_events shared_resources",
        ),
    ];
    for (role, granted) in grants {
        for table in all.split(' ') {
            run(&mut db, &format!("SET ROLE {role}")).await.unwrap();
            if !granted.split(' ').any(|one| one == table) {
                assert!(
                    run(&mut db, &format!("SELECT 1 FROM {table}"))
                        .await
                        .unwrap_err()
                        .contains("permission denied"),
                    "{role} {table}"
                );
                continue;
            }
            for (scope, sees) in [
                (&*farm, true),
                (&cluster.ids[0].to_string(), false),
                ("", false),
                ("server", role != "folkmoot_reader"),
            ] {
                run(&mut db, &format!("SET folkmoot.scope = '{scope}'"))
                    .await
                    .unwrap();
                assert_eq!(
                    count(&mut db, &format!("{table} WHERE readers = '{farm}'")).await > 0,
                    sees,
                    "{role} {table} {scope}"
                );
            }
        }
    }
    let twice = "SET ROLE NONE; INSERT INTO snapshots SELECT -1, 0, readers, body, resource_id, starts + 1, ends, kind FROM snapshots WHERE starts > 0";
    assert!(
        run(&mut db, twice)
            .await
            .unwrap_err()
            .contains("bookings_never_overlap")
    );
}

// The proxy needs a thread of its own, because looking up an evicted aggregate blocks.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn a_database_that_was_gone_is_used_again() {
    let (port, line) = super::cluster::line().await;
    let real = harness::browser::between(&super::cluster::service("POSTGRES").unwrap(), "@", "/")
        .to_owned();
    line.send_replace(real.parse().ok());
    let cluster = Cluster::of(2, 1, |config| {
        config
            .postgres
            .iter_mut()
            .for_each(|url| url.0 = url.0.replace(&real, &format!("127.0.0.1:{port}")))
    })
    .await;
    let van = cluster.offer(1, "Van", "open").await;
    line.send_replace(None);
    assert_eq!(
        cluster.book(0, van, 0).await.unwrap_err().rule,
        Rule::Unavailable
    );
    line.send_replace(real.parse().ok());
    // After a timeout, lookups of evicted aggregates pause for a few seconds.
    while let Err(refusal) = cluster.book(0, van, 0).await {
        assert_eq!(refusal.rule, Rule::Unavailable);
        tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    }
    cluster.settle().await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: scripts/commons-tests"]
async fn a_connection_dropped_while_idle_fails_no_command() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let others = "pg_stat_activity WHERE datname = current_database() AND usename = current_user AND pid <> pg_backend_pid()";
    for name in ["Van", "Oven", "Press"] {
        cluster.offer(1, name, "open").await;
        // Wait until the writer no longer assumes that its last connection is alive.
        tokio::time::sleep(std::time::Duration::from_millis(100)).await;
        let ending = format!("SELECT pg_terminate_backend(pid, 10000) FROM {others}");
        assert!(run(&mut cluster.database(0).await, &ending).await.unwrap() > 0);
    }
}

#[tokio::test]
async fn a_backup_brings_the_commons_in_sqlite_back() {
    let mut cluster = Cluster::of(2, 1, |config| {
        config.postgres = None;
        config.database.set_file_name("folkmoot.sqlite");
    })
    .await;
    let van = cluster.offer(1, "Van", "open").await;
    cluster.book(0, van, 0).await.unwrap();
    cluster.settle().await;
    let old = cluster.world.folder.path();
    let (file, new) = (old.join("relay.tar"), old.join("new"));
    backup::save(&file, old).await.unwrap();
    cluster.stop(0).await;
    backup::restore(&file, &new).await.unwrap();
    cluster.servers[0].config.database = new.join("folkmoot.sqlite");
    cluster.start(0).await;
    assert_eq!(cluster.book(1, van, 0).await.unwrap_err().rule, Rule::Taken);
    let hub = cluster.hub(0);
    verify(&hub.settings.database, &*hub.journal, Vec::new())
        .await
        .unwrap();
}

#[tokio::test]
async fn the_journal_migrates_down_and_up_and_is_rebuilt_from_the_chain() {
    let mut cluster = Cluster::of(2, 1, |_| {}).await;
    let (mut db, migrator) = match &cluster.hub(0).settings.journal {
        Location::Postgres(_) => (
            cluster.database(0).await,
            folkmoot_journal::schema().postgres,
        ),
        Location::Sqlite(path) => (
            connect(&format!("sqlite://{}", path.display())).await,
            folkmoot_journal::schema().sqlite,
        ),
    };
    let votes = "events WHERE body LIKE '%vote_cast%'";
    assert_eq!(count(&mut db, votes).await, 4);
    cluster.stop(0).await;
    migrator.undo(&mut db, 0).await.unwrap();
    run(&mut db, "SELECT 1 FROM events").await.unwrap_err();
    cluster.start(0).await;
    cluster.settle().await;
    assert_eq!(count(&mut db, votes).await, 4);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_batch_that_is_decided_while_the_last_is_stored_sees_all_of_it() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let (van, hub) = (cluster.offer(1, "Van", "open").await, cluster.hub(0));
    let (baker, mut db) = (cluster.caller(0, "bakery"), cluster.database(0).await);
    // A repeated idempotency key makes the writer query the database, which lets the test track its progress.
    hub.submit(&baker, "old", need("Rain")).await.unwrap();
    let submit = async |key: &str, nth| {
        let keys = (0..300).map(|one| format!("{key} {one}"));
        let needs = keys
            .chain(["old".to_owned()])
            .map(|key| (key, need("Rain")));
        let time = json!({ "resource_id": van, "period": hour(nth) });
        let booking = (key.to_owned(), request("booking_requested", None, time));
        let written = hub.submit_all(&baker, needs.chain([booking]).collect());
        written.await.map_err(|refusal| refusal.rule)
    };
    let lock = match cluster.servers[0].config.postgres {
        Some(_) => "BEGIN; LOCK log IN SHARE MODE",
        None => "BEGIN IMMEDIATE",
    };
    // Try the same keys twice, and then different keys for the same hour.
    for (nth, first, second) in [(0, "a", "a"), (1, "b", "c")] {
        let (before, uses) = (hub.position(), hub.metrics.database_uses.get());
        let asked = async |times| {
            while hub.metrics.database_uses.get() < uses + times {
                tokio::task::yield_now().await;
            }
        };
        // The lock stalls the first batch. The three uses are its key lookup, its write and the second's key lookup.
        run(&mut db, lock).await.unwrap();
        let (one, other, ()) = tokio::join!(
            submit(first, nth),
            async {
                asked(2).await;
                submit(second, nth).await
            },
            async {
                asked(3).await;
                assert_eq!(hub.position(), before);
                run(&mut db, "COMMIT").await.unwrap();
            }
        );
        assert_eq!(hub.position(), before + 301);
        assert_eq!(
            other,
            if first == second {
                one
            } else {
                Err(Rule::Taken)
            }
        );
    }
    cluster.settle().await;
    verify(&hub.settings.database, &*hub.journal, Vec::new())
        .await
        .unwrap();
}
