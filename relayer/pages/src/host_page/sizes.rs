//! Formats the sizes of groups and backups for the host.

use folkmoot_words::{Words, say};

/// Formats a size in kB or MB. It rounds up, so that only 0 bytes appear as 0 kB. Internal.
#[doc(hidden)]
pub fn describe_size(words: &Words, bytes: u64) -> String {
    match bytes {
        ..1_000_000 => say!(words, "host-kilobytes", count = bytes.div_ceil(1_000)),
        _ => say!(words, "host-megabytes", count = bytes.div_ceil(1_000_000)),
    }
}
