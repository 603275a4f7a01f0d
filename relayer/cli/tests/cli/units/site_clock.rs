//! Detecting a jump of a site's clock.

use folkmoot_site::clock::MAX_JUMP;
use folkmoot_site::internal::{Doubt, Guard, MAX_GAP, Reading};

const BLOCK: u64 = 1_800_000_000;

fn doubts(start: u64, later: &[u64]) -> Vec<Option<Doubt>> {
    let reading = |wall| Reading {
        wall,
        since_boot: 0,
    };
    let mut guard = Guard::start(reading(start), BLOCK, Doubt::at_start(start, BLOCK, None));
    let observe = |wall: &u64| {
        guard.observe(reading(*wall), BLOCK);
        guard.doubt()
    };
    later.iter().map(observe).collect()
}

#[test]
fn a_jump_in_either_direction_is_doubted_until_the_clock_is_back() {
    let later = [BLOCK + MAX_JUMP + 1, BLOCK - MAX_JUMP - 1, BLOCK + MAX_JUMP];
    let jump = Some(Doubt::Jump);
    assert_eq!(doubts(BLOCK, &later), [jump, jump, None]);
}

#[test]
fn a_clock_that_starts_in_1970_may_be_corrected() {
    let later = [BLOCK + MAX_GAP + 1, BLOCK + MAX_GAP];
    assert_eq!(doubts(0, &later), [Some(Doubt::LongGap), None]);
}
