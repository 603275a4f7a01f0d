//! A story's checks.

use folkmoot_stories::internal::{expect, expect_refused};
use folkmoot_stories::{HostError, StoryError};

#[test]
fn a_mismatch_names_both_values() {
    expect("the sum", &2, &2).unwrap();
    let error = expect("the sum", &3, &2).unwrap_err();
    assert_eq!(error.to_string(), "the sum: expected 2, but found 3");
}

#[test]
fn only_a_refusal_with_the_expected_reason_passes() {
    let refused = || Err::<(), _>(HostError::Refused("the house is closed".to_owned()));
    expect_refused("entering", refused(), "closed").unwrap();
    assert!(matches!(
        expect_refused("entering", refused(), "burning"),
        Err(StoryError::Differs { .. })
    ));
    assert!(matches!(
        expect_refused("entering", Ok(()), "closed"),
        Err(StoryError::NotRefused { .. })
    ));
    let broken = Err::<(), _>(HostError::Broken("no wire".to_owned()));
    assert!(matches!(
        expect_refused("entering", broken, "wire"),
        Err(StoryError::Host { .. })
    ));
}
