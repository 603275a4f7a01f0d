//! A group's private register: the names, texts and records that stay off the chain.
//!
//! The chain holds a salted hash of each, as a [`Reference`]. [`crate::seal`] replaces texts with references before a member signs.
//! [`Registers`] builds the model that a request reads, so no page needs a check of its own: a group that the visitor
//! may not read is missing from it, and references are already resolved.

mod access;
mod cache;
mod private_text;
mod store;

use std::collections::HashMap;
use std::sync::Arc;

pub(crate) use access::quoted_by;
pub use cache::{Readable, Registers, Resolver};
pub use folkmoot_protocol::reference::Reference;
pub use private_text::{PrivateText, TextKind};
use serde::de::DeserializeOwned;
pub use store::{Profile, add_texts, is_erased};

/// Who can read a group's pages, and what stays off the chain.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Privacy {
    /// Only members can read the pages. Names, titles, texts and reasons stay off the chain.
    Members,
    /// Anybody can read the pages, but only members see names.
    Names,
    /// Anybody can read the pages, and names are on the chain.
    #[default]
    Public,
}

impl Privacy {
    pub const ALL: [Self; 3] = [Self::Members, Self::Names, Self::Public];

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Names => "names",
            Self::Public => "public",
        }
    }

    pub fn hides_names(self) -> bool {
        self != Self::Public
    }
}

/// An unknown value counts as the most private.
impl From<String> for Privacy {
    fn from(name: String) -> Self {
        let mut all = Self::ALL.into_iter();
        all.find(|one| one.as_str() == name)
            .unwrap_or(Self::Members)
    }
}

/// A group's private texts at one version, except for files.
#[derive(Default)]
pub struct Register {
    version: i64,
    texts: Arc<HashMap<Reference, StoredText>>,
    /// For a former partner, the Unix time from which texts are hidden.
    until: Option<u64>,
}

struct StoredText {
    kind: TextKind,
    body: String,
    /// The time of the latest block when the text was stored, in Unix seconds.
    at: u64,
}

impl Register {
    fn before(&self, until: u64) -> Self {
        Self {
            version: self.version,
            texts: Arc::clone(&self.texts),
            until: Some(until),
        }
    }

    fn find(&self, reference: Reference) -> Option<(TextKind, &str)> {
        let text = self.texts.get(&reference)?;
        let is_visible = self.until.is_none_or(|until| text.at < until);
        is_visible.then_some((text.kind, &text.body))
    }

    /// Resolves a name, a title, a description or a reason. A record never resolves here, or a member could read one by
    /// using its reference as a title.
    fn text(&self, reference: Reference) -> Option<&str> {
        let (kind, body) = self.find(reference)?;
        (kind != TextKind::Record).then_some(body)
    }

    /// Returns a record. The operation must have checked that the caller may read it.
    pub fn record<T: DeserializeOwned>(&self, reference: Reference) -> Option<T> {
        match self.find(reference)? {
            (TextKind::Record, body) => serde_json::from_str(body).ok(),
            _ => None,
        }
    }

    /// Returns what to show for a name on the chain. It is empty if the name has been erased.
    pub fn name<'a>(&'a self, on_chain: &'a str) -> &'a str {
        Reference::parse(on_chain).map_or(on_chain, |one| self.text(one).unwrap_or_default())
    }
}
