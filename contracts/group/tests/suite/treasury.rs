//! The treasury. The balance always equals the common fund plus free stakes, cycle pools, claims and deposits.
//! Accounting never creates, loses or moves money.

mod claims;
mod cycles;
mod dust;
mod exits;
mod leaving;
mod machine;
mod paying;
mod pledging;
mod stakes;
mod tokens;
mod weighing;

use folkmoot_group::msg::{Claimant, SeatId, Standing};
use folkmoot_rules::Seconds;

use crate::world::{Group, Person, World, charter, open_cycle};

/// A cell of three people, with five stakeholders in observer seats.
struct Cell {
    world: World,
    team: Vec<Person>,
    stakeholders: Vec<Person>,
    group: Group,
}

const FIRST_STAKEHOLDER: u32 = 4;
const CYCLE: Seconds = Seconds::days(90);

impl Cell {
    fn new() -> Self {
        let world = World::new();
        let (team, stakeholders) = (world.crowd("member", 3), world.crowd("stakeholder", 5));
        let observers = stakeholders
            .iter()
            .map(|person| person.seat_as(Standing::Observer));
        let group = world
            .group("Top Level Cell")
            .charter(&charter())
            .people(&team)
            .seats(observers)
            .found();
        Self {
            world,
            team,
            stakeholders,
            group,
        }
    }

    /// Sets up a cell in which each stakeholder has staked 10,000 and pledged 6,000 of it.
    fn pledged() -> Self {
        let cell = Self::new();
        for person in &cell.stakeholders {
            person.stakes(&cell.world, &cell.group, 10_000);
            person.pledges(&cell.group, 6_000).ok();
        }
        cell
    }

    /// Opens cycle 1 with those pledges, and also returns when it ends.
    fn in_a_cycle() -> (Self, u64) {
        let cell = Self::pledged();
        let ends_at = cell.opens_cycle();
        (cell, ends_at)
    }

    fn everybody(&self) -> Vec<&Person> {
        self.team.iter().collect()
    }

    fn opens_cycle(&self) -> u64 {
        let ends_at = self.world.now() + CYCLE.0;
        self.group
            .decides(&self.everybody(), "A cycle", vec![open_cycle(ends_at)]);
        ends_at
    }

    fn stakeholder(&self, index: usize) -> (&Person, SeatId) {
        let person = self.stakeholders.get(index).unwrap();
        (
            person,
            SeatId(FIRST_STAKEHOLDER + u32::try_from(index).unwrap()),
        )
    }

    fn claim_of(&self, index: usize) -> u128 {
        self.group
            .due_to(&Claimant::Seat(self.stakeholder(index).1))
    }
}
