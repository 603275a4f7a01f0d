//! Puts a code from a contract or a server into everyday words.

use super::locale::locale;
use super::sanitize::line;

/// Returns the message `{topic}-{code}`. A newer server may send a code that has none, which is then shown as it is.
pub fn term(topic: &str, code: &str) -> String {
    if locale().knows(&format!("{topic}-{code}")) {
        locale().term(topic, code)
    } else {
        line(&code.replace('_', " "))
    }
}
