//! Warns about links that other people can't open.

use folkmoot_words::say;
use reqwest::Url;

use crate::display;
use crate::output::{print_stderr, warn};

/// Returns a warning if a link opens only on the site's own computer.
pub fn warning(link: &str) -> Option<String> {
    let origin = Url::parse(link).ok()?.origin().ascii_serialization();
    if !folkmoot_outbound::is_loopback(&origin) {
        return None;
    }
    let sentence = say!(display::locale(), "links-are-local", url = origin.as_str());
    Some(format!("{}{sentence}", warn("warning: ")))
}

pub fn print_warning(link: &str) {
    if let Some(warning) = warning(link) {
        print_stderr(&warning);
    }
}
