//! The resource registry, and bookings.

use folkmoot_commons::{Recurrence, Role, Rule, Search, Uuid};
use serde_json::{Value, json};

use super::fixture::{IDS, Scene, eur, hours, shares, with};

fn schedule(start: &str, end: &str, rrule: &str) -> Value {
    json!({ "start": start, "end": end, "time_zone": "Europe/Madrid", "rrule": rrule })
}

#[test]
fn a_series_keeps_its_time_of_day_when_the_clocks_change() {
    for (start, end, rule, expected) in [
        (
            "2027-03-27T09:00:00",
            "2027-03-27T17:00:00",
            "FREQ=DAILY;COUNT=2",
            ["08:00 8", "07:00 8"],
        ),
        (
            "2027-03-27T02:30:00",
            "2027-03-27T05:30:00",
            "FREQ=DAILY;COUNT=2",
            ["01:30 3", "01:30 2"],
        ),
        (
            "2027-10-30T02:30:00",
            "2027-10-30T05:30:00",
            "FREQ=DAILY;UNTIL=20271031T003000Z",
            ["00:30 3", "00:30 4"],
        ),
    ] {
        let all = serde_json::from_value::<Recurrence>(schedule(start, end, rule))
            .unwrap()
            .all()
            .unwrap();
        assert_eq!(
            all.iter()
                .map(|one| format!(
                    "{} {}",
                    one.start.format("%H:%M"),
                    (one.end - one.start).num_hours()
                ))
                .collect::<Vec<_>>(),
            expected
        );
    }
}

#[test]
fn a_resource_out_of_bounds_is_refused() {
    let rules = [
        "FREQ=SECONDLY",
        "FREQ=DAILY;BYHOUR=1,2",
        "FREQ=DAILY;INTERVAL=0",
        "FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30",
        "FREQ=WEEKLY;BYDAY=é1",
        "",
    ];
    let rules = rules.map(|rule| json!({ "availability_schedule": [schedule("2027-03-01T09:00:00", "2027-03-01T17:00:00", rule)] }));
    let others = [
        json!({ "name": " " }),
        json!({ "name": "a\nb" }),
        json!({ "description": "\u{202e}" }),
        json!({ "description": "x".repeat(4_001) }),
        json!({ "photos": ["ab"] }),
        json!({ "location": { "latitude": 91, "longitude": 0 } }),
    ];
    for wrong in rules.into_iter().chain(others) {
        assert_eq!(
            Scene::new().van(wrong.clone()),
            Err(Rule::Invalid),
            "{wrong}"
        );
    }
    for (rate, rule) in [
        (eur(-1), Rule::NegativeAmount),
        (eur(i64::MAX), Rule::Invalid),
        (
            json!({ "cents": 1, "currency": "USD" }),
            Rule::OtherCurrency,
        ),
    ] {
        assert_eq!(
            Scene::new().van(json!({ "cost_model": { "rate": rate, "per": "day" } })),
            Err(rule)
        );
    }
}

#[test]
fn a_search_counts_only_what_the_caller_may_see() {
    let mut scene = Scene::new();
    let bilbao = scene.van(json!({ "name": "Camión eléctrico", "location": { "latitude": 43.26, "longitude": -2.93 } })).unwrap();
    let weekdays = [schedule(
        "2027-03-01T09:00:00",
        "2027-03-01T17:00:00",
        "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR",
    )];
    let oven = scene.van(json!({ "resource_type": "Oven", "cost_model": null, "availability_schedule": weekdays })).unwrap();
    let (secret, gone) = (
        scene.van(json!({ "access_model": "internal" })).unwrap(),
        scene.van(json!({})).unwrap(),
    );
    scene.step(0, "withdrawn", gone).unwrap();
    scene.book(1, bilbao, hours(9, 10), json!({})).unwrap();
    assert_eq!(
        [secret, oven, gone].map(|id| scene.book(1, id, hours(7, 9), json!({}))),
        [Rule::Unknown, Rule::Closed, Rule::Closed].map(Err)
    );
    let early = json!({ "resource_id": oven, "period": hours(7, 9) });
    let command = scene.command(1, "booking_requested", None, early);
    let refusal = folkmoot_commons::decide(&scene.state, &command, scene.now).unwrap_err();
    let opening = "; it is open from 2027-03-01T09:00:00+01:00 to 2027-03-01T17:00:00+01:00";
    assert!(refusal.detail.ends_with(opening), "{refusal}");
    let free =
        |from, to| json!({ "free_from": hours(from, to).start, "free_until": hours(from, to).end });
    // Madrid is 322 km away.
    let madrid = |km: u32| json!({ "latitude": 40.42, "longitude": -3.70, "within_km": km });
    for (by, search, ids, total) in [
        (0, json!({ "type": "vehicle" }), vec![bilbao, secret], 2),
        (1, json!({ "type": "vehicle" }), vec![bilbao], 1),
        (1, json!({ "q": "ELEC camion" }), vec![bilbao], 1),
        (1, json!({ "q": "amion" }), vec![], 0),
        (1, madrid(325), vec![bilbao], 1),
        (1, madrid(320), vec![], 0),
        (1, free(8, 16), vec![oven], 1),
        (1, free(10, 17), vec![bilbao], 1),
        (1, json!({ "max_cost": "10EUR" }), vec![oven], 1),
        (1, json!({ "owner": IDS[1] }), vec![], 0),
        (1, json!({ "limit": 1 }), vec![bilbao], 2),
        (1, json!({ "after": bilbao }), vec![oven], 2),
    ] {
        let found = serde_json::from_value::<Search>(search.clone())
            .unwrap()
            .run(&scene.state, &scene.caller(by, Role::Guest), &[])
            .unwrap();
        assert_eq!(
            (
                found.items.iter().map(|one| one.head.id).collect(),
                found.total,
                found.types.values().sum()
            ),
            (ids, total, total),
            "{search}"
        );
    }
}

#[test]
fn a_booking_rests_on_each_mandate_or_on_an_exchange() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    // Five hours plus the deposit exceed the mandate by five cents.
    assert_eq!(
        scene.book(1, van, hours(0, 5), json!({})),
        Err(Rule::Unproven)
    );
    assert_eq!(
        scene.book(3, van, hours(0, 1), json!({})),
        Err(Rule::Unproven)
    );
    let exchange = scene
        .exchange(
            3,
            van,
            json!({ "requested_period": { "start_date": "2027-03-01", "end_date": "2027-03-01" } }),
        )
        .unwrap();
    let under = json!({ "exchange_id": exchange });
    assert_eq!(
        scene.book(3, van, hours(0, 24), under.clone()),
        Err(Rule::Unproven)
    );
    scene.adopt(exchange, &[0, 3]).unwrap();
    assert_eq!(
        scene.book(3, van, hours(0, 25), under.clone()),
        Err(Rule::Unproven)
    );
    assert_eq!(
        scene.book(1, van, hours(0, 24), under.clone()),
        Err(Rule::Unknown)
    );
    scene.book(3, van, hours(0, 24), under).unwrap();
    scene
        .tell(
            1,
            "cooperative_arrangements_proposed",
            IDS[1],
            json!({ "server": "https://b.example", "stewards": [2] }),
        )
        .unwrap();
    scene.book(1, van, hours(24, 28), json!({})).unwrap();
    scene.adopt(IDS[1], &[1]).unwrap();
    assert_eq!(
        scene.book(1, van, hours(28, 29), json!({})),
        Err(Rule::Unproven)
    );
}

#[test]
fn a_hold_lapses_and_the_waiting_list_moves_up_in_order() {
    let mut scene = Scene::new();
    let van = scene.van(json!({ "access_model": "on_request" })).unwrap();
    let held = scene.book(1, van, hours(100, 102), json!({})).unwrap();
    assert_eq!(
        scene.book(2, van, hours(101, 103), json!({})),
        Err(Rule::Taken)
    );
    let [second, third] = [2, 1].map(|by| {
        scene
            .open(
                by,
                "booking_queued",
                json!({ "resource_id": van, "period": hours(101, 103) }),
            )
            .unwrap()
    });
    assert_eq!(
        scene.step(1, "booking_confirmed", held),
        Err(Rule::OtherSide)
    );
    scene.wait(24);
    assert_eq!(
        [held, second, third].map(|id| scene.status(id)),
        ["lapsed", "held", "waiting"]
    );
    assert_eq!(
        [0, 2].map(|by| scene.step(by, "booking_confirmed", second)),
        [Ok("held"), Ok("confirmed")]
    );
    scene.step(2, "booking_cancelled", second).unwrap();
    assert_eq!((scene.status(third), scene.owed(second)), ("held", vec![]));
}

#[test]
fn cancelling_late_costs_the_booker_and_never_pays_an_owner_who_backs_out() {
    for (by, waited, fee) in [
        (1, 6, vec![]),
        (1, 7, vec![500]),
        (0, 7, vec![]),
        (0, 31, vec![500]),
    ] {
        let mut scene = Scene::new();
        let id = scene
            .van(json!({}))
            .and_then(|van| scene.book(1, van, hours(30, 31), json!({})))
            .unwrap();
        scene.wait(waited);
        assert_eq!(
            (scene.step(by, "booking_cancelled", id), scene.owed(id)),
            (Ok("cancelled"), fee)
        );
    }
}

#[test]
fn denying_reported_damage_requires_an_explicit_amount() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let id = scene.book(1, van, hours(1, 2), json!({})).unwrap();
    for by in [1, 0] {
        scene.step(by, "booking_handed_over", id).unwrap();
    }
    let returns = [(0, Some(2_000)), (1, None), (1, Some(0)), (0, None)].map(|(by, damage)| {
        scene.tell(
            by,
            "booking_returned",
            id,
            json!({ "damage": damage.map(eur) }),
        )
    });
    assert_eq!(
        returns,
        [
            Ok("in_use"),
            Err(Rule::Invalid),
            Ok("in_use"),
            Ok("executed")
        ]
    );
}

#[test]
fn both_sides_confirm_hand_over_return_and_the_same_damage() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let id = scene
        .book(
            1,
            van,
            hours(1, 2),
            json!({ "shares": shares(&[(1, 1), (2, 1)]) }),
        )
        .unwrap();
    assert_eq!(
        scene.step(1, "booking_handed_over", id),
        Err(Rule::OutOfTurn)
    );
    scene.step(2, "booking_confirmed", id).unwrap();
    assert_eq!(
        [1, 1, 2, 0].map(|by| scene.step(by, "booking_handed_over", id)),
        [
            Ok("confirmed"),
            Err(Rule::OtherSide),
            Err(Rule::OtherSide),
            Ok("in_use")
        ]
    );
    let returns = [(1, 0), (0, 5_001), (0, 2_000), (1, 2_000)].map(|(by, damage)| {
        scene.tell(by, "booking_returned", id, json!({ "damage": eur(damage) }))
    });
    assert_eq!(
        (returns, scene.owed(id)),
        (
            [
                Ok("in_use"),
                Err(Rule::Invalid),
                Ok("in_use"),
                Ok("executed")
            ],
            vec![2_501, 500]
        )
    );
    assert_eq!(
        [2, 2, 1].map(|by| (scene.adopt(id, &[by]), scene.owed(id))),
        [
            (Ok("executed"), vec![2_501]),
            (Err(Rule::Unproven), vec![2_501]),
            (Ok("settled"), vec![])
        ]
    );
}

fn dispute(scene: &mut Scene, about: Uuid) -> Uuid {
    let complaint = json!({ "about": about, "reason": "No", "against": [IDS[0]] });
    scene.open(1, "dispute_raised", complaint).unwrap()
}

#[test]
fn a_handed_over_booking_cannot_be_cancelled_and_does_not_lapse() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let id = scene.book(1, van, hours(25, 26), json!({})).unwrap();
    assert_eq!(
        scene.step(0, "booking_handed_over", id),
        Err(Rule::OutOfTurn)
    );
    scene.wait(1);
    scene.step(0, "booking_handed_over", id).unwrap();
    assert_eq!(scene.step(1, "booking_cancelled", id), Err(Rule::OutOfTurn));
    scene.wait(1_000);
    assert_eq!(scene.status(id), "confirmed");
}

#[test]
fn bookings_have_the_deposit_of_their_exchange_and_share_its_fate() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let exchange = scene.exchange(1, van, json!({})).unwrap();
    assert!(
        scene
            .head(exchange)
            .motion
            .as_ref()
            .unwrap()
            .text
            .contains(r#""deposit":{"cents":5000"#)
    );
    scene.adopt(exchange, &[0, 1]).unwrap();
    let mut dearer = json!(scene.state.get(van).unwrap().resource());
    dearer["cost_model"]["deposit"] = eur(900_000);
    assert_eq!(
        [1, 0].map(|by| scene.tell(by, "resource_revised", van, dearer.clone())),
        [Err(Rule::OtherSide), Ok("active")]
    );
    let book = |scene: &mut Scene, hour| {
        scene.book(
            1,
            van,
            hours(hour, hour + 1),
            json!({ "exchange_id": exchange }),
        )
    };
    let [id, taken] = [1, 0].map(|hour| book(&mut scene, hour).unwrap());
    scene.step(0, "booking_handed_over", taken).unwrap();
    assert_eq!(
        json!(scene.state.get(id).unwrap().booking().unwrap().deposit()),
        eur(5_000)
    );

    let refusals = |scene: &mut Scene| {
        [
            book(scene, 2).unwrap_err(),
            scene.step(0, "booking_handed_over", id).unwrap_err(),
        ]
    };
    let dispute = dispute(&mut scene, exchange);
    assert_eq!(refusals(&mut scene), [Rule::Disputed; 2]);
    scene
        .tell(
            0,
            "dispute_resolution_proposed",
            dispute,
            json!({ "agreement": "Off", "annul": true }),
        )
        .unwrap();
    scene.adopt(dispute, &[0, 1]).unwrap();
    assert_eq!(refusals(&mut scene), [Rule::Unproven; 2]);
    assert_eq!(scene.step(1, "booking_handed_over", taken), Ok("in_use"));
    assert_eq!(scene.step(1, "booking_cancelled", id), Ok("cancelled"));
}

#[test]
fn a_dispute_does_not_keep_a_resource_from_its_owner() {
    let mut scene = Scene::new();
    let van = scene.van(json!({ "cost_model": null })).unwrap();
    let id = scene.book(1, van, hours(1, 8_000), json!({})).unwrap();
    dispute(&mut scene, id);
    assert_eq!(
        [1, 0].map(|by| scene.step(by, "booking_cancelled", id)),
        [Err(Rule::Disputed), Ok("cancelled")]
    );
}

#[test]
fn a_disputed_exchange_does_not_keep_its_days_against_the_owner() {
    let mut scene = Scene::new();
    let van = scene.van(json!({ "cost_model": null })).unwrap();
    let year =
        json!({ "requested_period": { "start_date": "2027-03-02", "end_date": "2027-12-31" } });
    let id = scene.exchange(1, van, year).unwrap();
    dispute(&mut scene, id);
    assert_eq!(
        scene.book(0, van, hours(50, 51), json!({})),
        Err(Rule::Taken)
    );
    assert_eq!(
        [1, 0].map(|by| scene.step(by, "withdrawn", id)),
        [Err(Rule::Disputed), Ok("withdrawn")]
    );
    scene.book(0, van, hours(50, 51), json!({})).unwrap();
}

#[test]
fn nobody_gets_a_resource_that_was_withdrawn() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let held = scene
        .book(1, van, hours(50, 51), json!({ "hold": true }))
        .unwrap();
    let waiting = scene
        .open(
            2,
            "booking_queued",
            json!({ "resource_id": van, "period": hours(50, 51) }),
        )
        .unwrap();
    scene.step(0, "withdrawn", van).unwrap();
    assert_eq!(scene.step(1, "booking_confirmed", held), Err(Rule::Closed));
    scene.wait(24);
    assert_eq!(
        [held, waiting].map(|id| scene.status(id)),
        ["lapsed", "waiting"]
    );
}

#[test]
fn an_owner_does_not_cut_a_free_cancellation_short() {
    let mut scene = Scene::new();
    let cost = json!({ "rate": eur(1), "per": "hour", "cancellation": { "notice_hours": 2, "fee_percent": 100 } });
    let van = scene.van(json!({ "cost_model": cost })).unwrap();
    let id = scene.book(1, van, hours(3, 4), json!({})).unwrap();
    assert_eq!(
        [0, 1, 0].map(|by| scene.step(by, "booking_handed_over", id)),
        [Err(Rule::OutOfTurn), Ok("confirmed"), Ok("in_use")]
    );
}

#[test]
fn a_dispute_does_not_spare_a_booker_who_never_came_the_fee() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let id = scene.book(1, van, hours(30, 31), json!({})).unwrap();
    dispute(&mut scene, id);
    scene.wait(31);
    assert_eq!(
        (scene.step(0, "booking_cancelled", id), scene.owed(id)),
        (Ok("cancelled"), vec![500])
    );
}

#[test]
fn a_mandate_limits_the_whole_of_a_series() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let series = json!({ "series_id": IDS[0] });
    // Each booking costs 10.01 EUR, and the series has one deposit of 50.00 EUR.
    let booked =
        [0, 24, 48, 72, 96].map(|at| scene.book(1, van, hours(at, at + 1), series.clone()).err());
    assert_eq!(booked, [None, None, None, None, Some(Rule::Unproven)]);
    let last = with(
        json!({ "resource_id": van, "period": hours(96, 97) }),
        series,
    );
    let command = scene.command(1, "booking_requested", None, last);
    let refusal = folkmoot_commons::decide(&scene.state, &command, scene.now).unwrap_err();
    let said = format!(
        "booking {}; up to that date, this could cost Coop 100.05 EUR",
        hours(96, 97)
    );
    assert!(refusal.detail.contains(&said), "{refusal}");
}

#[test]
fn a_request_that_binds_at_once_is_a_commitment() {
    for (access, expected) in [("open", "vf:Commitment"), ("on_request", "vf:Intent")] {
        let mut scene = Scene::new();
        let van = scene.van(json!({ "access_model": access })).unwrap();
        scene.book(1, van, hours(1, 2), json!({})).unwrap();
        assert_eq!(scene.log.last().unwrap().valueflows.as_str(), expected);
    }
}

#[test]
fn an_error_does_not_leak_the_title_of_a_non_cooperative_id() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let secret = json!({ "name": "Secret", "access_model": "internal" });
    let secret = scene.van(secret).unwrap();
    let share = json!({ "cooperative": secret, "weight": 1 });
    let booking = json!({ "resource_id": van, "period": hours(1, 2), "shares": [share, share] });
    let need = scene.open(1, "mutual_aid_requested", json!({ "need": "Rain" }));
    let offer = json!({ "cooperative": secret });
    for command in [
        scene.command(1, "booking_requested", None, booking),
        scene.command(1, "mutual_aid_accepted", Some(need.unwrap()), offer),
    ] {
        let refusal = folkmoot_commons::decide(&scene.state, &command, scene.now).unwrap_err();
        assert!(refusal.detail.contains(&secret.to_string()), "{refusal}");
        assert!(!refusal.detail.contains("Secret"), "{refusal}");
    }
}
