//! Caches what is computed from a whole batch, so that a request costs the same for a list of any length.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use folkmoot_api::invitation::Batch;
use folkmoot_journal::Group;
use hashlink::LinkedHashMap;

use super::keys::{Leaves, Proofs};
use super::mailings::Mailings;
use super::roster::{Claims, Progress, Roster, Stamp};
use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::people::invitee::{Dispatch, Invitee, version};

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
    /// With [unsorted](Roster::unsorted) rosters.
    totals: PerBatch<Arc<Progress>>,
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

impl PerBatch<Arc<Progress>> {
    /// Returns `None` if the roster must be loaded.
    fn reuse(
        &self,
        group: &Group,
        batch: &Batch,
        stamp: &Stamp,
        claims: &Arc<Claims>,
    ) -> Option<Arc<Progress>> {
        let cached = self.get(group, batch);
        let cached = cached.filter(|cached| cached.roster.stamp == *stamp)?;
        if Arc::ptr_eq(&cached.claims, claims) {
            return Some(cached);
        }
        Some(self.store(group, batch, Arc::clone(&cached.roster), Arc::clone(claims)))
    }

    fn store(
        &self,
        group: &Group,
        batch: &Batch,
        roster: Arc<Roster>,
        claims: Arc<Claims>,
    ) -> Arc<Progress> {
        let progress = Arc::new(Progress::new(roster, claims));
        // A list that this site lacks can still arrive in the group's archive.
        if !progress.roster.entries.is_empty() {
            self.insert(group, batch, Arc::clone(&progress));
        }
        progress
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
            cached => {
                // Most changes to a group admit nobody. The same pointer then saves counting the list again.
                let current = Arc::new(group.claims(batch.batch));
                let earlier = cached.map(|(_, claims)| claims);
                earlier
                    .filter(|earlier| *earlier == current)
                    .unwrap_or(current)
            }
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
        let stamp = stamp(db, group, batch).await?;
        let claims = self.claims(group, batch);
        if let Some(progress) = self.progress.reuse(group, batch, &stamp, &claims) {
            return Ok(progress);
        }
        let invitees = Invitee::of_list(db, group.address(), &stamp.list.to_hex()).await?;
        let leaves = Leaves::current(db, group, batch, &invitees).await?;
        let roster = Roster::new(stamp, invitees, &leaves, sort_key);
        Ok(self.progress.store(group, batch, Arc::new(roster), claims))
    }

    /// Like [`Self::progress`], but only for counting. Each mailed link changes the list, so loading it must be cheap.
    pub(super) async fn totals(
        &self,
        db: &Database,
        group: &Arc<Group>,
        batch: &Batch,
    ) -> Result<Arc<Progress>, sqlx::Error> {
        let stamp = stamp(db, group, batch).await?;
        let claims = self.claims(group, batch);
        for cache in [&self.progress, &self.totals] {
            if let Some(progress) = cache.reuse(group, batch, &stamp, &claims) {
                return Ok(progress);
            }
        }
        let lines = Dispatch::lines(db, group.address(), &stamp.list.to_hex()).await?;
        let leaves = Leaves::unchecked(db, group, batch).await?;
        let leaves = leaves.filter(|_| stamp.is_root_valid).unwrap_or_default();
        let invitees = lines.lines().filter_map(Dispatch::from_line);
        let roster = Roster::unsorted(stamp, invitees, &leaves);
        Ok(self.totals.store(group, batch, Arc::new(roster), claims))
    }
}

/// Call this before reading the rows, so that a change in between causes another reload.
async fn stamp(db: &Database, group: &Group, batch: &Batch) -> Result<Stamp, sqlx::Error> {
    Ok(Stamp {
        list: batch.spec.list.clone(),
        version: version(db, group.address(), &batch.spec.list.to_hex()).await?,
        root: batch.root.clone(),
        is_root_valid: group.has_valid_root(batch),
    })
}

impl<'a> Context<'a> {
    pub fn invitations(self) -> &'a InvitationCache {
        self.caches.get()
    }
}
