//! Bad input of every kind is rejected with a specific error, and changes nothing.
//!
//! `Attempt::refused` compares the chain's whole storage before and after. A panic in the contract fails the test.

mod ballots;
mod founding;
mod invisible_text;
mod joint;
mod malformed;
mod messages;
mod oversized;
mod strangers;

use folkmoot_group::msg::{BallotResult, SignedBallot};

use crate::world::{Group, Person, Proposal, World};

/// A group with an open proposal and two members: Joe has an account, and Bob has an Ethereum wallet.
struct Pair {
    world: World,
    joe: Person,
    bob: Person,
    group: Group,
    proposal: Proposal,
}

impl Pair {
    fn new() -> Self {
        let world = World::new();
        let joe = world.cosmos("Joe");
        let bob = world.ethereum("Bob");
        let group = world.group("Swim Buddies").people([&joe, &bob]).found();
        let proposal = joe.proposes(&group, "Swim at six", vec![]);
        Self {
            world,
            joe,
            bob,
            group,
            proposal,
        }
    }

    /// Asserts that a ballot is rejected for this reason and changes nothing.
    #[track_caller]
    fn refuses(&self, ballot: SignedBallot, reason: &str) {
        let response = self
            .world
            .try_carry(&self.proposal, vec![ballot])
            .ok_without_change();
        let results: Vec<BallotResult> = cosmwasm_std::from_json(response.data.unwrap()).unwrap();
        match results.as_slice() {
            [BallotResult::Refused { reason: told }] => {
                assert!(
                    told.contains(reason),
                    "refused for another reason\n  expected: {reason}\n  told: {told}"
                );
            }
            other => panic!("was not refused: {other:?}"),
        }
    }
}
