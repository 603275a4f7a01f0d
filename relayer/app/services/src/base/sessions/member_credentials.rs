//! Remembers which cookies and tokens belong to members, so that a rate limit can tell without reading the database.

use std::hash::{BuildHasher, RandomState};
use std::sync::{Mutex, MutexGuard, PoisonError};

use folkmoot_journal::Model;
use hashlink::LinkedHashMap;
use sha2::{Digest, Sha256};

use crate::base::membership::is_site_member;

/// Beyond this many credentials, the least recently used one counts against its address for one request.
const CAPACITY: usize = 20_000;

/// A number for each member, by the SHA-256 of a credential. All credentials of one key have the same number, so that
/// signing in again gains no allowance.
type Members = LinkedHashMap<[u8; 32], u64>;

#[derive(Default)]
pub struct MemberCredentials {
    members: Mutex<Members>,
    hasher: RandomState,
}

impl MemberCredentials {
    /// Returns the member's number, if the credential was a member's when it was last checked.
    pub fn member(&self, secret: &str) -> Option<u64> {
        let hash: [u8; 32] = Sha256::digest(secret).into();
        self.lock().get(&hash).copied()
    }

    /// Records the result of checking a credential. Anybody can sign in with a new key, so the key must have a seat.
    pub fn record(&self, secret: &str, wallet: Option<&str>, chain: &Model) {
        let hash: [u8; 32] = Sha256::digest(secret).into();
        let member = wallet.filter(|wallet| is_site_member(chain, wallet));
        let mut members = self.lock();
        match member {
            Some(wallet) => members.insert(hash, self.hasher.hash_one(wallet)),
            None => members.remove(&hash),
        };
        if members.len() > CAPACITY {
            members.pop_front();
        }
    }

    fn lock(&self) -> MutexGuard<'_, Members> {
        self.members.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
