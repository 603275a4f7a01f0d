//! Mails an off-site copy to the host.

use std::sync::Arc;

use folkmoot_services::discussion::files::Download;
use folkmoot_services::restore_code::RestoreKey;
use folkmoot_services::subscriptions::mail::Subscription;
use folkmoot_words::say;

use crate::letter::{Enclosure, Letter};

/// The largest copy that is mailed, in bytes.
pub const MAX_BYTES: u64 = 10_000_000;

/// `left_out` is the number of attached files that the copy lacks.
pub fn letter(
    origin: &str,
    to: &Subscription,
    key: &RestoreKey,
    copy: Download,
    left_out: usize,
) -> Letter {
    let words = to.words();
    let mut paragraphs = vec![say!(words, "offsite-mail-about", site = origin)];
    if left_out > 0 {
        paragraphs.push(say!(words, "offsite-mail-incomplete", count = left_out));
    }
    let day = words.full_date(key.saved_at);
    let code = say!(words, "offsite-mail-code", day = day, ending = key.ending);
    paragraphs.extend([
        format!("{code}\n\nfolkmoot restore {}", copy.name),
        say!(words, "offsite-mail-delete"),
        format!("{origin}/host\n"),
    ]);
    let subject = say!(words, "offsite-mail-subject");
    Letter::new(&to.address, subject, paragraphs.join("\n\n"))
        .with_enclosure(Some(Enclosure::File(Arc::new(copy))))
}
