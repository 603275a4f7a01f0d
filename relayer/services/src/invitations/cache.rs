//! Caches what is computed from a whole batch, so that a request costs the same for a list of any length.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use folkmoot_api::invitation::Batch;
use folkmoot_journal::Group;
use hashlink::LinkedHashMap;

use super::invitee::{Invitee, version};
use super::keys::{Leaves, Proofs};
use super::mailings::Mailings;
use super::roster::{Claims, Progress, Roster, Stamp};
use crate::database::Database;

/// The most batches that are kept in memory. The longest list takes about 4 MB.
const CAPACITY: usize = 32;

/// Has no email address, and no private name.
#[derive(Default)]
pub struct InvitationCache {
    pub mailings: Mailings,
    proofs: PerBatch<Arc<Proofs>>,
    /// Each with the state of the group that it was read from.
    claims: PerBatch<(Weak<Group>, Arc<Claims>)>,
    progress: PerBatch<Arc<Progress>>,
}

/// The most recently used values, by the group's address and the batch's number.
struct PerBatch<V>(Mutex<LinkedHashMap<(String, u32), V>>);

impl<V> Default for PerBatch<V> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<V: Clone> PerBatch<V> {
    fn lock(&self) -> MutexGuard<'_, LinkedHashMap<(String, u32), V>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn get(&self, group: &Group, batch: &Batch) -> Option<V> {
        let key = (group.address().to_owned(), batch.batch);
        self.lock().to_back(&key).cloned()
    }

    fn insert(&self, group: &Group, batch: &Batch, value: V) {
        let mut all = self.lock();
        all.insert((group.address().to_owned(), batch.batch), value);
        if all.len() > CAPACITY {
            all.pop_front();
        }
    }
}

impl InvitationCache {
    /// Returns the invitations that the chain accepts now, if this site has them.
    pub(super) async fn proofs(
        &self,
        db: &Database,
        group: &Group,
        batch: &Batch,
    ) -> Result<Option<Arc<Proofs>>, sqlx::Error> {
        if !group.has_valid_root(batch) {
            return Ok(None);
        }
        let cached = self.proofs.get(group, batch);
        if let Some(proofs) = cached.filter(|proofs| proofs.lead_to(&batch.root)) {
            return Ok(Some(proofs));
        }
        let proofs = Proofs::load(db, group, batch).await?.map(Arc::new);
        if let Some(proofs) = &proofs {
            self.proofs.insert(group, batch, Arc::clone(proofs));
        }
        Ok(proofs)
    }

    /// `group` must come from the chain's model, which all callers share.
    pub(super) fn claims(&self, group: &Arc<Group>, batch: &Batch) -> Arc<Claims> {
        let source = Arc::downgrade(group);
        let claims = match self.claims.get(group, batch) {
            Some((cached_source, claims)) if cached_source.ptr_eq(&source) => return claims,
            _ => Arc::new(group.claims(batch.batch)),
        };
        self.claims
            .insert(group, batch, (source, Arc::clone(&claims)));
        claims
    }

    /// `sort_key` is used only if the list has changed.
    pub(super) async fn progress(
        &self,
        db: &Database,
        group: &Arc<Group>,
        batch: &Batch,
        sort_key: impl FnMut(&Invitee) -> String,
    ) -> Result<Arc<Progress>, sqlx::Error> {
        let list = batch.spec.list.to_hex();
        // The version is read before the rows, so that a change in between causes another reload.
        let stamp = Stamp {
            list: batch.spec.list.clone(),
            version: version(db, group.address(), &list).await?,
            root: batch.root.clone(),
            is_root_valid: group.has_valid_root(batch),
        };
        let claims = self.claims(group, batch);
        let cached = self.progress.get(group, batch);
        let roster = match cached.filter(|cached| cached.roster.stamp == stamp) {
            Some(cached) if Arc::ptr_eq(&cached.claims, &claims) => return Ok(cached),
            Some(cached) => Arc::clone(&cached.roster),
            None => {
                let invitees = Invitee::of_list(db, group.address(), &list).await?;
                let leaves = Leaves::current(db, group, batch, &invitees).await?;
                Arc::new(Roster::new(stamp, invitees, &leaves, sort_key))
            }
        };
        let progress = Arc::new(Progress::new(roster, claims));
        // A list that this site lacks can still arrive in the group's archive.
        if !progress.roster.entries.is_empty() {
            self.progress.insert(group, batch, Arc::clone(&progress));
        }
        Ok(progress)
    }
}
