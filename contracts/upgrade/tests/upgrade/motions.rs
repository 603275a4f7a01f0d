//! A meeting that release 0.1.1 began has the same results, at whichever message its group is upgraded.

use cosmwasm_std::{Order, Storage};
use cw_multi_test::Executor;

use crate::chain::Chain;
use crate::recording::{Recording, recordings};

const RELEASED: [&[u8]; 2] = [
    include_bytes!("../../../../relayer/host/embedded/releases/0.4.1/folkmoot_group.wasm"),
    include_bytes!("../../../../relayer/host/embedded/releases/0.4.1/folkmoot_ballot_box.wasm"),
];

/// Whether a difference from the release is intended. Amendments no longer finish early, and carry their minimum turnout.
/// A motion takes its best amendment at once, so it has fewer versions, and its content hash includes the version.
pub fn is_intended(recording: &Recording, difference: &str) -> bool {
    let fields = ["early_finish", "min_support", "version", "content_hash"];
    is_meeting(recording)
        && (fields.iter()).any(|field| difference.contains(&format!("}}.{field} was")))
}

fn is_meeting(recording: &Recording) -> bool {
    recording.name.starts_with("bylaws::motions::")
}

#[test]
fn motions_amendments_and_secret_elections_finish_after_an_upgrade_at_any_step() {
    let mut meetings = recordings("bd93b99e");
    meetings.retain(is_meeting);
    assert_eq!(meetings.len(), 2);
    for mut recording in meetings {
        let mut released = Chain::load_with_wasm(&recording, RELEASED);
        recording.before.answers.clear();
        while !recording.steps.is_empty() {
            let step = recording.steps.remove(0);
            released.0.set_block(step.block.clone());
            let result = released.0.execute(step.sender, step.msg);
            assert_eq!(result.is_err(), step.refused, "{result:?}");

            let stored = released.0.storage().range(None, None, Order::Ascending);
            recording.storage = stored
                .map(|(key, value)| (key.into(), value.into()))
                .collect();
            recording.before.block = step.block;
            let mut upgraded = Chain::load(&recording);
            for group in &recording.groups {
                upgraded.upgrade(group, upgraded.code_of(group)).unwrap();
            }
            let mut differences = upgraded.replay(&recording);
            differences.retain(|difference| !is_intended(&recording, difference));
            let left = recording.steps.len();
            assert!(
                differences.is_empty(),
                "{left} steps left: {differences:#?}"
            );
        }
    }
}
