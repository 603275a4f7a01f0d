//! Printing and typing teller codes.

use folkmoot_encryption::{Error, TellerCode};
use proptest::prelude::*;

use crate::fixture::{PANEL, code};

fn retype(text: &str) -> Result<String, Error> {
    text.parse().map(|code: TellerCode| code.printed())
}

#[test]
fn debug_output_has_no_secret() {
    assert_eq!(format!("{:?}", code(0)), "TellerCode(redacted)");
    assert_eq!(format!("{:?}", PANEL.teller(1)), "Teller { index: 1, .. }");
}

#[test]
fn every_single_typo_is_noticed() {
    let printed = code(0).printed().replace('-', "");
    for at in 0..printed.len() {
        for symbol in "0123456789ABCDEFGHJKMNPQRSTUVWXYZé".chars() {
            let typed = format!("{}{symbol}{}", &printed[..at], &printed[at + 1..]);
            if typed != printed {
                assert_eq!(retype(&typed), Err(Error::CodeTypo));
            }
        }
    }
    assert_eq!(
        retype(&printed[1..]),
        Err(Error::CodeLength {
            expected: 32,
            actual: 31
        })
    );
}

proptest! {
    #[test]
    fn a_typed_code_may_differ_in_case_separators_and_similar_characters(entropy: [u8; 16], gap in "[ \n–-]{0,2}", one in "[1IiLl]") {
        let printed = TellerCode::from_entropy(entropy).printed();
        let typed = printed.to_lowercase().replace('-', &gap).replace('0', "O").replace('1', &one);
        prop_assert_eq!(retype(&typed), Ok(printed));
    }

    #[test]
    fn text_that_is_not_a_teller_code_is_refused(text in ".{0,80}|.{32}|[0-9A-Z]{32}") {
        prop_assert!(retype(&text).is_err());
    }
}
