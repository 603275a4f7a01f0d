//! Searches for a way to break the promises under "Members" in `docs/concepts/security.md`, under every preset.
//!
//! An attack is a list of seeds, each of which becomes one move. [`moves`] can produce every message and action.
//! `FOLKMOOT_MACHINE_CASES` sets the attacks for each preset, and `FOLKMOOT_MACHINE_SEED` chooses others.

mod arena;
mod assembly;
mod board;
mod chores;
mod circle;
mod cooperative;
mod coverage;
mod delegates;
mod directors;
mod federation;
mod federation_room;
mod first_partner;
mod founder;
mod meetings;
mod minority;
mod moves;
mod rights;
mod room;
mod succession;
mod theft;
mod voting;
mod wasm;

use folkmoot_presets::Preset;
use proptest::collection::vec;
use proptest::prelude::{Just, Strategy, any};
use test_support::dice::Dice;
use test_support::effort;

use crate::world::{Plays, Tale};

/// Plays attacks on each preset, and checks that they reached the events in `expected`, so that a search in which every
/// move is refused doesn't pass. A run with fewer than `cases` needs to reach only one of the events.
fn search(
    presets: impl Iterator<Item = Preset>,
    cases: u32,
    expected: &[&str],
    attack: impl Fn(Preset, &Dice, &[u64]) -> Tale<String> + Sync,
) {
    let played = effort::cases(1, cases);
    let reached = play_attacks(presets, played, attack);
    let mut missed = expected.to_vec();
    missed.retain(|event| !reached.contains_key(*event));
    let tolerated = if played < cases {
        expected.len() - 1
    } else {
        0
    };
    assert!(missed.len() <= tolerated, "no attack reached {missed:?}");
}

/// Returns the events that the attacks reached. The presets with bylaws have more rules that can interact, and get more
/// attacks.
fn play_attacks(
    presets: impl Iterator<Item = Preset>,
    cases: u32,
    attack: impl Fn(Preset, &Dice, &[u64]) -> Tale<String> + Sync,
) -> Tale<String> {
    let plays = Plays {
        called: "attacks on each preset",
        cases,
        seed: 1,
        shrinks: 60,
    }
    .or_as_chosen();
    let mut reached = Tale::new();
    for (place, preset) in (0..).zip(presets) {
        let plays = Plays {
            cases: plays.cases * if preset.has_bylaws() { 4 } else { 1 },
            seed: plays.seed.wrapping_add(place << 32),
            ..plays
        };
        let seed = any::<u64>().no_shrink();
        let attacks = (Just(preset.name()), seed, vec(seed, 1..60));
        reached.extend(plays.play(&attacks, |(_, setup, moves)| {
            attack(preset, &Dice::new(setup), &moves)
        }));
    }
    reached
}
