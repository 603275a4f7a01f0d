//! A booking has one cost on every page, and the books say which booking a payment was for.

use folkmoot_services::secret::random_token;
use harness::venture::at;
use harness::venture::books::pay;

use super::remote_steps::save_page;
use super::shared_resources::{book, conclude, hub_of, record};
use super::sharing_terms::{PAY, sharing};
use super::{Browser, between};

pub(super) const LIMITS: [(&str, &str); 2] = [("limit", "200"), ("limit-pays", "on")];

/// The truck costs $12.50 an hour, with a deposit of $100, and half the price for cancelling late.
pub(super) async fn offer_truck(steward: &mut Browser) -> String {
    let fields = [
        ("name", "Truck"),
        ("access", "open"),
        ("rate", "12.50"),
        ("per", "hour"),
        ("pledge", "100"),
        ("late-hours", "24"),
        ("late-fee", "50"),
        ("opens", "09:00"),
        ("closes", "17:00"),
    ];
    record(steward, "/commons/offer", "resource_registered", &fields).await
}

/// Checks a row of a group's position in its report, which must link to the booking.
pub(super) async fn assert_position(
    member: &mut Browser,
    group: &str,
    label: &str,
    booking: &str,
    amount: &str,
) {
    let report = member.open(&at(group, "report")).await.shows(200, "");
    let position = between(&report.html, "id=\"position\"", "</section>");
    let row = between(position, label, "</li>");
    assert!(row.contains(amount) && row.contains(booking), "{row}");
}

#[tokio::test]
async fn a_booking_with_damage_costs_the_same_everywhere_and_is_paid_once() {
    let (site, mut hikers, mut swimmers, _) = Box::pin(sharing(&LIMITS)).await;
    let truck = offer_truck(&mut hikers[0]).await;
    let booking = book(&site, &truck, 2, &mut swimmers[1]).await;
    for (step, fields) in [
        ("booking_handed_over", &[][..]),
        ("booking_returned", &[("damage", "60")][..]),
    ] {
        record(&mut swimmers[1], &booking, step, fields).await;
        record(&mut hikers[0], &booking, step, fields).await;
    }
    let [sam, sue, _] = &mut swimmers;
    for page in ["/", "/commons/bookings", "/commons/costs"] {
        sue.open(page).await.lacks("$25");
        sam.open(page).await.lacks("$25");
    }
    sam.shows(200, "$85").open("/").await.shows(200, "$85");
    save_page(
        sam.open(&booking).await.shows(200, "Swimmers: $85"),
        "booking-with-damage",
    );
    sam.lacks("Verify this page");
    assert_position(
        sam,
        &site.swimmers,
        "Shared costs to approve",
        &booking,
        "$85",
    )
    .await;
    let due = "Shared costs that partners have yet to approve";
    assert_position(&mut hikers[0], &site.hikers, due, &booking, "$85").await;

    // Sue prepares a vote, and signs it only after the treasurer has paid.
    let vote = sue.open(&booking).await.prepare("put-to-vote", &[]).await;
    vote.awaits_signature();
    site.act(sam, &booking, PAY, &[]).await;
    conclude(&site).await;
    sue.sign().await.shows(409, "the books already have this");
    assert_position(
        sam,
        &site.swimmers,
        "Approved but not yet paid",
        &booking,
        "$85",
    )
    .await;
    sam.lacks("Shared costs to approve");

    let link = format!("href=\"{booking}\"");
    let books = sam.open(&at(&site.swimmers, "books")).await;
    books.shows(200, &link).lacks("We owe");
    pay(sam, "Truck, ").await;
    site.receive(&mut hikers).await;
    for (member, group) in [(sue, &site.swimmers), (&mut hikers[1], &site.hikers)] {
        let ledger = member.open(&at(group, "treasury")).await;
        ledger.lacks("Verify this page");
        ledger.shows(200, "Truck, ").shows(200, &link);
    }
}

#[tokio::test]
async fn a_booking_states_its_fee_before_it_is_cancelled_and_is_free_for_the_owner() {
    let (site, mut hikers, mut swimmers, _) = Box::pin(sharing(&LIMITS)).await;
    let truck = offer_truck(&mut hikers[0]).await;
    let sue = &mut swimmers[1];
    let day = hub_of(&site).unwrap().now().unwrap() + chrono::TimeDelta::days(2);
    let day = day.format("%F").to_string();
    let backwards = format!("{truck}?begins={day}T12:00&ends={day}T10:00");
    sue.open(&backwards)
        .await
        .shows(422, "The end must be after the start.")
        .lacks("does not end");

    let booking = book(&site, &truck, 2, sue).await;
    let owner = hikers[0].open(&booking).await;
    owner.shows(200, "Cancel without a fee");
    // Her page was loaded before the fee began to apply.
    let key = random_token();
    sue.open(&booking)
        .await
        .send("booking_cancelled", &[("key", &key), ("fee", "0")])
        .await
        .shows(409, "Cancel for a fee of $12.50");
    record(sue, &booking, "booking_cancelled", &[("fee", "1250")]).await;
    sue.shows(200, "Swimmers: $12.50");

    let own = book(&site, &truck, 2, &mut hikers[1]).await;
    hikers[1].open(&own).await.shows(200, "Truck").lacks("$25");
}
