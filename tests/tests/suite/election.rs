//! The expected steps and numbers of the election story, kept independent of the story's own checks.

use folkmoot_stories::{Host, Recorder, StoryResult, election};
use serde_json::json;

/// Runs the story, and checks the steps that it reports.
pub async fn run_and_check(host: &dyn Host) -> StoryResult<()> {
    let recorder = Recorder::default();
    election::play(host, &recorder).await?;
    let steps = recorder.into_steps();
    let expected = [
        json!({ "step": "bylaws_adopted", "group": "Riverside Grocery" }),
        json!({ "step": "key_ready", "sums": { "tellers": 5, "threshold": 3 } }),
        json!({ "step": "bylaws_adopted", "group": "Hilltop Bakery" }),
        json!({ "step": "key_ready", "sums": { "tellers": 3, "threshold": 2 } }),
        json!({ "step": "election_called", "electorate": 12 }),
        json!({ "step": "candidates_stood", "sums": { "candidates": 7 } }),
        json!({ "step": "voted", "sums": { "ballots": 11 }, "yes": null }),
        json!({ "step": "counted", "sums": { "shares": 3 } }),
        json!({ "step": "elected", "sums": { "elected": 3 } }),
        json!({ "step": "verified", "sums": { "ballots": 11 } }),
        json!({ "step": "proposed", "electorate": 2 }),
        json!({ "step": "rolled_up", "yes": 7, "no": 2 }),
        json!({ "step": "rolled_up", "yes": 4, "no": 2 }),
        json!({ "step": "done", "yes": 2, "amount": 900 }),
    ];
    assert_eq!(steps.len(), expected.len(), "{steps:?}");
    for (step, expected) in steps.iter().zip(expected) {
        for (field, value) in expected.as_object().into_iter().flatten() {
            assert_eq!(&json!(step)[field], value, "{field} of {step:?}");
        }
    }
    Ok(())
}
