//! Random scenarios for a cell that decides by consent and has a house, offices, an allowance, subgroups and perhaps a
//! sunset. With a sister group, it has a seat and a stake in a union whose members can make agreements as parties.
//! Unlike `machine`, this predicts nothing: anybody tries anything, and the invariants are checked after each step.
//!
//! The scenarios are deterministic. `FOLKMOOT_MACHINE_SEED` and `FOLKMOOT_MACHINE_CASES` change the seed and their
//! number.

mod check;
mod founding;
mod proposing;
mod steps;

use std::collections::BTreeMap;

use cosmwasm_std::Addr;
use folkmoot_group::msg::ProposalId;
use folkmoot_rules::Status;
use proptest::collection::vec;

use crate::world::{Group, Person, Plays, World};
use steps::{Step, step};

const STEPS: usize = 300;
const PLAYS: Plays = Plays {
    called: "lives",
    cases: 24,
    seed: 2028,
    shrinks: 200,
};

/// Indexes into the list of groups.
const CELL: usize = 0;
const HOUSE: usize = 1;
const SISTER: usize = 2;
const UNION: usize = 3;

/// A payment that a proposal makes if it is executed, to an account used for nothing else.
struct Payment {
    group: usize,
    proposal: ProposalId,
    to: Addr,
    amount: u128,
}

type Tale = crate::world::Tale<String>;

/// The state of one scenario: its people and groups, and what has been observed.
struct Lives {
    world: World,
    people: Vec<Person>,
    groups: Vec<Group>,
    payments: Vec<Payment>,
    /// Proposals that could remove the guard, and that opened while the house reviewed the cell.
    unguarding: Vec<ProposalId>,
    /// Whether the cell had a house after the last step.
    linked: bool,
    /// Whether a house released a group in this step.
    let_go: bool,
    /// The code ids that the cell can upgrade between. `code` is the one from its latest executed upgrade.
    codes: [u64; 2],
    code: u64,
    /// A contract that accepts coins. `sent` is the total that call actions sent to it.
    shop: Addr,
    sent: u128,
    /// The time and amount of each allowance payment.
    allowed: Vec<(u64, u128)>,
    soup: Addr,
    heir: Addr,
    minted: u128,
    sunset: Option<u64>,
    /// The final status of each ended proposal.
    ended: BTreeMap<(usize, ProposalId), Status>,
    tale: Tale,
}

impl Lives {
    fn note(&mut self, what: &str) {
        *self.tale.entry(what.into()).or_default() += 1;
    }
}

/// Returns the coverage label for an executed action.
fn did(action: &str) -> String {
    format!("did {action}")
}

fn live_through(ends: bool, steps: &[Step]) -> Tale {
    let mut lives = Lives::founded(ends);
    lives.begin();
    for step in steps {
        lives.live(step);
        lives.check();
    }
    lives.check_the_end();
    lives.tale
}

#[test]
fn random_group_histories_keep_every_invariant() {
    let plays = PLAYS.or_first(3).or_as_chosen();
    let story = (proptest::bool::ANY, vec(step(), STEPS));
    let tale = plays.play(&story, |(ends, steps)| live_through(ends, &steps));
    // The property proves nothing unless the scenarios reach each of these cases.
    let seen = steps::REACHED.into_iter().chain(check::REACHED);
    let done = proposing::to_be_done().into_iter().map(|name| did(&name));
    for what in seen.map(String::from).chain(done) {
        let happened = tale.get(&what).copied().unwrap_or_default();
        assert!(
            plays != PLAYS || happened > 0,
            "in {} lives it never came to: {what}",
            plays.cases
        );
    }
}
