//! The group's wasm has the errors' codes, and none of their sentences.

use folkmoot_embedded::GROUP_WASM;
use folkmoot_group::error::codes;

/// Shorter parts of a sentence also occur in signed texts and in the names of values.
const MIN_BYTES: usize = 30;

/// Displaying one error in the contract would bring in the sentences of its whole enum.
#[test]
fn the_groups_wasm_has_no_sentence_of_an_error() {
    let wasm = String::from_utf8_lossy(GROUP_WASM);
    assert!(wasm.contains("already_voted seat proposal"));
    let parts = codes()
        .iter()
        .flat_map(|code| code.sentence.split(['{', '}']));
    let found: Vec<_> = parts
        .filter(|part| part.len() >= MIN_BYTES && wasm.contains(part))
        .collect();
    assert_eq!(found, [""; 0]);
}
