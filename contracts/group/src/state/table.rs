//! Typed storage, with cw-storage-plus keys and postcard-encoded values. Writing a byte costs 30 gas and reading one
//! costs 3, so records contain no field names or decimal digits.
//!
//! Reads return plain values. Only this contract writes its storage, so a missing or corrupt record aborts the call.

use std::fmt::Display;
use std::marker::PhantomData;

use cosmwasm_std::{Binary, Order, Storage};
use cw_storage_plus::{
    Bound, Bounder, Item, Key, KeyDeserialize, Map, Prefixer, PrimaryKey, range_with_prefix,
};
use folkmoot_wire::{Decode, Encode, Version, from_record, to_record};

use crate::error::{ContractError, FoundingError};
use crate::state::abort::{OrAbort, abort};
use crate::state::storage::{SINGLES, TABLES};

/// The first byte of each record: the version of its layout. A new field names the version that added it
/// (`#[wire(since = 3)]`). Old records are upgraded as they are read, because a migration could not visit all of them in
/// one block.
const VERSION: Version = 1;

/// Release 26a1be1 wrote this version, with a different layout. Only `folkmoot-upgrade` reads it, so the version after 1
/// is 3.
const RETIRED: Version = 2;
const _: () = assert!(VERSION != RETIRED);

/// A single stored record.
pub struct Single<T>(Item<()>, PhantomData<T>);

impl<T: Encode + Decode> Single<T> {
    /// Declares a record under a key.
    pub const fn new(key: &'static str) -> Self {
        Self(Item::new(key), PhantomData)
    }

    /// Loads the record if it exists.
    pub fn may_load(&self, storage: &dyn Storage) -> Option<T> {
        read_record(storage, self.0.as_slice())
    }

    /// Loads the record, and aborts if it doesn't exist.
    pub fn load(&self, storage: &dyn Storage) -> T {
        require_record(read_record(storage, self.0.as_slice()), self.0.as_slice())
    }

    pub fn save(&self, storage: &mut dyn Storage, value: &T) {
        write_record(storage, self.0.as_slice(), value);
    }

    pub(crate) fn exists(&self, storage: &dyn Storage) -> bool {
        self.0.exists(storage)
    }

    pub(crate) fn remove(&self, storage: &mut dyn Storage) {
        self.0.remove(storage);
    }
}

/// Records of one kind, each under its own key.
pub struct Table<K, T> {
    namespace: &'static str,
    keys: Map<K, ()>,
    values: PhantomData<T>,
}

impl<'a, K: PrimaryKey<'a>, T: Encode + Decode> Table<K, T> {
    /// Declares a table under a namespace.
    pub const fn new(namespace: &'static str) -> Self {
        Self {
            namespace,
            keys: Map::new(namespace),
            values: PhantomData,
        }
    }

    /// Loads a record if it exists.
    pub fn may_load(&self, storage: &dyn Storage, key: K) -> Option<T> {
        read_record(storage, &self.keys.key(key))
    }

    /// Loads a record, and aborts if it doesn't exist.
    pub fn load(&self, storage: &dyn Storage, key: K) -> T {
        let key = self.keys.key(key);
        require_record(read_record(storage, &key), &key)
    }

    pub fn save(&self, storage: &mut dyn Storage, key: K, value: &T) {
        write_record(storage, &self.keys.key(key), value);
    }

    pub fn remove(&self, storage: &mut dyn Storage, key: K) {
        self.keys.remove(storage, key);
    }
}

impl<'a, K, T> Table<K, T>
where
    K: PrimaryKey<'a> + KeyDeserialize + Bounder<'a>,
    K::Output: 'static,
    T: Decode,
{
    /// Iterates over the records between two bounds, converting each key to `I`.
    pub fn range<'c, I: From<K::Output>>(
        &self,
        storage: &'c dyn Storage,
        min: Option<Bound<'a, K>>,
        max: Option<Bound<'a, K>>,
        order: Order,
    ) -> impl Iterator<Item = (I, T)> + use<'c, 'a, I, K, T> {
        let all = key_prefix(self.namespace, &[]);
        range::<I, K, T>(storage, &all, min, max, order)
    }

    /// Returns the highest key.
    pub fn last_key(&self, storage: &dyn Storage) -> Option<K::Output> {
        let mut keys = self.keys.keys(storage, None, None, Order::Descending);
        keys.next().map(OrAbort::or_abort)
    }

    /// Iterates over all keys in ascending order.
    pub fn keys<'c>(
        &self,
        storage: &'c dyn Storage,
    ) -> impl Iterator<Item = K::Output> + use<'c, 'a, K, T> {
        self.keys
            .keys(storage, None, None, Order::Ascending)
            .map(OrAbort::or_abort)
    }
}

impl<'a, K, T> Table<K, T>
where
    K: PrimaryKey<'a>,
    K::Suffix: PrimaryKey<'a> + KeyDeserialize + Bounder<'a>,
    <K::Suffix as KeyDeserialize>::Output: 'static,
    T: Decode,
{
    /// Iterates over the records with a key prefix, converting the rest of each key to `I`.
    pub fn range_with_key_prefix<'c, I: From<<K::Suffix as KeyDeserialize>::Output>>(
        &self,
        storage: &'c dyn Storage,
        prefix: K::Prefix,
        after: Option<Bound<'a, K::Suffix>>,
    ) -> impl Iterator<Item = (I, T)> + use<'c, 'a, I, K, T> {
        let prefix = key_prefix(self.namespace, &prefix.prefix());
        range::<I, K::Suffix, T>(storage, &prefix, after, None, Order::Ascending)
    }
}

fn range<'a, 'c, I, K, T>(
    storage: &'c dyn Storage,
    prefix: &[u8],
    min: Option<Bound<'a, K>>,
    max: Option<Bound<'a, K>>,
    order: Order,
) -> impl Iterator<Item = (I, T)> + use<'c, 'a, I, K, T>
where
    I: From<K::Output>,
    K: KeyDeserialize + Bounder<'a>,
    K: PrimaryKey<'a>,
    T: Decode,
{
    let min = min.map(|bound| bound.to_raw_bound());
    let max = max.map(|bound| bound.to_raw_bound());
    range_with_prefix(storage, prefix, min, max, order)
        .map(|(key, value)| (K::from_vec(key).or_abort().into(), decode_record(&value)))
}

/// Encodes a key prefix: the namespace and each part, each preceded by its length.
fn key_prefix(namespace: &str, parts: &[Key]) -> Vec<u8> {
    let parts = parts.iter().map(AsRef::as_ref);
    let mut bytes = Vec::new();
    for part in [namespace.as_bytes()].into_iter().chain(parts) {
        let length = u16::try_from(part.len()).unwrap_or(u16::MAX);
        bytes.extend(length.to_be_bytes());
        bytes.extend(part);
    }
    bytes
}

fn read_record<T: Decode>(storage: &dyn Storage, key: &[u8]) -> Option<T> {
    storage.get(key).map(|bytes| decode_record(&bytes))
}

fn decode_record<T: Decode>(bytes: &[u8]) -> T {
    let (version, fields) = split_version(bytes).unwrap_or_else(|error| abort(&error));
    from_record(fields, version).unwrap_or_else(|error| abort_at(&error, bytes))
}

/// Splits a record into its version, which this code must know, and its fields.
fn split_version(bytes: &[u8]) -> Result<(Version, &[u8]), ContractError> {
    match bytes.split_first() {
        Some((&RETIRED, _)) => Err(FoundingError::RecordsNeedConversion.into()),
        Some((version @ &(1..=VERSION), rest)) => Ok((*version, rest)),
        _ => Err(FoundingError::UnknownRecordVersion {
            record: Binary::from(bytes).to_base64(),
        }
        .into()),
    }
}

/// Checks the version of each single record, and of the first and the last record of each table. A migration calls this
/// before it reads anything, so that it refuses another layout with an error.
pub(crate) fn check_versions(storage: &dyn Storage) -> Result<(), ContractError> {
    for key in SINGLES {
        if let Some(record) = storage.get(&[*key]) {
            split_version(&record)?;
        }
    }
    for namespace in TABLES {
        let start = [0, 1, *namespace];
        let end = [0, 1, namespace.saturating_add(1)];
        for order in [Order::Ascending, Order::Descending] {
            if let Some((_, record)) = storage.range(Some(&start), Some(&end), order).next() {
                split_version(&record)?;
            }
        }
    }
    Ok(())
}

fn write_record<T: Encode>(storage: &mut dyn Storage, key: &[u8], value: &T) {
    storage.set(key, &to_record(value, vec![VERSION]));
}

fn require_record<T>(record: Option<T>, key: &[u8]) -> T {
    record.unwrap_or_else(|| abort_at(&"no record has this key", key))
}

fn abort_at(problem: &dyn Display, bytes: &[u8]) -> ! {
    abort(&format_args!("{problem}: {}", Binary::from(bytes)))
}
