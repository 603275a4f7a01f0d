//! Builds the errors of links.

use std::fmt::Display;

use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::links::LinkError;
use folkmoot_protocol::links::proxy::limits::MAX_REASON;

pub(super) const REPLAYED: &str = "/problems/link-replayed";
pub(super) const UNKNOWN_LINK: &str = "/problems/link-unknown";
pub(super) const UNKNOWN_SIGNER: &str = "/problems/link-unknown-signer";

/// This site's own chain, database or budget failed.
pub(super) fn local(error: impl Display) -> LinkError {
    Problem::new(Code::NotSent, error.to_string()).into()
}

/// Builds a refusal that only another site reads.
pub(super) fn refusal(kind: &str, status: u16, detail: String) -> Problem {
    Problem::from_parts(kind.to_owned(), status, detail).titled("The link refuses the request")
}

/// Converts an error for the partner, which must not learn this site's nodes, files or balances.
pub(super) fn for_partner(error: &LinkError) -> Problem {
    match error {
        LinkError::SwitchedOff | LinkError::Blocked { .. } => {
            refusal("/problems/link-blocked", 403, error.to_string())
        }
        _ => Problem::new(Code::Busy, "this site can't work on the link just now"),
    }
}

/// Makes a text from a chain or another site fit for one line of a log. A chain puts its own context first, so the end stays.
pub(super) fn one_line(text: &str) -> String {
    let excess = text.chars().count().saturating_sub(MAX_REASON);
    let kept = text.chars().skip(excess);
    kept.map(|letter| if letter.is_control() { ' ' } else { letter })
        .collect()
}
