//! The first groups to join a waiting joint group can't decide for the rest, and the rest can't block it by staying away.

use folkmoot_presets::Preset;
use folkmoot_rules::Seconds;
use test_support::dice::Dice;

use super::search;
use crate::founding::joint_groups::Stall;
use crate::world::Tale;

pub(super) fn presets() -> impl Iterator<Item = Preset> {
    let names = ["equal-partnership", "proportional-joint-venture"];
    Preset::all().filter(move |preset| names.contains(&preset.name().as_str()))
}

#[test]
fn a_joint_group_decides_exactly_when_most_groups_have_joined_or_its_wait_is_over() {
    search(presets(), 10, &["waiting", "majority", "time"], attack);
}

pub(super) fn attack(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let groups = setup.pick(&[2, 3, 4, 5]);
    let wait = Seconds::days(setup.pick(&[3, 30, 90]));
    let stall = Stall::new(&preset.name(), groups as u32, Some(wait));
    let mut tale = Tale::new();
    stall.joins(0);
    let mut joined = 1;
    for seed in moves {
        let dice = Dice::new(*seed);
        match dice.below(6) {
            0 if joined < groups => {
                stall.joins(joined);
                joined += 1;
            }
            1 => stall.world.advance(Seconds::days(dice.pick(&[1, 15]))),
            _ => {}
        }
        let state = if joined > groups / 2 {
            "majority"
        } else if stall.wait_until <= Some(stall.world.now()) {
            "time"
        } else {
            "waiting"
        };
        let proposal = stall.proposes(dice.below(joined), false);
        if state == "waiting" {
            proposal.refused(&format!("{joined} of {groups}"));
        } else {
            proposal.ok();
        }
        *tale.entry(state.to_owned()).or_default() += 1;
    }
    tale
}
