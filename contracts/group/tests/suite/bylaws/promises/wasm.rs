//! One long story on the committed wasm, for every run of the tests. `.ci/full shipped` runs all the others on it too.

use test_support::dice::Dice;

use super::chores::CHORES;
use super::cooperative::{Cooperative, Defence, presets};
use crate::world::{CODE, World, group_code, wasm};

#[test]
fn the_wasm_and_the_native_code_agree_on_every_response_and_write() {
    let dice = Dice::new(1);
    let world = World::with_code(wasm::beside(wasm::GROUP, group_code(CODE)));
    let mut coop = Cooperative::new(world, presets().next().unwrap(), &dice, Defence::Majority);
    for (_, chore) in CHORES {
        chore(&mut coop, &dice);
    }
    let tale = coop.live(&(0..40).collect::<Vec<_>>());
    assert!(tale.contains_key("meeting") && tale.contains_key("Action::Spend"));
}
