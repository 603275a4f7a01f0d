//! A group that starts complete: its first officers, their terms, and federations.

mod confirming;
mod federations;
pub mod joint_groups;
mod setting_up;
mod terms;

use cosmwasm_std::{Addr, coin};
use folkmoot_api::founding::Person::{Invited, Seat};
use folkmoot_api::founding::{ConfirmOfficers, FoundingView, Officer, SetUp};
use folkmoot_group::books::Entry;
use folkmoot_group::charter::{CharterSpec, Role};
use folkmoot_group::msg::{ExecuteMsg, QueryMsg, SeatSpec};
use folkmoot_presets::officers::{BOARD, CHAIR, TREASURER, office};
use folkmoot_rules::{SeatId, Seconds};

use crate::invitations::Coop;
use crate::world::{Attempt, CharterBuilder, Group, Person, World, charter};

const FORTNIGHT: Seconds = Seconds::days(14);
const NOTHING: &str = "none of these officers is waiting";

/// A group whose founder, Sue, has seat 1.
pub struct NewGroup {
    pub coop: Coop,
    founder: Addr,
}

/// Returns a charter with a chair, a treasurer, and three directors who serve for three years.
fn rules() -> CharterBuilder {
    let board = Role {
        places: 3,
        term: Some(Seconds::days(3 * 365)),
        ..office(BOARD)
    };
    charter()
        .role(office(CHAIR))
        .role(office(TREASURER))
        .role(board)
}

fn naming(officers: impl IntoIterator<Item = Officer>) -> SetUp {
    let mut settings = SetUp::default();
    settings.officers.extend(officers);
    settings
}

/// Names Sue as chair, and the first invited person as treasurer.
fn two_officers() -> SetUp {
    naming([
        Officer::new(CHAIR, Seat(SeatId(1)), None),
        Officer::new(TREASURER, Invited(0), None),
    ])
}

pub fn income(reference: &str) -> Entry {
    Entry {
        amount: coin(5_000, "books~EUR"),
        reference: reference.into(),
        reversal: false,
    }
}

impl NewGroup {
    pub fn begin(charter: CharterSpec, invited: u32) -> Self {
        let world = World::new();
        let seats = vec![world.cosmos("Sue").seat()];
        Self::with_seats(world, charter, seats).inviting(invited, FORTNIGHT)
    }

    fn with_seats(world: World, charter: CharterSpec, seats: Vec<SeatSpec>) -> Self {
        let founding = world.group("Co-op").seats(seats).charter_spec(charter);
        let founder = founding.founder();
        let group = founding.unfinished().found();
        let sue = world.cosmos("Sue");
        let coop = Coop { world, group, sue };
        Self { coop, founder }
    }

    fn inviting(self, count: u32, wait: Seconds) -> Self {
        if count > 0 {
            self.founder_sends(self.coop.invite_founders(count, wait))
                .ok();
        }
        self
    }

    pub fn founder_sends(&self, msg: impl Into<ExecuteMsg>) -> Attempt {
        let Coop { world, group, .. } = &self.coop;
        world.attempt_raw(&self.founder, &group.address, &msg.into(), &[])
    }

    pub fn found(self, settings: SetUp) -> Coop {
        self.founder_sends(settings).ok();
        self.founder_sends(ExecuteMsg::Found {}).ok();
        self.coop
    }
}

fn with_two_officers(invited: u32) -> Coop {
    NewGroup::begin(rules().spec(), invited).found(two_officers())
}

impl Coop {
    /// Sends a link for one place, which somebody uses at once.
    pub fn welcomes(&self, index: u32) -> Person {
        let name = format!("Member {index}");
        self.joins(&self.issues(1, [index]), 0, &name).ok();
        self.world.cosmos(&name)
    }
}

impl Group {
    pub fn founding(&self) -> FoundingView {
        self.ask(&QueryMsg::Founding {})
    }
}

impl Person {
    pub fn confirms_officers(&self, group: &Group, officers: &[&Self]) -> Attempt {
        let seats = officers.iter().map(|officer| officer.seat_in(group));
        self.sends(
            group,
            &ExecuteMsg::from(ConfirmOfficers::new(seats.collect())),
        )
    }

    fn records_income(&self, group: &Group) -> Attempt {
        self.sends(group, &ExecuteMsg::RecordEntry(income(&self.name)))
    }
}
