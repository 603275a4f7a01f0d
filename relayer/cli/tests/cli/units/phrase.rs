//! A recovery phrase that is entered in rows.

use folkmoot::internal::{Row, read_rows};
use secrecy::ExposeSecret;

/// Pastes a text at the prompt, and presses Enter at any further one.
fn paste(text: &str) -> String {
    let mut lines = text.lines();
    let phrase = read_rows(|_| {
        let line = lines.next();
        Ok(Row {
            text: line.unwrap_or_default().to_owned().into(),
            is_pasted: line.is_some(),
        })
    });
    phrase.unwrap().expose_secret().to_owned()
}

#[test]
fn a_blank_line_in_a_paste_does_not_end_the_phrase() {
    let first = ["test"; 12].join(" ");
    let second = ["junk"; 12].join(" ");
    let whole = format!("{first} {second}");
    assert_eq!(paste(&format!("{first}\n\n{second}")), whole);
    assert_eq!(paste(&format!("\n{first}\n{second}")), whole);
    assert_eq!(paste(&first), first);
}
