//! A group that has ended can be unlinked, and never blocks another group.

use folkmoot_group::charter::Basis;
use folkmoot_group::limits::NEIGHBOUR_GAS;
use folkmoot_group::msg::{ExecuteMsg, LinkSide, SeatId};
use folkmoot_rules::Status;

use super::*;
use crate::world::houses::{dismiss_house, end_review};
use crate::world::{Attempt, DENOM, open_cycle};

const NOTHING: &str = "there is nothing to let go of";

/// A charter with periods long enough for member groups.
fn slow() -> CharterBuilder {
    let rules = charter().decides(Rule::majority(), WEEK);
    rules.upstream(Rule::three_quarters(), WEEK)
}

/// Sends `let_go` to a group, about its link with another.
fn lets_go(group: &Group, of: &Group) -> Attempt {
    let world = group.world();
    let let_go = ExecuteMsg::LetGo {
        group: of.address.to_string(),
    };
    world.attempt(&world.account("anybody"), &group.address, &let_go)
}

/// Adds a sunset to a charter.
fn until(world: &World, days: u32, charter: CharterBuilder) -> (u64, CharterBuilder) {
    let sunset = world.now() + Seconds::days(days).0;
    let heir = world.account("heir").to_string();
    let ends = charter.with(|charter| {
        charter.sunset = Some(sunset);
        charter.heir = Some(heir.clone());
    });
    (sunset, ends)
}

/// Founds partners of which either the house or the cell has a sunset.
fn with_an_end(of_the_house: bool) -> (u64, Partners) {
    let partners = Partners::new();
    let Partners {
        shg, tlc, world, ..
    } = &partners;
    let (group, members, version, charter) = if of_the_house {
        (shg, partners.stakeholders(), 1, shg_charter())
    } else {
        (tlc, partners.everybody(), 2, tlc_charter(shg))
    };
    let (sunset, next) = until(world, 100, charter);
    let end = group.passes(
        &members,
        "An end",
        vec![actions::amend(version, next.spec())],
    );
    if !of_the_house {
        end.refer().ok();
        let mirror = shg.ratification_of(&end);
        mirror.is_voted(&partners.holders, []);
        mirror.roll_up().ok();
    }
    end.executes();
    assert_eq!(end.status(), Status::Executed);
    (sunset, partners)
}

#[test]
fn an_overseer_can_be_dismissed_after_its_sunset() {
    let (sunset, partners) = with_an_end(true);
    let Partners {
        shg, tlc, world, ..
    } = &partners;
    lets_go(shg, tlc).refused(NOTHING);
    let dismiss = vec![dismiss_house(shg)];
    tlc.can_not_do(&partners.everybody(), dismiss.clone(), "5 seats have");
    world.advance_to(sunset);
    partners.cell_decides(dismiss);
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
}

/// No decision is needed, and proposals waiting for the house proceed whether or not it was asked.
#[test]
fn anybody_can_unlink_an_overseer_after_its_sunset() {
    let (sunset, partners) = with_an_end(true);
    let Partners {
        shg, tlc, world, ..
    } = &partners;
    world.advance_to(sunset - Seconds::days(8).0);
    let asked = partners.cell_state("Our cell");
    asked.refer().ok();
    world.advance_to(sunset);
    let waits = partners.budget(20_000);
    lets_go(shg, tlc).ok();
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
    for proposal in [&asked, &waits] {
        proposal.refer().ok();
        proposal.executes();
        assert_eq!(proposal.status(), Status::Executed);
    }
    lets_go(shg, tlc).refused(NOTHING);
}

#[test]
fn anybody_can_unlink_an_overseer_whose_members_have_all_left() {
    let partners = Partners::new();
    let Partners { shg, tlc, .. } = &partners;
    for holder in &partners.holders {
        holder.leaves(shg).ok();
    }
    lets_go(shg, tlc).ok();
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
}

#[test]
fn an_overseer_can_end_the_review_of_a_group_after_its_sunset() {
    let (sunset, partners) = with_an_end(false);
    let Partners {
        shg, tlc, world, ..
    } = &partners;
    world.advance_to(sunset);
    shg.decides(&partners.stakeholders(), "No more", vec![end_review(tlc)]);
    assert_eq!((tlc.houses(), shg.reviewed()), (vec![], vec![]));
}

#[test]
fn link_offers_to_an_ended_group_can_be_withdrawn() {
    let world = World::new();
    let holders = world.crowd("stakeholder", 3);
    let cell = world.crowd("cell member", 3);
    let (sunset, ends) = until(&world, 30, bare_charter());
    let house = world
        .group("House")
        .people(&holders)
        .charter(&slow())
        .found();
    let tlc = world.group("Cell").people(&cell).charter(&ends).found();
    let all: Vec<&Person> = holders.iter().collect();
    let lead = Seconds::days(3);
    house.decides(
        &all,
        "Offers",
        vec![
            appoint_house(&tlc, WEEK),
            become_house(&tlc, WEEK),
            actions::join(&tlc, WEEK),
            actions::admit(tlc.seat_spec(lead)),
        ],
    );
    let seat = house.seat_of_group(&tlc).seat;
    world.advance_to(sunset);
    house.decides(
        &all,
        "Or not",
        vec![
            dismiss_house(&tlc),
            end_review(&tlc),
            actions::leave(&tlc),
            Action::RemoveSeat { seat },
        ],
    );
    assert_eq!((house.houses(), house.reviewed()), (vec![], vec![]));
}

/// A member group and its parent, one of which has a sunset.
struct Seated {
    world: World,
    ann: Person,
    ben: Person,
    child: Group,
    above: Group,
}

const LEAD: Seconds = Seconds::days(3);

impl Seated {
    fn new(child_ends: bool, above_ends: bool) -> Self {
        let world = World::new();
        let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
        let rules = |ends: bool| {
            let rules = slow();
            if ends {
                until(&world, 60, rules).1
            } else {
                rules
            }
        };
        let child_rules = if child_ends {
            until(&world, 60, charter()).1
        } else {
            charter()
        };
        let child = world
            .group("Child")
            .people([&ann])
            .charter(&child_rules)
            .found();
        let above = world.group("Union").people([&ben]).group_seat(&child, LEAD);
        let above = above.charter(&rules(above_ends)).found();
        child.decides(&[&ann], "Join", vec![actions::join(&above, LEAD)]);
        Self {
            world,
            ann,
            ben,
            child,
            above,
        }
    }

    fn seat(&self) -> SeatId {
        SeatId(2)
    }

    fn is_apart(&self) {
        assert!(self.above.seat(self.seat()).left_at.is_some());
        let again =
            self.child
                .try_ask::<serde_json::Value>(&folkmoot_group::msg::QueryMsg::Uplinks {
                    start_after: None,
                    limit: None,
                });
        assert_eq!(again.unwrap(), serde_json::json!([]));
    }
}

#[test]
fn anybody_can_unlink_an_ended_member_group() {
    let seated = Seated::new(true, false);
    let Seated {
        world,
        child,
        above,
        ..
    } = &seated;
    lets_go(child, above).refused(NOTHING);
    world.advance(Seconds::days(60));
    lets_go(child, above).ok();
    seated.is_apart();
}

#[test]
fn anybody_can_unlink_an_ended_parent_group() {
    let seated = Seated::new(false, true);
    let Seated {
        world,
        child,
        above,
        ..
    } = &seated;
    lets_go(above, child).refused(NOTHING);
    world.advance(Seconds::days(60));
    lets_go(above, child).ok();
    seated.is_apart();
}

/// The group that hasn't ended can end the link by a normal decision.
#[test]
fn an_active_group_can_unlink_an_ended_group_by_decision() {
    let seated = Seated::new(false, true);
    seated.world.advance(Seconds::days(60));
    let leave = vec![actions::leave(&seated.above)];
    seated.child.decides(&[&seated.ann], "Leave", leave);
    seated.is_apart();
    let seated = Seated::new(true, false);
    seated.world.advance(Seconds::days(60));
    let remove = seated.ben.proposes(
        &seated.above,
        "Remove",
        vec![Action::RemoveSeat {
            seat: seated.seat(),
        }],
    );
    seated.ben.votes(&remove, folkmoot_rules::Choice::Yes);
    seated.world.advance_to(remove.deadline());
    remove.executes();
    seated.is_apart();
}

/// Anybody can retry an undelivered farewell until it is delivered.
#[test]
fn anybody_can_retry_an_undelivered_unlink_message() {
    let seated = Seated::new(false, false);
    let Seated {
        child, above, ann, ..
    } = &seated;
    let leave = child.passes(&[ann], "Leave", vec![actions::leave(above)]);
    above.out_of_reach(|| leave.executes());
    assert_eq!(leave.status(), Status::Executed);
    assert_eq!(above.seat(seated.seat()).left_at, None);
    above.out_of_reach(|| lets_go(child, above).ok());
    assert_eq!(above.seat(seated.seat()).left_at, None);
    lets_go(child, above).ok();
    seated.is_apart();
    lets_go(child, above).refused(NOTHING);
}

/// When the only seat with weight leaves, all others are reweighted. With many seats, that exceeds the gas limit for a
/// linked group, so the retry uses the caller's gas. Until then, nobody in that group can decide.
#[test]
fn a_retried_unlink_message_has_no_gas_limit() {
    let world = World::new().without_dumps();
    let ann = world.cosmos("Ann");
    let people = world.crowd("member", 100);
    let sponsor = world.group("Sponsor").people([&ann]).found();
    let rules = slow()
        .weighting(Basis::ByContribution, None)
        .with(|charter| charter.contribution_denom = Some(DENOM.into()));
    let club = world.group("Club").people(&people);
    let club = club.group_seat(&sponsor, LEAD).charter(&rules).found();
    sponsor.receives(100);
    let [coin] = money(100).try_into().unwrap();
    let group = club.address.to_string();
    let commits = vec![
        actions::join(&club, LEAD),
        Action::Stake {
            group: group.clone(),
            amount: vec![coin.clone()],
        },
        Action::Pledge {
            group,
            amount: coin,
        },
    ];
    for action in commits {
        sponsor.decides(&[&ann], "The club", vec![action]);
    }
    let all: Vec<&Person> = people.iter().collect();
    let cycle = vec![open_cycle(world.now() + Seconds::days(90).0)];
    club.decides(&all, "A cycle", cycle);
    assert_eq!(club.view().electorate.weight, 100);

    let leave = sponsor.passes(&[&ann], "Leave", vec![actions::leave(&club)]);
    // Simulate the chain stopping the farewell at its gas limit.
    club.out_of_reach(|| leave.executes());
    assert!(world.meter().gas_limits().contains(&Some(NEIGHBOUR_GAS)));
    lets_go(&sponsor, &club).ok();
    let taken = world.meter().storage_gas();
    assert!(taken > NEIGHBOUR_GAS, "{taken}");
    assert_eq!(world.meter().gas_limits(), [None]);
    assert_eq!(club.view().electorate.seats, 100);
}

/// A farewell for an earlier link is dropped once the groups have linked again.
#[test]
fn an_old_unlink_message_does_not_end_a_later_link() {
    let partners = Partners::new();
    let Partners { shg, tlc, .. } = &partners;
    let all = partners.stakeholders();
    let end = shg.passes(&all, "No more", vec![end_review(tlc)]);
    tlc.out_of_reach(|| end.executes());
    assert_eq!((tlc.houses().len(), shg.reviewed()), (1, vec![]));
    // The cell still lists the house, and accepts its farewell at any time.
    lets_go(shg, tlc).ok();
    assert_eq!(tlc.houses(), []);
    partners.link();
    let again = shg.passes(&all, "No more", vec![end_review(tlc)]);
    tlc.out_of_reach(|| again.executes());
    let unlink = ExecuteMsg::Unlink {
        sender: LinkSide::House,
    };
    partners
        .world
        .attempt(&shg.address, &tlc.address, &unlink)
        .ok();
    partners.link();
    lets_go(shg, tlc).refused(NOTHING);
    assert_eq!((tlc.houses().len(), shg.reviewed().len()), (1, 1));
}
