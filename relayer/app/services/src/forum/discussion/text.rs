//! Cleans and checks the texts that members write. `what` names the text in an error, such as "the title".

use folkmoot_detail::{Detail, detail};
use folkmoot_rules::visible;

use crate::base::error::Error;

/// Returns a single line of 1 to `limit` bytes.
pub(crate) fn line(what: &str, typed: &str, limit: usize) -> Result<String, Error> {
    checked(what, typed, limit, false)
}

/// Like [`line`], but allows line breaks.
pub(crate) fn lines(what: &str, typed: &str, limit: usize) -> Result<String, Error> {
    checked(what, typed, limit, true)
}

fn checked(what: &str, typed: &str, limit: usize, has_lines: bool) -> Result<String, Error> {
    let text = folkmoot_input::clean(typed).trim().replace("\r\n", "\n");
    let bytes = text.len();
    if !(1..=limit).contains(&bytes) {
        return Err(malformed(detail!("text-length", what, limit, bytes)));
    }
    let shown = visible(&text, has_lines);
    let invisible = text
        .chars()
        .zip(shown.chars())
        .position(|(typed, seen)| typed != seen);
    match invisible {
        Some(index) => Err(malformed(detail!(
            "character-invisible",
            place = index + 1,
            what
        ))),
        None => Ok(text),
    }
}

pub(crate) fn malformed(detail: impl Into<Detail>) -> Error {
    Error::invalid("malformed").because(detail)
}
