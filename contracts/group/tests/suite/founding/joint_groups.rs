//! A joint group that waits for its founding groups, so that the first to join can't decide alone.

use folkmoot_api::founding::{FoundingView, SetUp};
use folkmoot_api::special_rules::{SpecialRule, SpecialRules};
use folkmoot_group::action::Action;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, ProposeUnder, QueryMsg};
use folkmoot_presets::{Preset, Setting};
use folkmoot_rules::{Rule, SeatId, Seconds};

use crate::world::{Attempt, Group, Person, World, actions, spec};

const LEAD: Seconds = Seconds::days(5);
const WAIT: Seconds = Seconds::days(30);

pub struct Stall {
    pub world: World,
    pub wait_until: Option<u64>,
    joint: Group,
    clubs: Vec<(Person, Group)>,
}

impl Stall {
    /// `wait` is `None` for a group that is founded without a wait.
    pub fn new(preset_name: &str, count: u32, wait: Option<Seconds>) -> Self {
        let preset = Preset::all()
            .find(|preset| preset.name() == preset_name)
            .unwrap();
        let world = World::new();
        let found = |person: Person| {
            let club = world.group(&person.name).people([&person]).found();
            (person, club)
        };
        let clubs: Vec<_> = world
            .crowd("club", count as usize)
            .into_iter()
            .map(found)
            .collect();
        let setting = Setting {
            max_lead_time: Some(LEAD),
            ..Setting::default()
        };
        let founding = world
            .group("Stall")
            .charter_spec(preset.charter(&setting))
            .seats(clubs.iter().map(|(_, club)| club.seat_spec(LEAD)));
        let (founder, joint) = (founding.founder(), founding.unfinished().found());
        let mut settings = SetUp::default();
        settings.voters = wait.map(|_| count);
        let wait_until = wait.map(|wait| wait.after(world.now()));
        settings.wait_until = wait_until;
        settings.special_rules = Some(SpecialRules::new(vec![SpecialRule::for_members(
            "major",
            vec![],
            Round::new(Rule::unanimity(), Seconds::days(7)),
        )]));
        for msg in [ExecuteMsg::from(settings), ExecuteMsg::Found {}] {
            world.attempt(&founder, &joint.address, &msg).ok();
        }
        joint.receives(5_000);
        Self {
            world,
            wait_until,
            joint,
            clubs,
        }
    }

    pub fn joins(&self, index: usize) {
        let (person, club) = &self.clubs[index];
        club.decides(&[person], "Join", vec![actions::join(&self.joint, LEAD)]);
        club.decides(&[person], "Represent", vec![Action::appoint(SeatId(1))]);
    }

    /// Has a group's representative propose a payment to himself.
    pub fn proposes(&self, index: usize, vote: bool) -> Attempt {
        let (person, club) = &self.clubs[index];
        let payment = actions::spend(&person.address, 1_000);
        let mut msg = ProposeUnder::new(spec("Pay me", vec![payment]), "major");
        msg.group = Some(self.joint.address.to_string());
        msg.vote = vote;
        person.sends(club, &ExecuteMsg::from(msg))
    }
}

#[test]
fn the_first_of_two_groups_waits_for_the_second() {
    for preset in ["equal-partnership", "proportional-joint-venture"] {
        let stall = Stall::new(preset, 2, Some(WAIT));
        stall.joins(0);
        stall.proposes(0, false).refused("1 of 2");
        let view: FoundingView = stall.joint.ask(&QueryMsg::Founding {});
        assert!(view.voters.is_none() && view.waits_until.is_some());
        stall.joins(1);
        stall.proposes(0, false).ok();
        assert_eq!(stall.joint.newest().view().electorate.seats, 2);
    }
}

#[test]
fn proposals_open_with_a_majority_of_groups_after_the_wait_or_without_one() {
    let of_three = Stall::new("equal-partnership", 3, Some(WAIT));
    of_three.joins(0);
    of_three.joins(1);
    of_three.proposes(0, false).ok();

    let of_two = Stall::new("equal-partnership", 2, Some(WAIT));
    of_two.joins(0);
    of_two.world.advance(WAIT);
    of_two.proposes(0, false).ok();

    let unchanged = Stall::new("equal-partnership", 2, None);
    unchanged.joins(0);
    unchanged.proposes(0, false).ok();
}

#[test]
fn a_representative_cannot_cast_the_groups_vote_by_proposing() {
    let stall = Stall::new("equal-partnership", 2, None);
    stall.joins(0);
    stall.proposes(0, true).refused("can't vote by proposing");
}

#[test]
fn a_wait_ends_after_90_days_at_the_latest() {
    let stall = Stall::new("equal-partnership", 2, Some(Seconds::days(400)));
    stall.joins(0);
    stall.world.advance(Seconds::days(89));
    stall.proposes(0, false).refused("1 of 2");
    stall.world.advance(Seconds::days(1));
    stall.proposes(0, false).ok();
}

#[test]
fn a_wait_without_a_number_of_voters_is_refused() {
    let world = World::new();
    let founding = world.group("Stall").people([&world.cosmos("Ann")]);
    let founder = founding.founder();
    let joint = founding.unfinished().found();
    let mut settings = SetUp::default();
    settings.wait_until = Some(WAIT.after(world.now()));
    world
        .attempt(&founder, &joint.address, &ExecuteMsg::from(settings))
        .refused("the number of founding voters");
}
