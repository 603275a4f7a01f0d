//! Translating errors that quote a member's text.

use folkmoot_words::{Language, Words};

#[test]
fn a_title_that_contains_the_words_of_the_error_stays_whole() {
    let spanish = Words {
        language: Language::Spanish,
        ..Words::default()
    };
    let translated = |title: &str| {
        let error = format!("{title:?} is cancelled, so this step is not possible now");
        spanish.translated_reason(&error).unwrap()
    };
    for title in ["The roof is leaking", "It is old, so it is slow"] {
        assert_eq!(translated(title), translated("Van").replace("Van", title));
    }
}
