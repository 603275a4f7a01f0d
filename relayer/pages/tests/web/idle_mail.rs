//! A round of mail skips subscribers, the host and absent invitees until something changes. The tests in this file delete
//! the record of a mail, so that any round that looked would send the mail again.

pub(super) mod rowers;
mod statements;
mod visits;

use harness::venture::at;

use super::complete_group::create_complete;
use super::coop::Coop;
use super::first_officers::{mail_invitations, site};
use super::host::become_host;
use super::storage::set_quota;
use super::{Club, DAY};

pub(super) async fn execute(club: &Club, sql: &'static str) {
    let source = club.config.pages_database().unwrap();
    source.connect(sql).await.unwrap();
}

async fn count_mails(club: &Club, text: &str) -> usize {
    let mails = club.mail().await;
    mails.iter().filter(|mail| mail.contains(text)).count()
}

#[tokio::test]
async fn a_lasting_warning_is_checked_again_only_for_its_weekly_reminder() {
    const WARNING: &str = "80% of the quota";
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let club = &coop.club;
    let mut host = become_host(club, "Hal").await;
    host.open("/notifications").await.shows(200, "As the host");
    ada.open("/notifications").await.lacks("As the host");
    club.subscribe("Hal", "hal@example.org").await;
    assert_eq!(count_mails(club, WARNING).await, 0);

    set_quota(&host, &coop.group, 1).await;
    ada.open(&coop.at("documents")).await;
    ada.attach("plan", &"x".repeat(800_000)).await;
    host.open("/host").await.shows(200, WARNING);
    assert_eq!(count_mails(club, WARNING).await, 1);

    execute(club, "DELETE FROM mailed").await;
    assert_eq!(count_mails(club, WARNING).await, 0);
    club.waits(std::time::Duration::from_secs(7 * DAY)).await;
    assert_eq!(count_mails(club, WARNING).await, 1);
}

#[tokio::test]
async fn absent_invitees_are_checked_only_at_a_deadline_or_after_a_change() {
    const NEWS: &str = "has stopped waiting";
    let site = site().await;
    let club = &site.club;
    let list = "Name,Email,Office\nMaya,maya@example.org,Chair\nLuis,luis@example.org,Treasurer\nWes,wes@example.org,";
    let (group, mut maya) =
        create_complete(&site, &[("preset", "consumer-cooperative")], list).await;
    mail_invitations(&site, &group, &mut maya, 2).await;
    assert_eq!(count_mails(club, NEWS).await, 0);
    site.wait(15 * DAY).await;
    assert_eq!(count_mails(club, NEWS).await, 2);

    execute(club, "DELETE FROM mailed; UPDATE books_settings SET value = replace(value, 'first-officers/', '')").await;
    assert_eq!(count_mails(club, NEWS).await, 0);
    maya.open(&at(&group, "documents")).await;
    maya.attach("plan", "a change").await;
    assert_eq!(count_mails(club, NEWS).await, 2);
}
