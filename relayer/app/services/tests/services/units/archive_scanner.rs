//! Finding the texts and files in a streamed archive.

use folkmoot_services::internal::{Part, Scanner};
use proptest::prelude::*;

/// Returns the parts, and the JSON with a 0 in place of each.
fn scan(json: &str, chunk_size: usize) -> (Vec<Part>, String) {
    let mut scanner = Scanner::default();
    let mut parts = Vec::new();
    for mut chunk in json.as_bytes().chunks(chunk_size) {
        while let Some(part) = scanner.next_part(&mut chunk).unwrap() {
            parts.push(part);
            scanner.replace_part(b"0");
        }
    }
    (parts, String::from_utf8(scanner.into_remainder()).unwrap())
}

#[test]
fn parts_are_found_wherever_the_chunks_end() {
    let json = r#"{"purpose":"\"texts\":[{}]","texts" : [{"body":"}\\"}, {"body":"\\\"é"}],"discussion":{"files":{"7":"12","8":""}}}"#;
    let remainder =
        r#"{"purpose":"\"texts\":[{}]","texts" : [0, 0],"discussion":{"files":{"7":0,"8":0}}}"#;
    for chunk_size in 1..=json.len() {
        let parts = vec![Part::Text, Part::Text, Part::File(7), Part::File(8)];
        assert_eq!(scan(json, chunk_size), (parts, remainder.to_owned()));
    }
}

proptest! {
    #[test]
    fn malformed_json_gives_the_same_result_in_any_chunks(json in r#"("texts":|"files":|"1"|[\[\]{}:,"\\]){0,60}"#) {
        prop_assert_eq!(scan(&json, 1), scan(&json, 1_000));
    }
}
