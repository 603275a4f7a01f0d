//! Orders: a seat can sign anything that it could send by transaction, and anybody can submit it.

mod actions_by_order;
mod concerns;
mod payments;
mod refusals;
mod under_a_rule;
mod vectors;

use folkmoot_group::msg::ExecuteMsg;
use folkmoot_rules::{ProposalId, Seconds};

use crate::world::orders::{Key, Kind};
use crate::world::{CharterBuilder, Group, Person, World, charter, spec};

const LEAD: Seconds = Seconds::days(3);

/// A group of three. The member in seat 1 has a key that only signs, and the other two have accounts.
struct Lodge {
    world: World,
    key: Key,
    ann: Person,
    ben: Person,
    group: Group,
}

impl Lodge {
    fn new(kind: Kind) -> Self {
        Self::with(kind, &charter())
    }

    fn with(kind: Kind, charter: &CharterBuilder) -> Self {
        let world = World::new();
        let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
        let key = Key::new(kind, "Kim");
        let group = world
            .group("The Lodge")
            .seats([key.seat()])
            .people([&ann, &ben])
            .charter(charter)
            .found();
        Self {
            world,
            key,
            ann,
            ben,
            group,
        }
    }
}

fn propose(title: &str) -> ExecuteMsg {
    ExecuteMsg::Propose {
        proposal: spec(title, vec![]),
    }
}

fn withdraw(proposal: impl Into<ProposalId>) -> ExecuteMsg {
    let proposal = proposal.into();
    ExecuteMsg::Withdraw { proposal }
}
