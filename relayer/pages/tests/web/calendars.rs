//! Calendars, as calendar programs expect them.

use harness::browser::{Browser, between};

use folkmoot_services::secret::id_of;

use super::idle_mail::execute;
use super::remote_steps::save_page;
use super::{Club, DAY};

#[tokio::test]
async fn a_calendar_without_dates_has_a_name_and_a_component() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let of_group = club.at("calendar.ics");
    eve.open(&of_group).await.shows(200, "\r\nSEQUENCE:0\r\n");
    eve.sign_in("/notifications").await;
    eve.send("calendar", &[]).await;
    let (_, section) = eve.html.split_once("<h2>Calendar").unwrap();
    let of_member = format!("/members/{}", between(section, "/members/", "?"));

    club.world.advance(4 * DAY).await;
    club.settles().await;
    for (path, name) in [(of_group, "club"), (of_member, "Folkmoot")] {
        eve.open(&path)
            .await
            .shows(200, &format!("\r\nX-WR-CALNAME:{name}\r\n"))
            .shows(200, "\r\nEND:VTIMEZONE\r\n");
        assert!(!eve.html.contains("VEVENT"), "{}", eve.html);
    }
}

#[tokio::test]
async fn private_links_are_stored_only_as_hashes_and_earlier_links_keep_working() {
    const FILES: [&str; 2] = ["calendar.ics", "feed.atom"];
    let mut club = Club::open().await;
    let mut eve = club.member("Eve").await;
    eve.open("/notifications").await.send("calendar", &[]).await;
    save_page(&eve, "new-calendar-links");
    let tokens = FILES.map(|file| {
        let (before, _) = eve.html.split_once(&format!("/{file}")).unwrap();
        before.rsplit('/').next().unwrap().to_owned()
    });
    eve.open("/notifications")
        .await
        .shows(200, "Your links work")
        .lacks(&tokens[0]);

    // A database of an earlier release has the tokens themselves.
    let [calendar, feed] = &tokens;
    let hashes = format!(
        "token = '{}' AND feed_token = '{}'",
        id_of(calendar),
        id_of(feed)
    );
    let plain = format!("token = '{calendar}', feed_token = '{feed}'");
    execute(
        &club,
        format!("UPDATE calendars SET {plain} WHERE {hashes}").leak(),
    )
    .await;
    eve.open(&format!("/members/{calendar}/calendar.ics"))
        .await
        .shows(404, "");
    club = club.restarted().await;
    eve.via(&club.relay);
    for (token, file) in tokens.iter().zip(FILES) {
        eve.open(&format!("/members/{token}/{file}"))
            .await
            .shows(200, "Tent");
    }
    eve.open(&format!("/members/{}/calendar.ics", id_of(calendar)))
        .await
        .shows(404, "");
}

#[tokio::test]
async fn a_meeting_has_its_place_and_each_move_raises_its_sequence() {
    let club = Club::open().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    let mut fields = [
        ("when", "2026-02-05T19:30"),
        ("title", "Assembly"),
        ("meeting-place", "Mill Hall"),
    ];
    eve.sign_in(&club.at("meetings")).await;
    eve.send("meeting", &fields).await;
    eve.open(&club.at("meetings")).await;
    let meeting = club.at(&format!(
        "meetings/{}",
        between(&eve.html, "/meetings/", "\"")
    ));
    eve.open("/notifications").await.send("calendar", &[]).await;
    let (_, section) = eve.html.split_once("<h2>Calendar").unwrap();
    let calendar = format!("/members/{}", between(section, "/members/", "?"));
    for (when, sequence) in [
        ("2026-02-07T19:30", "SEQUENCE:1"),
        ("2026-02-03T19:30", "SEQUENCE:2"),
    ] {
        fields[0] = ("when", when);
        eve.open(&meeting)
            .await
            .send("change-meeting", &fields)
            .await;
        eve.open(&calendar)
            .await
            .shows(200, "LOCATION:Mill Hall")
            .shows(200, sequence);
    }
}
