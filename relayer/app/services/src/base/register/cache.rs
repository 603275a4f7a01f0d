//! Caches the registers, and builds each reader's view of the model from them.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::ops::Deref;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use folkmoot_words::{Language, Words, say};
use hashlink::LinkedHashMap;

use super::access::{Access, ReadableGroups, quoted_by};
use super::author::Reader;
use super::members::cache::ListCache;
use super::members::stored::StoredList;
use super::missing::Profiles;
use super::privacy::Privacy;
use super::publishing;
use super::resolver::GrowingResolver;
use super::snapshot::Register;
use super::store::{self, Profile};
use crate::base::addresses::Addresses;
use crate::base::database::Database;
use crate::base::health::Check;
use crate::base::last_refresh::LastRefresh;
use crate::base::membership::{renamed_partners, with_partners_at};
use crate::base::restrictions::Restrictions;

/// How long a visitor without a session may miss another process's change, in seconds. Until then they see a new group
/// as the chain has it.
const MAX_AGE: u64 = 5;
/// The most registers, and the most groups resolved for members, that are kept in memory.
pub const CAPACITY: usize = 256;

/// The registers that a visitor may read, by group.
#[derive(Clone, Default)]
pub struct Readable {
    current: BTreeMap<String, Arc<Register>>,
    /// The registers of joint groups that the visitor's groups have left, without the later texts.
    former: BTreeMap<String, Arc<Register>>,
    /// The groups in which texts from `former` are resolved.
    with_history: BTreeSet<String>,
    reader: Arc<Reader>,
}

impl Readable {
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns as much of a group's register as the visitor may read, even as a former partner.
    pub(crate) fn current_or_former(&self, group: &str) -> Option<&Arc<Register>> {
        self.current.get(group).or_else(|| self.former.get(group))
    }

    fn admits(&self, group: &str, privacy: Privacy, is_suspended: bool) -> bool {
        let is_current = self.current.contains_key(group);
        let has_history = self.with_history.contains(group);
        privacy.admits(is_suspended, is_current, has_history)
    }

    /// Drops the current registers of all other groups.
    pub(crate) fn keep_only(&mut self, groups: &BTreeSet<&str>) {
        self.current
            .retain(|group, _| groups.contains(group.as_str()));
    }

    /// Identifies the unsigned texts that the visitor may read.
    pub(crate) const fn reader(&self) -> &Arc<Reader> {
        &self.reader
    }

    /// Also admits the joint groups that the visitor's groups have left. Use such a view only to look up what those
    /// groups voted on.
    #[must_use]
    pub fn including_former(&self) -> Self {
        let mut all = self.clone();
        all.current = self.former.clone();
        all.current.extend(self.current.clone());
        all
    }
}

impl Deref for Readable {
    type Target = BTreeMap<String, Arc<Register>>;

    fn deref(&self) -> &Self::Target {
        &self.current
    }
}

#[derive(Default)]
pub struct Registers {
    /// A suspended group is hidden like a members-only one.
    pub restrictions: Restrictions,
    /// Set if `folkmoot serve` runs the site. The web app restarts when they change.
    pub addresses: Option<Addresses>,
    profiles: Mutex<Profiles>,
    sum_of_versions: AtomicI64,
    last_refresh: LastRefresh,
    /// Held while the profiles are read, so that an older result can't replace a newer one.
    refreshing: tokio::sync::Mutex<()>,
    loaded: Mutex<LinkedHashMap<String, Arc<Register>>>,
    resolved: Mutex<LinkedHashMap<ResolvedKey, Resolved>>,
    pub(super) lists: ListCache,
}

/// The group, the language, the groups whose registers were used, each with its time limit, and the renamed partners.
type ResolvedKey = (
    String,
    &'static str,
    Vec<(String, Option<u64>)>,
    Vec<(SeatId, String)>,
);

#[derive(Clone)]
struct Resolved {
    /// The versions of the registers that were used.
    versions: Vec<i64>,
    texts: Arc<GrowingResolver>,
    group: Arc<Group>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns a cached value, and marks it as the most recently used.
fn get<K: Eq + Hash, V: Clone>(cache: &Mutex<LinkedHashMap<K, V>>, key: &K) -> Option<V> {
    lock(cache).to_back(key).cloned()
}

/// Caches a value, and evicts the least recently used one if the cache is full.
fn insert<K: Eq + Hash, V>(cache: &Mutex<LinkedHashMap<K, V>>, capacity: usize, key: K, value: V) {
    let mut cache = lock(cache);
    cache.insert(key, value);
    if cache.len() > capacity {
        cache.pop_front();
    }
}

impl Registers {
    pub fn new(restrictions: Restrictions, addresses: Option<Addresses>) -> Self {
        Self {
            restrictions,
            addresses,
            ..Self::default()
        }
    }

    pub fn profiles(&self) -> Arc<BTreeMap<String, Profile>> {
        lock(&self.profiles).effective()
    }

    /// Makes the private groups that have no register here members-only. [`Self::view`] does this too.
    pub fn find_missing(&self, chain: &Arc<Model>) {
        lock(&self.profiles).examine(chain);
    }

    /// Whether the chain shows a group to be private, although this site has no settings that say so.
    pub fn is_missing(&self, group: &str) -> bool {
        lock(&self.profiles).missing().contains(group)
    }

    /// Returns the health check that names the private groups without a register.
    pub fn check(&self, chain: &Arc<Model>) -> Check {
        self.find_missing(chain);
        let missing = lock(&self.profiles).missing().clone();
        let groups = missing.iter().filter_map(|group| chain.group(group));
        let names: Vec<String> = groups.map(|group| group.name().to_owned()).collect();
        if names.is_empty() {
            return Check::ok("registers", |words| say!(words, "registers-complete"));
        }
        let found = move |words: &Words| {
            let groups = words.list(names.iter().map(|name| words.quoted(name)));
            say!(words, "registers-missing", groups = groups)
        };
        Check::warning("registers", found, |words| {
            say!(words, "registers-missing-remedy")
        })
    }

    pub fn profile(&self, group: &str) -> Profile {
        self.profiles().get(group).cloned().unwrap_or_default()
    }

    /// Returns a group's level. On a site, an address that neither `chain` nor the database knows is members-only.
    pub fn privacy_of(&self, chain: &Model, group: &str) -> Privacy {
        lock(&self.profiles).privacy_of(chain, group)
    }

    pub(super) fn default_to_members(&self) {
        lock(&self.profiles).default_to_members();
    }

    pub(super) fn default_levels(&self, chain: &Arc<Model>) -> BTreeMap<String, Privacy> {
        self.find_missing(chain);
        lock(&self.profiles).defaults().clone()
    }

    /// Takes the stored profile of every group, by its address.
    pub fn replace_profiles(&self, stored: BTreeMap<String, Profile>) {
        lock(&self.profiles).replace_stored(stored);
    }

    pub async fn refresh(&self, db: &Database) -> Result<(), sqlx::Error> {
        let sum_of_versions = store::sum_of_versions(db).await?;
        self.refresh_to(db, sum_of_versions).await
    }

    /// Returns the argument for [`Self::refresh_to`]. If `db` has a cache, the result is still at least as new as `chain`.
    pub async fn sum_of_versions(db: &Database, chain: &Model) -> Result<i64, sqlx::Error> {
        let key = format!("register-versions/{}", chain.position);
        db.cached(key, Box::pin(store::sum_of_versions(db))).await
    }

    /// Like [`Self::refresh`], for a caller who has just read the sum of the registers' versions.
    pub async fn refresh_to(&self, db: &Database, sum_of_versions: i64) -> Result<(), sqlx::Error> {
        if sum_of_versions != self.sum_of_versions.load(Ordering::SeqCst) {
            let _turn = self.refreshing.lock().await;
            let all = store::profiles(db).await?;
            let sum = all.iter().map(|one| one.version).sum();
            let all = all.into_iter().map(|one| (one.group.clone(), one));
            self.replace_profiles(all.collect());
            self.sum_of_versions.store(sum, Ordering::SeqCst);
        }
        Ok(())
    }

    /// Refreshes an old cache in the background, so that a slow database delays no public page.
    pub fn refresh_if_old(self: &Arc<Self>, db: &Database, now: u64) {
        if self.last_refresh.claim(now, MAX_AGE) {
            let (cache, db) = (Arc::clone(self), db.clone());
            tokio::spawn(async move { drop(cache.refresh(&db).await) });
        }
    }

    /// Returns a group's register, whoever is asking. The cache must have been refreshed.
    pub async fn load(&self, db: &Database, group: &str) -> Result<Arc<Register>, sqlx::Error> {
        let profile = self.profile(group);
        let key = group.to_owned();
        let cached = get(&self.loaded, &key);
        let earlier = match cached.filter(|cached| cached.generation() == profile.generation()) {
            Some(cached) if cached.version() >= profile.version => return Ok(cached),
            Some(cached) => cached,
            None => Arc::new(Register::empty(profile.generation())),
        };
        let texts = store::texts_after(db, group, earlier.version()).await?;
        let mut register = earlier.with(texts, profile.version);
        if register.list.version != Some(profile.list_version) {
            let list = Box::pin(StoredList::load(db, group, profile.list_version));
            register.list = Arc::new(list.await?);
        }
        let register = Arc::new(register);
        insert(&self.loaded, CAPACITY, key, Arc::clone(&register));
        Ok(register)
    }

    /// Returns the version of a register that was loaded last, if it is still in memory.
    pub(crate) fn latest(&self, group: &str) -> Option<Arc<Register>> {
        lock(&self.loaded).get(group).cloned()
    }

    /// Like [`Self::load`], after publishing the texts that the chain now refers to.
    pub(crate) async fn load_settled(
        &self,
        db: &Database,
        chain: &Model,
        group: &str,
    ) -> Result<Arc<Register>, sqlx::Error> {
        // Members can still read while the database refuses writes. The next request tries again.
        if let Err(error) = self.settle(db, chain, group).await {
            tracing::warn!(%error, group, "signed texts couldn't be published");
        }
        self.load(db, group).await
    }

    async fn settle(&self, db: &Database, chain: &Model, group: &str) -> Result<(), sqlx::Error> {
        if self.profile(group).needs_review && publishing::review(db, chain, group).await? {
            self.refresh(db).await?;
        }
        let register = self.load(db, group).await?;
        let mut sources = register.sources(group);
        // A proposal for a joint group can appear first in a partner that isn't the author's own group.
        if let Some(joint) = chain.group(group).filter(|_| register.has_hidden()) {
            let partners = with_partners_at(chain, joint, chain.now.at);
            sources.extend(partners.into_iter().map(Group::address));
        }
        for source in sources {
            let Some(current) = chain.groups.get(source) else {
                continue;
            };
            if publishing::publish_mentioned(db, &register, current).await? {
                self.refresh(db).await?;
            }
            register.set_searched(current);
        }
        Ok(())
    }

    /// Returns the registers that a signed-in wallet may read.
    pub async fn readable_by(
        &self,
        db: &Database,
        chain: &Model,
        wallet: &str,
    ) -> Result<Readable, sqlx::Error> {
        self.refresh(db).await?;
        self.readable_after_refresh(db, chain, wallet).await
    }

    /// Like [`Self::readable_by`], for a caller who has just refreshed the cache.
    pub async fn readable_after_refresh(
        &self,
        db: &Database,
        chain: &Model,
        wallet: &str,
    ) -> Result<Readable, sqlx::Error> {
        let profiles = self.profiles();
        let access = Access::of(chain, wallet);
        let mut readable = Readable {
            reader: Arc::new(Reader::new(chain, wallet)),
            ..Readable::new()
        };
        for &group in &access.current {
            if profiles.contains_key(group) {
                let register = self.load_settled(db, chain, group).await?;
                readable.current.insert(group.to_owned(), register);
            }
        }
        for (&group, &until) in &access.former {
            if profiles.contains_key(group) {
                let register = self.load_settled(db, chain, group).await?.before(until);
                readable.former.insert(group.to_owned(), Arc::new(register));
            }
        }
        let groups = access.current.iter().chain(access.former.keys());
        readable.with_history = groups.map(|group| (*group).to_owned()).collect();
        Ok(readable)
    }

    /// Whether [`Self::view`] would have the group. Call [`Self::find_missing`] first.
    pub(crate) fn shows(&self, group: &str, readable: &ReadableGroups) -> bool {
        let privacy = self.profiles().get(group).map(|profile| profile.privacy);
        let is_suspended = self.restrictions.is_suspended(group);
        let is_current = readable.current.contains(group);
        let has_history = is_current || readable.former.contains(group);
        (privacy.unwrap_or_default()).admits(is_suspended, is_current, has_history)
    }

    /// Returns the model without the groups that the reader may not see, and with references resolved.
    pub fn view(&self, chain: &Arc<Model>, readable: &Readable, language: Language) -> Arc<Model> {
        self.find_missing(chain);
        let profiles = self.profiles();
        let privacy = |group: &str| {
            profiles
                .get(group)
                .map(|one| one.privacy)
                .unwrap_or_default()
        };
        let has_suspensions = self.restrictions.has_suspensions();
        let has_corrections = |group: &str| {
            readable
                .get(group)
                .is_some_and(|register| register.corrected_seats().next().is_some())
        };
        let has_new_names = || {
            chain
                .groups
                .values()
                .any(|group| group.renaming().is_some() || has_corrections(group.address()))
        };
        if !has_suspensions
            && profiles.values().all(|one| one.privacy == Privacy::Public)
            && !has_new_names()
        {
            return Arc::clone(chain);
        }
        // Every request needs the public view of each group, so those must all fit.
        let capacity = CAPACITY + chain.groups.len() * Language::ALL.len();
        let mut model = Model::clone(chain);
        model.groups.retain(|address, group| {
            let is_suspended = has_suspensions && self.restrictions.is_suspended(address);
            if !readable.admits(address, privacy(address), is_suspended) {
                return false;
            }
            let mut quoted = quoted_by(chain, group);
            if readable.with_history.contains(address) {
                quoted.extend(readable.former.keys().map(String::as_str));
            }
            quoted.retain(|source| privacy(source).hides_names() || has_corrections(source));
            let renamed = renamed_partners(chain, group);
            // A group keeps the titles of its votes in joint groups that it has left.
            if !quoted.is_empty() || !renamed.is_empty() || group.rolled_up().next().is_some() {
                let sources = quoted.into_iter().filter_map(|source| {
                    let register = readable.current_or_former(source)?;
                    Some((source.to_owned(), Arc::clone(register)))
                });
                let sources = sources.collect();
                *group = self.resolve(group, sources, renamed, capacity, language);
            }
            true
        });
        Arc::new(model)
    }

    fn resolve(
        &self,
        group: &Arc<Group>,
        sources: Vec<(String, Arc<Register>)>,
        renamed: Vec<(SeatId, String)>,
        capacity: usize,
        language: Language,
    ) -> Arc<Group> {
        let (sources, registers): (Vec<_>, Vec<_>) = sources
            .into_iter()
            .map(|(source, register)| ((source, register.until()), register))
            .unzip();
        let own = sources
            .iter()
            .position(|(source, _)| source == group.address());
        let key = (
            group.address().to_owned(),
            language.code(),
            sources,
            renamed.clone(),
        );
        let versions: Vec<_> = registers
            .iter()
            .map(|register| register.version())
            .collect();
        let cached = get(&self.resolved, &key).filter(|cached| cached.texts.advance(&registers));
        let resolved = match cached {
            Some(cached)
                if cached.versions == versions
                    && std::ptr::eq(cached.group.on_chain(), group.as_ref()) =>
            {
                return cached.group;
            }
            Some(cached) => Resolved {
                group: Arc::new(group.reveal_like(&cached.group)),
                texts: cached.texts,
                versions,
            },
            None => {
                let texts = Arc::new(GrowingResolver::new(registers, own, renamed, language));
                let mut revealed = group.reveal(Arc::<GrowingResolver>::clone(&texts));
                self.share_seats(&key, &mut revealed);
                let group = Arc::new(revealed);
                Resolved {
                    versions,
                    texts,
                    group,
                }
            }
        };
        let group = Arc::clone(&resolved.group);
        insert(&self.resolved, capacity, key, resolved);
        group
    }

    /// Keeps one copy of the members for all languages, which differ only in the placeholder for a missing name.
    fn share_seats(&self, (address, _, sources, renamed): &ResolvedKey, revealed: &mut Group) {
        for language in Language::ALL {
            let key = (
                address.clone(),
                language.code(),
                sources.clone(),
                renamed.clone(),
            );
            if let Some(other) = get(&self.resolved, &key)
                && other.group.state.seats == revealed.state.seats
            {
                revealed.state.seats = Arc::clone(&other.group.state.seats);
                return;
            }
        }
    }
}
