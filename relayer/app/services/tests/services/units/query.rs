//! Matching the words of a search.

use folkmoot_services::query::{Query, normalised, simplified};

#[test]
fn skipping_ascii_words_gives_the_same_text() {
    for text in [
        "Ann’s VAN",
        "ΟΔΟΣ Σ ΟΔΟΣ A",
        "A \u{301}B\nStraße İ",
        "한글 OK",
    ] {
        assert_eq!(simplified(text), normalised(text));
    }
}

#[test]
fn words_match_in_any_order_without_case_or_accents() {
    let texts = ["Welcome José Núñez", "He drives Ann’s electric van"];
    for (typed, is_match) in [
        ("jose", true),
        ("NUÑEZ van", true),
        (" van  electric ", true),
        ("ann's", true),
        ("", true),
        ("van diesel", false),
    ] {
        assert_eq!(Query::new(typed).matches(&texts), is_match, "{typed}");
    }
}
