//! Formats the sizes of files, groups and backups.

use folkmoot_services::file_store::quota::Usage;
use folkmoot_words::{Words, say};

/// Formats a size in kB or MB, with a decimal below 100 MB. It rounds up, so that only 0 bytes appear as 0 kB.
pub fn describe_size(words: &Words, bytes: u64) -> String {
    let tenths = bytes.div_ceil(100_000);
    match bytes {
        ..1_000_000 => say!(words, "host-kilobytes", count = bytes.div_ceil(1_000)),
        ..100_000_000 if !tenths.is_multiple_of(10) => {
            let megabytes = format!("{}{}{}", tenths / 10, words.decimal_mark(), tenths % 10);
            say!(words, "host-megabytes", count = megabytes)
        }
        _ => say!(words, "host-megabytes", count = bytes.div_ceil(1_000_000)),
    }
}

/// Says that an uploaded file is empty, or larger than `limit` bytes.
pub(crate) fn file_fault(words: &Words, file: &[u8], limit: u64) -> Option<String> {
    let bytes = file.len() as u64;
    if bytes == 0 {
        return Some(say!(words, "fault-file-empty"));
    }
    let [size, most] = [bytes, limit].map(|count| describe_size(words, count));
    (bytes > limit).then(|| say!(words, "fault-file-too-large", size = size, limit = most))
}

pub(crate) fn describe_usage(words: &Words, usage: Usage) -> String {
    let used = describe_size(words, usage.used_bytes);
    let quota = describe_size(words, usage.quota_bytes);
    say!(words, "storage-used", used = used, quota = quota)
}
