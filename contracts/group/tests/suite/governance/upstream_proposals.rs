//! How a group acts in a parent group: through its representatives, or through decisions that no representative can
//! undo.

use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_rules::{Choice, Fallback, ProposalId, Resolving, Rule, SeatId, Seconds, Status};

use super::Trio;
use crate::world::houses::appoint_house;
use crate::world::orders::{Key, Kind};
use crate::world::{
    Attempt, Group, Person, Proposal, World, actions, charter, money, open_cycle, spec,
};

const LEAD: Seconds = Seconds::days(3);
const LONGER: Seconds = Seconds::days(5);
const DECIDED: &str = "this group decided to open proposal";

/// The trio, with Ann as its representative, in a union that has a resolving phase.
struct Below {
    trio: Trio,
    union: Group,
}

impl Below {
    fn new() -> Self {
        let trio = Trio::new();
        let union = union_over(&trio.world, &trio.group, &[&trio.dan], LEAD);
        let office = Action::appoint(1);
        let actions = vec![actions::join(&union, LEAD), office];
        trio.group.decides(&trio.everybody(), "Join", actions);
        Self { trio, union }
    }

    /// Passes and executes these actions in the group.
    #[track_caller]
    fn decides(&self, all: Vec<Action>) {
        self.trio
            .group
            .decides(&self.trio.everybody(), "So be it", all);
    }

    #[track_caller]
    fn decides_to_propose(&self, title: &str) -> Proposal {
        self.decides(vec![propose(&self.union, spec(title, vec![]))]);
        self.union.newest()
    }

    fn withdraws(&self, proposal: &Proposal) -> Attempt {
        withdraws(&self.trio.ann, &self.trio.group, proposal)
    }
}

/// Founds a parent group that gives `below` this lead time.
fn union_over(world: &World, below: &Group, people: &[&Person], lead: Seconds) -> Group {
    let period = Seconds(lead.0 + Seconds::days(2).0);
    let round = Round {
        resolving: Some(Resolving {
            period: Seconds::days(2),
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus(), period)
    };
    let rules = charter()
        .decides_in(round)
        .upstream(Rule::majority_of_all(), period);
    let union = world.group("Union").people(people.iter().copied());
    union.group_seat(below, lead).charter(&rules).found()
}

fn propose(above: &Group, proposal: ProposalSpec) -> Action {
    Action::ProposeUpstream {
        group: above.address.to_string(),
        proposal: Box::new(proposal),
    }
}

fn withdraw(proposal: &Proposal) -> Action {
    Action::WithdrawUpstream {
        group: proposal.group.address.to_string(),
        proposal: proposal.id,
    }
}

fn withdraws(person: &Person, through: &Group, proposal: &Proposal) -> Attempt {
    let msg = ExecuteMsg::WithdrawUpstream {
        group: proposal.group.address.to_string(),
        proposal: proposal.id,
    };
    person.sends(through, &msg)
}

/// A proposal that the group decided on stays until the group decides otherwise.
#[test]
fn a_representative_cannot_withdraw_an_upstream_proposal_that_the_group_decided() {
    let below = Below::new();
    let joint = below.decides_to_propose("Of us all");
    below.withdraws(&joint).refused(DECIDED);
    assert_eq!(joint.status(), Status::Open);
    below.decides(vec![withdraw(&joint)]);
    assert_eq!(joint.status(), Status::Withdrawn);
    // The parent group is the one that rejects withdrawing an ended proposal.
    below.withdraws(&joint).refused("withdrawn");
}

/// If the proposal is blocked, the group instead withdraws it and proposes another in one decision.
#[test]
fn a_representative_cannot_amend_an_upstream_proposal_that_the_group_decided() {
    let below = Below::new();
    let Trio {
        world,
        ann,
        dan,
        group,
        ..
    } = &below.trio;
    let joint = below.decides_to_propose("Of us all");
    let said = ann.proposes_upstream(group, &below.union, "Of Ann's", vec![]);
    for proposal in [&joint, &said] {
        dan.blocks(proposal, "not yet");
    }
    world.advance_to(said.deadline());
    for proposal in [&joint, &said] {
        assert!(matches!(proposal.status(), Status::Resolving { .. }));
    }
    let other = || spec("Something else", vec![]);
    ann.amends_upstream(group, &joint, other()).refused(DECIDED);
    ann.amends_upstream(group, &said, other()).ok();
    assert_eq!((joint.view().version, said.view().version), (1, 2));
}

/// Every proposal that a decision opens is recorded, in any parent group, and also after a withdrawal in the same
/// decision.
#[test]
fn every_upstream_proposal_of_one_decision_is_protected_from_representatives() {
    let below = Below::new();
    let Trio {
        world,
        ann,
        dan,
        group,
        ..
    } = &below.trio;
    let other = union_over(world, group, &[dan], LEAD);
    below.decides(vec![actions::join(&other, LEAD)]);
    let first = below.decides_to_propose("First");
    let said = ann.proposes_upstream(group, &below.union, "Of Ann's", vec![]);
    below.decides(vec![
        propose(&below.union, spec("Second", vec![])),
        propose(&other, spec("There", vec![])),
        withdraw(&first),
        propose(&below.union, spec("Third", vec![])),
    ]);
    let titles = |group: &Group, ids: &[u64]| {
        let title = |id: &u64| group.proposal(*id).view().title;
        ids.iter().map(title).collect::<Vec<_>>()
    };
    assert_eq!(titles(&below.union, &[3, 4]), ["Second", "Third"]);
    assert_eq!(titles(&other, &[1]), ["There"]);
    for (above, id) in [(&below.union, 3), (&below.union, 4), (&other, 1)] {
        below.withdraws(&above.proposal(id)).refused(DECIDED);
    }
    assert_eq!(first.status(), Status::Withdrawn);
    // The same id in another group is a different proposal.
    below.withdraws(&said).ok();
    assert_eq!(said.status(), Status::Withdrawn);
}

#[test]
fn a_representatives_proposal_can_be_withdrawn_by_another_or_by_decision() {
    let below = Below::new();
    let Trio { ann, group, .. } = &below.trio;
    let [first, second] =
        ["First", "Second"].map(|title| ann.proposes_upstream(group, &below.union, title, vec![]));
    below.decides(vec![Action::appoint(2)]);
    withdraws(&below.trio.ben, group, &first).ok();
    below.decides(vec![withdraw(&second)]);
    assert_eq!(
        (first.status(), second.status()),
        (Status::Withdrawn, Status::Withdrawn)
    );
}

/// A failed decision opens nothing, and leaves no record that a later proposal could be mistaken for.
#[test]
fn a_failed_decision_records_no_upstream_proposal() {
    let below = Below::new();
    let Trio {
        world, ann, group, ..
    } = &below.trio;
    let shop = world.account("a shop");
    let all = vec![
        propose(&below.union, spec("Of us all", vec![])),
        actions::spend(&shop, 1),
    ];
    let decision = group.passes(&below.trio.everybody(), "Too dear", all);
    decision.executes();
    assert_eq!(decision.status(), Status::ExecutionFailed);
    let said = ann.proposes_upstream(group, &below.union, "Of Ann's", vec![]);
    below.withdraws(&said).ok();
    group.receives(1);
    decision.executes();
    assert_eq!(decision.status(), Status::Executed);
    below.withdraws(&below.union.newest()).refused(DECIDED);
}

/// The same protection applies at every depth.
#[test]
fn decided_upstream_proposals_are_protected_at_every_depth() {
    let below = Below::new();
    let Trio { world, dan, .. } = &below.trio;
    let top = union_over(world, &below.union, &[], LONGER);
    let decides = |title: &str, actions| {
        let joint = dan.proposes(&below.union, title, actions);
        dan.votes(&joint, Choice::Yes);
        joint.fan_out().ok();
        let mirror = below.trio.group.mirror_of(&joint);
        for person in below.trio.everybody() {
            person.votes(&mirror, Choice::Yes);
        }
        mirror.roll_up().ok();
        joint.executes();
        assert_eq!(joint.status(), Status::Executed, "{:?}", joint.view());
    };
    let dans = below.union.seat_of(dan.address.as_str()).unwrap().seat;
    decides(
        "Join",
        vec![actions::join(&top, LONGER), Action::appoint(dans)],
    );
    decides("Up", vec![propose(&top, spec("Of all unions", vec![]))]);
    let highest = top.newest();
    withdraws(dan, &below.union, &highest).refused(DECIDED);
    assert_eq!(highest.status(), Status::Open);
}

/// The same rule applies to signed orders.
#[test]
fn an_order_cannot_withdraw_an_upstream_proposal_that_the_group_decided() {
    let world = World::new();
    let [ann, dan] = ["Ann", "Dan"].map(|name| world.cosmos(name));
    let key = Key::new(Kind::Passkey, "Kim");
    let seats = world.group("The Lodge").seats([key.seat()]);
    let group = seats.people([&ann]).found();
    let union = union_over(&world, &group, &[&dan], LEAD);
    let rest = |title: &str, actions| {
        let proposal = ann.proposes(&group, title, actions);
        ann.votes(&proposal, Choice::Yes);
        world.advance_to(proposal.deadline());
        proposal.executes();
        assert_eq!(proposal.status(), Status::Executed, "{title}");
    };
    rest(
        "Join",
        vec![actions::join(&union, LEAD), Action::appoint(1)],
    );
    rest("Up", vec![propose(&union, spec("Of us all", vec![]))]);
    let joint = union.newest();
    let up = || union.address.to_string();
    let acts = |proposal| {
        let amends = ExecuteMsg::AmendUpstream {
            group: up(),
            proposal,
            spec: spec("Other", vec![]),
        };
        let withdraws = ExecuteMsg::WithdrawUpstream {
            group: up(),
            proposal,
        };
        [amends, withdraws]
    };
    for (number, act) in (1..).zip(acts(joint.id)) {
        let order = group.order(1, number, act).signed_by(&[&key]);
        group.refuses_order(order, DECIDED);
    }
    let opens = ExecuteMsg::ProposeUpstream {
        group: up(),
        proposal: spec("Of Kim's", vec![]),
    };
    group.by_order(&key, 3, opens);
    let [_, withdraws] = acts(union.newest().id);
    group.by_order(&key, 4, withdraws);
    assert_eq!(union.newest().status(), Status::Withdrawn);
    assert_eq!(joint.status(), Status::Open);
}

/// An action that could never succeed in the parent is rejected before the member group votes, at any depth.
#[test]
fn an_impossible_upstream_action_is_refused_in_the_member_group() {
    let below = Below::new();
    let Trio {
        world, ann, group, ..
    } = &below.trio;
    let union = &below.union;
    let itself = union.address.to_string();
    let late = charter().with(|spec| {
        spec.sunset = Some(world.now());
        spec.heir = Some(world.account("heir").to_string());
    });
    let nowhere = Action::Leave {
        group: "nowhere".into(),
    };
    let cases = [
        (actions::spend(&union.address, 5), "can't pay itself"),
        (actions::contribute(union, 5), "can't pay itself"),
        (actions::join(union, LEAD), "sit in itself"),
        (appoint_house(union, LEAD), "its own house"),
        (actions::call(&union.address, &(), 0), "which is this group"),
        (actions::admit(union.seat_spec(LEAD)), "sit in itself"),
        (actions::admit(ann.seat_weighing(0)), "weight"),
        (open_cycle(world.now()), "a cycle ends after"),
        (actions::amend(9, late.spec()), "must lie in the future"),
        (
            actions::found_subgroup("Late", late.spec(), vec![ann.seat()], 0),
            "must lie in the future",
        ),
        (actions::spend(&ann.address, 0), "must be above 0"),
        (
            Action::TakeStake {
                group: itself.clone(),
                amount: cosmwasm_std::coin(0, "ustake"),
            },
            "must be above 0",
        ),
        (nowhere, "parse failed"),
        (propose(union, spec("", vec![])), "title"),
    ];
    let refuses = |proposal: ProposalSpec, reason: &str| {
        for up in [
            propose(union, proposal.clone()),
            propose(union, spec("Up", vec![propose(union, proposal.clone())])),
        ] {
            ann.tries_to_propose(group, spec("Propose it", vec![up]))
                .refused(reason);
        }
    };
    for (action, reason) in cases {
        refuses(spec("There", vec![action]), reason);
    }
    let rescind = || Action::Rescind {
        proposal: ProposalId(1),
    };
    refuses(
        spec("Two", vec![rescind(), rescind()]),
        "only action of its proposal",
    );
    let hidden = ProposalSpec {
        text: Text::Stored("left \u{202e}to right".into()),
        ..spec("Hidden", vec![])
    };
    refuses(hidden, "text");
    // Checks that depend on the parent's state are left to the parent.
    let may_be = vec![Action::RemoveSeat { seat: SeatId(9) }, Action::appoint(9)];
    let stake = Action::Stake {
        group: itself,
        amount: money(1),
    };
    ann.proposes(group, "Up", vec![propose(union, spec("Up", may_be)), stake]);
}

/// Withdrawing a proposal that ended unexecuted does nothing, so nobody can block its replacement by ending it first.
#[test]
fn withdrawing_an_ended_upstream_proposal_does_nothing() {
    let below = Below::new();
    let Below { trio, union } = &below;
    let group = &trio.group;
    let everybody = trio.everybody();
    for ends in [true, false] {
        let first = below.decides_to_propose("Paddles");
        let anew = propose(union, spec("Better paddles", vec![]));
        let decision = group.passes(&everybody, "Better", vec![withdraw(&first), anew]);
        if ends {
            trio.world.advance_to(first.deadline());
            assert_eq!(first.status(), Status::NoQuorum);
        }
        decision.executes();
        assert_eq!(decision.status(), Status::Executed);
        assert_eq!(first.status() == Status::Withdrawn, !ends);
        assert_eq!(union.newest().view().title, "Better paddles");
    }
    // An executed proposal can't be withdrawn.
    let done = below.decides_to_propose("Done");
    done.fan_out().ok();
    let mirror = group.mirror_of(&done);
    mirror.is_voted(everybody, []);
    mirror.roll_up().ok();
    trio.dan.votes(&done, Choice::Yes);
    done.executes();
    group.can_not_do(&everybody, vec![withdraw(&done)], "");
}
