//! Showing a role, and spending its allowance.

use folkmoot::internal::{describe_role, display, spend};
use folkmoot_api::charter::{Filling, Role};
use folkmoot_api::msg::{NominationObjection, NominationView, RoleHolder, RoleView, SeatId};

fn nomination(objection: Option<NominationObjection>) -> NominationView {
    NominationView {
        seat: SeatId(3),
        by: SeatId(1),
        at: 100,
        until: 200,
        lapses: 300,
        objection,
    }
}

#[test]
fn a_role_is_shown_with_holders_vacancies_and_nominations() {
    let stopped = NominationObjection {
        seat: SeatId(2),
        reason: "too soon".to_owned(),
    };
    let view = RoleView {
        role: Role {
            name: "host".to_owned(),
            duties: "opens the door".to_owned(),
            commitment: String::new(),
            term: None,
            places: 3,
            filling: Filling::Rotation,
            apprentice: true,
            allowance: None,
        },
        holders: vec![RoleHolder {
            seat: SeatId(1),
            since: 50,
            until: None,
        }],
        vacancies: 2,
        apprentices: vec![SeatId(4)],
        next: Some(SeatId(2)),
        nominations: vec![nomination(Some(stopped)), nomination(None)],
        allowance: None,
    };
    let text = describe_role(display::locale(), &view, 250);
    for line in [
        "held by member 1 with no end date",
        "2 vacant places, filled by rotation",
        "next in turn: member 2",
        "apprentice: member 4",
        "member 3 is nominated by member 1; member 2 objected: too soon",
        "nobody objected: confirm it with `folkmoot role acclaim`",
    ] {
        assert!(text.contains(line), "{line}: {text}");
    }
}

#[test]
fn an_allowance_is_spent_in_one_denomination() {
    let spent = |pay: &str| spend("cook".to_owned(), pay, "soup".to_owned());
    let payee = "wasm1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqclj38v";
    assert!(spent(&format!("{payee}:5ustake,5ugold")).is_err());
    assert!(spent("nobody").is_err());
}
