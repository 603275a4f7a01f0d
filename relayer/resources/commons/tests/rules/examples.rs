//! An example of each event type, with its aggregate. `tests/commons` validates them against the published schemas.

use std::collections::BTreeMap;

use folkmoot_commons::{Actor, Command, Fact, Member, State, replay};
use serde_json::json;

use super::fixture::{IDS, Scene, eur, hours, shares};

const FILE: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../../tests/commons/examples.jsonl"
);

fn people(scene: &mut Scene) {
    let arrangements = json!({ "server": "https://b.example", "stewards": [2] });
    scene
        .tell(3, "cooperative_arrangements_proposed", IDS[3], arrangements)
        .unwrap();
    for (name, data) in [
        ("member_registered", json!({ "seat": 1 })),
        ("member_profile_changed", json!({ "ciphertext": "AAAA" })),
        ("member_roles_assigned", json!({ "roles": ["coordinator"] })),
        ("member_erased", json!({})),
    ] {
        let (fact, member) = (
            scene.command(0, name, None, data).fact,
            Member::id(IDS[0], 1),
        );
        scene
            .run(Command::new(
                Actor::server(IDS[0]),
                name,
                Some(member),
                fact,
            ))
            .unwrap();
    }
}

fn sharing(scene: &mut Scene) {
    let van = scene.van(json!({})).unwrap();
    let first = scene.book(1, van, hours(1, 2), json!({})).unwrap();
    let wanted = json!({ "resource_id": van, "period": hours(1, 2) });
    let second = scene.open(2, "booking_queued", wanted).unwrap();
    scene.step(1, "booking_cancelled", first).unwrap();
    scene.step(2, "booking_confirmed", second).unwrap();
    for (name, data) in [
        ("booking_handed_over", json!({})),
        ("booking_returned", json!({ "damage": eur(500) })),
    ] {
        for by in [2, 0] {
            scene.tell(by, name, second, data.clone()).unwrap();
        }
    }
    scene.adopt(second, &[2]).unwrap();
    let days = json!({ "start_date": "2027-03-02", "end_date": "2027-03-04" });
    let terms =
        json!({ "requested_period": days, "exchange_terms": { "labor_exchange_hours": 4 } });
    let exchange = scene.exchange(1, van, terms).unwrap();
    scene.adopt(exchange, &[0, 1]).unwrap();
    for (name, data) in [
        ("resource_exchange_step_confirmed", json!({ "step": 1 })),
        ("resource_exchange_compensated", json!({})),
    ] {
        for by in [0, 1] {
            scene.tell(by, name, exchange, data.clone()).unwrap();
        }
    }
    scene.exchange(2, van, json!({})).unwrap();
    let revised = json!({ "name": "Old van", "resource_type": "vehicle", "access_model": "open" });
    scene.tell(0, "resource_revised", van, revised).unwrap();
    scene.step(0, "withdrawn", van).unwrap();
}

fn helping(scene: &mut Scene) {
    let aid = scene
        .open(0, "mutual_aid_requested", json!({ "need": "A pump" }))
        .unwrap();
    scene
        .tell(1, "mutual_aid_offered", aid, json!({ "help": "Ours" }))
        .unwrap();
    scene
        .tell(
            0,
            "mutual_aid_accepted",
            aid,
            json!({ "cooperative": IDS[1] }),
        )
        .unwrap();
    scene.adopt(aid, &[0, 1]).unwrap();
    scene.step(0, "mutual_aid_fulfilled", aid).unwrap();
    let work =
        json!({ "work": "Baking", "beneficiary": IDS[1], "date": "2027-03-01", "minutes": 60 });
    let labour = scene.open(0, "labor_contribution_recorded", work).unwrap();
    scene
        .step(1, "labor_contribution_confirmed", labour)
        .unwrap();
    let correction =
        json!({ "version": 1, "reason": "It was longer", "minutes": 90, "amount": eur(-5) });
    scene
        .tell(0, "correction_recorded", labour, correction)
        .unwrap();
}

fn investing(scene: &mut Scene) {
    let terms = json!({ "title": "A roof", "recipient": IDS[0], "shares": shares(&[(1, 1)]), "tranches": [eur(200)] });
    let roof = scene
        .open(1, "infrastructure_investment_proposed", terms)
        .unwrap();
    scene.adopt(roof, &[0, 1]).unwrap();
    scene
        .step(0, "infrastructure_tranche_called", roof)
        .unwrap();
    let complaint = json!({ "about": roof, "reason": "It leaks", "against": [IDS[0]] });
    let dispute = scene.open(1, "dispute_raised", complaint).unwrap();
    let resolution = json!({ "agreement": "It is off", "annul": true });
    scene
        .tell(0, "dispute_resolution_proposed", dispute, resolution)
        .unwrap();
    scene.adopt(dispute, &[0, 1]).unwrap();
}

#[test]
fn each_type_of_event_has_an_example() {
    let mut scene = Scene::new();
    for part in [people, sharing, helping, investing] {
        part(&mut scene);
    }
    scene.wait(91 * 24);
    let (mut state, mut examples) = (State::default(), BTreeMap::new());
    for event in &scene.log {
        let aggregate = replay(&state, event).unwrap().aggregate;
        let mut example = json!({ "event": event, "aggregate": aggregate });
        example.sort_all_objects();
        examples
            .entry(event.fact.name())
            .or_insert(format!("{example}\n"));
        state.put(aggregate);
    }
    let lines = Fact::NAMES
        .iter()
        .map(|name| examples.remove(name).ok_or(name));
    let lines: String = lines.collect::<Result<_, _>>().unwrap();
    if std::env::var_os("INSTA_UPDATE").is_some() {
        std::fs::write(FILE, &lines).unwrap();
    }
    let is_kept = std::fs::read_to_string(FILE).unwrap() == lines;
    assert!(
        is_kept,
        "the examples have changed: run this test with INSTA_UPDATE=always"
    );
}
