//! Lets a program that serves a chain decide what each caller may read.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Follows the subject in a node's error if its [`ReadRule`] denies a request. The SDK's query router keeps only an error's text.
pub const DENIED: &str = " is private: sign in as somebody who may read it";

/// Reads one key of a contract's storage.
type Storage<'a> = &'a dyn Fn(&[u8]) -> Option<Vec<u8>>;

/// A contract, as the chain describes it to a [`ReadRule`].
pub struct Contract<'a> {
    /// In lower case.
    pub address: &'a str,
    /// The name in its wasm file.
    pub code_name: &'a str,
    /// Returns the latest value of a key.
    pub storage: Storage<'a>,
}

/// How much of a contract a caller may read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ContractAccess {
    /// Its state, its balances and its events.
    Whole,
    /// It keeps records for other contracts, and each record has the readers of its owner.
    Shared {
        /// The attribute in which an event names that owner.
        owner_attribute: &'static str,
    },
    /// Only the queries that [`ReadRule::query`] allows.
    Hidden,
}

/// What happens to a smart query.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QueryAccess {
    /// The contract answers.
    Allowed,
    /// The caller gets this JSON, which is the part of the answer that concerns them.
    Answered(Vec<u8>),
    /// The caller gets a JSON list with the answer to each part.
    List(Vec<QueryPart>),
    /// The caller gets an error.
    Denied,
}

/// One entry of a [`QueryAccess::List`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QueryPart {
    /// The contract answers this JSON query.
    Allowed(Vec<u8>),
    /// The caller gets this JSON.
    Answered(Vec<u8>),
}

/// Decides what one caller may read. The chain asks on its only thread, so the answers must be quick.
pub trait ReadRule: Send + Sync {
    /// Whether the caller has proved that they hold the key of an account.
    fn owns(&self, account: &str) -> bool;

    /// Applies to everything but smart queries.
    fn contract(&self, contract: &Contract<'_>) -> ContractAccess;

    /// Applies to every smart query, whatever [`Self::contract`] returns. `message` is JSON.
    fn query(&self, contract: &Contract<'_>, message: &[u8]) -> QueryAccess;
}

/// The caller of one HTTP request to a chain. Its clones also share the record of what was withheld.
#[derive(Clone)]
pub struct ChainReader(Arc<Inner>);

struct Inner {
    rule: Option<Box<dyn ReadRule>>,
    was_denied: AtomicBool,
    was_filtered: AtomicBool,
}

impl ChainReader {
    /// Creates a caller who may read only what `rule` allows.
    pub fn new(rule: impl ReadRule + 'static) -> Self {
        Self::with(Some(Box::new(rule)))
    }

    /// Creates a caller who may read everything.
    pub fn unrestricted() -> Self {
        Self::with(None)
    }

    fn with(rule: Option<Box<dyn ReadRule>>) -> Self {
        Self(Arc::new(Inner {
            rule,
            was_denied: AtomicBool::new(false),
            was_filtered: AtomicBool::new(false),
        }))
    }

    /// Returns `None` if the caller may read everything.
    pub fn rule(&self) -> Option<&dyn ReadRule> {
        self.0.rule.as_deref()
    }

    /// Records that a call got an error in place of its answer.
    pub fn note_denied(&self) {
        self.0.was_denied.store(true, Ordering::Relaxed);
    }

    /// Records that an answer left something out.
    pub fn note_filtered(&self) {
        self.0.was_filtered.store(true, Ordering::Relaxed);
    }

    /// See [`Self::note_denied`].
    pub fn was_denied(&self) -> bool {
        self.0.was_denied.load(Ordering::Relaxed)
    }

    /// See [`Self::note_filtered`].
    pub fn was_filtered(&self) -> bool {
        self.0.was_filtered.load(Ordering::Relaxed)
    }
}
