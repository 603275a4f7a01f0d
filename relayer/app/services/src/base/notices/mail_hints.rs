//! Collects what mail must know in order to skip the subscribers whose notices can't have changed.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_api::msg::SeatView;

/// Says when the caller's notices must be checked again, and whose must be after the caller's request.
pub struct MailHints {
    deadline: AtomicU64,
    has_duties: AtomicBool,
    others: Mutex<Option<BTreeSet<String>>>,
}

impl Default for MailHints {
    fn default() -> Self {
        Self {
            deadline: AtomicU64::new(u64::MAX),
            has_duties: AtomicBool::new(false),
            others: Mutex::default(),
        }
    }
}

impl MailHints {
    /// `at` is a block time, in Unix seconds. A time that has passed asks for the next round of mail.
    pub fn note_deadline(&self, at: u64) {
        self.deadline.fetch_min(at, Ordering::Relaxed);
    }

    /// Returns the earliest time that the code behind the caller's notices is waiting for.
    pub fn next_deadline(&self) -> Option<u64> {
        Some(self.deadline.load(Ordering::Relaxed)).filter(|at| *at < u64::MAX)
    }

    /// Records that income, a new member or a request to join can give the caller a notice.
    pub(crate) fn note_duties(&self) {
        self.has_duties.store(true, Ordering::Relaxed);
    }

    pub fn has_duties(&self) -> bool {
        self.has_duties.load(Ordering::Relaxed)
    }

    /// Promises that the request can change only the caller's notices, apart from what the chain will show. Without such
    /// a promise, mail checks the whole group.
    pub fn only_caller(&self) {
        self.only_caller_and([]);
    }

    /// Like [`Self::only_caller`], and includes the holders of these seats.
    pub(crate) fn only_caller_and<'a>(&self, seats: impl IntoIterator<Item = &'a SeatView>) {
        let keys = seats.into_iter().flat_map(|seat| seat.holder.keys());
        let mut others = self.lock();
        others
            .get_or_insert_default()
            .extend(keys.map(str::to_owned));
    }

    /// Returns the keys of the other members whose notices the request can have changed, or `None` if anybody's can have.
    pub fn others(&self) -> Option<BTreeSet<String>> {
        self.lock().clone()
    }

    fn lock(&self) -> MutexGuard<'_, Option<BTreeSet<String>>> {
        self.others.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
