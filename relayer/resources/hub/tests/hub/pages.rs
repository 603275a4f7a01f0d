//! The commons' web pages, without a real browser.

use folkmoot_commons::wire::Personal;
use folkmoot_group::action::Action;
use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::SeatId;
use harness::browser::{Browser, between};
use harness::builders::signer;
use serde_json::json;

use super::cluster::{Cluster, hour, request};

#[tokio::test]
async fn each_link_of_the_commons_leads_to_a_page_and_an_admin_gives_a_role_there() {
    let cluster = Cluster::of(2, 1, |config| {
        config.commons.as_mut().unwrap().admins =
            vec![harness::builders::ethereum("bakery's hand").address()];
    })
    .await;
    let van = cluster.offer(0, "Van", "open").await;
    let booking = cluster.book(1, van, 9).await.unwrap();
    cluster.exchange(0, 1).await;
    cluster
        .record(1, "mutual_aid_requested", None, json!({ "need": "A pump" }))
        .await
        .unwrap();
    cluster
        .record(
            1,
            "dispute_raised",
            None,
            json!({ "about": booking, "reason": "A dent" }),
        )
        .await
        .unwrap();
    let member = cluster
        .caller(0, "bakery's hand")
        .actor
        .unwrap()
        .member
        .unwrap();
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in(&format!("/commons/{member}"))
        .await
        .send(
            "member_roles_assigned",
            &[("key", "1"), ("given", "coordinator")],
        )
        .await
        .shows(200, "");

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
        .shows(200, "Bus");
    // The calendar omits the booked hour.
    let begins = |nth| hour(nth).start.format("begins=%FT%H%%3A%M").to_string();
    hand.open(&format!("/commons/{van}?{}", begins(8))).await;
    hand.shows(200, &begins(10)).lacks(&begins(9));
    let pages = hand.crawl("/commons").await;
    assert!(pages > 25, "{pages}");
}

#[tokio::test]
async fn a_proposal_shows_its_terms_to_members_and_warns_when_they_are_off() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    let (proposal, group) = (cluster.proposal(0, id).unwrap(), &cluster.groups[0]);
    cluster
        .world
        .call("bakery", group, &ExecuteMsg::Propose { proposal })
        .await
        .unwrap();
    cluster.settle().await;
    let number = cluster
        .world
        .contract(group)
        .group()
        .await
        .unwrap()
        .proposals;
    let path = format!("/groups/{group}/proposals/{number}");
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.open(&path)
        .await
        .shows(200, "Read them before you vote");
    hand.lacks("€30");
    hand.sign_in("/commons")
        .await
        .open(&path)
        .await
        .shows(200, "€30")
        .shows(200, "Press");
    cluster
        .record(0, "withdrawn", Some(id), json!({}))
        .await
        .unwrap();
    hand.open(&path)
        .await
        .shows(200, "This decision isn&#39;t needed");
}

#[tokio::test]
async fn a_search_is_exported_whole_and_bookings_are_in_a_members_calendar() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let drill = json!({ "name": "Drill", "resource_type": "tool", "access_model": "open" });
    let drills = (0..210).map(|nth: u32| {
        (
            nth.to_string(),
            request("resource_registered", None, drill.clone()),
        )
    });
    let drills = cluster
        .hub(0)
        .submit_all(&cluster.caller(0, "couriers"), drills.collect())
        .await
        .unwrap();
    let (own, other) = (drills[0].aggregate_id, drills[1].aggregate_id);
    let [own, other] = [
        cluster.book(0, own, 0).await.unwrap(),
        cluster.book(1, other, 0).await.unwrap(),
    ];
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons")
        .await
        .open("/commons/find?table=resources&format=csv")
        .await;
    assert_eq!(hand.html.matches("Drill").count(), 210);
    hand.open("/commons/find?max-cost=1.000&table=resources&format=csv")
        .await
        .shows(422, "This could mean 1000 or 1.");
    assert!(!hand.html.contains("Drill"));

    hand.open("/notifications")
        .await
        .send("calendar", &[])
        .await;
    let token = between(
        hand.html.split_once("<h2>Calendar").unwrap().1,
        "/members/",
        "/",
    )
    .to_owned();
    hand.cookies.clear();
    hand.open(&format!("/members/{token}/calendar.ics"))
        .await
        .shows(200, &format!("UID:{own}"));
    assert!(!hand.html.contains(&format!("UID:{other}")));
}

#[tokio::test]
async fn a_long_list_shows_its_newest_records_and_is_exported_whole() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let caller = cluster.caller(0, "couriers");
    for batch in [0..1, 1..1_001] {
        let requests = batch.map(|nth: u32| {
            let need = json!({ "need": format!("Pump {nth:04}") });
            (nth.to_string(), request("mutual_aid_requested", None, need))
        });
        let hub = cluster.hub(0);
        hub.submit_all(&caller, requests.collect()).await.unwrap();
    }
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons/aid")
        .await
        .shows(200, "Only the newest 1000 entries are listed here.")
        .shows(200, "Pump 1000");
    hand.open("/commons/aid?table=dealings&format=csv").await;
    assert_eq!(hand.html.matches("Pump ").count(), 1_001);
}

#[tokio::test]
async fn exported_bookings_have_amounts_and_times_for_a_spreadsheet() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let cost = json!({ "rate": { "cents": 2_500, "currency": "EUR" }, "per": "hour" });
    let van = json!({ "name": "Van", "resource_type": "tool", "access_model": "open", "cost_model": cost });
    let van = cluster.record(0, "resource_registered", None, van).await;
    cluster.book(1, van.unwrap(), 9).await.unwrap();
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    let [start, end] = [hour(9).start, hour(9).end].map(|time| time.format("%F %T"));
    hand.sign_in("/commons")
        .await
        .open("/commons/bookings?table=dealings&format=csv")
        .await
        .shows(
            200,
            r#""amount","status","when_utc","when_end_utc","amount_value","amount_currency","amount_minor_units""#,
        )
        .shows(200, &format!(r#""{start}","{end}",25.00,"EUR",2500"#));
}

#[tokio::test]
async fn a_ballot_is_not_attributed_to_a_later_holder_of_the_seat() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let change = Action::ChangeSeat {
        seat: SeatId(1),
        revision: 1,
        name: Some("Nina".to_owned()),
        standing: None,
        holder: Some(signer("nina").holder),
        weight: None,
    };
    cluster.decide(0, vec![change]).await;
    cluster.settle().await;
    let ballots = format!(
        "/groups/{}/proposals/1/record?table=ballots&format=csv",
        cluster.groups[0]
    );
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.open(&ballots)
        .await
        .shows(200, "former member 1, until");
    assert!(!hand.html.contains("Nina"));
}

#[tokio::test]
async fn a_new_seat_holder_cannot_see_the_previous_holders_poll_answer() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let polls = format!("/groups/{}/polls", cluster.groups[0]);
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in(&polls).await;
    let asked = [
        ("poll-question", "Where to?"),
        ("choices", "Lake\nHills"),
        ("period", "30"),
    ];
    let poll = hand.send("poll", &asked).await.path.clone();
    hand.send("answer", &[("poll-answer", "0")])
        .await
        .shows(200, "You answered “Lake”");
    let change = Action::ChangeSeat {
        seat: SeatId(2),
        revision: 1,
        name: None,
        standing: None,
        holder: Some(signer("nina").holder),
        weight: None,
    };
    cluster.decide(0, vec![change]).await;
    cluster.settle().await;
    let mut nina = Browser::of(cluster.relay(0), "nina").await;
    nina.sign_in(&poll).await;
    nina.open(&poll).await.shows(200, "poll-answer");
    assert!(!nina.html.contains("You answered “Lake”"));
}

#[tokio::test]
async fn a_hold_is_tentative_in_a_calendar() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let van = cluster.offer(1, "Van", "on_request").await;
    let booking = cluster.book(0, van, 0).await.unwrap();
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons").await;
    hand.open("/commons/bookings.ics")
        .await
        .shows(200, "STATUS:TENTATIVE");
    let confirmed = cluster.record(1, "booking_confirmed", Some(booking), json!({}));
    confirmed.await.unwrap();
    hand.open("/commons/bookings.ics").await.shows(200, "Van");
    assert!(!hand.html.contains("TENTATIVE"));
}

#[tokio::test]
async fn each_change_of_a_booking_is_a_revision_in_its_calendar() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let van = cluster.offer(1, "Van", "on_request").await;
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons").await;
    hand.open("/commons/bookings.ics")
        .await
        .shows(200, "X-WR-CALNAME:Bookings")
        .shows(200, "END:VTIMEZONE");
    let booking = cluster.book(0, van, 9).await.unwrap();
    let mut revision = async |status: &str| -> u32 {
        hand.open("/commons/bookings.ics").await.shows(200, status);
        between(&hand.html, "SEQUENCE:", "\r").parse().unwrap()
    };
    let held = revision("STATUS:TENTATIVE").await;
    let confirming = cluster.record(1, "booking_confirmed", Some(booking), json!({}));
    confirming.await.unwrap();
    let confirmed = revision("STATUS:CONFIRMED").await;
    let cancelling = cluster.record(0, "booking_cancelled", Some(booking), json!({}));
    cancelling.await.unwrap();
    let cancelled = revision("STATUS:CANCELLED").await;
    assert!(held < confirmed && confirmed < cancelled);
}

#[tokio::test]
async fn an_exchange_is_listed_with_the_days_that_it_holds() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let schedule = [folkmoot_commons::Recurrence::always("Pacific/Auckland")];
    let van = json!({ "name": "Van", "resource_type": "tool", "access_model": "open", "availability_schedule": schedule });
    let van = cluster.record(1, "resource_registered", None, van).await;
    let [first, last] = [24, 72].map(|nth| hour(nth).start.date_naive());
    let terms = json!({
        "resource_id": van.unwrap(),
        "requesting_cooperative": cluster.ids[0],
        "offering_cooperative": cluster.ids[1],
        "requested_period": { "start_date": first, "end_date": last },
    });
    let proposed = cluster.record(0, "resource_exchange_proposed", None, terms);
    proposed.await.unwrap();
    cluster.exchange(0, 1).await;
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons").await;
    hand.open("/commons/exchanges?zone=America/Los_Angeles")
        .await
        .shows(200, "9 January 2026 – 11 January 2026")
        .shows(200, "Auckland")
        .shows(200, "No set days");
    hand.open("/commons/exchanges?table=dealings&format=csv")
        .await
        .shows(200, r#""when_date","when_end_date""#)
        .shows(200, &format!(r#""{first}","{last}""#));
}

#[tokio::test]
async fn an_incomplete_unreadable_or_unknown_filter_is_reported() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    cluster.offer(0, "Lathe", "open").await;
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons").await;
    for (query, fault) in [
        ("km=5", "or clear “Distance (km)”"),
        ("near=43,-2", "or clear “Near (latitude, longitude)”"),
        ("near=NaN,0&km=5", "“NaN,0” is not a pair of coordinates"),
        ("near=43,-2&km=far", "a whole number from 0 to"),
        ("begins=&ends=2027-03-31T18:00", "or clear “Until”"),
        ("begins=soon", "“soon” is not a date and time"),
        ("max_cost=5", "or use one of sought, resource-type"),
        ("after=7", "set it to the ID of a resource"),
        ("table=resources&format=xml", "set it to csv or json"),
    ] {
        let path = format!("/commons/find?{query}");
        hand.open(&path).await.shows(422, fault);
        assert!(!hand.html.contains("Lathe"), "{query}");
    }
    for query in [
        "sought=&resource-type=&begins=&ends=&max-cost=&access=&near=&km=",
        "language=en&zone=UTC&resources=0&utm_source=mail&fbclid=1",
    ] {
        let path = format!("/commons/find?{query}");
        hand.open(&path).await.shows(200, "Lathe");
    }
}

#[tokio::test]
async fn the_network_page_shows_the_charters_rule_and_not_the_registered_model() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let couriers = cluster.get(1, cluster.ids[1]).unwrap();
    let registration = &couriers.cooperative().unwrap().registration;
    assert_eq!(registration.governance_model.as_str(), "consensus");
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/commons").await;
    hand.open("/commons/network")
        .await
        .shows(200, "couriers.example");
    let row = between(&hand.html, "couriers.example", "</tr>");
    assert!(row.contains("including abstentions"), "{row}");
    assert!(!row.contains("Consensus"), "{row}");
}

#[tokio::test]
async fn editing_a_resource_shows_its_saved_hours_and_notices_another_edit() {
    let cluster = Cluster::of(2, 1, |config| {
        let admin = harness::builders::ethereum("bakery's hand").address();
        config.commons.as_mut().unwrap().admins = vec![admin];
    })
    .await;
    let mut owner = Browser::of(cluster.relay(0), "bakery's hand").await;
    let hall = |key, days, opens, closes, seen| {
        [
            ("key", key),
            ("name", "Hall"),
            ("resource-type", "room"),
            ("access", "open"),
            ("rate", "0"),
            ("per", "hour"),
            ("late-hours", "0"),
            ("late-fee", "0"),
            ("open-on", days),
            ("opens", opens),
            ("closes", closes),
            ("seen-version", seen),
        ]
    };
    let form = "resource_registered";
    let actor = cluster.caller(0, "bakery's hand").actor.unwrap();
    owner
        .sign_in(&format!("/commons/{}", actor.member.unwrap()))
        .await;
    let role = [("key", "0"), ("given", "coordinator")];
    owner
        .send("member_roles_assigned", &role)
        .await
        .open("/commons/offer")
        .await;
    owner
        .send(form, &hall("1", "", "18:00", "22:00", ""))
        .await
        .shows(422, "Choose the days");
    owner
        .send(form, &hall("1", "weekdays", "18:00", "22:00", ""))
        .await;
    let edit = owner.path.replace("?recorded=yes", "/revise");
    owner.open(&edit).await;
    for saved in ["\"weekdays\" selected", "\"18:00\"", "\"22:00\""] {
        owner.shows(200, saved);
    }
    let seen = between(&owner.html, "\"seen-version\" value=\"", "\"").to_owned();
    owner
        .send(form, &hall("2", "", "18:00", "23:00", &seen))
        .await;
    owner
        .open(&edit)
        .await
        .shows(200, "\"weekdays\" selected")
        .shows(200, "\"23:00\"");
    owner
        .send(form, &hall("3", "daily", "18:00", "22:00", &seen))
        .await
        .shows(412, "changed since you opened it");
}

#[tokio::test]
async fn home_lists_a_request_for_help_that_the_member_can_answer() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let need = json!({ "need": "A pump" });
    cluster
        .record(1, "mutual_aid_requested", None, need)
        .await
        .unwrap();
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.open("/").await.lacks("A pump");
    hand.sign_in("/commons")
        .await
        .open("/")
        .await
        .shows(200, "A pump");
}

#[tokio::test]
async fn a_feed_translates_the_title_of_a_joint_decision_about_an_exchange() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let id = cluster.exchange(0, 1).await;
    let message = ExecuteMsg::ProposeUpstream {
        group: cluster.network.clone(),
        proposal: cluster.proposal(0, id).unwrap(),
    };
    cluster
        .world
        .call("bakery", &cluster.groups[0], &message)
        .await
        .unwrap();
    cluster.settle().await;
    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.open(&format!(
        "/groups/{}/feed.atom?language=es",
        cluster.groups[1]
    ))
    .await
    .shows(200, "Aprobar un intercambio")
    .lacks("(ref.");
}

#[tokio::test]
async fn a_former_members_export_and_erasure_cover_their_profile() {
    let cluster = Cluster::of(2, 1, |_| {}).await;
    let profile = Personal {
        email: Some("ana@bakery.example".to_owned()),
        skills: vec!["sourdough".to_owned()],
    };
    let caller = cluster.caller(0, "bakery's hand");
    cluster.hub(0).enrol(&caller, "1", &profile).await.unwrap();
    let removal = Action::RemoveSeat { seat: SeatId(2) };
    cluster.decide(0, vec![removal]).await;
    cluster.settle().await;

    let mut hand = Browser::of(cluster.relay(0), "bakery's hand").await;
    hand.sign_in("/my-data")
        .await
        .shows(200, "profile for shared resources");
    let own = hand.api_get("/api/v1/my-data").await.1["groups"][0].take();
    assert_eq!(own["commons"]["email"], "ana@bakery.example");
    assert_eq!(own["commons"]["skills"], json!(["sourdough"]));
    let form = format!("erase-data{}-2", own["address"].as_str().unwrap());
    hand.send(&form, &[]).await.shows(200, "has been erased");
    let own = hand.api_get("/api/v1/my-data").await.1["groups"][0].take();
    assert!(own["commons"].is_null(), "{own}");
    for word in ["ana@bakery", "sourdough"] {
        assert!(!cluster.world.has_on_disk(word), "{word}");
    }
}
