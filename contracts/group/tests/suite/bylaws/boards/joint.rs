//! A board casts the group's vote in a federation, and a federation has special rules of its own.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::Covers;

use super::*;

const LEAD_TIME: Seconds = Seconds::days(3);
const PERIOD: Seconds = Seconds::days(14);

/// Returns a joint group of the co-op and of member 1 in person.
fn federation(coop: &Coop, name: &str) -> Group {
    let rules = charter()
        .decides(Rule::majority(), PERIOD)
        .upstream(Rule::majority(), PERIOD);
    let founding = coop
        .world
        .group(name)
        .charter(&rules)
        .people([coop.member(1)]);
    let joint = founding.group_seat(&coop.group, LEAD_TIME).found();
    coop.decides(actions::join(&joint, LEAD_TIME));
    joint
}

fn represented() -> (Coop, Group) {
    let coop = Coop::with_board();
    let joint = federation(&coop, "Federation");
    let topic = Topic::JointVote(joint.address.to_string());
    coop.decides(coop.editing(|rules| rules.rules[0].topics.push(topic)));
    (coop, joint)
}

/// Opens a joint proposal, and returns the co-op's mirror.
fn asked(coop: &Coop, joint: &Group, actions: Vec<Action>) -> Proposal {
    let proposal = coop.member(1).proposes(joint, "Together", actions);
    proposal.fan_out().ok();
    coop.group.mirror_of(&proposal)
}

fn adopts(coop: &Coop, joint: &Group, rule: SpecialRule) {
    let changes = vec![RuleChange::replace_special_rules(
        SpecialRules::default(),
        SpecialRules::new(vec![rule]),
    )];
    let mirror = asked(
        coop,
        joint,
        vec![Action::ChangeRules {
            version: 1,
            changes,
        }],
    );
    mirror.is_voted(&coop.people[6..], []);
    mirror.roll_up().ok();
    coop.member(1).votes(&joint.newest(), Choice::Yes);
    takes_effect(&joint.newest());
}

#[test]
fn the_board_votes_by_its_own_rule_in_the_named_federation_only() {
    let (coop, joint) = represented();
    let mirror = asked(&coop, &joint, vec![]);
    assert_eq!(mirror.weight_of(1), 0);
    mirror.is_voted([coop.member(8), coop.member(9)], [coop.member(7)]);
    mirror.roll_up().ok();
    assert_eq!(joint.newest().view().tally.seats.yes, 1);

    let other = federation(&coop, "Another");
    assert_eq!(asked(&coop, &other, vec![]).view().electorate.seats, 9);
}

#[test]
fn recalled_directors_lose_the_vote_and_the_members_get_it_back() {
    let (coop, joint) = represented();
    let open = asked(&coop, &joint, vec![]);
    coop.decides(release(8, BOARD));
    coop.decides(release(9, BOARD));
    coop.member(8)
        .tries_to_vote(&open, Choice::Yes)
        .refused("seat 8");
    assert_eq!(asked(&coop, &joint, vec![]).view().electorate.seats, 9);
}

#[test]
fn the_board_spends_nothing_through_a_federation() {
    let (coop, joint) = represented();
    let group = joint.address.to_string();
    let amount = cosmwasm_std::coin(1, DENOM);
    for action in [
        Action::Stake {
            group: group.clone(),
            amount: vec![amount.clone()],
        },
        Action::Pledge {
            group: group.clone(),
            amount: amount.clone(),
        },
        Action::PayShare { group, amount },
        actions::leave(&joint),
        actions::join(&joint, LEAD_TIME),
    ] {
        coop.board_cannot(action, "doesn't cover");
    }
}

#[test]
fn a_short_special_rule_leaves_member_groups_their_time() {
    let (coop, joint) = represented();
    let quick = SpecialRule::for_members(
        "quick",
        vec![Topic::Statement],
        Round::new(Rule::majority(), Seconds(60)),
    );
    adopts(&coop, &joint, quick);

    asked(&coop, &joint, vec![]);
    let view = joint.newest().view();
    assert_eq!(view.deadline, PERIOD.after(view.opened_at));
}

#[test]
fn a_vacancy_does_not_let_one_director_cast_the_groups_vote() {
    let (coop, joint) = represented();
    coop.member(7).resigns(&coop.group, BOARD).ok();
    let mirror = asked(&coop, &joint, vec![]);
    mirror.is_voted([coop.member(8)], []);
    coop.world.advance_to(mirror.deadline());
    assert_eq!(mirror.status(), Status::NoQuorum);
}

#[test]
fn only_a_representative_proposes_under_a_joint_groups_stricter_rule() {
    let (coop, joint) = represented();
    adopts(
        &coop,
        &joint,
        members_rule("major", vec![], Rule::three_quarters()),
    );
    coop.decides(Action::appoint(2));
    let send = |seat, rule: &str| {
        let mut msg = ProposeUnder::new(spec("Sell the van", vec![]), rule);
        msg.group = Some(joint.address.to_string());
        coop.member(seat).sends(&coop.group, &ExecuteMsg::from(msg))
    };
    send(3, "major").refused("represent");
    send(2, BOARD).refused("has no rule");
    send(2, "major").ok();
    assert_eq!(joint.newest().view().rule, Rule::three_quarters());
}

/// Returns a co-op that decides links by a procedure of their own, and a joint group that it hasn't joined yet.
fn invited() -> (Coop, Group) {
    let coop = Coop::with_board();
    let links = Covers::Kinds(vec![ActionKind::Links]);
    let rules = charter()
        .with(|spec| *spec = coop.group.charter().charter)
        .procedure("links", links, Rule::majority(), WEEK);
    coop.decides(actions::amend(coop.group.charter().version, rules.spec()));
    let rules = charter()
        .decides(Rule::majority(), PERIOD)
        .upstream(Rule::majority(), PERIOD);
    let founding = coop
        .world
        .group("Federation")
        .charter(&rules)
        .people([coop.member(1)]);
    let joint = founding.group_seat(&coop.group, LEAD_TIME).found();
    (coop, joint)
}

/// Returns the change that gives the co-op's vote in the joint group to a new office.
fn voting_by_envoy(coop: &Coop, joint: &Group, role_name: &str) -> Action {
    let topics = vec![Topic::JointVote(joint.address.to_string())];
    let mut rules = coop.special_rules();
    rules.rules.push(SpecialRule::for_office(
        "envoy",
        "envoy",
        topics,
        Round::new(Rule::majority(), LEAD_TIME),
    ));
    let mut changes = vec![
        RuleChange::replace_special_rules(coop.special_rules(), rules),
        RuleChange::Role(role("envoy")),
    ];
    if role_name != "envoy" {
        changes.push(RuleChange::Role(role(role_name)));
    }
    coop.changing(changes)
}

#[test]
fn a_proposal_to_join_can_give_the_vote_to_the_board_or_to_one_representative() {
    for voters in [3, 1] {
        let (coop, joint) = invited();
        let mut actions = vec![actions::join(&joint, LEAD_TIME)];
        if voters == 3 {
            let topic = Topic::JointVote(joint.address.to_string());
            actions.push(coop.editing(|rules| rules.rules[0].topics.push(topic)));
        } else {
            actions.extend([voting_by_envoy(&coop, &joint, "envoy"), appoint(2, "envoy")]);
        }
        coop.group
            .decides(&Vec::from_iter(&coop.people), "Join", actions);
        assert_eq!(asked(&coop, &joint, vec![]).view().electorate.seats, voters);
    }
}

#[test]
fn a_proposal_to_join_carries_no_other_role_or_appointment() {
    let (coop, joint) = invited();
    let join = actions::join(&joint, LEAD_TIME);
    for actions in [
        vec![join.clone(), voting_by_envoy(&coop, &joint, "cook")],
        vec![
            join.clone(),
            voting_by_envoy(&coop, &joint, "envoy"),
            appoint(2, "treasurer"),
        ],
        vec![
            join,
            voting_by_envoy(
                &coop,
                &coop.world.group("Other").people([coop.member(1)]).found(),
                "envoy",
            ),
        ],
    ] {
        coop.member(1)
            .tries_to_propose(&coop.group, spec("Join", actions))
            .refused("'links'");
    }
}
