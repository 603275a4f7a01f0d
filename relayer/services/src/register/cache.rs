//! Caches the registers, and builds each reader's view of the model from them.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use folkmoot_api::msg::LinkState;
use folkmoot_journal::{Group, Model, PrivateTexts};
use folkmoot_rules::SeatId;
use folkmoot_words::{Language, Words, say};
use hashlink::LinkedHashMap;

use super::{Privacy, Profile, Reference, Register, store};
use crate::database::Database;

/// How long a visitor without a session may miss another process's change, in seconds. Until then they see a new group
/// as the chain has it.
const MAX_AGE: u64 = 5;
/// The most registers, and the most groups resolved for members, that are kept in memory.
const CAPACITY: usize = 256;

/// The registers that a visitor may read, by group.
pub type Readable = BTreeMap<String, Arc<Register>>;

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

/// The group, the language, and the groups whose registers were used.
type ResolvedKey = (String, &'static str, Vec<String>);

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
        let (profiles, mut readable) = (self.profiles(), Readable::new());
        let own = chain
            .seats_of(wallet)
            .filter(|(_, seat)| seat.left_at.is_none());
        let groups: BTreeSet<&str> = own.flat_map(|(group, _)| quoted_by(chain, group)).collect();
        for group in groups.into_iter().filter(|one| profiles.contains_key(*one)) {
            readable.insert(group.to_owned(), self.load(db, group).await?);
        }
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
        let mut model = Model::clone(chain);
        model.groups.retain(|address, group| {
            let own = privacy(address);
            if own == Privacy::Members && !readable.contains_key(address) {
                return false;
            }
            let is_source = |one: &&str| privacy(one).hides_names() && readable.contains_key(*one);
            let sources: Vec<String> = quoted_by(chain, group)
                .into_iter()
                .filter(is_source)
                .map(str::to_owned)
                .collect();
            if own.hides_names() || !sources.is_empty() {
                *group = self.resolve(group, sources, readable, language);
            }
            true
        });
        Arc::new(model)
    }

    fn resolve(
        &self,
        group: &Arc<Group>,
        sources: Vec<String>,
        readable: &Readable,
        language: Language,
    ) -> Arc<Group> {
        let registers: Vec<_> = sources
            .iter()
            .filter_map(|one| readable.get(one).cloned())
            .collect();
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
        // Every request needs the public view of each group, so those must all fit.
        let capacity = CAPACITY + self.profiles().len() * Language::ALL.len();
        insert(&self.resolved, capacity, key, resolved);
        group
    }
}

/// Returns a group and those whose texts can appear in it: the joint groups above it, and both sides of its oversight.
/// Its members may read their registers. A link counts only if the other group reports it, because any group can claim one.
fn quoted_by<'a>(chain: &'a Model, own: &'a Group) -> BTreeSet<&'a str> {
    let (mut found, mut below) = (BTreeSet::from([own.address()]), vec![own]);
    while let Some(member) = below.pop() {
        let links = member.state.about.uplinks.iter();
        for joint in links.filter_map(|link| chain.group(&link.group)) {
            let seat = joint.state.seats.of(member.address());
            if seat.is_some_and(|seat| seat.link == Some(LinkState::Linked))
                && found.insert(joint.address())
            {
                below.push(joint);
            }
        }
    }
    let links = own.state.about.reviewed.iter();
    let overseen = links
        .filter_map(|link| chain.group(&link.group))
        .filter(|other| {
            let mut houses = other.state.about.houses.iter();
            houses.any(|house| house.group == own.address() && house.state == LinkState::Linked)
        });
    let links = own
        .state
        .about
        .houses
        .iter()
        .filter(|link| link.state == LinkState::Linked);
    let overseers = links
        .filter_map(|link| chain.group(&link.group))
        .filter(|other| {
            let mut reviewed = other.state.about.reviewed.iter();
            reviewed.any(|link| link.group == own.address())
        });
    found.extend(overseen.chain(overseers).map(Group::address));
    found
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
