//! Pledges when a seat changes holder.

use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_rules::{Fallback, Resolving, Rule, SeatId, Seconds, Status};

use super::weighing::{CYCLE, Partners, by_contribution};
use crate::world::{Person, open_cycle, spec};

/// The former holder's pledge never counts for the new holder, whether or not the former holder left money behind.
#[test]
fn a_former_holders_pledge_does_not_count_for_the_new_holder() {
    for takes_all_back in [false, true] {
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
        let heir = world.cosmos("an heir");
        let change = Action::ChangeSeat {
            seat: SeatId(3),
            revision: 1,
            name: None,
            standing: None,
            holder: Some(heir.seat().holder),
            weight: None,
        };
        let handed = group.passes(&partners.everybody(), "Another holder", vec![change]);
        let ends_at = world.now() + CYCLE.0;
        let opening = vec![open_cycle(ends_at)];
        let opening = group.passes(&partners.everybody(), "A cycle", opening);
        if takes_all_back {
            people[2].takes_back(group, 100).ok();
        }
        handed.executes();
        assert_eq!(handed.status(), Status::Executed);
        heir.stakes(world, group, 100);
        heir.pledges(group, 100).ok();
        opening.executes();
        assert_eq!(opening.status(), Status::Executed);
        assert_eq!(partners.weights(), [100, 100, 0]);
        assert_eq!(group.free_and_pledged(3), (100, 0));
        // The next cycle counts the new holder's pledge.
        world.advance_to(ends_at);
        heir.pledges(group, 100).ok();
        for person in &people[..2] {
            person.stakes(world, group, 100);
            person.pledges(group, 100).ok();
        }
        let ends_at = world.now() + CYCLE.0;
        let all = [&people[0], &people[1], &heir];
        group.decides(&all, "Another cycle", vec![open_cycle(ends_at)]);
        assert_eq!(partners.weights(), [100, 100, 100]);
    }
}

/// The former holder's contribution to the running cycle doesn't count either, so the new holder starts like a
/// newcomer.
#[test]
fn a_new_holder_gets_no_weight_from_the_running_cycle() {
    let partners = Partners::new(None);
    let Partners { world, group, .. } = &partners;
    partners.commit(&[100, 100, 300]);
    assert_eq!(partners.weights(), [100, 100, 300]);
    let change = |seat, revision| Action::ChangeSeat {
        seat,
        revision,
        name: None,
        standing: None,
        holder: Some(world.cosmos(&format!("heir of {seat}")).seat().holder),
        weight: None,
    };
    let everybody = partners.everybody();
    group.decides(&everybody, "Another holder", vec![change(SeatId(3), 1)]);
    assert_eq!(partners.weights(), [100, 100, 0]);
    // If no contributor is left, all seats weigh equally.
    let others = vec![change(SeatId(1), 1), change(SeatId(2), 1)];
    group.decides(&everybody[..2], "Other holders", others);
    assert_eq!(partners.weights(), [1, 1, 1]);
}

/// Pledges are capped as of the proposal's opening. A text amended into a cycle would use pledges from when nobody
/// expected one.
#[test]
fn a_statement_cannot_be_amended_into_the_opening_of_a_cycle() {
    let round = Round {
        resolving: Some(Resolving {
            period: Seconds::days(2),
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus(), Seconds::days(3))
    };
    let partners = Partners::under(&by_contribution(None).decides_in(round));
    let Partners {
        world,
        people,
        group,
    } = &partners;
    let [ann, ben, cleo] = [&people[0], &people[1], &people[2]];
    let pledges = |person: &Person, amount| {
        person.stakes(world, group, amount);
        person.pledges(group, amount).ok();
    };
    pledges(ann, 10);
    let opening = |days| vec![open_cycle(world.now() + Seconds::days(days).0)];
    let blocked = |actions| {
        let proposal = ann.proposes(group, "For all of us", actions);
        proposal.is_voted([ann, cleo], []);
        ben.blocks(&proposal, "not so");
        proposal.moves_on().ok();
        proposal
    };
    let text = blocked(vec![]);
    pledges(ben, 100);
    pledges(cleo, 100);
    ann.amends(&text, spec("A cycle", opening(90)))
        .refused("open another proposal");
    // A proposal that opened a cycle from the start can be amended.
    let cycle = blocked(opening(90));
    ann.amends(&cycle, spec("A longer cycle", opening(120)))
        .ok();
    cycle.is_voted([ann, ben, cleo], []);
    cycle.executes();
    assert_eq!(partners.weights(), [10, 100, 100]);
}
