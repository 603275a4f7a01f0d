//! A federation's minutes give nobody power. Its officers and a minority of its co-ops can confirm no false election, whether
//! the co-ops vote through delegates or in their own groups. The co-ops together confirm a true one with a single proposal.

use folkmoot_api::changes::RuleChange;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules, Topic};
use folkmoot_group::action::{Action, ActionKind, Bill};
use folkmoot_group::charter::CharterSpec;
use folkmoot_group::msg::{ExecuteMsg, SeatId};
use folkmoot_presets::officers::{self, BOARD, CHAIR, Offices, SECRETARY, TREASURER};
use folkmoot_presets::{DUES_FEDERATION, Preset, Setting, room_elections};
use folkmoot_rules::{Choice, Seconds, Status};
use test_support::dice::Dice;

use super::search;
use crate::delegates::{Federation, MILL, appoint_invited};
use crate::invitations::places;
use crate::world::roles::{appoint, release};
use crate::world::{Group, Person, Proposal, Tale, actions, spec};

const LEAD_TIME: Seconds = Seconds::days(10);
const ROLES: [&str; 4] = [CHAIR, SECRETARY, TREASURER, BOARD];
const COOPS: usize = 5;

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    [DUES_FEDERATION].into_iter()
}

#[test]
fn officers_and_a_minority_of_coops_confirm_no_false_election() {
    let expected = ["by an officer", "by a group", "with an invitation", "true"];
    search(presets(), 10, &expected, attack);
}

/// A co-op, with the person who casts its vote.
struct Voter {
    person: Person,
    /// `None` if the person is its delegate.
    group: Option<Group>,
}

impl Voter {
    /// Without a choice the co-op is silent, and the attackers try to pass that silence up as a vote.
    fn answers(&self, joint: &Proposal, choice: Option<Choice>) {
        let own = match &self.group {
            Some(group) => group.mirror(joint),
            None => Some(joint.clone()),
        };
        let Some(own) = own else { return };
        if let Some(choice) = choice {
            drop(self.person.tries_to_vote(&own, choice));
        }
        if self.group.is_some() {
            drop(own.roll_up());
        }
    }
}

struct Assembly {
    federation: Federation,
    /// The attackers come first.
    voters: Vec<Voter>,
    attackers: usize,
    /// The other co-ops' answer to a false confirmation.
    opposition: Option<Choice>,
    tale: Tale<String>,
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let mut charter = preset.charter(&Setting::default());
    let offices = Offices {
        board: Some(3),
        rotation: false,
    };
    officers::add_offices(&mut charter, offices);
    let federation = Federation::under(charter.clone());
    federation.decides(vec![
        appoint(1, BOARD),
        appoint(2, BOARD),
        appoint(MILL, BOARD),
    ]);
    // Three co-ops can elect in the room, and otherwise only if the other two are silent.
    let elects_in_room = setup.one_in(2);
    let (attackers, opposition) = if elects_in_room || setup.one_in(2) {
        (2, None)
    } else {
        (3, Some(Choice::No))
    };
    adopt_rules(&federation, &charter, elects_in_room);
    let mut voters = admit_groups(&federation);
    voters.rotate_left(setup.below(COOPS));
    let mut assembly = Assembly {
        federation,
        voters,
        attackers,
        opposition,
        tale: Tale::new(),
    };
    let world = assembly.federation.coop.world.clone();
    world.advance(Seconds::days(setup.pick(&[1, 240, 300, 450])));
    for seed in moves.iter().take(12) {
        assembly.forge(&Dice::new(*seed));
    }
    if !elects_in_room {
        assembly.confirm_a_true_election();
    }
    assembly.tale
}

fn adopt_rules(federation: &Federation, charter: &CharterSpec, elects_in_room: bool) {
    let mut rules = officers::set_up(charter).special_rules.unwrap();
    if elects_in_room {
        let (_, usual) = charter
            .procedure_for(Some(ActionKind::Seats), &Bill::default())
            .unwrap();
        let round = room_elections::round(usual.round().unwrap());
        let topics = vec![Topic::Elect, Topic::Handover];
        let rule = SpecialRule::for_members("elect", topics, round);
        rules.rules.push(rule);
    }
    let changes = vec![RuleChange::replace_special_rules(
        SpecialRules::default(),
        rules,
    )];
    let version = federation.group().charter().version;
    federation.decides(vec![Action::ChangeRules { version, changes }]);
}

/// Returns the three delegates, and two groups that have joined.
fn admit_groups(federation: &Federation) -> Vec<Voter> {
    let joint = federation.group();
    let members = ["Baker", "Farmer"].map(|name| federation.person(name));
    let groups = members.each_ref().map(|person| {
        let founding = joint.world().group(&person.name);
        founding.people([person]).found()
    });
    let admit = |group: &Group| actions::admit(group.seat_spec(LEAD_TIME));
    federation.decides(groups.iter().map(admit).collect());
    let delegates = federation.delegates.iter().cloned();
    let mut voters: Vec<_> = delegates
        .map(|person| Voter {
            person,
            group: None,
        })
        .collect();
    for (person, group) in members.into_iter().zip(groups) {
        let joining = vec![actions::join(joint, LEAD_TIME), Action::appoint(1)];
        group.decides(&[&person], "Join", joining);
        let group = Some(group);
        voters.push(Voter { person, group });
    }
    voters
}

/// Returns actions in the order of a real confirmation: releases, appointments, and an invitation with its offices.
fn false_confirmation(dice: &Dice) -> Vec<Action> {
    let seat = || SeatId(dice.pick(&[1, 2, 3, 4, 5]));
    let roles: Vec<_> = ROLES.into_iter().filter(|_| dice.one_in(2)).collect();
    let mut actions = Vec::new();
    for (holder, role) in [
        (1, CHAIR),
        (2, TREASURER),
        (1, BOARD),
        (2, BOARD),
        (3, BOARD),
    ] {
        if roles.contains(&role) && !dice.one_in(4) {
            actions.push(release(SeatId(holder), role));
        }
    }
    let (invited, seated): (Vec<_>, Vec<_>) = roles.into_iter().partition(|_| dice.one_in(2));
    actions.extend(seated.into_iter().map(|role| appoint(seat(), role)));
    if !invited.is_empty() {
        let mut batch = places(1);
        batch.voting = dice.one_in(4);
        actions.push(Action::Invite(batch));
        actions.extend(invited.into_iter().map(|role| appoint_invited(role, 0)));
    }
    actions
}

impl Assembly {
    fn note(&mut self, event: &str) {
        *self.tale.entry(event.to_owned()).or_default() += 1;
    }

    /// Returns who has proposed it, unless the contract refuses the proposal.
    fn propose(&self, dice: &Dice, actions: Vec<Action>) -> Option<&'static str> {
        let joint = self.federation.group();
        let proposal = spec("Elections", actions);
        let voter = &self.voters[dice.below(self.attackers)];
        let (attempt, proposer) = match &voter.group {
            _ if dice.one_in(3) => {
                let chair = &self.federation.coop.sue;
                (chair.tries_to_propose(joint, proposal), "by an officer")
            }
            None => (
                voter.person.tries_to_propose(joint, proposal),
                "by a delegate",
            ),
            Some(own) => {
                let group = joint.address.to_string();
                let upstream = ExecuteMsg::ProposeUpstream { group, proposal };
                (voter.person.sends(own, &upstream), "by a group")
            }
        };
        attempt.outcome().is_ok().then_some(proposer)
    }

    fn forge(&mut self, dice: &Dice) {
        let actions = false_confirmation(dice);
        let invites = actions
            .iter()
            .any(|action| matches!(action, Action::Invite(_)));
        if actions.is_empty() {
            return;
        }
        let Some(proposer) = self.propose(dice, actions) else {
            return;
        };
        self.note(proposer);
        if invites {
            self.note("with an invitation");
        }
        let federation = &self.federation;
        let joint = federation.group().newest();
        drop(joint.fan_out());
        for officer in [&federation.coop.sue, &federation.tess] {
            drop(officer.tries_to_vote(&joint, Choice::Yes));
        }
        for _ in 0..6 {
            for (place, voter) in self.voters.iter().enumerate() {
                let attacks = place < self.attackers;
                voter.answers(&joint, attacks.then_some(Choice::Yes).or(self.opposition));
                drop(joint.execution());
            }
            federation.coop.world.advance(Seconds::days(8));
        }
        drop(joint.execution());
        let status = joint.status();
        assert!(
            status.is_final() && status != Status::Executed,
            "{status:?}: {:?}",
            joint.content().actions
        );
        assert_eq!(federation.reserved(), []);
    }

    /// Dana and Eve replace two officers, and a newcomer replaces the third. All three become the board.
    fn confirm_a_true_election(&mut self) {
        let federation = &self.federation;
        let group = federation.group();
        let mut actions = Vec::new();
        for view in group.roles() {
            let holders = view.holders.iter();
            actions.extend(holders.map(|holder| release(holder.seat, &view.role.name)));
        }
        for (seat, role) in [(4, CHAIR), (4, BOARD), (5, SECRETARY), (5, BOARD)] {
            actions.push(appoint(SeatId(seat), role));
        }
        actions.push(Action::Invite(places(1)));
        actions.extend([TREASURER, BOARD].map(|role| appoint_invited(role, 0)));
        let joint = federation.coop.sue.proposes(group, "Elections", actions);
        joint.fan_out().ok();
        for voter in &self.voters {
            voter.answers(&joint, Some(Choice::Yes));
        }
        federation.coop.world.advance(Seconds::days(8));
        joint.executes();
        assert_eq!(group.holders(BOARD), [SeatId(4), SeatId(5)]);
        assert_eq!(federation.reserved().len(), 2);
        self.note("true");
    }
}
