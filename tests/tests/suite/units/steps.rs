//! The figures in a story's steps.

use folkmoot_stories::internal::euros;
use folkmoot_stories::{Percent, Step};

#[test]
fn shares_are_exact_where_they_can_be() {
    for (part, whole, shown, json) in [
        (3, 4, "75%", "75"),
        (24, 40, "60%", "60"),
        (2, 3, "66.6%", "66.6"),
        (0, 0, "0%", "0"),
        (1, 1, "100%", "100"),
    ] {
        let percent = Percent::of(part, whole);
        assert_eq!(percent.to_string(), shown);
        assert_eq!(serde_json::to_string(&percent).unwrap(), json);
    }
}

#[test]
fn amounts_are_grouped_by_thousands() {
    let text: Vec<_> = [0, 400, 2_600, 1_000_000].map(euros).into();
    assert_eq!(text, ["0 EUR", "400 EUR", "2,600 EUR", "1,000,000 EUR"]);
}

#[test]
fn a_step_shows_only_the_figures_it_has() {
    let step = Step {
        step: "paid",
        amount: Some(500),
        ..Step::default()
    };
    let json = serde_json::to_value(&step).unwrap();
    assert_eq!(json["amount"], 500);
    assert!(json.get("signal").is_none());
}
