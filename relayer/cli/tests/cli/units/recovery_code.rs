//! The format of recovery codes.

use folkmoot::internal::{LENGTH, RecoveryCode};

/// Encoded by the web app's script.
pub const CODE: &str = "1FMTH 057Z7 W6T20 RGK3X CPD2Z TN0RN DD05D 3QX7H PARBG 8PD2Q BC2PR F02G8";
const KEY: &str = "02be9a880a7f5334a8e50bd701bd38c6def25369c7084b5be4d5b1022886835212";

#[test]
fn codes_have_the_format_of_the_web_app() {
    let sloppy = CODE.to_lowercase().replace('0', "o").replace('1', "l");
    for typed in [CODE, &sloppy, &CODE.replace(' ', "-\r\n")] {
        let code = RecoveryCode::parse(typed).unwrap();
        assert_eq!(code.wallet().key(), KEY);
        assert_eq!(code.printed(), CODE);
    }
}

#[test]
fn a_typing_error_never_yields_another_key() {
    for place in 0..CODE.len() {
        for wrong in ["", "0", "Z", "U", "77", "é"] {
            let mut typed = CODE.to_owned();
            typed.replace_range(place..=place, wrong);
            if let Ok(code) = RecoveryCode::parse(&typed) {
                assert_eq!(code.wallet().key(), KEY, "{typed}");
            }
        }
    }
    assert!(RecoveryCode::parse(&"0".repeat(LENGTH)).is_err());
}
