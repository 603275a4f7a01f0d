//! Days reserved by exchanges, local days, and what happens to bookings when a resource changes.

use folkmoot_commons::{Event, Period, Refusal, Role, Rule, Search, State, Uuid, decide, replay};
use serde_json::{Value, json};

use super::fixture::{IDS, Scene, eur, hours, with};

fn days(first: &str, last: &str) -> Value {
    json!({ "requested_period": { "start_date": first, "end_date": last } })
}

fn open_daily(zone: &str, start: &str, end: &str) -> Value {
    json!({ "availability_schedule": [{ "start": start, "end": end, "time_zone": zone, "rrule": "FREQ=DAILY" }] })
}

fn always_open_in(zone: &str) -> Value {
    open_daily(zone, "2027-01-01T00:00:00", "2027-01-02T00:00:00")
}

fn period(start: &str, end: &str) -> Period {
    serde_json::from_value(json!({ "start": start, "end": end })).unwrap()
}

fn revised(scene: &Scene, id: Uuid, changes: Value) -> Value {
    with(json!(scene.state.get(id).unwrap().resource()), changes)
}

fn refusal(scene: &Scene, by: usize, name: &str, about: Option<Uuid>, data: Value) -> Refusal {
    let command = scene.command(by, name, about, data);
    decide(&scene.state, &command, scene.now).unwrap_err()
}

/// Appends an event as an earlier release wrote it: `template` with another command's id and data.
fn append_old(scene: &mut Scene, template: &Event, name: &str, about: Option<Uuid>, data: Value) {
    let by = IDS
        .iter()
        .position(|id| *id == template.initiator.cooperative);
    let command = scene.command(by.unwrap(), name, about, data);
    let version = about.map_or(1, |id| scene.head(id).version + 1);
    let event = Event {
        event_id: command.event_id,
        key_hash: command.key_hash,
        aggregate_id: command.aggregate_id,
        version,
        valueflows: command.fact.valueflows(),
        fact: command.fact,
        ..template.clone()
    };
    scene
        .state
        .put(replay(&scene.state, &event).unwrap().aggregate);
    scene.log.push(event);
}

fn assert_replays(scene: &Scene) {
    let mut state = State::default();
    for event in &scene.log {
        state.put(replay(&state, event).unwrap().aggregate);
    }
    assert_eq!(state.all(), scene.state.all());
}

#[test]
fn an_exchange_holds_its_days_from_its_proposal() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let week = days("2027-03-03", "2027-03-07");
    let exchange = scene.exchange(1, van, week.clone()).unwrap();
    let assert_held = |scene: &mut Scene| {
        for by in [0, 2] {
            let booked = scene.book(by, van, hours(47, 49), json!({}));
            assert_eq!(booked, Err(Rule::Taken));
        }
        assert_eq!(scene.exchange(2, van, week.clone()), Err(Rule::Taken));
    };
    assert_held(&mut scene);
    scene.adopt(exchange, &[0, 1]).unwrap();
    assert_held(&mut scene);

    let search = Search {
        free_from: Some(hours(50, 51).start),
        free_until: Some(hours(50, 51).end),
        ..Search::default()
    };
    let found = |by| search.run(&scene.state, &scene.caller(by, Role::Guest), &[]);
    assert_eq!([1, 2].map(|by| found(by).unwrap().total), [1, 0]);

    let under = json!({ "exchange_id": exchange });
    scene.book(1, van, hours(48, 72), under).unwrap();
    scene.book(2, van, hours(46, 48), json!({})).unwrap();
    let booked_day = days("2027-03-02", "2027-03-02");
    assert_eq!(scene.exchange(3, van, booked_day), Err(Rule::Taken));
    assert_replays(&scene);
}

#[test]
fn only_the_receiver_of_an_approved_exchange_is_offered_its_days() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let week = days("2027-03-03", "2027-03-07");
    let exchange = scene.exchange(1, van, week).unwrap();
    let assert_told = |scene: &Scene, by: usize, ending: &str, is_free: bool| {
        let request = json!({ "resource_id": van, "period": hours(50, 51) });
        let refused = refusal(scene, by, "booking_requested", None, request);
        assert!(refused.detail.ends_with(ending), "{refused}");
        let taken = scene.state.unavailable(van, Some(IDS[by])).count();
        assert_eq!(taken == 0, is_free);
    };
    assert_told(&scene, 0, "until it is approved or withdrawn", false);
    assert_told(&scene, 1, "until it is approved or withdrawn", false);
    assert_told(&scene, 2, "choose another time", false);
    scene.adopt(exchange, &[0, 1]).unwrap();
    assert_told(&scene, 0, "choose another time", false);
    assert_told(&scene, 1, "the exchange that reserves it", true);
    assert_told(&scene, 2, "choose another time", false);
}

#[test]
fn the_waiting_list_moves_up_when_an_exchange_is_withdrawn() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let week = days("2027-03-03", "2027-03-07");
    let exchange = scene.exchange(1, van, week).unwrap();
    let wanted = json!({ "resource_id": van, "period": hours(50, 51) });
    let waiting = scene.open(2, "booking_queued", wanted).unwrap();
    assert_eq!(scene.status(waiting), "waiting");
    scene.step(0, "withdrawn", exchange).unwrap();
    assert_eq!(scene.status(waiting), "held");
}

#[test]
fn absurd_dates_are_refused() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    for (first, last) in [
        ("1999-05-03", "1999-05-07"),
        ("0001-01-01", "9999-12-31"),
        ("2027-02-27", "2027-02-28"),
        ("2027-03-01", "2028-03-01"),
        ("2029-06-01", "2029-06-02"),
        ("+262142-12-31", "+262142-12-31"),
    ] {
        let proposed = scene.exchange(1, van, days(first, last));
        assert_eq!(proposed, Err(Rule::Invalid), "{first} to {last}");
    }
    let work =
        json!({ "work": "Baking", "beneficiary": IDS[0], "date": "0027-03-01", "minutes": 60 });
    let recorded = scene.open(0, "labor_contribution_recorded", work);
    assert_eq!(recorded, Err(Rule::Invalid));
}

#[test]
fn the_days_of_an_exchange_are_those_where_the_resource_is() {
    let mut scene = Scene::new();
    let van = scene.van(always_open_in("America/Los_Angeles")).unwrap();
    let day = days("2027-03-14", "2027-03-14");
    let exchange = scene.exchange(1, van, day).unwrap();
    scene.adopt(exchange, &[0, 1]).unwrap();
    let request = |time| json!({ "resource_id": van, "period": time, "exchange_id": exchange });
    let eve = period("2027-03-13T18:00:00-08:00", "2027-03-13T19:00:00-08:00");
    let refused = refusal(&scene, 1, "booking_requested", None, request(eve));
    assert!(
        refused.detail.contains("2027-03-13T18:00:00-08:00"),
        "{refused}"
    );
    let whole_day = period("2027-03-14T00:00:00-08:00", "2027-03-15T00:00:00-07:00");
    scene
        .open(1, "booking_requested", request(whole_day))
        .unwrap();
    assert_replays(&scene);
}

#[test]
fn a_period_that_is_too_long_or_reversed_is_refused_in_local_time() {
    let mut scene = Scene::new();
    let van = scene.van(always_open_in("Europe/Madrid")).unwrap();
    for time in [hours(9, 400 * 24), hours(9, 8)] {
        let request = json!({ "resource_id": van, "period": time });
        let refused = refusal(&scene, 1, "booking_requested", None, request);
        assert!(
            refused.detail.contains("2027-03-01T10:00:00+01:00"),
            "{refused}"
        );
    }
}

#[test]
fn a_booking_costs_what_is_owed_with_agreed_damage_and_without_the_owners_part() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let cost = |scene: &Scene, id: Uuid| json!(scene.state.get(id).unwrap().effective_amount());
    let own = scene.book(0, van, hours(3, 4), json!({})).unwrap();
    assert_eq!(cost(&scene, own), Value::Null);

    let id = scene.book(1, van, hours(1, 2), json!({})).unwrap();
    for by in [1, 0] {
        scene.step(by, "booking_handed_over", id).unwrap();
    }
    let damage = json!({ "damage": eur(2_000) });
    for (by, cents) in [(0, 1_001), (1, 3_001)] {
        let returned = scene.tell(by, "booking_returned", id, damage.clone());
        returned.unwrap();
        assert_eq!(cost(&scene, id), eur(cents));
    }
    assert_eq!(scene.adopt(id, &[1]), Ok("settled"));
    assert_eq!(cost(&scene, id), eur(3_001));
}

#[test]
fn a_cancelled_booking_shows_an_amount_only_if_it_has_a_fee() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    for (hold, shown) in [(true, Value::Null), (false, eur(500))] {
        let id = scene.book(1, van, hours(20, 21), json!({ "hold": hold }));
        let id = id.unwrap();
        scene.step(1, "booking_cancelled", id).unwrap();
        let amount = scene.state.get(id).unwrap().effective_amount();
        assert_eq!(json!(amount), shown);
    }
    assert_replays(&scene);
}

fn daily_van(scene: &mut Scene) -> Uuid {
    let cost = json!({ "cost_model": { "rate": eur(5_000), "per": "day" } });
    let van = with(always_open_in("Europe/Madrid"), cost);
    scene.van(van).unwrap()
}

#[test]
fn a_day_costs_one_day_when_the_clocks_change() {
    for (start, end, cents) in [
        (
            "2027-10-30T10:00:00+02:00",
            "2027-10-31T10:00:00+01:00",
            5_000,
        ),
        (
            "2027-10-30T10:00:00+02:00",
            "2027-10-31T10:01:00+01:00",
            10_000,
        ),
        (
            "2027-10-31T02:30:00+02:00",
            "2027-10-31T02:15:00+01:00",
            5_000,
        ),
        (
            "2027-03-27T10:00:00+01:00",
            "2027-03-28T10:00:00+02:00",
            5_000,
        ),
        (
            "2027-03-27T10:00:00+01:00",
            "2027-03-28T10:30:00+02:00",
            10_000,
        ),
    ] {
        let (mut scene, time) = (Scene::new(), period(start, end));
        let van = daily_van(&mut scene);
        let search = Search {
            free_from: Some(time.start),
            free_until: Some(time.end),
            max_cost: Some("50EUR".to_owned()),
            ..Search::default()
        };
        let found = search.run(&scene.state, &scene.caller(1, Role::Guest), &[]);
        assert_eq!(found.unwrap().total, u64::from(cents == 5_000), "{time}");
        let id = scene.book(1, van, time, json!({})).unwrap();
        assert_eq!(json!(scene.head(id).amount), eur(cents), "{time}");
        assert_replays(&scene);
    }
}

#[test]
fn a_resource_with_bookings_is_not_withdrawn_closed_or_moved() {
    let mut scene = Scene::new();
    let bilbao = json!({ "location": { "latitude": 43.26, "longitude": -2.93 } });
    let van = scene.van(bilbao).unwrap();
    let booking = scene.book(1, van, hours(20, 21), json!({})).unwrap();
    let mornings = open_daily("UTC", "2027-01-01T06:00:00", "2027-01-01T12:00:00");
    let madrid = json!({ "location": { "latitude": 40.42, "longitude": -3.70 } });
    for (name, data) in [
        ("withdrawn", json!({})),
        ("resource_revised", revised(&scene, van, mornings)),
        ("resource_revised", revised(&scene, van, madrid)),
        (
            "resource_revised",
            revised(&scene, van, json!({ "location": null })),
        ),
    ] {
        let refused = refusal(&scene, 0, name, Some(van), data);
        assert_eq!(refused.rule, Rule::Taken);
        assert!(refused.detail.contains(&booking.to_string()), "{refused}");
    }
    let evenings = open_daily("UTC", "2027-01-01T18:00:00", "2027-01-01T22:00:00");
    let evenings = revised(&scene, van, evenings);
    scene.tell(0, "resource_revised", van, evenings).unwrap();
    scene.step(0, "booking_cancelled", booking).unwrap();
    assert!(scene.owed(booking).is_empty());
    assert_eq!(scene.step(0, "withdrawn", van), Ok("withdrawn"));
}

#[test]
fn a_refused_withdrawal_says_how_to_end_the_booking_or_exchange() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let assert_says = |scene: &Scene, remedy: String| {
        let refused = refusal(scene, 0, "withdrawn", Some(van), json!({}));
        assert_eq!(refused.rule, Rule::Taken);
        assert!(refused.detail.contains(&remedy), "{refused}");
    };
    let week = days("2027-03-03", "2027-03-07");
    let exchange = scene.exchange(1, van, week).unwrap();
    assert_says(&scene, format!("`folkmoot exchange withdraw {exchange}`"));
    let booking = scene.book(2, van, hours(20, 21), json!({})).unwrap();
    assert_says(&scene, format!("`folkmoot booking cancel {booking}`"));
    scene.adopt(exchange, &[0, 1]).unwrap();
    assert_says(
        &scene,
        format!("exchange {exchange} is approved, and ends after 2027-03-07"),
    );
    assert_says(
        &scene,
        format!("`folkmoot exchange dispute {exchange} REASON`"),
    );
}

#[test]
fn a_new_time_zone_does_not_move_the_days_of_an_exchange() {
    let mut scene = Scene::new();
    let van = scene.van(always_open_in("Europe/Madrid")).unwrap();
    let weekend = days("2027-04-03", "2027-04-04");
    let exchange = scene.exchange(1, van, weekend).unwrap();
    scene.adopt(exchange, &[0, 1]).unwrap();
    let west = revised(&scene, van, always_open_in("America/Los_Angeles"));
    let refused = refusal(&scene, 0, "resource_revised", Some(van), west);
    assert!(refused.detail.contains(&exchange.to_string()), "{refused}");
    let same_hours = revised(&scene, van, always_open_in("Europe/Paris"));
    scene.tell(0, "resource_revised", van, same_hours).unwrap();
}

#[test]
fn an_exchange_does_not_outlive_its_resource() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let week = days("2027-03-03", "2027-03-07");
    let dated = scene.exchange(1, van, week).unwrap();
    let undated = scene.exchange(2, van, json!({})).unwrap();
    scene.adopt(dated, &[0, 1]).unwrap();
    assert_eq!(scene.step(0, "withdrawn", van), Err(Rule::Taken));
    scene.wait(7 * 24);
    scene.step(0, "withdrawn", van).unwrap();
    assert_eq!(scene.adopt(undated, &[0, 2]), Err(Rule::Closed));
}

#[test]
fn an_approved_exchange_without_dates_keeps_its_resource_until_it_ends_or_is_disputed() {
    for is_disputed in [false, true] {
        let mut scene = Scene::new();
        let van = scene.van(json!({})).unwrap();
        let exchange = scene.exchange(1, van, json!({})).unwrap();
        scene.adopt(exchange, &[0, 1]).unwrap();
        let refused = refusal(&scene, 0, "withdrawn", Some(van), json!({}));
        assert_eq!(refused.rule, Rule::Taken);
        let remedy = format!("`folkmoot exchange dispute {exchange} REASON`");
        assert!(refused.detail.contains(&remedy), "{refused}");

        let renamed = revised(&scene, van, json!({ "name": "Old van" }));
        scene.tell(0, "resource_revised", van, renamed).unwrap();
        if is_disputed {
            let complaint = json!({ "about": exchange, "reason": "Sold", "against": [IDS[1]] });
            scene.open(0, "dispute_raised", complaint).unwrap();
        } else {
            for by in [0, 1] {
                let name = "resource_exchange_step_confirmed";
                scene
                    .tell(by, name, exchange, json!({ "step": 1 }))
                    .unwrap();
            }
        }
        assert_eq!(scene.step(0, "withdrawn", van), Ok("withdrawn"));
        assert_replays(&scene);
    }
}

#[test]
fn a_waiting_booking_is_not_offered_a_time_that_has_closed() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let first = scene.book(1, van, hours(35, 36), json!({})).unwrap();
    let wanted = json!({ "resource_id": van, "period": hours(35, 38) });
    let waiting = scene.open(2, "booking_queued", wanted).unwrap();
    let mornings = open_daily("UTC", "2027-01-01T06:00:00", "2027-01-01T12:00:00");
    let mornings = revised(&scene, van, mornings);
    scene.tell(0, "resource_revised", van, mornings).unwrap();
    scene.step(1, "booking_cancelled", first).unwrap();
    assert_eq!(scene.status(waiting), "waiting");
}

#[test]
fn cancelling_is_free_after_an_earlier_release_withdrew_or_closed_the_resource() {
    let mornings = open_daily("UTC", "2027-01-01T06:00:00", "2027-01-01T12:00:00");
    for name in ["withdrawn", "resource_revised"] {
        let mut scene = Scene::new();
        let van = scene.van(json!({})).unwrap();
        let template = scene.log.last().unwrap().clone();
        let booking = scene.book(1, van, hours(20, 21), json!({})).unwrap();
        let data = match name {
            "withdrawn" => json!({}),
            _ => revised(&scene, van, mornings.clone()),
        };
        append_old(&mut scene, &template, name, Some(van), data);
        scene.step(1, "booking_cancelled", booking).unwrap();
        assert!(scene.owed(booking).is_empty(), "{name}");
        assert_replays(&scene);

        // The earlier release charged half of 10.01 EUR.
        let mut charged = scene.log.pop().unwrap();
        charged.amount = serde_json::from_value(eur(500)).unwrap();
        let mut state = State::default();
        for event in scene.log.iter().chain([&charged]) {
            state.put(replay(&state, event).unwrap().aggregate);
        }
        assert_eq!(state.get(booking).unwrap().head.owed().len(), 1);
    }
}

#[test]
fn events_of_an_earlier_release_replay_with_their_prices_days_and_rules() {
    let mut scene = Scene::new();
    let van = daily_van(&mut scene);
    let registered = scene.log.last().unwrap().clone();
    let mut odd = revised(&scene, van, json!({}));
    odd["availability_schedule"][0]["rrule"] = json!("FREQ=WEEKLY;BYDAY=2MO");
    append_old(&mut scene, &registered, "resource_registered", None, odd);

    // A booking of 25 hours costs two days.
    scene.book(1, van, hours(0, 25), json!({})).unwrap();
    let two_days = scene.log.last().unwrap().clone();
    let long_night = period("2027-10-30T10:00:00+02:00", "2027-10-31T10:00:00+01:00");
    let request = json!({ "resource_id": van, "period": long_night });
    append_old(&mut scene, &two_days, "booking_requested", None, request);

    // The earlier release accepted an unending exchange. It reserves nothing.
    let day = days("2027-03-10", "2027-03-10");
    let exchange = scene.exchange(1, van, day).unwrap();
    let proposed = scene.log.last().unwrap().clone();
    let terms = json!(proposed.fact)["data"].take();
    let for_ever = with(terms, days("0001-01-01", "9999-12-31"));
    append_old(&mut scene, &proposed, proposed.fact.name(), None, for_ever);
    scene.book(2, van, hours(100, 101), json!({})).unwrap();

    // In the earlier release, an exchange's days ended at midnight UTC, and others could book them.
    scene.adopt(exchange, &[0, 1]).unwrap();
    let under = json!({ "exchange_id": exchange });
    scene.book(1, van, hours(220, 221), under.clone()).unwrap();
    let booked = scene.log.last().unwrap().clone();
    let late = with(
        json!({ "resource_id": van, "period": hours(239, 240) }),
        under,
    );
    append_old(&mut scene, &booked, "booking_requested", None, late);
    let overlapping = json!({ "resource_id": van, "period": hours(190, 219) });
    append_old(
        &mut scene,
        &two_days,
        "booking_requested",
        None,
        overlapping,
    );
    assert_replays(&scene);
}
