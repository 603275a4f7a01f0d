//! The home page, mail and feeds show the same inbox.

use harness::builders::ethereum;

use super::{Browser, Club, between};

/// Eve opens a poll, and mentions Fay in a comment.
async fn address_fay(club: &Club) {
    let mut eve = club.member("Eve").await;
    let poll = [
        ("poll-question", "Where to?"),
        ("choices", "Lake\nHills"),
        ("period", "2"),
    ];
    eve.open(&club.at("polls")).await.send("poll", &poll).await;
    eve.open(&club.at("proposals/1")).await;
    eve.send("post", &[("words", "@Fay has a secret")])
        .await
        .shows(200, "mention");
}

#[tokio::test]
async fn home_lists_polls_and_mentions_until_they_are_answered() {
    let club = Club::open().await;
    address_fay(&club).await;
    club.member("Bea")
        .await
        .open("/")
        .await
        .shows(200, "Where to?")
        .lacks("secret");
    let mut fay = club.member("Fay").await;
    fay.open("/")
        .await
        .shows(200, "2 things need you")
        .shows(200, "has a secret");

    fay.open(&club.at("polls/1"))
        .await
        .send("answer", &[("poll-answer", "0")])
        .await;
    fay.open(&club.at("proposals/1"))
        .await
        .send("post", &[("words", "I do")])
        .await;
    fay.open("/")
        .await
        .shows(200, "One thing needs you")
        .lacks("Where to?")
        .lacks("secret");
}

#[tokio::test]
async fn mail_reports_each_item_once_and_never_quotes_a_comment() {
    let club = Club::open().await;
    club.subscribe("Fay", "fay@example.org").await;
    club.mail().await;
    address_fay(&club).await;
    let [task] = club.mail().await.try_into().unwrap();
    assert!(!task.contains("Eve commented"), "{task}");
    let [summary] = club.mail_by_morning().await.try_into().unwrap();
    let mail = task + &summary;
    for expected in [
        "Answer a poll: Where to?",
        "/polls/1",
        "Eve commented on",
        "#comment-2",
    ] {
        assert!(mail.contains(expected), "{expected}: {mail}");
    }
    assert!(!mail.contains("secret"), "{mail}");
    assert_eq!(club.mail().await, [""; 0]);
}

#[tokio::test]
async fn only_a_members_private_feed_has_their_polls_and_comments() {
    let club = Club::open().await;
    address_fay(&club).await;
    let mut fay = club.member("Fay").await;
    fay.open("/notifications").await.send("calendar", &[]).await;
    let token = |label| between(fay.html.split_once(label).unwrap().1, "/members/", "/").to_owned();
    let feed = |token: String| format!("/members/{token}/feed.atom");
    let [private, calendar] = ["<dt>Your feed", "<dt>Calendar"].map(token).map(feed);

    let mut reader = Browser::of(&club.relay, "a feed reader").await;
    reader
        .open(&private)
        .await
        .shows(200, "Where to?")
        .shows(200, "Eve commented on")
        .shows(200, "is open until");
    reader
        .open(&feed(ethereum("Fay").address()))
        .await
        .shows(200, "is open until")
        .lacks("Where to?")
        .lacks("commented");
    reader.open(&calendar).await.lacks("Where to?");
    fay.send("calendar", &[]).await;
    reader.open(&private).await.lacks("Where to?");
}

async fn schedule_meeting(club: &Club) {
    let meeting = [("title", "Assembly"), ("when", "2026-01-09T19:30")];
    club.member("Eve")
        .await
        .send_at("meetings", "meeting", &meeting)
        .await
        .shows(200, "/meetings/1");
}

#[tokio::test]
async fn a_meeting_is_mailed_once_and_is_in_the_private_feed_until_it_begins() {
    let club = Club::open().await;
    club.subscribe("Fay", "fay@example.org").await;
    club.mail().await;
    schedule_meeting(&club).await;
    let [mail] = club.mail().await.try_into().unwrap();
    for expected in ["Notice of meeting", "Assembly", "/meetings/1"] {
        assert!(mail.contains(expected), "{expected}: {mail}");
    }
    assert_eq!(club.mail().await, [""; 0]);

    let mut fay = club.member("Fay").await;
    fay.open("/")
        .await
        .shows(200, "Assembly")
        .shows(200, "One thing needs you");
    fay.open("/notifications").await.send("calendar", &[]).await;
    let token = between(
        fay.html.split_once("<dt>Your feed").unwrap().1,
        "/members/",
        "/",
    );
    let [private, public] =
        [token, &ethereum("Fay").address()].map(|id| format!("/members/{id}/feed.atom"));
    fay.open(&private).await.shows(200, "Assembly");
    fay.open(&public).await.lacks("Assembly");
    club.skip(10).await;
    fay.open(&private).await.lacks("Assembly");
}

#[tokio::test]
async fn the_daily_summary_has_a_meeting_only_when_it_is_new_or_near() {
    let club = Club::open().await;
    schedule_meeting(&club).await;
    club.subscribe_to("digest", "Fay", "fay@example.org").await;
    assert!(club.mail().await.concat().contains("Assembly"));
    for (days, is_listed) in [(4, false), (3, true)] {
        club.skip(days).await;
        assert_eq!(club.mail().await.concat().contains("Assembly"), is_listed);
    }
}
