//! Invariants that hold for any sequence of commands.

use folkmoot_commons::{Currency, Event, State, ValueFlows, replay};
use proptest::collection::vec;
use proptest::prelude::*;
use serde_json::json;

use super::fixture::{IDS, Scene, hours, shares};

const STEPS: [&str; 6] = [
    "booking_confirmed",
    "booking_cancelled",
    "booking_handed_over",
    "booking_handed_over",
    "booking_returned",
    "withdrawn",
];

fn played(moves: Vec<(usize, usize, usize, i64)>) -> Scene {
    let mut scene = Scene::new();
    let van = scene.van(json!({})).unwrap();
    let mut ids = vec![scene.exchange(1, van, json!({})).unwrap()];
    for (what, by, back, hour) in moves {
        let id = ids[ids.len().saturating_sub(back)];
        let wanted = json!({ "resource_id": van, "period": hours(90 + hour, 93 + hour), "shares": shares(&[(back % 3, 1)]) });
        let dispute =
            json!({ "about": id, "reason": "No", "against": scene.head(id).participants });
        match what {
            0 | 1 => {
                ids.extend(scene.open(by, ["booking_requested", "booking_queued"][what], wanted))
            }
            2 => scene.wait(hour),
            3 => ids.extend(scene.open(by, "dispute_raised", dispute)),
            4 => ids.extend(
                scene
                    .tell(
                        by,
                        "dispute_resolution_proposed",
                        id,
                        json!({ "agreement": "So", "annul": hour > 8 }),
                    )
                    .and(Ok(id)),
            ),
            5 | 6 => ids.extend(scene.adopt(id, &[0, 1, 2, 3]).and(Ok(id))),
            _ => ids.extend(scene.step(by, STEPS[what % STEPS.len()], id).and(Ok(id))),
        }
        let booked: Vec<_> = scene
            .state
            .all()
            .iter()
            .filter_map(|one| Some(one.slot()?.1))
            .collect();
        assert!(
            booked
                .iter()
                .all(|one| booked.iter().filter(|other| other.overlaps(*one)).count() == 1)
        );
    }
    scene
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn shares_lose_no_cent_and_none_is_a_cent_off(cents: i64, weights in vec(1_u32.., 1..9), code in "EUR|JPY|KWD") {
        let whole = code.parse::<Currency>()?.cents(cents);
        let (shares, all) = (whole.split(&weights), weights.iter().copied().map(i128::from).sum::<i128>());
        prop_assert_eq!(shares.iter().map(|share| i128::from(share.cents)).sum::<i128>(), i128::from(cents));
        for (share, weight) in shares.into_iter().zip(weights) {
            prop_assert!((i128::from(share.cents) * all - i128::from(cents) * i128::from(weight)).abs() < all);
            prop_assert_eq!(share.to_string().parse(), Ok(share));
        }
    }

    #[test]
    fn bookings_never_overlap_and_each_cooperative_can_replay_its_part(moves in vec((0..19_usize, 0..3_usize, 1..4_usize, 0..16_i64), 120)) {
        let scene = played(moves);
        for reader in IDS {
            let (mut state, mut puts) = (State::default(), Vec::new());
            for event in scene.log.iter().filter(|event| event.public || event.participants.contains(&reader)) {
                let binds = event.participants.len() > 1 && matches!(event.valueflows, ValueFlows::Commitment | ValueFlows::Event);
                prop_assert!(!binds || event.unproven().is_none());
                puts.push(state.put(replay(&state, &serde_json::from_str::<Event>(&serde_json::to_string(event)?)?)?.aggregate));
            }
            prop_assert!(state.all().iter().all(|one| scene.state.get(one.head.id) == Some(one)));
            state.undo(puts);
            prop_assert!(state.all().is_empty() && state.get(reader).is_none());
        }
    }
}
