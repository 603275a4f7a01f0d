//! Says how much of its space a group uses.

use folkmoot_services::file_store::quota::Usage;
use folkmoot_words::{Words, say};

pub(crate) fn describe_usage(words: &Words, usage: Usage) -> String {
    let used = words.size(usage.used_bytes);
    let quota = words.size(usage.quota_bytes);
    say!(words, "storage-used", used = used, quota = quota)
}
