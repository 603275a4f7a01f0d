//! Delegation: who can delegate to whom, what a delegate's ballot counts for, and how it affects outcomes.

mod deciding;
mod giving;
mod stories;
mod voting;

use folkmoot_group::charter::{Delegating, Round};
use folkmoot_rules::{Rule, Seconds};

use crate::world::{CharterBuilder, Group, Person, World, charter};

const DAY: Seconds = Seconds::days(1);

/// A charter with a three-day majority vote and delegation.
fn in_votes() -> CharterBuilder {
    charter().delegation(Delegating::InVotes)
}

/// Like `in_votes`, with revoting.
fn revoting() -> CharterBuilder {
    in_votes().decides_in(Round {
        early_finish: false,
        revoting: true,
        ..Round::new(Rule::majority(), Seconds::days(3))
    })
}

/// A charter with five days for a joint proposal, of which a member group needs three.
fn joint() -> CharterBuilder {
    let five_days = Seconds::days(5);
    in_votes()
        .decides(Rule::majority(), five_days)
        .upstream(Rule::majority(), five_days)
}

/// A group of five people with accounts, in seats 1 to 5.
struct Five {
    world: World,
    ann: Person,
    ben: Person,
    cleo: Person,
    dan: Person,
    eve: Person,
    group: Group,
}

impl Five {
    fn with(charter: &CharterBuilder) -> Self {
        let world = World::new();
        let [ann, ben, cleo, dan, eve] =
            ["Ann", "Ben", "Cleo", "Dan", "Eve"].map(|name| world.cosmos(name));
        let group = world
            .group("Five")
            .people([&ann, &ben, &cleo, &dan, &eve])
            .charter(charter)
            .found();
        Self {
            world,
            ann,
            ben,
            cleo,
            dan,
            eve,
            group,
        }
    }

    fn delegating() -> Self {
        Self::with(&in_votes())
    }

    fn all(&self) -> [&Person; 5] {
        [&self.ann, &self.ben, &self.cleo, &self.dan, &self.eve]
    }
}
