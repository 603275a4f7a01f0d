//! Exchanges, aid, labour, investments, disputes and permissions.

use folkmoot_commons::{Actor, Command, Role, Rule, authorize};
use serde_json::json;

use super::fixture::{IDS, Scene, eur, hours, shares};

#[test]
fn an_exchange_goes_step_by_step_and_is_settled_in_money_and_hours() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    assert_eq!(
        scene.exchange(
            1,
            van,
            json!({ "exchange_terms": { "cost_sharing_amount": -1 } })
        ),
        Err(Rule::NegativeAmount)
    );
    assert_eq!(
        scene.exchange(1, van, json!({ "requesting_cooperative": IDS[2] })),
        Err(Rule::OtherSide)
    );
    let terms = json!({ "exchange_terms": { "cost_sharing_amount": 900, "labor_exchange_hours": 4 }, "steps": ["out", "back"] });
    let [id, forgotten] = [1, 2].map(|by| scene.exchange(by, van, terms.clone()).unwrap());
    assert_eq!(
        (
            scene.adopt(id, &[0, 2]),
            scene.adopt(id, &[0, 1]),
            scene.step(1, "withdrawn", id)
        ),
        (Err(Rule::Unproven), Ok("approved"), Err(Rule::OutOfTurn))
    );
    let steps = [(0, 1), (0, 2), (1, 1), (1, 2), (0, 2)].map(|(by, step)| {
        scene.tell(
            by,
            "resource_exchange_step_confirmed",
            id,
            json!({ "step": step }),
        )
    });
    assert_eq!(
        steps,
        [
            Ok("approved"),
            Err(Rule::OutOfTurn),
            Ok("approved"),
            Ok("approved"),
            Ok("executed")
        ]
    );
    scene.wait(90 * 24);
    assert_eq!(
        (
            scene.status(forgotten),
            scene.owed(id),
            scene.adopt(id, &[1])
        ),
        ("lapsed", vec![900], Ok("executed"))
    );
    assert_eq!(
        [0, 1].map(|by| scene.step(by, "resource_exchange_compensated", id)),
        [Ok("executed"), Ok("settled")]
    );
}

#[test]
fn a_need_outlasts_an_offer_and_is_fulfilled_once_the_help_has_come() {
    let mut scene = Scene::new();
    let id = scene
        .open(0, "mutual_aid_requested", json!({ "need": "A pump" }))
        .unwrap();
    assert_eq!(
        [0, 1, 3].map(|by| scene.tell(
            by,
            "mutual_aid_offered",
            id,
            json!({ "help": "Ours", "amount": eur(70) })
        )),
        [Err(Rule::OtherSide), Ok("open"), Ok("open")]
    );
    assert_eq!(
        [1, 0].map(|by| scene.tell(
            by,
            "mutual_aid_accepted",
            id,
            json!({ "cooperative": IDS[1] })
        )),
        [Err(Rule::OtherSide), Ok("proposed")]
    );
    assert_eq!(scene.step(1, "withdrawn", id), Ok("open"));
    scene
        .tell(
            0,
            "mutual_aid_accepted",
            id,
            json!({ "cooperative": IDS[3] }),
        )
        .unwrap();
    assert_eq!(
        (
            scene.adopt(id, &[0, 3]),
            scene.step(0, "mutual_aid_fulfilled", id),
            scene.adopt(id, &[3])
        ),
        (Ok("approved"), Err(Rule::OutOfTurn), Ok("approved"))
    );
    assert_eq!(
        [3, 0].map(|by| scene.step(by, "mutual_aid_fulfilled", id)),
        [Err(Rule::OtherSide), Ok("fulfilled")]
    );
}

#[test]
fn labour_is_confirmed_by_somebody_else_and_again_after_a_correction() {
    let mut scene = Scene::new();
    let work = |to: usize| json!({ "work": "Baking", "beneficiary": IDS[to], "date": "2027-03-01", "minutes": 60 });
    assert_eq!(
        scene.open(0, "labor_contribution_recorded", work(3)),
        Err(Rule::Unproven)
    );
    let id = scene
        .open(0, "labor_contribution_recorded", work(0))
        .unwrap();
    assert_eq!(
        scene.step(0, "labor_contribution_confirmed", id),
        Err(Rule::OwnLabour)
    );
    scene.seat = 2;
    let correction =
        json!({ "version": 1, "reason": "It was longer", "minutes": 90, "amount": eur(-5) });
    assert_eq!(
        (
            scene.step(0, "labor_contribution_confirmed", id),
            scene.tell(0, "correction_recorded", id, correction.clone())
        ),
        (Ok("confirmed"), Err(Rule::Forbidden))
    );
    scene.seat = 1;
    assert_eq!(
        (
            scene.tell(0, "correction_recorded", id, correction),
            scene.step(0, "withdrawn", id)
        ),
        (Ok("recorded"), Ok("withdrawn"))
    );
}

#[test]
fn an_investment_is_paid_in_tranches_and_waits_while_it_is_disputed() {
    let mut scene = Scene::new();
    let terms = json!({ "title": "A roof", "recipient": IDS[0], "shares": shares(&[(0, 1), (1, 1), (2, 1)]), "tranches": [eur(200), eur(300)] });
    let (id, call) = (
        scene
            .open(1, "infrastructure_investment_proposed", terms)
            .unwrap(),
        "infrastructure_tranche_called",
    );
    assert_eq!(
        (scene.adopt(id, &[1, 2]), scene.adopt(id, &[0, 1, 2])),
        (Err(Rule::Unproven), Ok("approved"))
    );
    assert_eq!(
        ([1, 0, 0].map(|by| scene.step(by, call, id)), scene.owed(id)),
        (
            [Err(Rule::OtherSide), Ok("approved"), Err(Rule::OutOfTurn)],
            vec![67, 66]
        )
    );
    let dispute = scene
        .open(
            2,
            "dispute_raised",
            json!({ "about": id, "reason": "It leaks", "against": [IDS[0]] }),
        )
        .unwrap();
    assert_eq!(
        (
            scene.adopt(id, &[1]).and(scene.adopt(id, &[2])),
            scene.step(0, call, id),
            scene.step(0, "withdrawn", dispute)
        ),
        (Ok("approved"), Err(Rule::Disputed), Err(Rule::OtherSide))
    );
    // Two of the three parties can't annul the agreement.
    scene
        .tell(
            0,
            "dispute_resolution_proposed",
            dispute,
            json!({ "agreement": "Off", "annul": true }),
        )
        .unwrap();
    assert_eq!(
        (
            scene.adopt(dispute, &[0, 2]),
            scene.step(0, call, id),
            scene.adopt(id, &[1]).and(scene.adopt(id, &[2]))
        ),
        (Ok("resolved"), Ok("approved"), Ok("settled"))
    );
}

/// Checks the permissions against the table in `docs/concepts/commons.md`.
#[test]
fn role_permissions_match_the_table_in_the_manual() {
    let mut scene = Scene::new();
    let text = include_str!("../../../../../docs/concepts/commons.md");
    for permission in folkmoot_commons::Permission::ALL {
        let row = text
            .lines()
            .find(|line| line.starts_with(&format!("| `{permission}`")))
            .unwrap();
        let may: Vec<_> = Role::ALL
            .iter()
            .map(|role| scene.caller(0, *role).needs(*permission).is_ok())
            .collect();
        assert_eq!(
            may,
            row.split('|')
                .skip(2)
                .take(6)
                .map(|cell| cell.contains('✓'))
                .collect::<Vec<_>>(),
            "{permission}"
        );
    }
    let id = scene
        .van(json!({}))
        .and_then(|van| scene.book(1, van, hours(1, 2), json!({})))
        .unwrap();
    for (by, seat, role, may) in [
        (1, 1, Role::Member, Ok(())),
        (1, 1, Role::Guest, Err(Rule::Forbidden)),
        (1, 2, Role::Member, Err(Rule::Forbidden)),
        (1, 2, Role::Coordinator, Ok(())),
        (2, 1, Role::Steward, Err(Rule::Unknown)),
    ] {
        scene.seat = seat;
        let cancel = scene.command(by, "booking_cancelled", Some(id), json!({}));
        assert_eq!(
            authorize(&scene.state, &scene.caller(by, role), &cancel)
                .map_err(|refusal| refusal.rule),
            may
        );
    }
}

#[test]
fn forged_commands_cannot_claim_ids_or_reveal_private_data() {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let booking = scene.book(1, van, hours(1, 2), json!({})).unwrap();
    assert_eq!(
        scene.tell(2, "mutual_aid_offered", booking, json!({ "help": "Any" })),
        Err(Rule::Unknown)
    );
    let needed = Actor::server(IDS[0]).event_id(&format!("{booking} 1 lapsed"));
    assert_eq!(
        scene.run(Command {
            event_id: needed,
            ..scene.command(1, "booking_cancelled", Some(booking), json!({}))
        }),
        Err(Rule::Invalid)
    );
    let unstorable = scene
        .command(
            1,
            "dispute_raised",
            None,
            json!({ "about": van, "reason": "No", "evidence": ["\0"] }),
        )
        .fact;
    assert_eq!(
        scene.run(Command::new(Actor::server(IDS[1]), "key", None, unstorable)),
        Err(Rule::Invalid)
    );
    assert_eq!(
        scene.book(1, van, hours(20_000, 20_001), json!({})),
        Err(Rule::Invalid)
    );
    let queued = (0..61).filter_map(|_| {
        scene
            .open(
                2,
                "booking_queued",
                json!({ "resource_id": van, "period": hours(1, 2) }),
            )
            .ok()
    });
    assert_eq!(queued.count(), 60);
}
