//! The content hash, which identifies exactly what a ballot is cast on.

use folkmoot_wire::{Encode, to_json};
use sha2::{Digest, Sha256};

use crate::canonical::{CanonicalError, canonical};

/// A proposal's text, or its hash if the contract doesn't store the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextRef<'a> {
    /// The full text.
    Text(&'a str),
    /// The SHA-256 hash of the text.
    Sha256([u8; 32]),
}

/// The parts of a proposal that are fixed within one version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Content<'a, A> {
    /// Starts at 1, and increases with each amendment.
    pub version: u32,
    /// The title of this version.
    pub title: &'a str,
    /// The description, or its hash.
    pub text: TextRef<'a>,
    /// The actions in order of execution.
    pub actions: &'a [A],
}

/// Returns the SHA-256 hash of the content's canonical JSON, `{"actions":[…],"text":"…","title":"…","version":1}`. If
/// only the text's hash is stored, `"text_sha256"` replaces `"text"`.
pub fn content_hash<A: Encode>(content: &Content<'_, A>) -> Result<[u8; 32], CanonicalError> {
    let (text, text_sha256) = match content.text {
        TextRef::Text(text) => (Some(text), None),
        TextRef::Sha256(hash) => (None, Some(hex::encode(hash))),
    };
    let json = canonical(&to_json(&Hashed {
        version: content.version,
        title: content.title,
        text,
        text_sha256,
        actions: content.actions,
    }))?;
    Ok(Sha256::digest(json).into())
}

#[derive(Encode)]
struct Hashed<'a, A> {
    version: u32,
    title: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text_sha256: Option<String>,
    actions: &'a [A],
}
