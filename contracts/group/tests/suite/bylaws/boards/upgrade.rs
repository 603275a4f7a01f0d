//! Proposals that are open while a group upgrades from contract 0.4.3.

use cosmwasm_std::WasmMsg;
use folkmoot_api::special_rules::Topic;
use folkmoot_group::action::Action;
use folkmoot_presets::officers::BOARD;
use folkmoot_rules::{SeatId, Status};

use super::large_club::{Club, PAYMENTS, USUAL_RULE, invitation, settles};
use crate::world::roles::{appoint, release};
use crate::world::{CODE, Proposal, World, wasm};

/// Returns a club whose terms have just ended.
fn club_on_0_4_3() -> Club {
    let world = World::with_code(wasm::alone("releases/0.4.3/folkmoot_group.wasm", CODE));
    let club = Club::in_world(world, |rules| {
        rules[0].topics = vec![Topic::Elect];
        rules.retain(|rule| rule.name != PAYMENTS);
    });
    club.waits(365);
    club
}

fn upgrade(club: &Club) {
    let address = &club.group.address;
    let migrate = WasmMsg::Migrate {
        contract_addr: address.into(),
        new_code_id: club.world.store_group_code(CODE),
        msg: b"{}".into(),
    };
    club.world.attempt_msg(address, migrate.into()).ok();
}

fn three_support(club: &Club, actions: Vec<Action>) -> Proposal {
    let proposal = club.opens(23, USUAL_RULE, actions);
    proposal.is_voted(&club.people[22..], []);
    proposal
}

fn board_passes(club: &Club, action: Action) -> Proposal {
    let decision = club.opens(1, BOARD, vec![action]);
    decision.is_voted(&club.people[..5], []);
    decision.moves_on().ok();
    decision
}

#[test]
fn an_open_replacement_stays_a_recall_and_a_new_one_is_a_handover() {
    let club = club_on_0_4_3();
    let replacement = vec![release(8, BOARD), appoint(9, BOARD)];
    let opened_before = three_support(&club, replacement.clone());
    upgrade(&club);
    let opened_after = three_support(&club, replacement);
    club.waits(7);
    assert_eq!(settles(&opened_before), Status::NoQuorum);
    assert_eq!(settles(&opened_after), Status::Executed);
}

#[test]
fn an_open_admission_outlasts_an_appointment_and_an_open_expulsion_does_not() {
    let club = club_on_0_4_3();
    let election = three_support(&club, vec![appoint(9, BOARD)]);
    club.waits(1);
    let admission = board_passes(&club, invitation(2));
    let expulsion = board_passes(&club, Action::RemoveSeat { seat: SeatId(20) });
    upgrade(&club);
    club.waits(6);
    assert_eq!(settles(&election), Status::Executed);
    club.waits(1);
    assert_eq!(settles(&admission), Status::Executed);
    assert_eq!(settles(&expulsion), Status::ExecutionFailed);
}
