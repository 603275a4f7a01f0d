//! The language, time zone and denominations in which values are shown and parsed.

use std::sync::{LazyLock, OnceLock};

use folkmoot_words::{Denomination, TimeZone, Words};

use crate::CliError;

/// The variable that lists, separated by commas, the denominations to show with decimals and a name.
const DENOMINATIONS: &str = "FOLKMOOT_DENOMINATIONS";

static CHOSEN: OnceLock<Vec<Denomination>> = OnceLock::new();

/// Sets the names and decimals of coins, for the rest of the program.
pub fn use_denominations(denominations: Vec<Denomination>) {
    CHOSEN.get_or_init(|| denominations);
}

/// Returns this machine's formatter: English, the local time zone, and the chosen denominations.
pub fn locale() -> &'static Words {
    // Finding the time zone lists every zone on the machine, and many commands need none.
    static LOCAL: LazyLock<Words> = LazyLock::new(|| Words {
        zone: TimeZone::try_system().unwrap_or(TimeZone::UTC),
        ..Words::default()
    });
    static WITH_COINS: OnceLock<Words> = OnceLock::new();
    match CHOSEN.get() {
        Some(denominations) => WITH_COINS.get_or_init(|| Words {
            denominations: denominations.clone().into(),
            ..LOCAL.clone()
        }),
        None => &LOCAL,
    }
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
