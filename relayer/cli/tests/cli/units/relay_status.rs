//! The report of `relay status`.

use std::collections::BTreeMap;

use folkmoot::Report;
use folkmoot::internal::Progress;

#[test]
fn a_rollback_is_reported() {
    let progress = |height, next| Progress {
        chain_id: "one-1".to_owned(),
        running: true,
        health: None,
        warnings: Vec::new(),
        height: Some(height),
        time: None,
        node_error: None,
        next_height: Some(next),
        behind: Some(0),
        jobs: BTreeMap::new(),
        ballots: BTreeMap::new(),
        next_due: None,
        missed: Vec::new(),
    };
    assert!(progress(74, 75).words().contains("the last one"));
    let words = progress(10, 75).words();
    assert!(
        words.contains("read up to block 74, but the chain is at 10")
            && !words.contains("last one"),
        "{words}"
    );
}
