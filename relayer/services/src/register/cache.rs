//! Caches the registers, and builds each reader's view of the model from them.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::ops::Deref;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_journal::{Group, Model, PrivateTexts};
use folkmoot_rules::SeatId;
use folkmoot_words::{Language, Words, say};
use hashlink::LinkedHashMap;

use super::access::{Access, quoted_by};
use super::{Privacy, Profile, Reference, Register, store};
use crate::database::Database;

/// How long a visitor without a session may miss another process's change, in seconds. Until then they see a new group
/// as the chain has it.
const MAX_AGE: u64 = 5;
/// The most registers, and the most groups resolved for members, that are kept in memory.
const CAPACITY: usize = 256;

/// The registers that a visitor may read, by group.
#[derive(Clone, Default)]
pub struct Readable {
    current: BTreeMap<String, Arc<Register>>,
    /// The registers of joint groups that the visitor's groups have left, without the later texts.
    former: BTreeMap<String, Arc<Register>>,
    /// The groups in which texts from `former` are resolved.
    with_history: BTreeSet<String>,
}

impl Readable {
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns as much of a group's register as the visitor may read, even as a former partner.
    pub fn current_or_former(&self, group: &str) -> Option<&Arc<Register>> {
        self.current.get(group).or_else(|| self.former.get(group))
    }

    /// Drops the current registers of all other groups.
    pub(crate) fn keep_only(&mut self, groups: &BTreeSet<&str>) {
        self.current
            .retain(|group, _| groups.contains(group.as_str()));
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
    profiles: Mutex<Arc<BTreeMap<String, Profile>>>,
    sum_of_versions: AtomicI64,
    refreshed_at: AtomicU64,
    /// Held while the profiles are read, so that an older result can't replace a newer one.
    refreshing: tokio::sync::Mutex<()>,
    loaded: Mutex<LinkedHashMap<String, Arc<Register>>>,
    resolved: Mutex<LinkedHashMap<ResolvedKey, Resolved>>,
}

/// The group, the language, and the groups whose registers were used, each with its time limit.
type ResolvedKey = (String, &'static str, Vec<(String, Option<u64>)>);

#[derive(Clone)]
struct Resolved {
    /// The sum of the versions of the registers that were used.
    version: i64,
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
    pub fn profiles(&self) -> Arc<BTreeMap<String, Profile>> {
        Arc::clone(&lock(&self.profiles))
    }

    pub fn profile(&self, group: &str) -> Profile {
        self.profiles().get(group).cloned().unwrap_or_default()
    }

    pub async fn refresh(&self, db: &Database) -> Result<(), sqlx::Error> {
        if store::sum_of_versions(db).await? != self.sum_of_versions.load(Ordering::SeqCst) {
            let _turn = self.refreshing.lock().await;
            let all = store::profiles(db).await?;
            let sum = all.iter().map(|one| one.version).sum();
            let all = all.into_iter().map(|one| (one.group.clone(), one));
            *lock(&self.profiles) = Arc::new(all.collect());
            self.sum_of_versions.store(sum, Ordering::SeqCst);
        }
        Ok(())
    }

    /// Refreshes an old cache in the background, so that a slow database delays no public page.
    pub fn refresh_if_old(self: &Arc<Self>, db: &Database, now: u64) {
        let claim = |at: u64| (now.abs_diff(at) >= MAX_AGE).then_some(now);
        let order = Ordering::Relaxed;
        if self.refreshed_at.fetch_update(order, order, claim).is_ok() {
            let (cache, db) = (Arc::clone(self), db.clone());
            tokio::spawn(async move { drop(cache.refresh(&db).await) });
        }
    }

    /// Returns a group's register, whoever is asking. The cache must have been refreshed.
    pub async fn load(&self, db: &Database, group: &str) -> Result<Arc<Register>, sqlx::Error> {
        let version = self.profile(group).version;
        let key = group.to_owned();
        let cached = get(&self.loaded, &key);
        if let Some(register) = cached.filter(|register| register.version == version) {
            return Ok(register);
        }
        let register = Arc::new(store::register(db, group, version).await?);
        insert(&self.loaded, CAPACITY, key, Arc::clone(&register));
        Ok(register)
    }

    /// Returns the registers that a signed-in wallet may read.
    pub async fn readable_by(
        &self,
        db: &Database,
        chain: &Model,
        wallet: &str,
    ) -> Result<Readable, sqlx::Error> {
        self.refresh(db).await?;
        let profiles = self.profiles();
        let access = Access::of(chain, wallet);
        let mut readable = Readable::new();
        for &group in &access.current {
            if profiles.contains_key(group) {
                readable
                    .current
                    .insert(group.to_owned(), self.load(db, group).await?);
            }
        }
        for (&group, &until) in &access.former {
            if profiles.contains_key(group) {
                let register = self.load(db, group).await?.before(until);
                readable.former.insert(group.to_owned(), Arc::new(register));
            }
        }
        let groups = access.current.iter().chain(access.former.keys());
        readable.with_history = groups.map(|group| (*group).to_owned()).collect();
        Ok(readable)
    }

    /// Returns the model without the groups that the reader may not see, and with references resolved.
    pub fn view(&self, chain: &Arc<Model>, readable: &Readable, language: Language) -> Arc<Model> {
        let profiles = self.profiles();
        let privacy = |group: &str| {
            profiles
                .get(group)
                .map(|one| one.privacy)
                .unwrap_or_default()
        };
        if profiles.values().all(|one| one.privacy == Privacy::Public) {
            return Arc::clone(chain);
        }
        // Every request needs the public view of each group, so those must all fit.
        let capacity = CAPACITY + chain.groups.len() * Language::ALL.len();
        let mut model = Model::clone(chain);
        model.groups.retain(|address, group| {
            let own = privacy(address);
            if own == Privacy::Members && !readable.contains_key(address) {
                return false;
            }
            let mut quoted = quoted_by(chain, group);
            if readable.with_history.contains(address) {
                quoted.extend(readable.former.keys().map(String::as_str));
            }
            quoted.retain(|source| privacy(source).hides_names());
            // A group keeps the titles of its votes in joint groups that it has left.
            if !quoted.is_empty() || group.rolled_up().next().is_some() {
                let sources = quoted.into_iter().filter_map(|source| {
                    let register = readable.current_or_former(source)?;
                    Some((source.to_owned(), Arc::clone(register)))
                });
                let sources = sources.collect();
                *group = self.resolve(group, sources, capacity, language);
            }
            true
        });
        Arc::new(model)
    }

    fn resolve(
        &self,
        group: &Arc<Group>,
        sources: Vec<(String, Arc<Register>)>,
        capacity: usize,
        language: Language,
    ) -> Arc<Group> {
        let (sources, registers): (Vec<_>, Vec<_>) = sources
            .into_iter()
            .map(|(source, register)| ((source, register.until), register))
            .unzip();
        let version = registers.iter().map(|one| one.version).sum();
        let key = (group.address().to_owned(), language.code(), sources);
        let cached = get(&self.resolved, &key).filter(|cached| cached.version == version);
        let group = Arc::new(match cached {
            Some(cached) if std::ptr::eq(cached.group.on_chain(), group.as_ref()) => {
                return cached.group;
            }
            Some(cached) => group.reveal_like(&cached.group),
            None => group.reveal(Arc::new(Resolver::new(registers, language))),
        });
        let resolved = Resolved {
            version,
            group: Arc::clone(&group),
        };

        insert(&self.resolved, capacity, key, resolved);
        group
    }
}

/// Resolves references from some registers, and words those that none of them has.
pub struct Resolver {
    registers: Vec<Arc<Register>>,
    words: Words,
}

impl Resolver {
    pub fn new(registers: Vec<Arc<Register>>, language: Language) -> Self {
        let words = Words {
            language,
            ..Words::default()
        };
        Self { registers, words }
    }

    /// Returns what to show for any text.
    pub fn shown(&self, on_chain: &str) -> String {
        self.text(on_chain).unwrap_or_else(|| on_chain.to_owned())
    }

    fn find(&self, reference: Reference) -> Option<String> {
        let mut registers = self.registers.iter();
        registers
            .find_map(|one| one.text(reference))
            .map(str::to_owned)
    }
}

impl PrivateTexts for Resolver {
    fn text(&self, on_chain: &str) -> Option<String> {
        let found = self.find(Reference::parse(on_chain)?);
        Some(found.unwrap_or_else(|| say!(self.words, "private-text")))
    }

    fn name(&self, seat: SeatId, on_chain: &str) -> Option<String> {
        let found = self.find(Reference::parse(on_chain)?);
        Some(found.unwrap_or_else(|| say!(self.words, "member-number", seat = seat.to_string())))
    }
}

#[cfg(test)]
mod tests;
