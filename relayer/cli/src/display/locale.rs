//! The language, time zone and denominations in which values are shown and parsed.

use std::sync::{LazyLock, OnceLock};

use folkmoot_words::{Denomination, TimeZone, Words};

use crate::CliError;

/// The variable that lists, separated by commas, the denominations to show with decimals and a name.
const DENOMINATIONS: &str = "FOLKMOOT_DENOMINATIONS";

static SITE: OnceLock<Words> = OnceLock::new();

/// Reads and shows amounts as the site's web app does, for the rest of the program.
pub fn use_site_denominations(denominations: Vec<Denomination>) {
    let words = Words {
        denominations: denominations.into(),
        ..locale().clone()
    };
    SITE.get_or_init(|| words);
}

/// Returns this machine's formatter: English, the local time zone, and the denominations of the site or the
/// environment.
pub fn locale() -> &'static Words {
    static LOCAL: LazyLock<Words> = LazyLock::new(|| match cfg!(test) {
        true => Words::default(),
        false => Words {
            zone: TimeZone::try_system().unwrap_or(TimeZone::UTC),
            denominations: denominations().unwrap_or_default().into(),
            ..Words::default()
        },
    });
    SITE.get().unwrap_or(&LOCAL)
}

/// Parses `FOLKMOOT_DENOMINATIONS`.
pub fn denominations() -> Result<Vec<Denomination>, CliError> {
    let read = |text: &str| {
        text.trim_matches([' ', '"', '\''])
            .parse()
            .map_err(|expected| {
                CliError::refused(format!("{DENOMINATIONS} has {text:?}, expected {expected}"))
            })
    };
    std::env::var(DENOMINATIONS)
        .unwrap_or_default()
        // The relayer's settings write lists in brackets.
        .trim_matches(['[', ']', ' '])
        .split_terminator(',')
        .map(read)
        .collect()
}
