//! Avatars and bars.

use folkmoot_pages::internal::{Avatar, Bar};

#[test]
fn initials_skip_punctuation_and_markup() {
    for (name, initials) in [
        ("Maya Okafor", "MO"),
        ("élodie", "É"),
        ("<b> & “Sons” Ltd", "BS"),
        ("", ""),
    ] {
        assert_eq!(Avatar::person(name).initials, initials);
    }
}

#[test]
fn a_bar_leaves_out_empty_parts_and_never_overflows() {
    let bar = Bar::new(&[("yes", 3), ("abstain", 0), ("no", 2)], 4);
    assert_eq!(bar.parts, [("yes", 0.0, 75.0), ("no", 75.0, 25.0)]);
    assert_eq!(Bar::new(&[], 0).with_mark(0, 0).mark, Some(0.0));
}
