//! Officers see whom mail didn't reach, and members can save a meeting in their calendar.

use harness::venture::{Venture, at};

use super::coop::Coop;
use super::remote_steps::save_page;
use super::{Browser, Club, between};

const MEETING: [(&str, &str); 3] = [
    ("title", "Assembly"),
    ("when", "2026-01-09T19:30"),
    ("meeting-place", "Mill Hall; upstairs"),
];

async fn club_that_cannot_mail_fay() -> Club {
    let club = Club::with_mail_due().await;
    club.mailbox.apply(|line| match line {
        "RCPT TO:<fay@example.org>" => Some("550 5.1.1 no such user"),
        _ => None,
    });
    club
}

fn unreached(member: &Browser) -> &str {
    between(&member.html, "id=\"unreached\"", "</div>")
}

#[tokio::test]
async fn a_member_is_told_of_her_rejected_address_until_she_changes_it() {
    let club = club_that_cannot_mail_fay().await;
    club.mail().await;
    let mut eve = club.member("Eve").await;
    eve.open("/").await.lacks("be delivered");
    let mut fay = club.member("Fay").await;
    fay.open("/").await.shows(200, "An email to you");
    club.world.advance(60).await;
    club.settles().await;
    club.subscribe("Fay", "fay@example.com").await;
    fay.open("/").await.lacks("be delivered");
}

#[tokio::test]
async fn only_the_secretary_learns_whom_a_vote_did_not_reach() {
    let (mut coop, [_, mut bo, _]) = Coop::with_members("members").await;
    coop.club.mailbox.apply(|line| match line {
        "RCPT TO:<ada@example.org>" => Some("550 5.1.1 no such user"),
        _ => None,
    });
    coop.wait(60).await;
    let proposal = [("title", "A new awning")];
    coop.act(&mut bo, "propose/statement", "review", &proposal)
        .await;
    coop.club.mail().await;
    // The founder stands in until the group has a secretary.
    coop.eve.open("/").await.shows(200, "An email to Ada Quill");
    bo.open("/").await.lacks("be delivered");
}

#[tokio::test]
async fn the_author_of_an_announcement_sees_whom_it_did_not_reach() {
    let club = club_that_cannot_mail_fay().await;
    // A post has the time of the relayer's clock, which must be after Fay subscribed.
    club.waits(std::time::Duration::from_secs(3_600)).await;
    let mut eve = club.member("Eve").await;
    eve.open(&club.at("threads/announce")).await;
    let announcement = [("title", "New locks"), ("text", "Collect your key.")];
    let page = eve.send("announcement", &announcement).await.path.clone();
    eve.shows(200, "sent yet (1)</summary><p>Fay");
    club.mail().await;
    eve.open(&page).await.lacks("sent yet");
    assert!(unreached(&eve).contains("Fay"));
    assert!(!unreached(&eve).contains("Eve"));
    let mut fay = club.member("Fay").await;
    fay.open(&page).await.shows(200, "New locks");
    fay.lacks("unreached");
}

#[tokio::test]
async fn a_cancellation_updates_the_calendar_file_and_lists_whom_it_did_not_reach() {
    let club = club_that_cannot_mail_fay().await;
    let mut eve = club.member("Eve").await;
    eve.send_at("meetings", "meeting", &MEETING).await;
    club.mail().await;
    let page = club.at("meetings/1");
    let file = format!("{page}/meeting.ics");
    eve.open(&file).await.shows(200, "DTSTART:20260109T193000Z");
    eve.shows(200, r"LOCATION:Mill Hall\; upstairs")
        .shows(200, "SEQUENCE:0");
    let id = between(&eve.html, "UID:", "\r\n").to_owned();
    let mut stranger = Browser::of(&club.relay, "Noor").await;
    stranger.open(&file).await.lacks("Mill Hall");

    eve.open(&page).await.send("cancel-meeting", &[]).await;
    club.mail().await;
    eve.open(&file).await.lacks("SEQUENCE:0");
    eve.shows(200, "STATUS:CANCELLED").shows(200, &id);
    eve.open(&page).await;
    assert!(unreached(&eve).contains("Fay"));
    assert!(!unreached(&eve).contains("Eve"));
}

#[tokio::test]
async fn a_partners_secretary_sees_its_own_members_whom_a_joint_notice_did_not_reach() {
    let (site, [mut hana, ..], [mut sam, _, mut sol]) = Venture::running().await;
    site.club
        .mailbox
        .refuse("RCPT TO:<sol@", "550 5.1.1 no such user");
    let meeting = [("title", "Assembly"), ("when", "2026-03-09T19:30")];
    hana.open(&at(&site.venture, "talk")).await;
    hana.send_at("meetings", "meeting", &meeting).await;
    site.club.mail().await;
    let page = at(&site.venture, "meetings/1");
    sam.open(&page).await.shows(200, "This covers only");
    save_page(&sam, "joint-unreached");
    assert!(unreached(&sam).contains("Sol"));
    assert!(!unreached(&sam).contains("Sue") && !unreached(&sam).contains("Hana"));
    hana.open(&page).await;
    assert!(!unreached(&hana).contains("Sol"));
    sol.open(&page)
        .await
        .shows(200, "Assembly")
        .lacks("unreached");
}
