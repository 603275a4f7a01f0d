//! The fewest members who can decide.

use folkmoot_pages::internal::{count_weights, fewest};
use folkmoot_rules::Rule;

#[test]
fn the_heaviest_seats_are_counted_first() {
    let table = [
        (Rule::majority(), vec![1; 50], [25, 26]),
        (Rule::majority(), vec![4, 50], [1, 1]),
        (Rule::double_majority(), vec![4, 50], [1, 2]),
        (Rule::consensus(), vec![1; 8], [4, 8]),
        (Rule::consensus_minus_one(), vec![1; 8], [4, 7]),
    ];
    for (rule, weights, expected) in table {
        assert_eq!(
            fewest(&rule, &count_weights(weights)),
            expected.map(Some),
            "{rule:?}"
        );
    }
    assert_eq!(fewest(&Rule::majority(), &count_weights([])), [None, None]);
}
