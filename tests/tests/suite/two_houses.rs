//! The expected steps and numbers of the two houses story, kept independent of the story's own checks.

use folkmoot_stories::{Host, Recorder, Step, StoryResult, two_houses};
use serde_json::{Value, json};

/// Runs the story, and checks the steps that it reports.
pub async fn run_and_check(host: &dyn Host) -> StoryResult<()> {
    let recorder = Recorder::default();
    two_houses::play(host, &recorder).await?;
    check_steps(&recorder.into_steps());
    Ok(())
}

fn check_steps(steps: &[Step]) {
    let kinds: Vec<&str> = steps.iter().map(|step| step.step).collect();
    let expected = [
        "group_founded",
        "group_founded",
        "group_founded",
        "group_founded",
        "linked",
        "charter_amended",
        "documents_adopted",
        "cell_state_proposed",
        "not_ratified",
        "ratified",
        "staked",
        "cycle_opened",
        "never_forced",
        "silence_pays_nothing",
        "budget_noticed",
        "guard_attacked",
        "concern_raised",
        "concern_answered",
        "nobody_spoke",
        "not_stopped",
        "held_back",
        "paid",
        "guard_kept",
        "veto_opened",
        "vetoed",
        "left",
        "cell_proposed",
        "cell_founded",
        "moved",
        "exit_completed",
        "done",
    ];
    assert_eq!(kinds, expected);
    let told = |kind: &str| -> Value {
        let step = steps.iter().find(|step| step.step == kind);
        json!(step.unwrap_or_else(|| panic!("nothing is told of {kind}")))
    };
    let sums = |kind: &str| told(kind)["sums"].clone();
    assert_eq!(sums("staked"), json!({ "free_stakes": 50_000, "pool": 0 }));
    let opened = json!({ "free_stakes": 20_000, "pool": 30_000 });
    assert_eq!(sums("cycle_opened"), opened);
    let paid = json!({ "garden_cell": 10_000, "pool": 10_000, "workshop_cell": 10_000 });
    assert_eq!(sums("paid"), paid);
    assert_eq!(sums("vetoed"), json!({ "pool": 10_000 }));
    for (kind, amount) in [
        ("budget_noticed", 20_000),
        ("paid", 20_000),
        ("veto_opened", 8_000),
        ("left", 4_000),
        ("exit_completed", 2_000),
    ] {
        assert_eq!(told(kind)["amount"], amount, "{kind}");
    }
    for kind in ["never_forced", "silence_pays_nothing", "held_back"] {
        assert_eq!(told(kind)["outcome"], "refused", "{kind}");
    }
    for (kind, outcome) in [
        ("not_ratified", "lapsed"),
        ("ratified", "passed"),
        ("nobody_spoke", "no_quorum"),
        ("not_stopped", "no_quorum"),
        ("guard_kept", "lapsed"),
        ("vetoed", "vetoed"),
    ] {
        assert_eq!(told(kind)["outcome"], outcome, "{kind}");
    }
    // Two votes out of five can't pass a veto. Two blocks prevent a ratification, but a single block is overridden.
    for (kind, yes, blocks, share) in [
        ("not_ratified", 3, json!(2), 60),
        ("ratified", 4, json!(1), 80),
        ("not_stopped", 2, Value::Null, 40),
        ("vetoed", 3, Value::Null, 60),
    ] {
        let step = told(kind);
        let found = (&step["yes"], &step["blocks"], &step["share_percent"]);
        assert_eq!(found, (&json!(yes), &blocks, &json!(share)), "{kind}");
    }
    days(&|kind| told(kind)["day"].as_u64().unwrap_or_default());
    for step in steps {
        assert!(step.told.len() > 20, "{step:?}");
    }
}

/// Checks the days between steps. These are ranges, because the steps themselves take time on real nodes.
fn days(day: &dyn Fn(&str) -> u64) {
    for (from, to, least, before) in [
        // Each of these two has four days for resolving blocks.
        ("cell_state_proposed", "not_ratified", 4, 7),
        ("not_ratified", "ratified", 4, 7),
        ("budget_noticed", "concern_raised", 3, 5),
        // The voting period of a veto.
        ("concern_raised", "not_stopped", 5, 9),
        ("budget_noticed", "held_back", 14, 21),
        ("budget_noticed", "paid", 21, 23),
    ] {
        let later = day(to) - day(from);
        assert!((least..before).contains(&later), "{from}, {to}: {later}");
    }
}
