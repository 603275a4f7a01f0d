//! One pass over the notices that are due.

use super::letter::Letter;
use super::outbox::Outbox;
use super::schedule::{Failure, Priority};

/// Counts the notices that a pause holds up.
pub(crate) struct Round<'a> {
    outbox: &'a Outbox,
    held: usize,
}

impl<'a> Round<'a> {
    pub(crate) const fn new(outbox: &'a Outbox) -> Self {
        Self { outbox, held: 0 }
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

    /// Like [`Self::send`], for a caller that must tell a sent notice from a rejected one.
    pub(crate) async fn attempt(&mut self, letter: &Letter) -> Result<(), Failure> {
        let sent = self.outbox.send(letter, Priority::Notice).await;
        self.held += usize::from(matches!(sent, Err(Failure::Paused(_))));
        sent
    }

    pub(crate) fn finish(self) {
        self.outbox.finish_round(self.held);
    }
}
