//! Finding resources by words and by time.

use folkmoot_commons::{Found, Refusal, Role, Search};
use serde_json::{Value, json};

use super::fixture::{Scene, hours};

fn search(scene: &Scene, filters: Value) -> Result<Found, Refusal> {
    let search: Search = serde_json::from_value(filters).unwrap();
    search.run(&scene.state, &scene.caller(1, Role::Guest), &[])
}

#[test]
fn words_are_found_in_other_spellings_plurals_and_unspaced_scripts() {
    let cases = [
        ("Łódź loom", &["lodz", "ŁÓDŹ", "looms"][..]),
        (
            "O’Brien’s e-reader",
            &["obrien", "o'brien", "ereader", "e-reader"],
        ),
        ("Hawaiʻi Wi-Fi", &["hawaii", "wifi", "wi fi"]),
        ("Smørrebrød oven", &["smorrebrod", "smoerrebroed"]),
        ("Große Straßenwalze", &["grosse", "STRASSEN", "große"]),
        ("Kırıcı", &["kirici", "KIRICI"]),
        ("Æblepresse, Đakovo", &["aeble", "dakovo"]),
        ("Getreidemühle", &["getreidemuehle", "getreide\u{ad}muhle"]),
        (
            "共同厨房の大型オーブン",
            &["厨房", "オーブン", "ｵｰﾌﾞﾝ", "おーぶん"],
        ),
        ("小型3Dプリンター", &["3d", "3Dプリンター"]),
        ("ห้องครัวรวม", &["ครัว"]),
        ("Cargo bike", &["bikes", "cargo bikes"]),
        ("Battery box", &["batteries", "boxes"]),
        ("Camión con luces", &["camiones", "luz"]),
        ("Steel shelves", &["shelf"]),
        ("Bus", &["bus", "buses"]),
        ("Butter churn", &["butter"]),
    ];
    let mut scene = Scene::new();
    for (name, _) in cases {
        scene.van(json!({ "name": name })).unwrap();
    }
    let mut wrong = Vec::new();
    for (name, queries) in cases {
        for query in queries {
            let found = search(&scene, json!({ "q": query })).unwrap().items;
            let titles: Vec<_> = found.into_iter().map(|one| one.head.title).collect();
            if titles != [name] {
                wrong.push((query, titles));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn a_search_by_time_follows_bookings_revisions_and_the_clocks() {
    let mut scene = Scene::new();
    let daily = |start: &str, end: &str| json!({ "start": start, "end": end, "time_zone": "Europe/Madrid", "rrule": "FREQ=DAILY" });
    let day_and_night = [
        daily("2020-01-01T06:00:00", "2020-01-01T22:00:00"),
        daily("2020-01-01T22:00:00", "2020-01-02T06:00:00"),
    ];
    let van = json!({ "availability_schedule": day_and_night });
    let van = scene.van(van).unwrap();
    let is_free = |scene: &Scene, from, to| {
        let time = hours(from, to);
        let filters = json!({ "free_from": time.start, "free_until": time.end });
        search(scene, filters).unwrap().total == 1
    };
    assert!(is_free(&scene, 0, 366 * 24));

    let booking = scene.book(1, van, hours(50, 51), json!({})).unwrap();
    let mut revised = json!(scene.state.get(van).unwrap().resource());
    revised["name"] = json!("Old van");
    scene
        .tell(0, "resource_revised", van, revised.clone())
        .unwrap();
    assert!(!is_free(&scene, 0, 100) && is_free(&scene, 51, 100));
    scene.step(1, "booking_cancelled", booking).unwrap();
    assert!(is_free(&scene, 0, 100));

    revised["availability_schedule"] = json!([day_and_night[0]]);
    scene.tell(0, "resource_revised", van, revised).unwrap();
    // Check 04:00 UTC on the days before and after the clocks go forward.
    let at_four = [26, 27].map(|day| is_free(&scene, day * 24 + 4, day * 24 + 5));
    assert_eq!(at_four, [false, true]);
}

#[test]
fn an_opening_outlasts_a_day_when_the_clocks_skip_its_closed_hour() {
    let mut scene = Scene::new();
    let rule = json!({ "start": "2020-01-01T03:00:00", "end": "2020-01-02T02:00:00", "time_zone": "Europe/Madrid", "rrule": "FREQ=DAILY" });
    let van = json!({ "availability_schedule": [rule] });
    scene.van(van).unwrap();
    // The clocks go forward on day 27.
    let free = [25, 26, 27].map(|day| {
        let time = hours(day * 24 + 12, day * 24 + 42);
        let filters = json!({ "free_from": time.start, "free_until": time.end });
        search(&scene, filters).unwrap().total
    });
    assert_eq!(free, [0, 1, 0]);
}

#[test]
fn a_search_lists_at_most_a_thousand_types() {
    let mut scene = Scene::new();
    for nth in (0..1_001).chain([1_000]) {
        let van = json!({ "resource_type": format!("type {nth}") });
        scene.van(van).unwrap();
    }
    let found = search(&scene, json!({})).unwrap();
    assert_eq!(
        (found.total, found.types.len(), found.types["type 1000"]),
        (1_002, 1_000, 2)
    );
}
