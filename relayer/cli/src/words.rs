//! Formats actions, charters, proposals, amounts and times as plain text for members.

mod action;
mod charter;
mod figure;
mod foreign;
mod house;
mod proposal;
mod seat;
#[cfg(test)]
mod tests;

use std::sync::{LazyLock, OnceLock};

use folkmoot_words::{Denomination, TimeZone, Words};

use crate::CliError;
#[cfg(test)]
pub use action::action;
pub use action::{action_in, adopted};
pub use charter::{charter, procedure};
pub use figure::{coins, count, instant, sums, treasury, until};
pub use foreign::{aside, line, shown, text};
pub use house::house;
pub use proposal::{
    carried_up, choices, outcome, proposal_title, proposal_title_in, status, tally,
};
pub use seat::{claimant, seat, uplink};

/// The variable that lists, separated by commas, the denominations to show with decimals and a name.
const DENOMINATIONS: &str = "FOLKMOOT_DENOMINATIONS";

static ON_SITE: OnceLock<Words> = OnceLock::new();

/// Reads and shows amounts as the site's web app does, for the rest of the program.
pub fn use_site_denominations(denominations: Vec<Denomination>) {
    let words = Words {
        denominations: denominations.into(),
        ..here().clone()
    };
    ON_SITE.get_or_init(|| words);
}

/// Returns this machine's formatter: English, the local time zone, and the denominations of the site or the
/// environment.
pub fn here() -> &'static Words {
    static HERE: LazyLock<Words> = LazyLock::new(|| match cfg!(test) {
        true => Words::default(),
        false => Words {
            zone: TimeZone::try_system().unwrap_or(TimeZone::UTC),
            denominations: denominations().unwrap_or_default().into(),
            ..Words::default()
        },
    });
    ON_SITE.get().unwrap_or(&HERE)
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

fn indented(text: &str) -> String {
    super::output::indent(text)
}
