//! The follower's checkpoints.

use folkmoot_journal::internal::{Checkpoint, Cursor};

#[test]
fn a_few_markers_cover_a_long_history() {
    let mut cursor = Cursor {
        chain: String::new(),
        marks: Vec::new(),
    };
    for height in 1..=100_000 {
        cursor.advance(Checkpoint {
            height,
            hash: String::new(),
            at: 0,
        });
    }
    assert!(cursor.marks.len() < 40, "{}", cursor.marks.len());
    for back in [1, 10, 1_000, 40_000] {
        let below = cursor
            .marks
            .iter()
            .rev()
            .find(|checkpoint| checkpoint.height <= 100_000 - back);
        assert!(
            100_000 - below.unwrap().height <= 2 * back,
            "{back}: {below:?}"
        );
    }
}
