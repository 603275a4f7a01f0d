//! Turns a group's name into a contract label that wasmd accepts.

/// The longest label, in bytes.
const MAX_LABEL: usize = 128;
const FALLBACK: &str = "group";

/// Internal. Replaces each run of characters that wasmd may refuse with one space, and shortens the result to fit.
#[doc(hidden)]
pub fn contract_label(name: &str) -> String {
    let mut label = String::new();
    let mut needs_space = false;
    for character in name.chars() {
        if !is_printable(character) {
            needs_space = !label.is_empty();
            continue;
        }
        let added = character.len_utf8().saturating_add(needs_space.into());
        if label.len().saturating_add(added) > MAX_LABEL {
            break;
        }
        if needs_space {
            label.push(' ');
        }
        label.push(character);
        needs_space = false;
    }
    if label.is_empty() {
        label.push_str(FALLBACK);
    }
    label
}

/// Go's `unicode.IsPrint` refuses spaces, control and formatting characters, and characters that are newer than its tables.
/// Nearly all new characters, such as emoji, are above U+FFFF.
const fn is_printable(character: char) -> bool {
    !matches!(
        character,
        '\0'..=' '
            | '\u{7f}'..='\u{a0}'
            | '\u{ad}'
            | '\u{600}'..='\u{605}'
            | '\u{61c}'
            | '\u{6dd}'
            | '\u{70f}'
            | '\u{890}'..='\u{897}'
            | '\u{8e2}'
            | '\u{1680}'
            | '\u{180e}'
            | '\u{2000}'..='\u{200f}'
            | '\u{2028}'..='\u{202f}'
            | '\u{205f}'..='\u{206f}'
            | '\u{3000}'
            | '\u{e000}'..='\u{f8ff}'
            | '\u{feff}'
            | '\u{ffef}'..
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_keeps_only_what_wasmd_accepts() {
        for (name, label) in [
            ("Swim Buddies", "Swim Buddies"),
            (" Bäckerei\u{a0}Süd ", "Bäckerei Süd"),
            ("生活\u{3000}クラブ", "生活 クラブ"),
            ("👩\u{200d}🌾 Growers", "Growers"),
            ("👩\u{200d}🌾", "group"),
        ] {
            assert_eq!(contract_label(name), label);
        }
    }

    #[test]
    fn a_label_is_cut_where_a_character_ends() {
        let long = "ü".repeat(80);
        assert_eq!(contract_label(&long).len(), 128);
        assert_eq!(contract_label(&format!("a{long}")).len(), 127);
        let before_space = "a".repeat(127);
        assert_eq!(contract_label(&format!("{before_space} b")), before_space);
    }
}
