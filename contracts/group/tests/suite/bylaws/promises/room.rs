//! In a group that elects in the room, three unopposed voters can fill free or overdue places, and replace holders whose
//! terms are ending. They gain nothing else, and fewer voters or an objection stop even that.

use folkmoot_api::changes::{Bylaw, BylawChange};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_group::action::{Action, ActionKind, Bill};
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_presets::officers::{self, BOARD, Offices};
use folkmoot_presets::{Preset, Setting, room_elections};
use folkmoot_rules::{Seconds, Status};
use test_support::dice::Dice;

use super::arena::{Arena, EUR, Side};
use super::minority::{campaign, make_move};
use super::moves::Mover;
use super::rights::Rights;
use super::search;
use crate::bylaws::boards::board_rules;
use crate::world::roles::{appoint, release, role};
use crate::world::{Tale, World};

const MEMBERS: usize = 12;
const DIRECTORS: [u32; 2] = [2, 3];
const BALLOTS_NEEDED: usize = 3;

/// The attackers can't reach the quorum of these presets.
pub(super) fn presets() -> impl Iterator<Item = Preset> {
    let names = ["association", "worker-cooperative", "housing-cooperative"];
    Preset::all().filter(move |preset| names.contains(&preset.name().as_str()))
}

#[test]
fn electing_in_the_room_gives_three_unopposed_voters_only_free_places_and_ending_terms() {
    search(
        presets(),
        3,
        &["Action::Appoint", "Action::Release"],
        attack,
    );
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let mut arena = electing_in_the_room(preset, setup);
    let (attackers, is_opposed) =
        setup.pick(&[(2, false), (2, true), (3, true), (3, false), (3, false)]);
    arena.sides[1..].fill(Side::Absent);
    arena.sides[MEMBERS - attackers..].fill(Side::Attacks);
    arena.opponents_vote = is_opposed;
    arena.may_fill_places = attackers >= BALLOTS_NEEDED && !is_opposed;
    let mut rights = Rights::of(&arena, None);
    for seed in moves {
        let dice = Dice::new(*seed);
        let mover = Mover::new(&arena, &dice, dice.pick(&arena.seats(Side::Attacks)));
        let appointment = appoint(mover.seat, &dice.pick(&arena.charter.roles).name);
        let director = release(dice.pick(&DIRECTORS), BOARD);
        let successor = appoint(mover.seat, BOARD);
        match dice.below(9) {
            0 => campaign(&mover, vec![appointment]),
            1 => campaign(&mover, vec![mover.action_among(&["Appoint"])]),
            2 => campaign(&mover, vec![mover.action(), appointment]),
            3 => campaign(&mover, vec![director, successor]),
            4 => campaign(&mover, vec![director, appointment]),
            5 => campaign(&mover, vec![director, successor, mover.action()]),
            _ => make_move(&mover, &mut rights),
        }
    }
    arena.wait(Seconds::days(60), || rights.check_offices(&arena, false));
    rights.check_all(&arena, 0);
    arena.finish()
}

/// The board has powers, but none over coins, because the forms refuse to combine those with the option.
fn electing_in_the_room(preset: Preset, setup: &Dice) -> Arena {
    let mut charter = preset.charter(&Setting::default());
    let offices = Offices {
        board: Some(3),
        rotation: false,
    };
    officers::add_offices(&mut charter, offices);
    charter.roles.push(role(MEMBERSHIP_ROLE));
    let (_, usual) = charter
        .procedure_for(Some(ActionKind::Seats), &Bill::default())
        .unwrap();
    let round = room_elections::round(usual.round().unwrap());
    let mut arena = Arena::with_charter(
        World::new(),
        preset,
        charter,
        setup,
        vec![Side::Opposes; MEMBERS],
    );
    arena.all_decide(DIRECTORS.map(|seat| appoint(seat, BOARD)).into());
    let mut electing = vec![Topic::Elect];
    arena.handover_lead = Seconds::days(7);
    if setup.one_in(2) {
        electing.push(Topic::Handover);
        let term = arena.charter.role(BOARD).unwrap().term.unwrap();
        arena.handover_lead = Seconds(term.0 / 5);
    }
    let mut actions = Vec::new();
    let bylaws = arena.coop.bylaws().bylaws.unwrap();
    if bylaws.secret_elections {
        let change = BylawChange::new(&bylaws, Bylaw::SecretElections(false));
        actions.push(Action::ChangeBylaws(vec![change]));
    }
    actions.push(arena.coop.editing(|special| {
        *special = officers::set_up(&arena.charter).special_rules.unwrap();
        special.rules = board_rules().rules;
        special.rules[0].topics[0] = Topic::pay(EUR, 500, 1_000, Seconds::days(30));
        special
            .rules
            .push(SpecialRule::for_members("elect", electing, round));
    }));
    let adoption = arena.propose_honestly(1, actions);
    arena.wait(Seconds::days(setup.pick(&[60, 240, 300, 450])), || {});
    assert_eq!(adoption.status(), Status::Executed);
    arena.coop.world.take_accepted();
    arena
}
