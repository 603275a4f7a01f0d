//! The rolling set of daily backups.

use std::fs;
use std::num::NonZeroUsize;

use folkmoot_backup::{backup_if_due, keep_daily};
use folkmoot_chain::clock::{Clock, ManualClock};

use super::site::{NOW, PASSPHRASE, Site, names, with_passphrase};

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
async fn the_task_goes_on_from_day_to_day() {
    let site = Site::new().await;
    let (layout, clock) = (site.layout("home"), ManualClock::eager(NOW));
    let third_noon = async {
        while clock.now() < NOW + 2 * DAY + DAY / 2 {
            tokio::task::yield_now().await;
        }
    };
    let task: std::pin::Pin<Box<dyn Future<Output = ()> + Send>> =
        Box::pin(keep_daily(&layout, TWO, &clock));
    tokio::select! {
        () = task => panic!("the task ended"),
        () = third_noon => {}
    }
    let kept = [
        "folkmoot-daily-2026-01-02.tar.gz",
        "folkmoot-daily-2026-01-03.tar.gz",
    ];
    assert_eq!(names(&site.at("home/backups")), kept);
}
