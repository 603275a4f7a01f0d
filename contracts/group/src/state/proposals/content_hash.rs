//! The hash that identifies a proposal's content.

use std::fmt;

use cosmwasm_std::{Binary, HexBinary};
use folkmoot_wire::{Decode, Encode, Sink, Source};

use crate::error::ProposalError;

/// The SHA-256 hash of a proposal's content. A ballot applies to exactly this content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ContentHash([u8; 32]);

impl ContentHash {
    /// Parses a hash received from another contract or a signer.
    ///
    /// # Errors
    /// The hash is not 32 bytes long.
    pub(crate) fn parse(sent: &HexBinary) -> Result<Self, ProposalError> {
        let bytes = sent.len();
        let hash = sent.to_array();
        hash.map(Self).map_err(|_| ProposalError::Hash { bytes })
    }

    #[must_use]
    pub const fn bytes(self) -> [u8; 32] {
        self.0
    }
}

impl From<[u8; 32]> for ContentHash {
    fn from(sha256: [u8; 32]) -> Self {
        Self(sha256)
    }
}

impl From<ContentHash> for HexBinary {
    fn from(hash: ContentHash) -> Self {
        Self::from(hash.0)
    }
}

impl fmt::Display for ContentHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&HexBinary::from(*self).to_hex())
    }
}

impl Encode for ContentHash {
    fn encode(&self, sink: &mut Sink) {
        Binary::from(self.0).encode(sink);
    }
}

impl Decode for ContentHash {
    fn decode(source: &mut Source<'_>) -> Self {
        let hash = Binary::decode(source).to_array();
        Self(hash.unwrap_or_else(|_| {
            source.refuse("a content hash has 32 bytes");
            [0; 32]
        }))
    }
}
