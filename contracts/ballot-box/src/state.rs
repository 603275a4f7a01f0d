//! The box's records, in the compact binary format of `folkmoot_wire`.

use std::marker::PhantomData;

use cosmwasm_std::{Binary, HexBinary, Order, Storage};
use folkmoot_api::ballot_box::{BoxBallot, Candidate, SecretQuestion, TellerShare};
use folkmoot_api::bylaws::{Formalities, Method, Tellers};
use folkmoot_api::limits::MIN_SECRET_BALLOTS;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_wire::{Decode, Encode, Version, from_record, to_record};
use sha2::{Digest, Sha256};

use crate::error::Result;

/// The first byte of each record. A real chain never upgrades a box, but the embedded chain runs the newest code.
const VERSION: Version = 1;

pub const VOTES: Table<Vote> = Table::new("v");
pub const TALLIES: Table<Tally> = Table::new("t");
pub const DEMANDS: Table<Vec<SeatId>> = Table::new("d");
pub const TELLERS: Table<Tellers> = Table::new("T");
pub const JOINT_KEYS: Table<Binary> = Table::new("K");
/// By seat.
pub const BALLOTS: Table<BoxBallot> = Table::new("b");
/// By seat.
pub const CANDIDATES: Table<Candidate> = Table::new("c");
/// By the teller's index.
pub const SHARES: Table<TellerShare> = Table::new("s");
/// By the teller's index.
pub const KEY_STEPS: Table<Vec<Binary>> = Table::new("S");

/// The settings of a vote, copied from the group when the first request arrives.
#[derive(Encode, Decode)]
pub struct Vote {
    pub formalities: Formalities,
    pub content_hash: HexBinary,
    /// When counting ends, in Unix seconds.
    pub deadline: u64,
    pub voters: u32,
    /// The fewest ballots with which the vote is valid.
    pub quorum: u32,
    /// The candidates on the ballot paper. Empty until voting starts.
    pub candidates: Vec<SeatId>,
    /// Set when a secret ballot's voting starts.
    pub question: Option<SecretQuestion>,
    /// Records omit trailing zeros, so this is false for a vote that began under the first edition of the counting rules.
    pub since_second_edition: bool,
    /// Likewise, false for a vote that began under the first or the second edition, and for its run-off.
    pub since_third_edition: bool,
}

impl Vote {
    /// Returns the most marks that a ballot may have.
    pub fn max_marks(&self) -> usize {
        let candidates = self.candidates.len();
        match self
            .formalities
            .election
            .as_ref()
            .map(|election| election.method)
        {
            Some(Method::UpTo(marks)) => candidates.min(marks as usize),
            Some(Method::Approval | Method::ScottishStv) => candidates,
            None => 1,
        }
    }

    /// Returns the fewest ballots that are counted.
    pub fn min_ballots(&self) -> u32 {
        if self.formalities.secret {
            self.quorum.max(MIN_SECRET_BALLOTS)
        } else {
            self.quorum
        }
    }
}

/// The part of a vote that ballots change.
#[derive(Encode, Decode, Default)]
pub struct Tally {
    pub turnout: u32,
    /// The encrypted sum of a secret vote's ballots.
    pub sum: Binary,
    /// The votes for each mark: so far in an open election, and after the count in a secret vote.
    pub totals: Vec<u64>,
    /// The blank ballots in an open election. Incomplete, and unused, under the first edition of the counting rules.
    pub blank: u32,
}

/// The storage prefix of one proposal in one group.
#[derive(Clone, Copy)]
pub struct Scope([u8; 20]);

impl Scope {
    /// Every byte of a key costs gas, so it is a hash. Reaching another group's records would take a second preimage.
    pub fn new(group: &str, proposal: ProposalId) -> Self {
        let hash = Sha256::new()
            .chain_update(proposal.0.to_be_bytes())
            .chain_update(group)
            .finalize();
        Self(std::array::from_fn(|index| hash[index]))
    }
}

/// Records of one kind. A scope has either a single one, or one for each index.
pub struct Table<T>(&'static str, PhantomData<T>);

impl<T: Encode + Decode> Table<T> {
    const fn new(namespace: &'static str) -> Self {
        Self(namespace, PhantomData)
    }

    fn key(&self, scope: Scope, index: u32) -> Vec<u8> {
        [self.0.as_bytes(), &scope.0, &index.to_be_bytes()].concat()
    }

    pub fn load(&self, storage: &dyn Storage, scope: Scope) -> Result<Option<T>> {
        self.load_at(storage, scope, 0)
    }

    pub fn save(&self, storage: &mut dyn Storage, scope: Scope, value: &T) {
        self.save_at(storage, scope, 0, value);
    }

    pub fn load_at(&self, storage: &dyn Storage, scope: Scope, index: u32) -> Result<Option<T>> {
        let bytes = storage.get(&self.key(scope, index));
        bytes.map(|bytes| decode(&bytes)).transpose()
    }

    pub fn save_at(&self, storage: &mut dyn Storage, scope: Scope, index: u32, value: &T) {
        storage.set(&self.key(scope, index), &to_record(value, vec![VERSION]));
    }

    pub fn remove_at(&self, storage: &mut dyn Storage, scope: Scope, index: u32) {
        storage.remove(&self.key(scope, index));
    }

    /// Iterates over a scope's records in the order of their indexes, starting at `first`.
    pub fn range<'a>(
        &self,
        storage: &'a dyn Storage,
        scope: Scope,
        first: u32,
    ) -> impl Iterator<Item = Result<T>> + use<'a, T> {
        let (start, end) = (self.key(scope, first), self.key(scope, u32::MAX));
        let records = storage.range_values(Some(&start), Some(&end), Order::Ascending);
        records.map(|bytes| decode(&bytes))
    }

    pub fn all(&self, storage: &dyn Storage, scope: Scope) -> Result<Vec<T>> {
        self.range(storage, scope, 0).collect()
    }
}

fn decode<T: Decode>(bytes: &[u8]) -> Result<T> {
    let (version, record) = bytes.split_first().unwrap_or((&VERSION, &[]));
    Ok(from_record(record, *version)?)
}
