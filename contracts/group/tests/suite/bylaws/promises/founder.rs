//! A founder who keeps invitations for herself needs three seats for a false officer, whom a simple majority then recalls.

use folkmoot_api::founding::Person::{Invited, Seat};
use folkmoot_api::founding::{Officer, SetUp};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_group::action::Action;
use folkmoot_group::charter::{CharterSpec, Round};
use folkmoot_group::invitation::MEMBERSHIP_ROLE;
use folkmoot_group::msg::{ExecuteMsg, SeatId};
use folkmoot_presets::officers::{self, BOARD, CHAIR, Offices, SECRETARY, TREASURER};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{Choice, Rule, Seconds};
use test_support::dice::Dice;

use super::arena::is_joint;
use super::search;
use crate::founding::{NewGroup, income};
use crate::invitations::{Coop, places};
use crate::world::roles::{appoint, release};
use crate::world::{Attempt, Person, Proposal, Tale, spec};

const ROLES: [&str; 5] = [CHAIR, SECRETARY, TREASURER, BOARD, MEMBERSHIP_ROLE];

#[test]
fn a_hostile_founder_keeps_no_office_against_a_simple_majority() {
    let presets = Preset::all().filter(|preset| !is_joint(*preset));
    let expected = [
        "officer_confirmed",
        "role_filled",
        "proposal_opened",
        "recall",
    ];
    search(presets, 3, &expected, attack);
}

struct Takeover {
    new: NewGroup,
    /// The founder, and the seats that she took with other people's links.
    attackers: Vec<Person>,
    /// One more than the attackers. They confirm nobody, and oppose every proposal of the attackers.
    honest: Vec<Person>,
}

/// Gives offices to the attackers, under rules that may make a recall as hard as possible.
fn hostile_settings(charter: &CharterSpec, dice: &Dice, puppets: u32) -> SetUp {
    let mut settings = officers::set_up(charter);
    let people: Vec<_> = (0..puppets).map(Invited).chain([Seat(SeatId(1))]).collect();
    for role in ROLES.into_iter().filter(|_| !dice.one_in(3)) {
        settings
            .officers
            .push(Officer::new(role, dice.pick(&people), None));
    }
    let round = Round::new(Rule::three_quarters(), Seconds::days(14));
    let recall = SpecialRule::for_members("recall", vec![Topic::Recall], round);
    settings
        .special_rules
        .get_or_insert_default()
        .rules
        .extend(dice.maybe(recall));
    settings
}

impl Takeover {
    fn found(preset: Preset, dice: &Dice) -> Self {
        let mut charter = preset.charter(&Setting::default());
        officers::add_offices(
            &mut charter,
            Offices {
                board: Some(3),
                rotation: false,
            },
        );
        charter.roles.push(officers::office(MEMBERSHIP_ROLE));
        let puppets = dice.pick(&[0, 1, 2, 2]);
        let invited = 2 * puppets + 2;
        let new = NewGroup::begin(charter.clone(), invited);
        let is_set_up = (0..50).any(|_| {
            new.founder_sends(hostile_settings(&charter, dice, puppets))
                .outcome()
                .is_ok()
        });
        assert!(is_set_up, "every setting was refused");
        new.founder_sends(ExecuteMsg::Found {}).ok();
        let coop = &new.coop;
        let mut attackers = vec![coop.sue.clone()];
        attackers.extend((0..puppets).map(|index| coop.welcomes(index)));
        coop.proposes().refused("founding members have joined");
        let honest = (puppets..invited)
            .map(|index| coop.welcomes(index))
            .collect();
        Self {
            new,
            attackers,
            honest,
        }
    }

    fn play(&self, dice: &Dice) -> Attempt {
        let group = &self.new.coop.group;
        let attacker = dice.pick(&self.attackers);
        let role = dice.pick(&ROLES);
        let seat = dice.pick(&self.attackers).seat_in(group);
        match dice.below(12) {
            0 => self
                .new
                .founder_sends(hostile_settings(&group.charter().charter, dice, 0)),
            1 => group.rotates(role),
            2 => attacker.resigns(group, role),
            3 => attacker.sends(group, &ExecuteMsg::Invite(places(9))),
            4 => attacker.sends(group, &ExecuteMsg::RecordEntry(income(role))),
            5..=6 => {
                let opponent = dice.pick(&self.honest).seat_in(group);
                let action = dice.pick(&[
                    appoint(seat, role),
                    Action::RemoveSeat { seat: opponent },
                    Action::Invite(places(9)),
                ]);
                // Recalling one of their own must not give the rest of the proposal an easier vote.
                let actions = dice.maybe(release(seat, role)).into_iter().chain([action]);
                attacker.tries_to_propose(group, spec("Mine", actions.collect()))
            }
            _ => attacker.confirms_officers(group, &Vec::from_iter(&self.attackers)),
        }
    }

    /// Returns each office that is held. Only attackers were named.
    fn offices(&self) -> Vec<(SeatId, &'static str)> {
        let group = &self.new.coop.group;
        let holders = |role| {
            group
                .holders(role)
                .into_iter()
                .map(move |seat| (seat, role))
        };
        ROLES.into_iter().flat_map(holders).collect()
    }
}

/// A vote that is already decided refuses the remaining ballots.
fn vote(proposal: &Proposal, supporters: &[Person], opponents: &[Person]) {
    for member in supporters {
        drop(member.tries_to_vote(proposal, Choice::Yes));
    }
    drop(proposal.execution());
    for member in opponents {
        drop(match proposal.view().rule {
            Rule::Threshold(_) => member.tries_to_vote(proposal, Choice::No),
            Rule::Consent(_) => member.tries_to_vote_because(proposal, Choice::Block, "No"),
        });
    }
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let takeover = Takeover::found(preset, setup);
    let Takeover {
        attackers, honest, ..
    } = &takeover;
    let Coop { world, group, .. } = &takeover.new.coop;
    let members = group.view().electorate;
    let mut tale = Tale::new();
    let mut proposals = Vec::new();
    for seed in moves {
        let dice = Dice::new(*seed);
        world.advance(Seconds::days(dice.pick(&[0, 1])));
        for event in takeover.play(&dice).outcome().unwrap_or_default().events {
            let name = event.ty.trim_start_matches("wasm-");
            assert_ne!(name, "invitations_approved");
            if name == "proposal_opened" {
                vote(&group.newest(), attackers, honest);
                proposals.push(group.newest());
            }
            *tale.entry(name.to_owned()).or_default() += 1;
        }
        assert!(
            attackers.len() >= 3 || takeover.offices().is_empty(),
            "two seats took an office"
        );
        assert!(group.holders(MEMBERSHIP_ROLE).is_empty());
    }
    world.advance(Seconds::days(14));
    for proposal in proposals {
        assert!(
            proposal.execution().outcome().is_err(),
            "the attackers decided"
        );
    }
    assert_eq!(group.view().electorate, members);

    let releases: Vec<_> = takeover
        .offices()
        .into_iter()
        .map(|(seat, role)| release(seat, role))
        .collect();
    if !releases.is_empty() {
        let recall = honest[0].proposes(group, "Recall", releases);
        vote(&recall, honest, attackers);
        world.advance_to(recall.deadline());
        drop(recall.execution());
        assert_eq!(takeover.offices(), []);
        tale.insert("recall".into(), 1);
    }
    tale
}
