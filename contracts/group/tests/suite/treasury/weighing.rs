//! Weighting by contribution: a seat's weight is what it committed to the last cycle when that opened.

use cosmwasm_std::coin;
use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::charter::{Basis, Covers, ElectorateKind};
use folkmoot_group::limits::MAX_REWEIGHED_SEATS;
use folkmoot_group::msg::{ExecuteMsg, Standing};
use folkmoot_rules::{Outcome, Rule, SeatId, Seconds, Status};

use crate::world::roles::{appoint, role};
use crate::world::{
    Attempt, CharterBuilder, DENOM, Group, Person, World, actions, charter, open_cycle,
};

pub(super) const CYCLE: Seconds = Seconds::days(90);

pub(super) fn by_contribution(cap: Option<u64>) -> CharterBuilder {
    charter()
        .weighting(Basis::ByContribution, cap)
        .with(|charter| charter.contribution_denom = Some(DENOM.into()))
}

/// Three partners.
pub(super) struct Partners {
    pub(super) world: World,
    pub(super) people: Vec<Person>,
    pub(super) group: Group,
}

impl Partners {
    pub(super) fn new(cap: Option<u64>) -> Self {
        Self::under(&by_contribution(cap))
    }

    pub(super) fn under(charter: &CharterBuilder) -> Self {
        let world = World::new();
        let people = world.crowd("partner", 3);
        let group = world
            .group("Partners")
            .charter(charter)
            .people(&people)
            .found();
        Self {
            world,
            people,
            group,
        }
    }

    pub(super) fn everybody(&self) -> Vec<&Person> {
        self.people.iter().collect()
    }

    /// Has each partner stake and pledge their amount, and opens a cycle.
    pub(super) fn commit(&self, amounts: &[u128]) -> u64 {
        for (person, amount) in self.people.iter().zip(amounts) {
            if *amount > 0 {
                person.stakes(&self.world, &self.group, *amount);
                person.pledges(&self.group, *amount).ok();
            }
        }
        self.open()
    }

    fn open(&self) -> u64 {
        let ends_at = self.world.now() + CYCLE.0;
        self.group
            .decides(&self.everybody(), "A cycle", vec![open_cycle(ends_at)]);
        ends_at
    }

    pub(super) fn weights(&self) -> [u64; 3] {
        [1, 2, 3].map(|seat| self.group.seat(seat).weight)
    }
}

#[test]
fn before_the_first_cycle_seats_weigh_equally() {
    let partners = Partners::new(None);
    partners.people[0].stakes(&partners.world, &partners.group, 500);
    partners.people[0].pledges(&partners.group, 500).ok();
    assert_eq!(partners.weights(), [1, 1, 1]);
    assert_eq!(partners.group.view().electorate.weight, 3);
}

#[test]
fn seats_weigh_what_they_committed_at_the_opening() {
    let partners = Partners::new(None);
    let open = partners.people[0].proposes(&partners.group, "Opened before", vec![]);
    let ends_at = partners.commit(&[600, 300, 0]);
    assert_eq!(partners.weights(), [600, 300, 0]);
    assert_eq!(partners.group.view().electorate.weight, 900);
    assert_eq!(open.view().electorate.weight, 3, "no bar moves");
    // A later stake or a pledge for the next cycle gives no weight yet.
    partners.people[2].stakes(&partners.world, &partners.group, 10_000);
    partners.people[2].pledges(&partners.group, 10_000).ok();
    assert_eq!(partners.weights(), [600, 300, 0]);
    // The end of the cycle doesn't change the weights either.
    partners.world.advance_to(ends_at);
    partners.group.settles(&partners.world, 1).ok();
    assert_eq!(partners.weights(), [600, 300, 0]);
    partners.open();
    assert_eq!(partners.weights(), [0, 0, 10_000]);
}

#[test]
fn the_weight_cap_also_applies_to_contributions() {
    let partners = Partners::new(Some(400));
    partners.commit(&[600, 300, 1]);
    assert_eq!(partners.weights(), [400, 300, 1]);
}

/// The larger contribution wins, even against a majority of members.
#[test]
fn decisions_follow_the_contributions() {
    let partners = Partners::new(None);
    partners.commit(&[600, 300, 100]);
    let everybody = partners.everybody();
    let proposal = everybody[0].proposes(&partners.group, "By weight", vec![]);
    proposal.is_voted([everybody[0]], [everybody[1], everybody[2]]);
    assert_eq!(proposal.view().outcome, Outcome::Passed);
    assert_eq!(proposal.weights(), [600, 400, 0, 0]);
}

/// Amounts of any size are scaled proportionally to fit the maximum weight.
#[test]
fn the_largest_contributions_keep_their_proportion() {
    let partners = Partners::new(None);
    let huge = u128::MAX / 8;
    partners.commit(&[huge * 3, huge, 1]);
    let [first, second, third] = partners.weights();
    assert_eq!(
        (first, second, third),
        (750_000_000_000 - 1, 250_000_000_000 - 1, 1)
    );
}

/// Observers' contributions go into the pool but give no weight. If no core seat contributed, all weigh equally.
#[test]
fn a_group_in_which_only_observers_pledge_still_decides() {
    let world = World::new();
    let people = world.crowd("member", 2);
    let donor = world.cosmos("A donor");
    let group = world
        .group("Donations")
        .charter(&by_contribution(None))
        .people(&people)
        .seats([donor.seat_as(Standing::Observer)])
        .found();
    donor.stakes(&world, &group, 500);
    donor.pledges(&group, 500).ok();
    let everybody: Vec<&Person> = people.iter().collect();
    let opening = open_cycle(world.now() + CYCLE.0);
    group.decides(&everybody, "A cycle", vec![opening]);
    let weights = [1, 2, 3].map(|seat| group.seat(seat).weight);
    assert_eq!(weights, [1, 1, 0]);
    assert_eq!(group.funds().pools, 500);
}

/// The remaining seats weigh equally, so the group isn't locked.
#[test]
fn the_remaining_seats_weigh_equally_when_all_contributors_have_left() {
    let partners = Partners::new(None);
    partners.commit(&[600, 0, 0]);
    assert_eq!(partners.weights(), [600, 0, 0]);
    partners.people[0].leaves(&partners.group).ok();
    assert_eq!(partners.weights(), [0, 1, 1]);
    let rest = [&partners.people[1], &partners.people[2]];
    partners.group.decides(
        &rest,
        "Go on",
        vec![actions::admit(partners.world.cosmos("Dan").seat())],
    );
    assert_eq!(partners.group.seat(4).weight, 1);
}

#[test]
fn a_newcomer_weighs_nothing_until_the_next_cycle() {
    let partners = Partners::new(None);
    partners.commit(&[600, 300, 0]);
    let dan = partners.world.cosmos("Dan");
    let admit = vec![actions::admit(dan.seat())];
    partners.group.decides(&partners.everybody(), "Dan", admit);
    assert_eq!(partners.group.seat(4).weight, 0);
    assert_eq!(partners.group.view().electorate.seats, 2);
}

/// If the charter switches after a cycle has opened, that cycle's contributions count.
#[test]
fn a_charter_that_changes_to_contributions_counts_the_last_opening() {
    let world = World::new();
    let people = world.crowd("partner", 2);
    let everybody: Vec<&Person> = people.iter().collect();
    let group = world.group("Equal").people(&people).found();
    for (person, amount) in people.iter().zip([70, 30]) {
        person.stakes(&world, &group, amount);
        person.pledges(&group, amount).ok();
    }
    let ends_at = world.now() + CYCLE.0;
    group.decides(&everybody, "A cycle", vec![open_cycle(ends_at)]);
    assert_eq!(group.view().electorate.weight, 2);
    world.advance_to(ends_at);
    group.settles(&world, 1).ok();
    let amend = actions::amend(1, by_contribution(None).spec());
    group.decides(&everybody, "By contribution", vec![amend]);
    let weights = [1, 2].map(|seat| group.seat(seat).weight);
    assert_eq!(weights, [70, 30]);
    // The other denomination has had no cycle, so all seats weigh equally again.
    let other = by_contribution(None)
        .with(|charter| charter.contribution_denom = Some("other".into()))
        .spec();
    group.decides(&everybody, "Another coin", vec![actions::amend(2, other)]);
    let weights = [1, 2].map(|seat| group.seat(seat).weight);
    assert_eq!(weights, [1, 1]);
}

/// A worthless coin can't buy votes.
#[test]
fn only_the_denomination_of_the_charter_weighs() {
    let partners = Partners::new(None);
    partners.commit(&[600, 300, 0]);
    let person = &partners.people[2];
    let worthless = [coin(1_000_000, "worthless")];
    person
        .tries_to_stake(&partners.world, &partners.group, &worthless)
        .ok();
    let [amount] = worthless;
    let pledge = ExecuteMsg::Pledge { amount };
    person.sends(&partners.group, &pledge).ok();
    let opening = Action::OpenCycle {
        denom: "worthless".into(),
        ends_at: partners.world.now() + CYCLE.0,
    };
    partners
        .group
        .decides(&partners.everybody(), "A worthless cycle", vec![opening]);
    assert_eq!(partners.weights(), [600, 300, 0]);
}

#[test]
fn weighting_by_contribution_needs_a_valid_denomination() {
    let world = World::new();
    let people = world.crowd("partner", 2);
    let cases = [
        (None, "the charter names the denomination that counts"),
        (Some(String::new()), "has 1 to 128 bytes, not 0"),
        (Some("d".repeat(129)), "has 1 to 128 bytes, not 129"),
    ];
    for (denom, reason) in cases {
        let unclear = charter()
            .weighting(Basis::ByContribution, None)
            .with(|charter| charter.contribution_denom = denom);
        let founding = world.group("Unclear").charter(&unclear).people(&people);
        founding.try_found().1.refused(reason);
    }
}

/// Starts founding a group that is weighted by contribution.
fn many(world: &World) -> Group {
    let group = world.group("Many").charter(&by_contribution(None));
    group.unfinished().found()
}

fn founds(world: &World, group: &Group, msg: &ExecuteMsg) -> Attempt {
    world.attempt(&world.account("founder of Many"), &group.address, msg)
}

/// Reweighting reads every seat, so their number is limited under this weighting. Leaving then never hits the limit.
#[test]
fn weighting_by_contribution_limits_the_number_of_seats() {
    let world = World::new().without_dumps();
    let limit = usize::try_from(MAX_REWEIGHED_SEATS).unwrap();
    let people = world.crowd("partner", limit + 1);
    let group = many(&world);
    let add = |seats: &[Person]| {
        let seats = seats.iter().map(Person::seat).collect();
        founds(&world, &group, &ExecuteMsg::AddSeats { seats })
    };
    for crowd in people[..limit].chunks(100) {
        add(crowd).ok();
    }
    add(&people[limit..]).refused("501 seats would be weighed anew, at most 500 fit one decision");
}

/// Ended seats don't count towards the limit. A former holder's seat can't stop anybody from leaving, and past members
/// can't prevent a change of weighting.
#[test]
fn ended_seats_do_not_count_towards_the_reweighting_limit() {
    let world = World::new().without_dumps();
    let limit = usize::try_from(MAX_REWEIGHED_SEATS).unwrap();
    let people = world.crowd("partner", limit + 2);
    let group = many(&world);
    let observers: Vec<_> = people[3..limit]
        .iter()
        .map(|person| person.seat_as(Standing::Observer))
        .collect();
    let partners = people[..3].iter().map(Person::seat).collect();
    for seats in [
        vec![partners],
        observers.chunks(100).map(Vec::from).collect(),
    ]
    .concat()
    {
        founds(&world, &group, &ExecuteMsg::AddSeats { seats }).ok();
    }
    founds(&world, &group, &ExecuteMsg::Found {}).ok();
    let [ann, ben, cleo] = [&people[0], &people[1], &people[2]];
    let everybody = [ann, ben, cleo];
    ann.stakes(&world, &group, 100);
    ann.pledges(&group, 100).ok();
    let ends_at = world.now() + CYCLE.0;
    group.decides(&everybody, "A cycle", vec![open_cycle(ends_at)]);
    // The observer's money moves to a new seat that has already ended.
    people[3].stakes(&world, &group, 5);
    let handed = Action::ChangeSeat {
        seat: SeatId(4),
        revision: 1,
        name: None,
        standing: None,
        holder: Some(people[limit].seat().holder),
        weight: None,
    };
    group.decides(&[ann], "Another holder", vec![handed]);
    // The only seat with weight leaves, so the others are reweighted.
    ann.leaves(&group).ok();
    assert_eq!(group.view().electorate.seats, 2);
    let admit = vec![actions::admit(people[limit + 1].seat())];
    group.decides(&[ben, cleo], "One has left", admit);
    let one_more = vec![actions::admit(world.cosmos("One more").seat())];
    group.can_not_do(
        &[ben, cleo],
        one_more,
        "501 seats would be weighed anew, at most 500",
    );
    let equal = vec![actions::amend(1, charter().spec())];
    group.decides(&[ben, cleo], "All alike", equal);
}

/// In a joint venture, each member group's weight comes from its own pledge.
#[test]
fn groups_stake_and_pledge_by_their_own_decisions() {
    let world = World::new();
    let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
    let quick = charter().buffer(Seconds::days(1));
    let lead = Seconds::days(3);
    let small = world.group("Small").charter(&quick).people([&ann]).found();
    let large = world.group("Large").charter(&quick).people([&ben]).found();
    let joint = by_contribution(None)
        .decides(Rule::majority(), Seconds::days(7))
        .upstream(Rule::majority(), Seconds::days(7));
    let venture = world
        .group("Venture")
        .charter(&joint)
        .group_seat(&small, lead)
        .group_seat(&large, lead)
        .found();
    for (group, person, amount) in [(&small, &ann, 100), (&large, &ben, 300)] {
        group.receives(500);
        group.decides(&[person], "Join", vec![actions::join(&venture, lead)]);
        let stake = Action::Stake {
            group: venture.address.to_string(),
            amount: crate::world::money(amount + 50),
        };
        let pledge = Action::Pledge {
            group: venture.address.to_string(),
            amount: coin(amount, DENOM),
        };
        group.decides(&[person], "Commit", vec![stake, pledge]);
    }
    assert_eq!((small.funds().common, large.funds().common), (350, 150));
    assert_eq!(venture.funds().free, 500);
    let opening = open_cycle(world.now() + CYCLE.0);
    let proposal = ann.proposes_upstream_by_decision(&small, &venture, "A cycle", vec![opening]);
    proposal.fan_out().ok();
    for (group, person) in [(&small, &ann), (&large, &ben)] {
        let mirror = group.mirror_of(&proposal);
        person.votes(&mirror, folkmoot_rules::Choice::Yes);
        mirror.roll_up().ok();
    }
    proposal.executes();
    let weights = [1, 2].map(|seat| venture.seat(seat).weight);
    assert_eq!(weights, [100, 300]);
    // Free stake returns to the member group's common fund.
    let take = Action::TakeStake {
        group: venture.address.to_string(),
        amount: coin(50, DENOM),
    };
    small.decides(&[&ann], "Back", vec![take]);
    assert_eq!(small.funds().common, 400);
    assert_eq!(venture.funds().free, 50);
    let elsewhere = Action::Stake {
        group: large.address.to_string(),
        amount: crate::world::money(1),
    };
    small.can_not_do(&[&ann], vec![elsewhere], "there is no link with");
}

/// The extra amount remains a stake, and buys no votes.
#[test]
fn a_pledge_made_after_the_cycle_is_proposed_gives_no_weight() {
    for in_its_block in [true, false] {
        let partners = Partners::new(None);
        let Partners {
            world,
            people,
            group,
        } = &partners;
        for person in people {
            person.stakes(world, group, 100);
            person.pledges(group, 100).ok();
        }
        let whale = &people[2];
        let grows = || {
            whale.stakes(world, group, 1_000);
            whale.pledges(group, 1_100).ok();
        };
        let opens = |whale_first: bool| {
            if whale_first {
                grows();
            }
            let ends_at = world.now() + CYCLE.0;
            people[0].proposes(group, "A cycle", vec![open_cycle(ends_at)])
        };
        let proposal = if in_its_block {
            world.in_one_block(|| opens(true))
        } else {
            opens(false)
        };
        proposal.is_voted([&people[0], &people[1], &people[2]], []);
        world.in_one_block(|| {
            if !in_its_block {
                grows();
            }
            people[1].pledges(group, 60).ok();
            proposal.executes();
        });
        assert_eq!(partners.weights(), [100, 60, 100]);
        assert_eq!(group.funds().pools, 260);
        // The late amounts are free stake and are not pledged.
        assert_eq!(group.free_and_pledged(3), (1_000, 0));
        assert_eq!(group.free_and_pledged(2), (40, 0));
        // A later charter counts the same amounts.
        let capped = by_contribution(Some(90));
        let amend = actions::amend(1, capped.spec());
        group.decides(&partners.everybody(), "A cap", vec![amend]);
        assert_eq!(partners.weights(), [90, 60, 90]);
    }
}

/// This holds even if weighting by contribution starts only after the cycle has opened.
#[test]
fn a_late_pledge_weighs_nothing_under_a_later_charter() {
    let world = World::new();
    let people = world.crowd("partner", 3);
    let group = world.group("Partners").people(&people).found();
    for person in &people {
        person.stakes(&world, &group, 100);
        person.pledges(&group, 100).ok();
    }
    let all: Vec<&Person> = people.iter().collect();
    let ends_at = world.now() + CYCLE.0;
    let opens = group.passes(&all, "A cycle", vec![open_cycle(ends_at)]);
    let amend = actions::amend(1, by_contribution(None).spec());
    let amends = group.passes(&all, "By contribution", vec![amend]);
    world.in_one_block(|| {
        people[2].stakes(&world, &group, 1_000);
        people[2].pledges(&group, 1_100).ok();
        opens.executes();
        amends.executes();
    });
    assert_eq!([1, 2, 3].map(|seat| group.seat(seat).weight), [100; 3]);
    // New pledges are for the next cycle, and don't affect this one.
    people[2].pledges(&group, 0).ok();
    people[0].stakes(&world, &group, 50);
    people[0].pledges(&group, 50).ok();
    let amend = actions::amend(2, by_contribution(Some(99)).spec());
    group.decides(&all, "A cap", vec![amend]);
    assert_eq!([1, 2, 3].map(|seat| group.seat(seat).weight), [99; 3]);
}

/// A proposal from before the previous cycle can't use pledges for the next one.
#[test]
fn an_old_decision_cannot_open_a_cycle_with_later_pledges() {
    let partners = Partners::new(None);
    let Partners {
        world,
        people,
        group,
    } = &partners;
    let late = world.now() + CYCLE.0 * 3;
    for person in people {
        person.stakes(world, group, 100);
        person.pledges(group, 100).ok();
    }
    let old = group.passes(
        &partners.everybody(),
        "A cycle after",
        vec![open_cycle(late)],
    );
    let ends_at = world.now() + Seconds::days(1).0;
    let now = vec![open_cycle(ends_at)];
    group.decides(&partners.everybody(), "A cycle", now);
    world.advance_to(ends_at);
    people[2].stakes(world, group, 1_000);
    people[2].pledges(group, 1_000).ok();
    let failed = old.execution();
    failed.ok();
    assert_eq!(old.status(), Status::ExecutionFailed);
    assert_eq!(group.cycles().len(), 1);
    assert_eq!(partners.weights(), [100; 3]);
}

/// An office can open a cycle, but can't decide on seats or their weights.
#[test]
fn a_cycle_that_an_office_opens_moves_no_weight() {
    let rules = by_contribution(None)
        .role(role("treasurer"))
        .procedure(
            "cycles",
            Covers::Kinds(vec![ActionKind::Cycles]),
            Rule::majority(),
            Seconds::days(1),
        )
        .electorate("cycles", ElectorateKind::Role("treasurer".into()));
    let world = World::new();
    let people = world.crowd("partner", 3);
    let group = world
        .group("Partners")
        .charter(&rules)
        .people(&people)
        .found();
    let all: Vec<&Person> = people.iter().collect();
    group.decides(&all, "A treasurer", vec![appoint(3, "treasurer")]);
    let whale = &people[2];
    let weights = || [1, 2, 3].map(|seat| group.seat(seat).weight);
    whale.stakes(&world, &group, 1_000);
    whale.pledges(&group, 1_000).ok();
    group.decides(&[whale], "Mine", vec![open_cycle(world.now() + CYCLE.0)]);
    assert_eq!(group.funds().pools, 1_000);
    assert_eq!(weights(), [1; 3]);
    let capped = by_contribution(Some(90)).spec();
    group.decides(&all, "A cap", vec![actions::amend(1, capped)]);
    assert_eq!(weights(), [1; 3]);
}
