//! The rollback detection that the followers share.

use folkmoot_chain::{BlockView, KnownBlocks, LagTimer, Status};

/// A follower that remembers only block 9 of fork `a`.
struct Follower;

impl KnownBlocks for Follower {
    fn hash(&self, height: u64) -> Option<&str> {
        (height == 9).then_some("a9")
    }
}

fn block(height: u64, fork: &str) -> BlockView {
    BlockView {
        height,
        time: 0,
        hash: format!("{fork}{height}"),
        parent: format!("{fork}{}", height - 1),
        txs: vec![],
        events: vec![],
    }
}

#[test]
fn a_fork_shows_in_a_known_block_and_in_its_child() {
    let check =
        |fork| [8, 9, 10, 11].map(|height| Follower.contradicts_block(&block(height, fork)));
    assert_eq!(check("a"), [false; 4]);
    assert_eq!(check("b"), [false, true, true, false]);
}

#[test]
fn a_chain_that_starts_from_exported_state_is_no_rollback_unless_it_replaces_a_block() {
    let first = |height| BlockView {
        parent: String::new(),
        ..block(height, "b")
    };
    assert!(!Follower.contradicts_block(&first(10)));
    assert!(Follower.contradicts_block(&first(9)));
}

#[test]
fn only_an_unbroken_lag_counts_as_a_rollback() {
    let mut timer = LagTimer::default();
    for (is_below, now, has_expired) in [
        (true, 100, false),
        (false, 120, false),
        (true, 121, false),
        // The local clock is set back.
        (true, 50, false),
        (true, 64, false),
        (true, 65, true),
    ] {
        timer.observe(is_below, now);
        assert_eq!(timer.has_expired(15, now), has_expired, "at {now}");
    }
}

#[test]
fn a_network_that_waits_for_its_validators_is_never_taken_for_a_rollback() {
    let has_rolled_back = |height, catching_up| {
        let node = Status {
            chain_id: "test-1".to_owned(),
            height,
            hash: String::new(),
            time: 0,
            catching_up,
            is_embedded: false,
        };
        let mut timer = LagTimer::default();
        for now in [0, 3_600] {
            timer.observe(node.is_below(100), now);
        }
        timer.has_expired(15, 3_600)
    };
    assert!(!has_rolled_back(0, false));
    assert!(!has_rolled_back(50, true));
    assert!(has_rolled_back(50, false));
}
