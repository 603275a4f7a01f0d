//! A co-op's delegate in a federation passes the vote to the co-op's own group.

use folkmoot_api::action::Action;
use folkmoot_api::charter::Basis;
use folkmoot_api::msg::{ExecuteMsg, SeatSpec, Standing};
use folkmoot_api::reserved;
use folkmoot_rules::{Choice, Rule, Seconds};

use crate::world::{Attempt, Group, Person, Proposal, World, actions, charter};

const LEAD_TIME: Seconds = Seconds::days(3);
const REFUSAL: &str = "only a voting delegate in a federation";

/// Dana is the Bakery's delegate, and Bo is its only member.
struct Federation {
    world: World,
    group: Group,
    bakery: Group,
    dana: Person,
    bo: Person,
    others: [Person; 2],
    officer: Person,
}

impl Federation {
    fn new() -> Self {
        Self::weighted(Basis::Equal)
    }

    fn weighted(basis: Basis) -> Self {
        let world = World::new();
        let [dana, bo, officer] = ["dana", "bo", "olga"].map(|name| world.cosmos(name));
        let others = ["eve", "finn"].map(|name| world.cosmos(name));
        let rules = charter()
            .weighting(basis, None)
            .decides(Rule::majority(), Seconds::days(14))
            .upstream(Rule::majority(), Seconds::days(14))
            .buffer(Seconds::days(1));
        let group = world
            .group("Federation")
            .charter(&rules)
            .people(&others)
            .people([&dana])
            .seats([officer.seat_as(Standing::Contributor)])
            .found();
        let own_rules = charter().upstream(Rule::majority(), Seconds::days(1));
        let bakery = world
            .group("Bakery")
            .charter(&own_rules)
            .people([&bo])
            .found();
        let federation = Self {
            world,
            group,
            bakery,
            dana,
            bo,
            others,
            officer,
        };
        federation.decides(Action::AdoptDocument(Box::new(reserved::federation())));
        federation
    }

    fn decides(&self, action: Action) {
        self.group
            .decides(&self.others.each_ref(), "A change", vec![action]);
    }

    fn offer(&self, sender: &Person) -> Attempt {
        sender.sends(
            &self.group,
            &ExecuteMsg::OfferSeat(self.bakery.seat_spec(LEAD_TIME)),
        )
    }

    fn joining(&self) -> Proposal {
        self.bakery.passes(
            &[&self.bo],
            "Join",
            vec![actions::join(&self.group, LEAD_TIME)],
        )
    }

    fn voters(&self) -> (u32, u32) {
        let view = self.group.view();
        (view.electorate.seats, view.group_electorate.seats)
    }
}

#[test]
fn the_coop_has_one_vote_before_and_after() {
    let federation = Federation::new();
    let Federation {
        group,
        dana,
        bakery,
        ..
    } = &federation;
    let seat = dana.seat_in(group);
    federation.offer(dana).ok();
    federation.offer(dana).ok();
    assert_eq!(federation.voters(), (3, 0));
    let open = dana.proposes(group, "A fair", vec![]);
    dana.votes(&open, Choice::Yes);

    federation.joining().executes();
    assert_eq!(federation.voters(), (3, 1));
    assert!(group.seat(seat).left_at.is_some());
    assert_eq!(open.weight_of(group.seat_of_group(bakery).seat), 0);
}

#[test]
fn the_group_can_decide_before_the_offer() {
    let federation = Federation::new();
    federation.joining().executes();
    federation.offer(&federation.dana).ok();
    assert_eq!(federation.voters(), (3, 1));
}

#[test]
fn removing_a_delegate_removes_the_group_that_took_over_meanwhile() {
    let federation = Federation::new();
    let seat = federation.dana.seat_in(&federation.group);
    let actions = vec![Action::RemoveSeat { seat }];
    let removal = federation
        .group
        .passes(&federation.others.each_ref(), "Expel", actions);
    federation.offer(&federation.dana).ok();
    federation.joining().executes();
    removal.executes();
    assert_eq!(federation.voters(), (2, 0));
}

#[test]
fn an_offer_ends_when_the_delegate_leaves_or_loses_the_seat() {
    for leaves in [true, false] {
        let federation = Federation::new();
        let Federation {
            group, dana, world, ..
        } = &federation;
        federation.offer(dana).ok();
        if leaves {
            dana.leaves(group).ok();
        } else {
            federation.decides(Action::ChangeSeat {
                seat: dana.seat_in(group),
                revision: 1,
                name: None,
                standing: None,
                holder: Some(world.cosmos("next").seat().holder),
                weight: None,
            });
        }
        let before = federation.voters();
        drop(federation.joining().execution().outcome());
        assert_eq!(federation.voters(), before);
    }
}

#[test]
fn only_a_delegate_in_a_federation_can_offer_and_only_to_a_group() {
    let federation = Federation::new();
    federation.offer(&federation.officer).refused(REFUSAL);
    let person: SeatSpec = federation.bo.seat();
    federation
        .dana
        .sends(&federation.group, &ExecuteMsg::OfferSeat(person))
        .refused(REFUSAL);
    federation.decides(reserved::end_federation());
    federation.offer(&federation.dana).refused(REFUSAL);
}

#[test]
fn a_delegate_escapes_neither_a_suspension_nor_a_replacement_by_passing_the_vote_on() {
    for is_replaced in [false, true] {
        let federation = Federation::new();
        let Federation {
            group, dana, world, ..
        } = &federation;
        let change = Action::ChangeSeat {
            seat: dana.seat_in(group),
            revision: 1,
            name: None,
            standing: (!is_replaced).then_some(Standing::Observer),
            holder: is_replaced.then(|| world.cosmos("next").seat().holder),
            weight: None,
        };
        let decision = group.passes(&federation.others.each_ref(), "A change", vec![change]);
        federation.offer(dana).ok();
        federation.joining().executes();
        decision.executes();
        assert_eq!(federation.voters(), (2, 0));
    }
}

#[test]
fn an_offer_keeps_no_weight_that_the_delegate_has_lost() {
    let federation = Federation::weighted(Basis::Fixed);
    let Federation { group, dana, .. } = &federation;
    let weighing = |revision, weight| Action::ChangeSeat {
        seat: dana.seat_in(group),
        revision,
        name: None,
        standing: None,
        holder: None,
        weight: Some(weight),
    };
    federation.decides(weighing(1, 2));
    federation.offer(dana).ok();
    let [eve, finn] = &federation.others;
    group.decides(&[eve, finn, dana], "Less weight", vec![weighing(2, 1)]);
    federation.joining().executes();
    assert_eq!(federation.voters(), (3, 1));
    assert_eq!(group.view().electorate.weight, 3);
}

#[test]
fn the_coop_can_be_admitted_after_its_delegate_has_offered_her_vote_and_left() {
    let federation = Federation::new();
    federation.offer(&federation.dana).ok();
    federation.dana.leaves(&federation.group).ok();
    federation.decides(actions::admit(federation.bakery.seat_spec(LEAD_TIME)));
    federation.joining().executes();
    assert_eq!(federation.voters(), (3, 1));
}
