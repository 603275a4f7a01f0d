//! The characters allowed in names, titles and texts.

use folkmoot_rules::{TextFault, check_line, check_lines, visible};

fn unseen(sign: char, place: usize) -> TextFault {
    TextFault::Unseen {
        sign: sign.into(),
        place,
    }
}

#[test]
fn names_in_any_script_and_with_emoji_are_accepted() {
    for name in [
        "",
        "Swim Buddies",
        "José",
        "Jose\u{301}",
        "محمد",
        "مُحَمَّدٌ",
        "ที่นี่ น้ำ กรุ๊ป",
        "ຜູ້ ນ້ຳ",
        "می\u{200c}خواهم",
        "אבי",
        "श्री\u{200d}मती क्\u{200d}ष",
        "ന്\u{200d}",
        "山田 太郎",
        "BBQ 🛶",
        "☀\u{fe0f} and ❤\u{fe0f}\u{200d}🔥",
        "👩\u{200d}👩\u{200d}👧",
        "👨🏽\u{200d}💻",
        "🏳\u{fe0f}\u{200d}🌈",
        "1\u{fe0f}\u{20e3}",
        "R&D <b>",
    ] {
        assert_eq!(check_line("title", name), Ok(()), "{name}");
        assert_eq!(check_lines("text", name), Ok(()), "{name}");
        assert_eq!(visible(name, false), name);
    }
}

#[test]
fn an_invisible_character_is_refused_with_its_position() {
    let ranges = [
        '\0'..='\u{1f}',
        '\u{7f}'..='\u{9f}',
        '\u{ad}'..='\u{ad}',
        '\u{61c}'..='\u{61c}',
        '\u{180e}'..='\u{180e}',
        '\u{200b}'..='\u{200f}',
        '\u{2028}'..='\u{202e}',
        '\u{2060}'..='\u{206f}',
        '\u{2800}'..='\u{2800}',
        '\u{3164}'..='\u{3164}',
        '\u{70f}'..='\u{70f}',
        '\u{16fe4}'..='\u{16fe4}',
        '\u{13430}'..='\u{1343f}',
        '\u{fe00}'..='\u{fe0f}',
        '\u{feff}'..='\u{feff}',
        '\u{e0000}'..='\u{e01ef}',
    ];
    for sign in ranges.into_iter().flatten() {
        for (text, place) in [
            (format!("{sign}pay"), 1),
            (format!("é{sign}"), 2),
            (format!("pay {sign}ABC"), 5),
            (format!("日{sign}本"), 2),
        ] {
            let refused = check_line("title", &text).unwrap_err();
            assert_eq!(refused.fault, unseen(sign, place), "{text:?}");
            let shown = visible(&text, false);
            assert_eq!(shown.chars().nth(place - 1), Some('\u{fffd}'), "{text:?}");
            let breaks = matches!(sign, '\n' | '\t');
            assert_eq!(check_lines("text", &text).is_ok(), breaks, "{text:?}");
        }
    }
    let refused = check_line("seat's name", "Bob\nseat 7 Eve").unwrap_err();
    assert_eq!(
        refused.to_string(),
        "the seat's name has U+000A as character 4, which is invisible, can't be printed, reverses the text around it, or is stacked on it"
    );
    // Emoji joiners are allowed only between emoji.
    for (text, place) in [
        ("a\u{fe0f}", 2),
        ("🛶\u{200d}", 2),
        ("🛶\u{200d}a", 2),
        ("☀\u{fe0f}\u{fe0f}", 3),
        ("1\u{fe0f}", 2),
        ("می\u{200c}", 3),
    ] {
        let refused = check_line("title", text).unwrap_err();
        assert!(
            matches!(refused.fault, TextFault::Unseen { place: found, .. } if found == place),
            "{text:?}"
        );
    }
}

/// A leading combining mark would attach to the program's own preceding text, and a pile of marks covers nearby lines.
#[test]
fn combining_marks_need_a_base_character_and_are_limited() {
    for name in [
        "e\u{301}",
        "e\u{302}\u{323}\u{301}",
        "#\u{20e3}",
        "Nguye\u{302}\u{303}n",
    ] {
        assert_eq!(check_line("name", name), Ok(()), "{name}");
        assert_eq!(visible(name, false), name);
    }
    let heap = format!("e{}", "\u{301}".repeat(4));
    for (text, sign, place) in [
        ("\u{301}", '\u{301}', 1),
        ("\u{20dd}yes", '\u{20dd}', 1),
        ("pay \u{338}5", '\u{338}', 5),
        ("\u{fe20}\u{1dc4}", '\u{fe20}', 1),
        ("\u{e47}", '\u{e47}', 1),
        ("ส\u{e47}\u{e49}\u{e47}\u{e49}", '\u{e49}', 5),
        ("ب\u{650}\u{64b}\u{615}\u{651}", '\u{651}', 5),
        (heap.as_str(), '\u{301}', 5),
    ] {
        let refused = check_line("name", text).unwrap_err();
        assert_eq!(refused.fault, unseen(sign, place), "{text:?}");
        assert!(check_lines("text", text).is_err(), "{text:?}");
        let shown = visible(text, false);
        assert_eq!(shown.chars().nth(place - 1), Some('\u{fffd}'), "{text:?}");
    }
    assert!(check_lines("text", "a\n\u{301}").is_err());
}

#[test]
fn a_line_cannot_be_blank_or_start_or_end_with_a_space() {
    for blank in [" ", "   ", "\u{a0}", "\u{3000}\u{2003}"] {
        assert_eq!(
            check_line("title", blank).unwrap_err().fault,
            TextFault::Blank
        );
        assert_eq!(check_lines("text", blank), Ok(()));
    }
    for edge in [" Bob", "Bob ", "Bob\u{a0}"] {
        assert_eq!(
            check_line("title", edge).unwrap_err().fault,
            TextFault::Edge
        );
        assert_eq!(check_lines("text", edge), Ok(()));
    }
}

#[test]
fn a_text_allows_line_breaks_and_tabs_but_no_other_control_character() {
    assert_eq!(check_lines("text", "a\n\n\tb\r\nc\n"), Ok(()));
    assert_eq!(
        check_lines("text", "a\rb").unwrap_err().fault,
        unseen('\r', 2)
    );
    assert_eq!(visible("a\r\nb\u{1b}[2J", true), "a\nb\u{fffd}[2J");
    assert_eq!(visible("a\nb", false), "a\u{fffd}b");
}
