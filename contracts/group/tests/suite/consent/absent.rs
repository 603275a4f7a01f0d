//! No round waits for a seat that can no longer vote.

use folkmoot_group::action::Action;
use folkmoot_group::charter::{Delegating, Round};
use folkmoot_group::msg::{Cast, ExecuteMsg, SeatId};
use folkmoot_rules::{Choice, Fallback, Outcome, Rule, Seconds, Status};

use super::{Five, by_majority, deciding};
use crate::world::{Attempt, Group, Person, Proposal, World, actions, charter, spec};

const LEAD: Seconds = Seconds::days(3);

fn count_absent(proposal: &Proposal, seats: &[SeatId]) -> Attempt {
    let world = proposal.group.world();
    let msg = ExecuteMsg::CountAbsent {
        proposal: proposal.id,
        seats: seats.to_vec(),
    };
    world.attempt(&world.account("anybody"), &proposal.group.address, &msg)
}

/// Founds a joint group of three one-person groups.
fn three_groups(consent: bool) -> (World, Vec<(Group, Person)>, Group) {
    let world = World::new();
    let cells: Vec<(Group, Person)> = (1..=3)
        .map(|number| {
            let person = world.cosmos(&format!("person {number}"));
            let group = world.group(&format!("Cell {number}")).people([&person]);
            (group.found(), person)
        })
        .collect();
    let rule = if consent {
        Rule::consensus()
    } else {
        Rule::majority_of_all()
    };
    let founding = world.group("Joint").charter(
        &charter()
            .decides_in(Round::new(rule, Seconds::days(7)))
            .upstream(rule, Seconds::days(7))
            .buffer(Seconds::days(4)),
    );
    let joint = cells
        .iter()
        .fold(founding, |founding, (cell, _)| {
            founding.group_seat(cell, LEAD)
        })
        .found();
    for (cell, person) in &cells {
        let join = vec![actions::join(&joint, LEAD), Action::appoint(1)];
        cell.decides(&[person], "Join", join);
    }
    (world, cells, joint)
}

fn say(joint: &Proposal, cells: &[(Group, Person)], choice: Choice) {
    for (cell, person) in cells {
        let mirror = cell.mirror_of(joint);
        person.votes(&mirror, choice);
        mirror.roll_up().ok();
    }
}

/// The group is counted immediately, and is not counted again when the time for asking ends.
#[test]
fn a_group_that_leaves_before_it_is_asked_is_not_waited_for() {
    for consent in [false, true] {
        let (world, cells, joint) = three_groups(consent);
        let seat = joint.seat_of_group(&cells[2].0).seat;
        let proposal = cells[0]
            .1
            .proposes_upstream(&cells[0].0, &joint, "Bread", vec![]);
        count_absent(&proposal, &[seat]).refused("it is still a seat");
        let leave = vec![actions::leave(&joint)];
        cells[2].0.decides(&[&cells[2].1], "Leave", leave);
        proposal.fan_out().ok();
        say(&proposal, &cells[..2], Choice::Yes);
        if consent {
            assert_eq!(proposal.view().outcome, Outcome::Undecided);
        }
        count_absent(&proposal, &[seat]).ok();
        count_absent(&proposal, &[seat]).refused("its ballot is counted");
        let view = proposal.view();
        assert_eq!((view.tally.seats.not_cast, view.asked.seats), (1, 3));
        assert_eq!(view.outcome, Outcome::Passed);
        world.advance(Seconds::days(3));
        assert_eq!(proposal.view().tally.seats.not_cast, 1);
        proposal.moves_on().ok();
    }
}

/// After the time for asking, the group already counts among the unasked, so it isn't counted again.
#[test]
fn an_unasked_group_that_leaves_is_not_counted_twice() {
    let (world, cells, joint) = three_groups(true);
    let seat = joint.seat_of_group(&cells[2].0).seat;
    let proposal = cells[0]
        .1
        .proposes_upstream(&cells[0].0, &joint, "Bread", vec![]);
    proposal.fan_out_to(&[&cells[0].0, &cells[1].0]).ok();
    let leave = vec![actions::leave(&joint)];
    cells[2].0.decides(&[&cells[2].1], "Leave", leave);
    world.advance(Seconds::days(2));
    count_absent(&proposal, &[seat]).refused("it was not asked");
    assert_eq!(proposal.view().tally.seats.not_cast, 1);
    say(&proposal, &cells[..2], Choice::Yes);
    assert_eq!(proposal.view().outcome, Outcome::Passed);
}

/// The agreement fails immediately, because that party can no longer say yes.
#[test]
fn an_agreement_fails_at_once_if_a_party_leaves_before_it_is_asked() {
    let (_, cells, joint) = three_groups(false);
    let parties: Vec<SeatId> = [1, 2]
        .map(|at: usize| joint.seat_of_group(&cells[at].0).seat)
        .to_vec();
    let deal = folkmoot_group::msg::ProposalSpec {
        parties: parties.clone(),
        ..spec("A deal", vec![])
    };
    cells[1]
        .1
        .tries_to_propose_upstream(&cells[1].0, &joint, deal)
        .ok();
    let deal = joint.newest();
    let leave = vec![actions::leave(&joint)];
    cells[2].0.decides(&[&cells[2].1], "Leave", leave);
    count_absent(&deal, &parties[1..]).ok();
    assert_eq!(deal.view().outcome, Outcome::NoQuorum);
    deal.moves_on().ok();
}

/// A ballot lapses with its version, so the departed seat counts as absent in the new version, which decides the round.
#[test]
fn a_departed_seat_counts_as_absent_once_in_a_new_version() {
    let five = Five::deciding(Rule::consensus(), by_majority());
    let proposal = five.ann.proposes(&five.group, "Bread", vec![]);
    for person in [&five.ann, &five.ben, &five.cleo] {
        person.votes(&proposal, Choice::Yes);
    }
    five.dan.blocks(&proposal, "no flour");
    five.eve.votes(&proposal, Choice::Yes);
    proposal.moves_on().ok();
    let dan = five.dan.seat_in(&five.group);
    five.dan.sends(&five.group, &ExecuteMsg::Leave {}).ok();
    five.ann.amends(&proposal, spec("Rolls", vec![])).ok();
    for person in [&five.ann, &five.ben, &five.cleo, &five.eve] {
        person.votes(&proposal, Choice::Yes);
    }
    assert_eq!(proposal.view().outcome, Outcome::Undecided);
    count_absent(&proposal, &[dan]).ok();
    count_absent(&proposal, &[dan]).refused("its ballot is counted");
    assert_eq!(proposal.view().outcome, Outcome::Passed);
}

/// A seat that voted in the first round and leaves during the fallback counts as absent in the fallback only.
#[test]
fn a_seat_that_leaves_in_the_fallback_is_absent_only_in_that_round() {
    let fallback = Fallback::Rule {
        rule: Rule::unanimity(),
        period: Seconds::days(2),
    };
    let five = Five::deciding(Rule::consensus(), fallback);
    let proposal = five.ann.proposes(&five.group, "Bread", vec![]);
    for person in [&five.ann, &five.ben, &five.cleo, &five.eve] {
        person.votes(&proposal, Choice::Yes);
    }
    five.dan.blocks(&proposal, "no flour");
    proposal.moves_on().ok();
    five.world.advance_to(proposal.deadline());
    assert_eq!(proposal.status(), Status::Open);
    let dan = five.dan.seat_in(&five.group);
    five.dan.sends(&five.group, &ExecuteMsg::Leave {}).ok();
    count_absent(&proposal, &[dan]).ok();
    let view = proposal.view();
    assert_eq!(
        (view.tally.seats.not_cast, view.outcome),
        (1, Outcome::NoQuorum)
    );
}

/// A delegate's vote for a departed seat becomes final, even if the delegate then leaves too.
#[test]
fn a_departed_seats_delegated_vote_becomes_final() {
    let five =
        Five::with(&deciding(Rule::consensus(), by_majority()).delegation(Delegating::Everywhere));
    five.ben.delegates(&five.group, &five.ann);
    five.cleo.delegates(&five.group, &five.ann);
    let proposal = five.dan.proposes(&five.group, "Bread", vec![]);
    for person in [&five.ann, &five.dan, &five.eve] {
        person.votes(&proposal, Choice::Yes);
    }
    let [ann, ben, cleo] = [&five.ann, &five.ben, &five.cleo].map(|one| one.seat_in(&five.group));
    five.ann.sends(&five.group, &ExecuteMsg::Leave {}).ok();
    count_absent(&proposal, &[ann]).refused("its ballot is counted");
    five.ben.sends(&five.group, &ExecuteMsg::Leave {}).ok();
    count_absent(&proposal, &[cleo]).refused("it is still a seat");
    count_absent(&proposal, &[ben]).ok();
    count_absent(&proposal, &[ben]).refused("its ballot is counted");
    let view = proposal.view();
    assert_eq!((view.tally.seats.yes, view.tally.carried.seats.yes), (5, 1));
    assert!(matches!(
        proposal.ballot_of(ben).unwrap().cast,
        Cast::Choice(Choice::Yes)
    ));
    assert_eq!(
        view.outcome,
        Outcome::Undecided,
        "Cleo may speak for herself"
    );
    five.cleo.votes(&proposal, Choice::Abstain);
    assert_eq!(proposal.view().outcome, Outcome::Passed);
}

/// A seat keeps the vote that it had when the proposal opened, so the round waits for it and counts it.
#[test]
fn a_new_observer_still_votes_on_proposals_that_were_open() {
    let five = Five::deciding(Rule::consensus(), by_majority());
    let proposal = five.ann.proposes(&five.group, "Bread", vec![]);
    let dan = five.group.seat(five.dan.seat_in(&five.group));
    let observe = Action::ChangeSeat {
        seat: dan.seat,
        revision: dan.revision,
        name: None,
        standing: Some(folkmoot_group::msg::Standing::Observer),
        holder: None,
        weight: None,
    };
    let all = [&five.ann, &five.ben, &five.cleo, &five.dan, &five.eve];
    five.group.decides(&all, "Dan watches", vec![observe]);
    count_absent(&proposal, &[dan.seat]).refused("it is still a seat");
    for person in all {
        person.votes(&proposal, Choice::Yes);
    }
    assert_eq!(proposal.view().outcome, Outcome::Passed);
}

/// When only one seat is left in a circle, its own yes is enough.
#[test]
fn the_last_seats_of_a_circle_can_decide() {
    let five = Five::deciding(Rule::sociocratic_circles(), Fallback::Drop);
    let all = [&five.ann, &five.ben, &five.cleo, &five.dan, &five.eve];
    let seat = five.eve.seat_in(&five.group);
    let remove = vec![Action::RemoveSeat { seat }];
    five.group.decides(&all, "Eve goes", remove);
    for left in [3, 2, 1] {
        all[left].sends(&five.group, &ExecuteMsg::Leave {}).ok();
        let decided = five.group.passes(&all[..left], "Bread", vec![]);
        assert_eq!(decided.status(), Status::Passed, "{left} left");
    }
}
