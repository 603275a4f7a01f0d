use folkmoot_input::{DecodeError, clean, decode};
use folkmoot_rules::check_lines;

#[test]
fn invisible_characters_that_nobody_typed_are_removed() {
    for (pasted, cleaned) in [
        ("Scherm\u{ad}afbeelding", "Schermafbeelding"),
        ("\u{202a}+44 20 7946 0000\u{202c}", "+44 20 7946 0000"),
        ("\u{200e}Ann\u{200f}\u{feff}", "Ann"),
        ("สวัสดี\u{200b}ครับ", "สวัสดีครับ"),
        (
            "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}",
            "🏴",
        ),
        ("one\u{2028}two\u{b}three\rfour", "one\ntwo\nthree\nfour"),
        ("a\u{fe0f}\u{200d}🌾", "a🌾"),
    ] {
        assert_eq!(clean(pasted), cleaned);
        assert_eq!(check_lines("text", cleaned), Ok(()));
    }
}

#[test]
fn cleaning_never_changes_text_that_the_contract_accepts() {
    for text in [
        "👩\u{200d}🌾 ❤\u{fe0f}",
        "می\u{200c}خواهم",
        "a\r\n\tb\u{a0}c",
        "gu\u{308}l",
    ] {
        assert_eq!(check_lines("text", text), Ok(()));
        assert_eq!(clean(text), text);
    }
}

#[test]
fn overrides_and_control_characters_are_left_to_be_refused() {
    for text in ["offer\u{202e}fdp.exe", "a\u{1b}[2J"] {
        assert!(check_lines("text", &clean(text)).is_err());
    }
}

#[test]
fn files_are_decoded_however_they_were_saved() {
    let text = "José Müller\r\n5 €\r\n";
    let utf_16 = |mark: &str, bytes: fn(u16) -> [u8; 2]| -> Vec<u8> {
        format!("{mark}{text}")
            .encode_utf16()
            .flat_map(bytes)
            .collect()
    };
    for bytes in [
        text.as_bytes().to_vec(),
        format!("\u{feff}{text}").into_bytes(),
        text.replace("\r\n", "\r").into_bytes(),
        utf_16("\u{feff}", u16::to_le_bytes),
        utf_16("\u{feff}", u16::to_be_bytes),
    ] {
        assert_eq!(decode(&bytes).unwrap(), "José Müller\n5 €\n");
    }
    let unmarked = utf_16("", u16::to_le_bytes);
    assert_eq!(decode(&unmarked), Err(DecodeError::Encoding { line: 1 }));
}

#[test]
fn other_encodings_and_workbooks_are_refused() {
    for (what, bytes) in [
        ("Mac Roman", &b"name\nJos\x8e"[..]),
        ("Windows-1251", b"name\n\xcc\xe0\xf0\xe8\xff"),
        ("Windows-1250", b"name\nMicha\xb3"),
        ("Czech in Windows-1250", b"name\nJi\xf8\xed"),
        ("Windows-1252", b"name\nJos\xe9"),
        ("mixed", b"Jos\xc3\xa9\nJos\xe9"),
    ] {
        assert_eq!(
            decode(bytes),
            Err(DecodeError::Encoding { line: 2 }),
            "{what}"
        );
    }
    assert_eq!(decode(b"PK\x03\x04\x14\0"), Err(DecodeError::NotText));
}
