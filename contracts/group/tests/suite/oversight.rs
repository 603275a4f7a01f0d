//! Oversight: a house of stakeholders reviews a cell's decisions. It can stop them, but can't force any.

mod broken;
mod ending;
mod escalating;
mod failing;
mod later_overseers;
mod links;
mod ratifying;
mod repeats;
mod review_slots;
mod rule_changes;
mod story;
mod vetoes;

use cosmwasm_std::Addr;
use folkmoot_group::action::{Action, ActionKind};
use folkmoot_group::charter::Covers;
use folkmoot_group::document::DocumentKind;
use folkmoot_rules::{ReviewMode, Rule, Seconds};

use crate::world::houses::{appoint_house, become_house, refer};
use crate::world::{CharterBuilder, Group, Person, Proposal, World, actions, charter, money};

/// The agreed response time.
const WEEK: Seconds = Seconds::days(7);
/// The review window for a budget.
const FORTNIGHT: Seconds = Seconds::days(14);
/// The voting period for a veto.
const VETO: Seconds = Seconds::days(5);
/// The window for ratifying the cell's state document.
const TEN_DAYS: Seconds = Seconds::days(10);

/// Five stakeholders, and a top-level cell of seven people whose budgets the stakeholders can veto within a fortnight.
struct Partners {
    world: World,
    holders: Vec<Person>,
    cell: Vec<Person>,
    shg: Group,
    tlc: Group,
    builder: Addr,
}

/// The stakeholders' charter, under which a veto takes five days and a majority of all seats.
fn shg_charter() -> CharterBuilder {
    charter().procedure(
        "veto",
        Covers::Kinds(vec![ActionKind::Veto]),
        Rule::majority_of_all(),
        VETO,
    )
}

/// The cell's charter without a house. Budgets above 10,000 and the cell's state document each have their own
/// procedure.
fn bare_charter() -> CharterBuilder {
    charter()
        .procedure(
            "budget",
            Covers::SpendsAbove(money(10_000)),
            Rule::majority(),
            Seconds::days(3),
        )
        .procedure(
            "state",
            Covers::Kinds(vec![ActionKind::Documents]),
            Rule::majority(),
            Seconds::days(3),
        )
}

/// The cell's charter, under which the stakeholders can veto a budget and must ratify the cell's state document.
fn tlc_charter(shg: &Group) -> CharterBuilder {
    bare_charter()
        .then("budget", refer(shg, ReviewMode::Optimistic, FORTNIGHT))
        .then("state", refer(shg, ReviewMode::Ratify, TEN_DAYS))
}

impl Partners {
    fn new() -> Self {
        Self::with(tlc_charter, &shg_charter())
    }

    /// Founds and links both groups, and amends the cell's charter to name the house.
    fn with(tlc: impl Fn(&Group) -> CharterBuilder, shg: &CharterBuilder) -> Self {
        let partners = Self::founded(shg);
        partners.link();
        let everybody = partners.everybody();
        let next = tlc(&partners.shg).spec();
        let amend = vec![actions::amend(1, next)];
        partners.tlc.decides(&everybody, "A house", amend);
        partners
    }

    /// Founds both groups without linking them.
    fn founded(shg: &CharterBuilder) -> Self {
        let world = World::new();
        let holders = world.crowd("stakeholder", 5);
        let cell = world.crowd("cell member", 7);
        let shg = world.group("Stakeholders").people(&holders).charter(shg);
        let shg = shg.found();
        let tlc = world.group("Top Level Cell").people(&cell);
        let tlc = tlc.charter(&bare_charter()).found();
        tlc.receives(50_000);
        let builder = world.account("the builder");
        Self {
            world,
            holders,
            cell,
            shg,
            tlc,
            builder,
        }
    }

    /// Has both groups decide on the link.
    fn link(&self) {
        let appoint = vec![appoint_house(&self.shg, WEEK)];
        self.tlc.decides(&self.everybody(), "Our house", appoint);
        let agree = vec![become_house(&self.tlc, WEEK)];
        self.shg.decides(&self.stakeholders(), "Look at it", agree);
    }

    fn everybody(&self) -> Vec<&Person> {
        self.cell.iter().collect()
    }

    fn stakeholders(&self) -> Vec<&Person> {
        self.holders.iter().collect()
    }

    /// Passes a budget that the house can veto.
    fn budget(&self, amount: u128) -> Proposal {
        let spend = vec![actions::spend(&self.builder, amount)];
        let proposal = self.tlc.passes(&self.everybody(), "A budget", spend);
        assert_eq!(proposal.status().as_str(), "referred");
        proposal
    }

    /// Passes a budget, and sends its notice to the house.
    fn noticed_budget(&self, amount: u128) -> Proposal {
        let proposal = self.budget(amount);
        proposal.refer().ok();
        proposal
    }

    /// Has `count` stakeholders vote yes on a veto.
    fn agree(&self, veto: &Proposal, count: usize) {
        for holder in self.holders.iter().take(count) {
            holder.votes(veto, folkmoot_rules::Choice::Yes);
        }
    }

    /// Passes a cell state document, which the house must ratify.
    fn cell_state(&self, title: &str) -> Proposal {
        let adopt = vec![actions::adopt(DocumentKind::CellState, title)];
        let proposal = self.tlc.passes(&self.everybody(), title, adopt);
        assert_eq!(proposal.status().as_str(), "referred");
        proposal
    }

    fn paid(&self) -> u128 {
        self.world.balance(&self.builder)
    }

    /// Passes and executes actions under the cell's ordinary procedure.
    fn cell_decides(&self, actions: Vec<Action>) -> Proposal {
        self.tlc.decides(&self.everybody(), "Something", actions)
    }
}
