//! Calendars, as calendar programs expect them.

use harness::browser::{Browser, between};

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
