//! When to try mail again after a failure. This is kept in memory, so a restart with corrected settings sends at once.

use std::collections::HashMap;

use folkmoot_rules::Seconds;

use super::smtp::Failure;

const FIRST_WAIT: Seconds = Seconds::minutes(5);
/// Short enough that a reminder still arrives before its deadline.
const LONGEST_WAIT: Seconds = Seconds::hours(2);

#[derive(Default)]
pub(crate) struct Retries {
    server: Backoff,
    by_wallet: HashMap<String, Backoff>,
}

#[derive(Default)]
struct Backoff {
    wait_seconds: u64,
    until: u64,
}

impl Retries {
    pub(super) fn is_due(&self, wallet: &str, now: u64) -> bool {
        let own = self.by_wallet.get(wallet);
        now >= self.server.until && own.is_none_or(|own| now >= own.until)
    }

    /// Records the outcome of an attempt, and returns whether the mail needs another.
    pub(super) fn record(&mut self, wallet: &str, sent: Result<(), Failure>, now: u64) -> bool {
        if sent != Err(Failure::Server) {
            self.server = Backoff::default();
        }
        let backoff = match sent {
            Err(Failure::Server) => &mut self.server,
            Err(Failure::Deferred | Failure::NeedsUtf8) => {
                self.by_wallet.entry(wallet.to_owned()).or_default()
            }
            Ok(()) | Err(Failure::Rejected) => {
                self.by_wallet.remove(wallet);
                return false;
            }
        };
        backoff.wait_seconds = (2 * backoff.wait_seconds).clamp(FIRST_WAIT.0, LONGEST_WAIT.0);
        backoff.until = now + backoff.wait_seconds;
        true
    }
}
