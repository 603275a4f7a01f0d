//! A federation's officers have no vote, and its cooperatives vote as groups or through delegates.

use folkmoot_group::action::Action;
use folkmoot_group::msg::Standing;
use folkmoot_presets::{DUES_FEDERATION, Setting};
use folkmoot_rules::{Choice, Status};

use super::*;
use crate::invitations::places;
use crate::world::roles::appoint;
use crate::world::{Proposal, Trio, actions, units};

const LEAD: Seconds = Seconds::days(10);

/// Sue is to be chair, and Tom treasurer. The voters are the bakery, in seat 3, and two delegates.
struct Federation {
    coop: Coop,
    tom: Person,
    bakery: Group,
    baker: Person,
}

impl Federation {
    fn found() -> Self {
        let world = World::new();
        let [sue, tom, baker] = ["Sue", "Tom", "Baker"].map(|name| world.cosmos(name));
        let bakery = world.group("Bakery").people([&baker]).found();
        let seats = vec![
            sue.seat_as(Standing::Contributor),
            tom.seat_as(Standing::Contributor),
            bakery.seat_spec(LEAD),
        ];
        let mut settings = naming([
            Officer::new(CHAIR, Seat(SeatId(1)), None),
            Officer::new(TREASURER, Seat(SeatId(2)), None),
        ]);
        settings.voters = Some(3);
        let charter = DUES_FEDERATION.charter(&Setting::default());
        let coop = NewGroup::with_seats(world, charter, seats)
            .inviting(2, Seconds::ZERO)
            .found(settings);
        bakery.decides(&[&baker], "Join", vec![actions::join(&coop.group, LEAD)]);
        Self {
            coop,
            tom,
            bakery,
            baker,
        }
    }

    fn bakery_votes(&self, joint: &Proposal, choice: Choice) {
        joint.fan_out().ok();
        let mirror = self.bakery.mirror_of(joint);
        self.baker.votes(&mirror, choice);
        mirror.roll_up().ok();
    }
}

#[test]
fn one_of_two_remaining_cooperatives_cannot_decide_while_the_other_is_silent() {
    let Federation { coop, .. } = Federation::found();
    let [staying, leaving] = [0, 1].map(|index| coop.welcomes(index));
    leaving.sends(&coop.group, &ExecuteMsg::Leave {}).ok();
    coop.world.advance(Seconds::days(1));
    let proposal = staying.proposes(&coop.group, "A grant for us", Vec::new());
    staying.votes(&proposal, Choice::Yes);
    coop.world.advance(Seconds::days(60));
    assert_eq!(proposal.status(), Status::NoQuorum);
}

#[test]
fn the_first_cooperative_to_join_cannot_decide_for_the_others() {
    let Federation { coop, tom, .. } = Federation::found();
    coop.world.advance(FORTNIGHT);
    coop.proposes().refused("1 of 3 founding members");
    tom.confirms_officers(&coop.group, &[&coop.sue])
        .refused("1 of 3");
    let delegate = coop.world.in_one_block(|| {
        let delegate = coop.welcomes(0);
        coop.proposes().refused("1 of 3");
        delegate
    });
    coop.proposes().ok();
    delegate.sends(&coop.group, &ExecuteMsg::Leave {}).ok();
    coop.proposes().ok();
}

#[test]
fn a_federation_waits_however_long_it_takes_and_keeps_its_invitations_open() {
    let Federation { coop, .. } = Federation::found();
    coop.world.advance(Seconds::days(400));
    coop.proposes().refused("1 of 3");
    assert_eq!(coop.group.founding().absent.unwrap().invited, 2);
    coop.welcomes(0);
    coop.proposes().ok();
    coop.welcomes(1);
}

#[test]
fn officers_without_a_vote_keep_the_books_and_the_reserves_stay_when_a_member_leaves() {
    let Federation {
        coop,
        tom,
        bakery,
        baker,
    } = Federation::found();
    let Coop { group, sue, .. } = &coop;
    coop.welcomes(0).confirms_officers(group, &[sue, &tom]).ok();
    sue.confirms_officers(group, &[&tom]).ok();
    tom.records_income(group).ok();
    let confirm = ExecuteMsg::ConfirmEntry(income("Tom"));
    sue.sends(group, &confirm).refused("only core seats");
    tom.confirms_officers(group, &[sue]).ok();
    sue.sends(group, &ExecuteMsg::DiscardEntry(income("Tom")))
        .ok();
    tom.records_income(group).ok();
    tom.sends(group, &confirm).refused("another");
    sue.sends(group, &confirm).ok();

    bakery.decides(&[&baker], "Leave", vec![actions::leave(group)]);
    assert_eq!(units(&group.sum_of("books~EUR").unwrap().balance), 5_000);
}

#[test]
fn in_any_other_group_an_officer_needs_a_vote_to_confirm_an_entry() {
    let trio = Trio::with_role(office(CHAIR));
    for action in [
        actions::admit(trio.dan.seat_as(Standing::Contributor)),
        appoint(4, CHAIR),
    ] {
        trio.group.decides(&trio.everybody(), "Dan", vec![action]);
    }
    trio.ann.records_income(&trio.group).ok();
    let confirm = ExecuteMsg::ConfirmEntry(income("Ann"));
    trio.dan
        .sends(&trio.group, &confirm)
        .refused("only core seats");
}

#[test]
fn a_delegate_has_one_vote_and_one_decision_replaces_the_delegate() {
    let federation = Federation::found();
    let coop = &federation.coop;
    let Coop { group, sue, .. } = coop;
    let [rogue, loyal] = [0, 1].map(|index| coop.welcomes(index));
    let coup = rogue.proposes(group, "Me", vec![appoint(4, TREASURER)]);
    assert_eq!(coup.view().electorate.seats, 3);
    coup.is_voted([&rogue], [&loyal]);
    federation.bakery_votes(&coup, Choice::No);
    coup.moves_on().ok();
    assert_eq!(coup.status(), Status::Rejected);

    let replace = vec![
        Action::RemoveSeat { seat: SeatId(4) },
        Action::Invite(places(1)),
    ];
    let replacement = sue.proposes(group, "A new delegate", replace);
    replacement.is_voted([&loyal], [&rogue]);
    federation.bakery_votes(&replacement, Choice::Yes);
    replacement.executes();
    coop.joins(&coop.issues(2, [0]), 0, "Successor").ok();
    assert!(group.seat(4).left_at.is_some());
    assert_eq!(group.view().electorate.seats, 3);
}
