//! One decision invites the winner of an election and reserves her office.

use folkmoot_api::invitation::MEMBERSHIP_ROLE;
use folkmoot_rules::Seconds;

use super::*;
use crate::world::roles::release;
use crate::world::spec;

fn replacing_the_treasurer(count: u32) -> Federation {
    let federation = Federation::new();
    federation.decides([vec![release(2, TREASURER)], inviting(TREASURER, count)].concat());
    federation
}

#[test]
fn she_takes_office_once_she_has_joined_and_two_members_have_confirmed_her() {
    let federation = replacing_the_treasurer(1);
    let (group, [milo, dana, _]) = (federation.group(), &federation.delegates);
    assert_eq!(federation.reserved()[0].seat, None);
    let winner = federation.coop.welcomes(0);
    milo.confirms_officers(group, &[&winner]).ok();
    assert!(group.holders(TREASURER).is_empty());
    dana.confirms_officers(group, &[&winner]).ok();
    assert_eq!(group.holders(TREASURER), [winner.seat_in(group)]);
    assert_eq!(federation.reserved(), []);
}

#[test]
fn whoever_has_the_links_can_not_confirm_herself() {
    let federation = replacing_the_treasurer(3);
    let people = [0, 1, 2].map(|index| federation.coop.welcomes(index));
    for person in &people {
        person
            .confirms_officers(federation.group(), &[&people[0]])
            .refused("none of these officers is waiting");
    }
}

#[test]
fn the_same_index_of_another_batch_gets_no_office() {
    let federation = Federation::new();
    federation.decides(vec![Action::Invite(places(1))]);
    federation.decides(inviting(BOARD, 1));
    federation.coop.welcomes(0);
    assert_eq!(federation.reserved()[0].seat, None);
}

#[test]
fn the_proposal_must_invite_her_first_and_name_a_limited_role() {
    let federation = Federation::with_role(Role {
        places: 3,
        ..role(BOARD)
    });
    let invite = || Action::Invite(places(1));
    let director = |index| appoint_invited(BOARD, index);
    let proposes = |federation: &Federation, actions| {
        federation.delegates[0].tries_to_propose(federation.group(), spec("Elect", actions))
    };
    for actions in [
        vec![director(0)],
        vec![director(0), invite()],
        vec![invite(), director(1)],
        vec![invite(), director(0), director(0)],
    ] {
        proposes(&federation, actions).refused("isn't invited");
    }
    proposes(&federation, inviting("cook", 1)).refused("cook");

    let rules = charter().role(role(CHAIR)).role(role(TREASURER));
    let federation = Federation::under(rules.role(role(MEMBERSHIP_ROLE)).spec());
    proposes(&federation, inviting(MEMBERSHIP_ROLE, 1)).refused("unlimited powers");
}

#[test]
fn holders_and_reservations_never_exceed_the_places() {
    let federation = Federation::new();
    let (group, [_, dana, eve]) = (federation.group(), &federation.delegates);
    group.can_not_do(&[dana, eve], inviting(TREASURER, 1), "place");
    federation.decides(inviting(BOARD, 1));
    group.can_not_do(&[dana, eve], inviting(BOARD, 1), "place");
}

#[test]
fn the_reservation_ends_with_the_invitation_or_by_another_appointment() {
    let endings: [fn(&Federation); 3] = [
        |federation| federation.coop.world.advance(Seconds::days(90)),
        |federation| federation.decides(vec![Action::CancelInvitations { batch: 1 }]),
        |federation| federation.decides(vec![appoint(2, TREASURER)]),
    ];
    for end in endings {
        let federation = replacing_the_treasurer(1);
        end(&federation);
        assert_eq!(federation.reserved(), []);
    }
}
