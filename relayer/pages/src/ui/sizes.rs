//! Formats the sizes of files, groups and backups.

use folkmoot_services::file_store::quota::Usage;
use folkmoot_words::{Words, say};

/// Says that an uploaded file is empty, or larger than `limit` bytes.
pub(crate) fn file_fault(words: &Words, file: &[u8], limit: u64) -> Option<String> {
    let bytes = file.len() as u64;
    if bytes == 0 {
        return Some(say!(words, "fault-file-empty"));
    }
    let [size, most] = [bytes, limit].map(|count| words.size(count));
    (bytes > limit).then(|| say!(words, "fault-file-too-large", size = size, limit = most))
}

pub(crate) fn describe_usage(words: &Words, usage: Usage) -> String {
    let used = words.size(usage.used_bytes);
    let quota = words.size(usage.quota_bytes);
    say!(words, "storage-used", used = used, quota = quota)
}
