//! The rolling set of daily backups.

use std::fs;
use std::num::NonZeroUsize;
use std::time::Duration;

use folkmoot_backup::{
    backup_after_founding, backup_before_migration, backup_before_start, backup_if_due,
};
use folkmoot_database::{Database, Source};

use super::site::{NOW, PASSPHRASE, Site, has, names, with_passphrase};

const DAY: u64 = 86_400;
const TWO: NonZeroUsize = NonZeroUsize::new(2).unwrap();

#[tokio::test]
async fn one_backup_is_made_a_day_and_only_old_daily_backups_are_deleted() {
    let site = Site::new().await;
    let (layout, folder) = (site.layout("home"), site.at("home/backups"));
    fs::create_dir_all(folder.join(".folkmoot-work-killed")).unwrap();
    let foreign = [
        "before-upgrade.tar.gz",
        "folkmoot-daily-2020-01-01.tar.gz.keep",
        "folkmoot-daily-20200101.tar.gz",
    ];
    for name in foreign.into_iter().chain([".folkmoot-work-killed/.lock"]) {
        fs::write(folder.join(name), "\n").unwrap();
    }
    for (now, is_due) in [
        (NOW, true),
        (NOW + DAY - 1, false),
        (NOW + DAY, true),
        (NOW + 9 * DAY, true),
    ] {
        assert_eq!(
            backup_if_due(&layout, TWO, now).await.unwrap().is_some(),
            is_due
        );
    }
    let kept = [
        "folkmoot-daily-2026-01-02.tar.gz",
        "folkmoot-daily-2026-01-10.tar.gz",
    ];
    let mut expected = [&foreign[..], &kept].concat();
    expected.sort_unstable();
    assert_eq!(names(&folder), expected);
    site.restore(
        &format!("home/backups/{}", kept[1]),
        "new",
        with_passphrase(PASSPHRASE),
    )
    .await
    .unwrap();

    fs::remove_file(site.at("home/chain.sqlite")).unwrap();
    backup_if_due(&layout, NonZeroUsize::MIN, NOW + 10 * DAY)
        .await
        .unwrap_err();
    assert_eq!(names(&folder), expected, "a failure expires nothing");
}

#[tokio::test]
async fn backups_dated_in_the_future_do_not_push_out_todays() {
    let site = Site::new().await;
    for now in [NOW + 400 * DAY, NOW + 401 * DAY, NOW] {
        backup_if_due(&site.layout("home"), TWO, now).await.unwrap();
    }
    let kept = [
        "folkmoot-daily-2026-01-01.tar.gz",
        "folkmoot-daily-2027-02-06.tar.gz",
    ];
    assert_eq!(names(&site.at("home/backups")), kept);
}

#[tokio::test]
async fn a_founding_and_an_upgrade_are_backed_up_once_and_expire_with_the_daily_backups() {
    let site = Site::new().await;
    let (layout, folder) = (site.layout("home"), site.at("home/backups"));
    backup_before_start(&layout, 2, NOW).await.unwrap();
    backup_after_founding(&layout, NOW - DAY, NOW)
        .await
        .unwrap();
    assert_eq!(names(&folder), [""; 0]);

    for now in [NOW + 65, NOW + 600] {
        backup_after_founding(&layout, NOW + 60, now).await.unwrap();
    }
    let latest =
        "DELETE FROM _sqlx_migrations WHERE version = (SELECT max(version) FROM _sqlx_migrations)";
    site.execute("home/folkmoot.pages.sqlite", latest);
    for is_first in [true, false] {
        let made = backup_before_migration(&layout, NOW).await.unwrap();
        assert_eq!(made.is_some(), is_first);
    }
    for now in [NOW, NOW + DAY] {
        backup_if_due(&layout, TWO, now).await.unwrap();
    }
    let all = [
        "folkmoot-before-upgrade-2026-01-01.tar.gz",
        "folkmoot-daily-2026-01-01.tar.gz",
        "folkmoot-daily-2026-01-02.tar.gz",
        "folkmoot-new-group-2026-01-01-000100.tar.gz",
    ];
    assert_eq!(names(&folder), all);
    backup_if_due(&layout, TWO, NOW + 2 * DAY).await.unwrap();
    assert_eq!(names(&folder), [all[2], "folkmoot-daily-2026-01-03.tar.gz"]);
}

#[tokio::test]
async fn a_new_release_does_not_start_without_its_backup_unless_backups_are_off() {
    let site = Site::new().await;
    let layout = site.layout("home");
    fs::write(site.at("home/last-release"), "0.0.1").unwrap();
    fs::write(site.at("home/backups"), "not a folder").unwrap();
    let error = backup_before_start(&layout, 2, NOW).await.unwrap_err();
    has(&error.to_string(), "the backup before that failed");
    backup_before_start(&layout, 0, NOW).await.unwrap();
    backup_before_start(&layout, 2, NOW).await.unwrap();
}

#[tokio::test]
async fn neither_an_empty_database_nor_a_wrong_clock_rotates_good_backups_away() {
    let site = Site::new().await;
    let (layout, folder) = (site.layout("home"), site.at("home/backups"));
    let three = NonZeroUsize::new(3).unwrap();
    site.chain
        .execute_batch("INSERT INTO txs VALUES (0)")
        .unwrap();
    for now in [NOW, NOW + 400 * DAY, NOW + 401 * DAY, NOW + DAY] {
        backup_if_due(&layout, three, now).await.unwrap();
    }
    let good = names(&folder);
    assert_eq!(good[0], "folkmoot-daily-2026-01-01.tar.gz");

    fs::write(site.at("home/folkmoot.pages.sqlite"), "").unwrap();
    let error = backup_if_due(&layout, NonZeroUsize::MIN, NOW + 2 * DAY)
        .await
        .unwrap_err();
    has(
        &error.to_string(),
        "folkmoot.pages.sqlite is missing or empty",
    );
    assert_eq!(names(&folder), good);
}

#[tokio::test]
async fn a_backup_delays_no_write_and_erased_text_leaves_the_disk_once_it_ends() {
    let site = Site::new().await;
    let file = site.at("home/folkmoot.pages.sqlite");
    let source = Source::File(file.clone());
    let db = Database::open(source, &folkmoot_services::database::schema())
        .await
        .unwrap();
    let write = async |sql: &'static str| {
        sqlx::query(sql).execute(db.writer()).await.unwrap();
        db.scrub().await;
    };
    let is_on_disk = || {
        let files = [file.clone(), file.with_extension("sqlite-wal")];
        let bytes = files
            .map(|path| fs::read(path).unwrap_or_default())
            .concat();
        String::from_utf8_lossy(&bytes).contains("quixotic")
    };
    write("INSERT INTO calendars (token, wallet) VALUES ('quixotic', 'w')").await;
    assert!(is_on_disk());

    // A backup holds a read transaction for the whole copy.
    let backup = rusqlite::Connection::open(&file).unwrap();
    backup.execute_batch("BEGIN").unwrap();
    backup
        .query_row("SELECT count(*) FROM calendars", [], |_| Ok(()))
        .unwrap();
    write("DELETE FROM calendars").await;
    assert!(is_on_disk());
    drop(backup);
    let scrubbed = async {
        while is_on_disk() {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(120), scrubbed)
        .await
        .unwrap();
}
