//! Control characters and indentation in the output.

use folkmoot::internal::{bad, bold, good, indent, sanitize, warn};

#[test]
fn untrusted_text_cannot_control_the_terminal() {
    let title = "BBQ\u{1b}[2J\u{1b}[1;1H\rpaid\u{202e}evil\u{7}\u{200f}\u{61c}";
    assert_eq!(sanitize(title), "BBQ�[2J�[1;1H�paid�evil���");
    for own in [
        bold("a"),
        good("a"),
        warn("a"),
        bad("a"),
        "zwei\nZeilen – ü".to_owned(),
    ] {
        assert_eq!(sanitize(&own), own);
    }
}

#[test]
fn indenting_leaves_empty_lines_empty() {
    assert_eq!(indent("a\n\nb"), "  a\n\n  b");
}
