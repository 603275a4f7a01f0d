//! The times in a narration.

use folkmoot_stories::internal::rfc3339;

#[test]
fn an_instant_is_written_as_people_read_it() {
    assert_eq!(rfc3339(1_780_304_400).unwrap(), "2026-06-01T09:00:00Z");
}
