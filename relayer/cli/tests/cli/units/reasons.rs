//! The plain wording of a contract's errors.

use folkmoot::internal::display::{locale, plain_reason};

#[test]
fn a_reworded_error_keeps_its_context_values_and_advice() {
    for (error, plain) in [
        (
            "part 2 failed: the free stake of seat 3 has 7 ustake, 9 are asked for. Try again",
            "part 2 failed: this needs 9 ustake, but the free stake of member 3 has only 7 ustake. Try again",
        ),
        (
            "subgroup 'St. Ann: seats' would have no core seat",
            "subgroup 'St. Ann: seats' needs at least one voting member",
        ),
    ] {
        assert_eq!(plain_reason(error), plain);
    }
}

#[test]
fn an_error_is_recognised_after_its_times_are_formatted() {
    let error = locale().reason("proposal 3 rests until 900 (unix seconds), it is 60");
    let [until, now] = [900, 60].map(|at| locale().instant(at));
    assert_eq!(
        plain_reason(&error),
        format!("proposal 3 is in its waiting period until {until} (it is now {now})")
    );
}

#[test]
fn other_texts_are_unchanged() {
    for text in [
        "a.json: no such disk",
        "unknown key: seats",
        "the group must adopt bylaws first",
    ] {
        assert_eq!(plain_reason(text), text);
    }
}
