//! One pass over the notices that are due.

use folkmoot_services::Error;
use folkmoot_services::database::Database;
use folkmoot_services::subscriptions::mailed;

use crate::letter::Letter;
use crate::outbox::Outbox;
use crate::schedule::{Failure, Priority};

/// Limits how long a long round can miss a change, such as a thread that was deleted through another process.
const VISITS_PER_CACHE: usize = 100;

/// Counts the notices that a pause holds up, and shares the groups' data between visits.
pub(crate) struct Round<'a> {
    outbox: &'a Outbox,
    held: usize,
    visits: usize,
    cached_db: Option<Database>,
    /// The recipients whose address the server has refused permanently.
    pub(crate) rejected: Vec<String>,
}

impl<'a> Round<'a> {
    pub(crate) const fn new(outbox: &'a Outbox) -> Self {
        Self {
            outbox,
            held: 0,
            visits: 0,
            cached_db: None,
            rejected: Vec::new(),
        }
    }

    /// Returns the handle through which the next visit reads its groups' data.
    pub(crate) fn begin_visit(&mut self, db: &Database) -> &Database {
        if self.visits == VISITS_PER_CACHE {
            self.visits = 0;
            self.cached_db = None;
        }
        self.visits += 1;
        self.cached_db.get_or_insert_with(|| db.with_read_cache())
    }

    /// Whether a notice to this address can be tried now. If not, it must be offered again in the next round.
    pub(crate) fn admits(&mut self, to: &str) -> bool {
        let admitted = self.outbox.admit(to, Priority::Notice);
        self.held += usize::from(matches!(admitted, Err(Failure::Paused(_))));
        admitted.is_ok()
    }

    /// Returns false if the notice must be offered again in the next round.
    pub(crate) async fn send(&mut self, letter: &Letter) -> bool {
        matches!(self.attempt(letter).await, Ok(()) | Err(Failure::Rejected))
    }

    /// Like [`Self::send`], and records `keys` as mailed to `recipient` at the block time `now`.
    pub(crate) async fn send_and_record(
        &mut self,
        db: &Database,
        letter: &Letter,
        recipient: &str,
        keys: &[String],
        now: u64,
    ) -> Result<bool, Error> {
        // Record the mail before each attempt. Otherwise a database that can't be written would cause a duplicate every
        // minute.
        mailed::mark_pending(db, recipient, &letter.id, keys, now).await?;
        match self.attempt(letter).await {
            Ok(()) => {}
            Err(Failure::Rejected) => {
                self.rejected.push(recipient.to_owned());
                for key in keys {
                    mailed::mark_rejected(db, recipient, key, now).await?;
                }
            }
            Err(_) => return Ok(false),
        }
        mailed::mark_sent(db, recipient, keys).await?;
        Ok(true)
    }

    async fn attempt(&mut self, letter: &Letter) -> Result<(), Failure> {
        let sent = self.outbox.send(letter, Priority::Notice).await;
        self.held += usize::from(matches!(sent, Err(Failure::Paused(_))));
        match sent {
            // No server has refused it: the host has just removed the settings.
            Err(Failure::Rejected) if !self.outbox.is_enabled() => Err(Failure::Deferred {
                until: self.outbox.now(),
            }),
            sent => sent,
        }
    }

    pub(crate) fn finish(self) {
        self.outbox.finish_round(self.held);
    }
}
