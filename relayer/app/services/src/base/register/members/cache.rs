//! Keeps each group's index, so that a page costs the same for a list of any length.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use folkmoot_journal::{Group, Seats};
use hashlink::LinkedHashMap;

use super::admitted::Admitted;
use super::endings::{self, BallotStamp};
use super::index::ListIndex;
use crate::base::register::snapshot::Register;

/// The most groups whose lists are kept in memory.
const CAPACITY: usize = 256;

#[derive(Clone)]
struct Cached {
    register: Weak<Register>,
    seats: Weak<Seats>,
    ballots: BallotStamp,
    index: Arc<ListIndex>,
}

#[derive(Default)]
pub(crate) struct ListCache(Mutex<LinkedHashMap<String, Cached>>);

impl ListCache {
    fn lock(&self) -> MutexGuard<'_, LinkedHashMap<String, Cached>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn index(&self, group: &Group, register: &Arc<Register>) -> Arc<ListIndex> {
        let group = group.on_chain();
        let seats = Arc::downgrade(&group.state.seats);
        let source = Arc::downgrade(register);
        let cached = self.lock().to_back(group.address()).cloned();
        let index = match cached {
            Some(cached)
                if cached.seats.ptr_eq(&seats)
                    && cached.register.ptr_eq(&source)
                    && cached.ballots == BallotStamp::of(group, &cached.index.admitted) =>
            {
                return cached.index;
            }
            Some(cached) if cached.index.admitted.is_current(group, register) => {
                let admitted = &cached.index.admitted;
                if cached.seats.ptr_eq(&seats)
                    && cached.index.gaps == endings::gaps(group, admitted)
                {
                    cached.index
                } else {
                    Arc::new(ListIndex::new(group, admitted))
                }
            }
            _ => Arc::new(ListIndex::new(
                group,
                &Arc::new(Admitted::new(group, register)),
            )),
        };
        let cached = Cached {
            register: source,
            seats,
            ballots: BallotStamp::of(group, &index.admitted),
            index: Arc::clone(&index),
        };
        let mut all = self.lock();
        all.insert(group.address().to_owned(), cached);
        if all.len() > CAPACITY {
            all.pop_front();
        }
        index
    }
}
