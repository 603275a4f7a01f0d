//! What members see after a backup was restored.

use std::time::Duration;

use harness::world::GENESIS;
use serde_json::json;

use super::{Browser, Club, DAY, between};

#[tokio::test]
async fn a_restore_revokes_calendar_links_and_shows_the_lost_period_for_four_weeks() {
    let mut club = Club::on_files().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.sign_in("/notifications")
        .await
        .send("calendar", &[])
        .await;
    let (_, section) = eve.html.split_once("<h2>Calendar").unwrap();
    let calendar = format!("/members/{}", between(section, "/members/", "?"));
    eve.open(&calendar).await.shows(200, "VCALENDAR");
    assert!(!eve.open("/").await.html.contains("restored"));
    let tokens = format!("/api/v1{}", club.at("tokens"));
    let (_, token) = eve.api_post(&tokens, &json!({ "name": "Report" })).await;
    let cookies = eve.cookies;

    club.site.relay.stop().await.unwrap();
    let database = club.site.config.database.with_extension("pages.sqlite");
    let recorded = folkmoot_runtime::record_restore(&database, GENESIS - DAY..GENESIS, true);
    assert_eq!(recorded.await.unwrap(), 1);
    club.site.relay = club
        .site
        .world
        .relay_from(&club.site.config, &[("club", &club.group)])
        .await;
    club.settles().await;
    let mut eve = Browser::of(&club.relay, "Eve").await;
    eve.cookies = cookies;
    eve.open(&calendar).await.shows(404, "");
    eve.open(&club.at("talk"))
        .await
        .shows(200, "value=\"sign-in\"");
    for (page, notice) in [
        (
            "/",
            "between 31 December 2025, 12 am UTC and 1 January 2026, 12 am UTC was lost",
        ),
        (&club.at("proposals/1"), "restored from a backup"),
        (
            "/?language=es",
            "entre el 31 de diciembre de 2025, 0:00 UTC y el 1 de enero de 2026, 0:00 UTC",
        ),
    ] {
        eve.open(page).await.shows(200, notice);
    }
    club.world.clock.advance(Duration::from_secs(28 * DAY - 1));
    eve.open("/").await.shows(200, "restored from a backup");
    club.world.clock.advance(Duration::from_secs(1));
    assert!(!eve.open("/").await.html.contains("restored"));
    let secret = token["secret"].as_str().unwrap().to_owned();
    eve.cookies.insert("folkmoot-session".to_owned(), secret);
    assert_eq!(eve.api_get("/api/v1/groups").await.0, 401);
}
