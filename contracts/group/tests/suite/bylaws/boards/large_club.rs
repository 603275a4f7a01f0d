//! A club with 25 voters and a board of eight. It elects in the room, and any two directors approve its bills.

use cosmwasm_std::{HexBinary, coin};
use folkmoot_api::founding::SetUp;
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::special_rules::{SpecialRule, SpecialRules, Topic};
use folkmoot_group::action::Action;
use folkmoot_group::books::Entry;
use folkmoot_group::charter::Round;
use folkmoot_group::msg::{ExecuteMsg, ProposeUnder};
use folkmoot_presets::officers::{self, BOARD, CHAIR, Offices, SECRETARY, TREASURER};
use folkmoot_presets::{Preset, Setting, room_elections};
use folkmoot_rules::{Base, Choice, Count, Ratio, Rule, SeatId, Seconds, Status, Threshold};

use crate::world::roles::{appoint, release};
use crate::world::{Attempt, Group, Person, Proposal, World, spec, units};

pub const EUR: &str = "books~EUR";
pub const WEEK: Seconds = Seconds::days(7);
pub const PAYMENTS: &str = "payments";
pub const USUAL_RULE: &str = "";

pub struct Club {
    pub world: World,
    pub group: Group,
    pub people: Vec<Person>,
}

pub fn preset(name: &str) -> Preset {
    Preset::all().find(|preset| preset.name() == name).unwrap()
}

fn majority() -> Round {
    Round::new(Rule::majority(), WEEK)
}

fn any_two_of(places: u64) -> Round {
    let two = Ratio::new(2, places).unwrap();
    let rule = Threshold {
        quorum: two,
        threshold: two,
        strict: false,
        base: Base::Eligible,
        count: Count::Seats,
    };
    Round::new(Rule::Threshold(rule), WEEK)
}

fn club_rules() -> Vec<SpecialRule> {
    let officers = Topic::Officers([CHAIR, SECRETARY, TREASURER].map(String::from).into());
    let powers = vec![Topic::Admit, Topic::Expel, Topic::Vacancies, officers];
    let pay = vec![Topic::pay(EUR, 500, 1_000, Seconds::days(30))];
    let electing = vec![Topic::Elect, Topic::Handover];
    vec![
        SpecialRule::for_members("elect", electing, room_elections::round(&majority())),
        SpecialRule::for_members("recall", vec![Topic::Recall], majority()),
        SpecialRule::for_office(BOARD, BOARD, powers, majority()).with_people_per_year(5),
        SpecialRule::for_office(PAYMENTS, BOARD, pay, any_two_of(8)),
    ]
}

pub fn releases(role: &str, seats: impl IntoIterator<Item = u32>) -> Vec<Action> {
    seats
        .into_iter()
        .map(|seat| release(seat, role))
        .collect::<Vec<_>>()
}

pub fn appointments(role: &str, seats: impl IntoIterator<Item = u32>) -> Vec<Action> {
    seats
        .into_iter()
        .map(|seat| appoint(seat, role))
        .collect::<Vec<_>>()
}

pub fn officers(chair: u32, secretary: u32, treasurer: u32) -> Vec<Action> {
    vec![
        appoint(chair, CHAIR),
        appoint(secretary, SECRETARY),
        appoint(treasurer, TREASURER),
    ]
}

pub fn invitation(count: u32) -> Action {
    Action::Invite(BatchSpec {
        count,
        inviter: SeatId(2),
        voting: true,
        list: HexBinary::from([7; 32]),
    })
}

/// Executes a proposal if it can be, and returns its status.
pub fn settles(proposal: &Proposal) -> Status {
    drop(proposal.execution().outcome());
    proposal.status()
}

impl Club {
    pub fn new() -> Self {
        Self::with_rules(|_| {})
    }

    /// Members 1 to 8 are the board, and the first three are chair, secretary and treasurer. Their terms start now.
    pub fn with_rules(change: impl FnOnce(&mut Vec<SpecialRule>)) -> Self {
        Self::in_world(World::new(), change)
    }

    pub fn in_world(world: World, change: impl FnOnce(&mut Vec<SpecialRule>)) -> Self {
        let (club, setting_up) = Self::begin(world, change);
        setting_up.ok();
        let first = [officers(1, 2, 3), appointments(BOARD, 1..=8)].concat();
        let confirmation = club.opens(23, USUAL_RULE, first);
        confirmation.is_voted(&club.people[22..], []);
        club.waits(7);
        assert_eq!(settles(&confirmation), Status::Executed);
        let income = Entry {
            amount: coin(10_000, EUR),
            reference: "Opening balance".into(),
            reversal: false,
        };
        club.sends(3, ExecuteMsg::RecordEntry(income.clone())).ok();
        club.sends(1, ExecuteMsg::ConfirmEntry(income)).ok();
        club
    }

    /// Also returns the result of setting the rules.
    pub fn begin(world: World, change: impl FnOnce(&mut Vec<SpecialRule>)) -> (Self, Attempt) {
        let world = world.without_dumps();
        let people = world.crowd("member", 25);
        let mut charter = preset("association").charter(&Setting::default());
        let offices = Offices {
            board: Some(8),
            rotation: false,
        };
        officers::add_offices(&mut charter, offices);
        let mut settings: SetUp = officers::set_up(&charter);
        let special: &mut SpecialRules = settings.special_rules.as_mut().unwrap();
        special.rules = club_rules();
        change(&mut special.rules);
        let founding = world.group("Club").people(&people).charter_spec(charter);
        let (founder, group) = (founding.founder(), founding.unfinished().found());
        let setting_up = world.attempt(&founder, &group.address, &ExecuteMsg::from(settings));
        world
            .attempt(&founder, &group.address, &ExecuteMsg::Found {})
            .ok();
        let club = Self {
            world,
            group,
            people,
        };
        (club, setting_up)
    }

    pub fn member(&self, seat: u32) -> &Person {
        &self.people[seat as usize - 1]
    }

    pub fn sends(&self, seat: u32, msg: impl Into<ExecuteMsg>) -> Attempt {
        self.member(seat).sends(&self.group, &msg.into())
    }

    pub fn waits(&self, days: u32) {
        self.world.advance(Seconds::days(days));
    }

    /// Proposes without voting, in messages that contract 0.4.3 knows too.
    #[track_caller]
    pub fn opens(&self, seat: u32, rule: &str, actions: Vec<Action>) -> Proposal {
        let proposal = spec("A result", actions);
        let msg = if rule == USUAL_RULE {
            ExecuteMsg::Propose { proposal }
        } else {
            ProposeUnder::new(proposal, rule).into()
        };
        self.sends(seat, msg).ok();
        self.group.newest()
    }

    pub fn proposes_and_votes(&self, seat: u32, rule: &str, actions: Vec<Action>) -> Attempt {
        let mut msg = ProposeUnder::new(spec("A result", actions), rule);
        msg.vote = true;
        self.sends(seat, msg)
    }

    /// The first supporter proposes, so each of them signs once.
    #[track_caller]
    pub fn supports(&self, seats: &[u32], rule: &str, actions: Vec<Action>) -> Proposal {
        self.proposes_and_votes(seats[0], rule, actions).ok();
        let proposal = self.group.newest();
        for seat in &seats[1..] {
            self.member(*seat).votes(&proposal, Choice::Yes);
        }
        proposal
    }

    #[track_caller]
    pub fn three_confirm(&self, actions: Vec<Action>) -> Status {
        let confirmation = self.supports(&[23, 24, 25], USUAL_RULE, actions);
        self.waits(7);
        settles(&confirmation)
    }

    #[track_caller]
    pub fn board_passes(&self, actions: Vec<Action>) -> Proposal {
        let directors = self.holders(BOARD);
        let decision = self.supports(&directors[..5], BOARD, actions);
        decision.moves_on().ok();
        decision
    }

    pub fn holders(&self, role: &str) -> Vec<u32> {
        let mut seats: Vec<_> = self.group.holders(role).iter().map(|seat| seat.0).collect();
        seats.sort_unstable();
        seats
    }

    /// Returns the total that the club has paid from its books.
    pub fn paid(&self) -> u128 {
        self.group.sum_of(EUR).map_or(0, |sum| units(&sum.paid))
    }

    pub fn bill(&self, amount: u128) -> Vec<Action> {
        vec![Action::Spend {
            to: self.world.account("printer").into(),
            amount: vec![coin(amount, EUR)],
            cycle: None,
        }]
    }
}
