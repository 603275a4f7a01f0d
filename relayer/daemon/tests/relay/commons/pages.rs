//! The pages, without a browser.

use serde_json::json;

use super::valley::{Valley, hour};
use crate::relay::browser::Browser;

#[tokio::test]
async fn each_link_of_the_commons_leads_to_a_page_and_an_admin_gives_a_role_there() {
    let valley = Valley::of(2, 1, |config| {
        config.commons.as_mut().unwrap().admins =
            vec![crate::relay::people::ethereum("bakery's hand").address()];
    })
    .await;
    let van = valley.offer(0, "Van", "open").await;
    let booking = valley.book(1, van, 9).await.unwrap();
    valley.exchange(0, 1).await;
    valley
        .record(1, "mutual_aid_requested", None, json!({ "need": "A pump" }))
        .await
        .unwrap();
    valley
        .record(
            1,
            "dispute_raised",
            None,
            json!({ "about": booking, "reason": "A dent" }),
        )
        .await
        .unwrap();
    let member = valley
        .caller(0, "bakery's hand")
        .actor
        .unwrap()
        .member
        .unwrap();
    let mut hand = Browser::of(valley.relay(0), "bakery's hand").await;
    hand.sign_in(&format!("/commons/{member}"))
        .await
        .send(
            "member_roles_assigned",
            &[("key", "1"), ("given", "coordinator")],
        )
        .await
        .says(200, "");

    let bus = [
        ("key", "2"),
        ("name", "Bus"),
        ("resource-type", "tool"),
        ("access", "open"),
        ("rate", "0"),
        ("per", "hour"),
        ("late-hours", "0"),
        ("late-fee", "0"),
        ("opens", "09:00"),
        ("closes", "17:00"),
    ];
    hand.open(&format!("/commons/{van}/revise"))
        .await
        .send("resource_registered", &bus)
        .await
        .says(200, "Bus");
    // the calendar leaves out the hour that is booked
    hand.says(200, &hour(9).start.format(">00:00–%R<").to_string())
        .says(200, &hour(9).end.format(">%R–24:00<").to_string());
    let pages = hand.crawl("/commons").await;
    assert!(pages > 25, "{pages}");
}
