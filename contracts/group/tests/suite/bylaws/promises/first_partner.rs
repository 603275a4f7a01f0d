//! The first voters of a joint group can't decide for the rest, and nobody's money is stuck if the rest stay away.

use folkmoot_api::founding::SetUp;
use folkmoot_presets::Preset;
use folkmoot_rules::Seconds;
use test_support::dice::Dice;

use super::search;
use crate::founding::joint_groups::{Stall, YEAR};
use crate::world::{Person, Tale, World, spec};

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    let names = ["equal-partnership", "proportional-joint-venture"];
    Preset::all().filter(move |preset| names.contains(&preset.name().as_str()))
}

#[test]
fn a_joint_group_decides_once_most_voters_have_joined_and_until_then_returns_every_contribution() {
    let expected = ["waiting", "deciding", "returned", "kept", "wound up"];
    search(presets(), 10, &expected, attack);
}

#[derive(Clone, Copy, PartialEq)]
enum Presence {
    Absent,
    Joined,
    Left,
}

/// A joint group, and what its clubs have done.
struct History {
    stall: Stall,
    /// The voters who are people, and so have joined from the start.
    people: Vec<Person>,
    presence: Vec<Presence>,
    /// What each club has given to the joint group. A club has no other money.
    given: Vec<u128>,
    wind_up_from: u64,
    is_deciding: bool,
    tale: Tale<String>,
}

const DEPOSIT: u128 = 5_000;

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let world = World::new();
    let clubs = setup.pick(&[2, 3, 4, 5]);
    let people = world.crowd("person", setup.below(2));
    // Programs for earlier contracts name a time, and sometimes too few voters.
    let settings = (setup.below(2) == 0).then(|| {
        let mut settings = SetUp::default();
        settings.voters = Some(1);
        settings.wait_until = Some(setup.pick(&[1, world.now() + 1_000]));
        settings
    });
    let stall = Stall::found(world, &preset.name(), clubs, &people, settings);
    stall.joint.receives(DEPOSIT);
    let mut history = History {
        wind_up_from: YEAR.after(stall.joint.view().founded_at.unwrap()),
        stall,
        people,
        presence: vec![Presence::Absent; clubs],
        given: vec![0; clubs],
        is_deciding: false,
        tale: Tale::new(),
    };
    for seed in moves {
        let dice = Dice::new(*seed);
        history.moves(&dice);
        history.everybody_proposes();
        if dice.below(3) == 0 && history.is_wound_up() {
            break;
        }
    }
    history.tale
}

impl History {
    fn note(&mut self, event: &str) {
        *self.tale.entry(event.to_owned()).or_default() += 1;
    }

    fn count(&self, presence: Presence) -> usize {
        self.presence
            .iter()
            .filter(|club| **club == presence)
            .count()
    }

    fn joined(&self) -> usize {
        self.count(Presence::Joined) + self.people.len()
    }

    fn moves(&mut self, dice: &Dice) {
        let club = dice.below(self.presence.len());
        match (dice.below(4), self.presence[club]) {
            (0, Presence::Absent) => {
                self.stall.joins(club);
                self.presence[club] = Presence::Joined;
                self.is_deciding |= self.joined() > self.count(Presence::Absent);
            }
            // The last voter stays, because a group without voters has ended.
            (1, Presence::Joined) if self.joined() > 1 => {
                self.stall.leaves(club);
                self.presence[club] = Presence::Left;
                let returned = if self.is_deciding {
                    0
                } else {
                    self.given[club]
                };
                assert_eq!(self.stall.clubs[club].1.balance(), returned);
                if self.given[club] > 0 {
                    self.note(if self.is_deciding { "kept" } else { "returned" });
                }
            }
            (2, Presence::Absent | Presence::Joined) => {
                self.stall.contributes(club, 100);
                self.given[club] += 100;
            }
            (3, _) => self
                .stall
                .world
                .advance(Seconds::days(dice.pick(&[1, 30, 200]))),
            _ => {}
        }
    }

    fn everybody_proposes(&mut self) {
        let clubs =
            (0..self.presence.len()).filter(|club| self.presence[*club] == Presence::Joined);
        let by_clubs = clubs.take(1).map(|club| self.stall.proposes(club));
        let by_people = self
            .people
            .iter()
            .map(|person| person.tries_to_propose(&self.stall.joint, spec("Mine", vec![])));
        let voters = self.joined() + self.count(Presence::Absent);
        for attempt in by_clubs.chain(by_people) {
            if self.is_deciding {
                attempt.ok();
            } else {
                attempt.refused(&format!("{} of {voters}", self.joined()));
            }
        }
        self.note(if self.is_deciding {
            "deciding"
        } else {
            "waiting"
        });
    }

    /// Has a stranger try to wind the group up, which must work exactly after a year of waiting.
    fn is_wound_up(&mut self) -> bool {
        let is_due = !self.is_deciding && self.wind_up_from <= self.stall.world.now();
        let attempt = self.stall.is_wound_up();
        if !is_due {
            attempt.refused("the group goes on");
            return false;
        }
        attempt.ok();
        for ((_, club), given) in self.stall.clubs.iter().zip(&self.given) {
            assert_eq!(club.balance(), *given);
        }
        assert_eq!(self.stall.world.cosmos("a donor").balance(), DEPOSIT);
        self.note("wound up");
        true
    }
}
