//! Parses, builds and verifies wallet signatures (proofs).

use base64::{
    Engine as _,
    engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD},
};
use folkmoot_wire::{Coded, to_json};
use ripemd::Ripemd160;
use sha2::{Digest as _, Sha256};
use sha3::Keccak256;
use thiserror::Error;

use crate::ballot::{ethereum_address, is_low_s};

/// The maximum size of a proof in bytes. It leaves room for fields that browsers add to a passkey's client data.
pub const MAX_PROOF: usize = 2_048;
/// The authenticator flags that must be set: user present and user verified.
pub const PASSKEY_FLAGS: u8 = 0x05;

/// The first byte of a proof over the text, taken from the EIP-191 prefix.
const TEXT_MARK: u8 = 0x19;
const RS: usize = 64;
const KEY: usize = 33;
/// The minimum size of authenticator data: the SHA-256 hash of the host, the flags and the counter.
const AUTHENTICATOR: usize = 37;
const CLIENT_DATA: &str = r#"{"type":"webauthn.get","challenge":""#;
const ORIGIN: &str = r#"","origin":""#;
const FOREIGN_FRAME: &[u8] = br#","crossOrigin":true"#;

/// Half the order of the P-256 curve, big-endian.
const HALF_P256: [u8; 32] = [
    0x7f, 0xff, 0xff, 0xff, 0x80, 0x00, 0x00, 0x00, 0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
    0xde, 0x73, 0x7d, 0x56, 0xd3, 0x8b, 0xcf, 0x42, 0x79, 0xdc, 0xe5, 0x61, 0x7e, 0x31, 0x92, 0xa8,
];

/// Elliptic curve operations, provided by the chain's host functions or by a library.
pub trait Curves {
    /// Recovers the uncompressed secp256k1 public key (65 bytes) that signed the hash.
    fn recover_secp256k1(&self, hash: &[u8; 32], rs: &[u8], recovery: u8) -> Option<Vec<u8>>;
    /// Returns true if the secp256k1 key signed the hash. Malformed input returns false.
    fn verify_secp256k1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool;
    /// Returns true if the P-256 key signed the hash. Malformed input returns false.
    fn verify_secp256r1(&self, hash: &[u8; 32], rs: &[u8], key: &[u8]) -> bool;
}

/// The wallet that is expected to have made a signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signer<'a> {
    /// An account on this chain.
    Cosmos {
        /// The bech32 address, which is part of the signed document.
        address: &'a str,
        /// The 20 bytes that the address encodes.
        account: &'a [u8],
    },
    /// The 20 bytes of an Ethereum address.
    Ethereum(&'a [u8]),
    /// The 33 bytes of a passkey's compressed P-256 public key.
    Passkey(&'a [u8]),
}

/// A parsed wallet signature. The submitted bytes have one of these layouts:
///
/// | wallet | signs | bytes |
/// |---|---|---|
/// | Ethereum | typed data | r, s, v |
/// | Ethereum | the text | 0x19, r, s, v |
/// | Cosmos | the text, by ADR-036 | compressed key (33), r, s |
/// | passkey | the text's sha-256 as challenge | r, s, length of the authenticator data (2, big endian), that data, and the client data after `"origin":"` |
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proof<'a> {
    /// An Ethereum signature over typed data (EIP-712).
    Typed {
        /// The signature's r and s, 32 bytes each.
        rs: &'a [u8],
        /// The recovery ID: 0, 1, 27 or 28.
        v: u8,
    },
    /// An Ethereum signature over the text (EIP-191).
    Text {
        /// The signature's r and s, 32 bytes each.
        rs: &'a [u8],
        /// The recovery ID: 0, 1, 27 or 28.
        v: u8,
    },
    /// A Cosmos signature over the text (ADR-036).
    Amino {
        /// The compressed public key, 33 bytes.
        key: &'a [u8],
        /// The signature's r and s, 32 bytes each.
        rs: &'a [u8],
    },
    /// A passkey's signature over the text's hash (`WebAuthn`).
    Passkey {
        /// The signature's r and s, 32 bytes each.
        rs: &'a [u8],
        /// The authenticator data, at least 37 bytes.
        authenticator: &'a [u8],
        /// The part of the client data after `"origin":"`.
        after_origin: &'a [u8],
    },
}

/// The reason that a proof is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Coded)]
pub enum ProofError {
    /// The proof has neither of the two Ethereum formats.
    #[code("signature.ethereum_length")]
    #[error(
        "a signature of an ethereum wallet has 65 bytes, not {bytes}, or 66 with 0x19 in front if it signed the text; \
a smart account's (ERC-1271, ERC-6492) can't be checked here: sign with a key"
    )]
    Ethereum {
        /// The length of the submitted proof.
        bytes: usize,
    },
    /// The proof is not a compressed public key followed by r and s.
    #[code("signature.cosmos_length")]
    #[error(
        "a signature of a cosmos wallet has 97 bytes, the compressed key and r and s, not {bytes}"
    )]
    Cosmos {
        /// The length of the submitted proof.
        bytes: usize,
    },
    /// The passkey proof is malformed or too long.
    #[code("signature.passkey_malformed")]
    #[error(
        "a passkey's signature is r and s, the authenticator data and the client data, {limit} bytes at most; this has {bytes} and another form"
    )]
    Passkey {
        /// The maximum length in bytes.
        limit: usize,
        /// The length of the submitted data.
        bytes: usize,
    },
    /// The signature's s is in the upper half of the curve's order. Only the low-S form is accepted.
    #[code("signature.high_s")]
    #[error("the signature is in its high-S form, which is not accepted")]
    HighS,
    /// The signature was made with another key, or over other data.
    #[code("signature.does_not_match")]
    #[error(
        "the signature does not match: was it made by this wallet, for this chain, group, content and act?"
    )]
    DoesNotFit,
    /// The authenticator didn't report the user as both present and verified, so anyone could have touched it.
    #[code("signature.user_not_verified")]
    #[error("the passkey did not verify its user: ask for userVerification 'required'")]
    NotVerified,
    /// The signature was requested from a cross-origin frame.
    #[code("signature.foreign_frame")]
    #[error("the passkey was used in a page embedded in another page")]
    ForeignFrame,
}

impl<'a> Proof<'a> {
    /// Parses a proof in the format of the signer's kind of wallet.
    ///
    /// # Errors
    /// The bytes don't have that format.
    pub fn parse(signer: &Signer<'_>, bytes: &'a [u8]) -> Result<Self, ProofError> {
        match signer {
            Signer::Ethereum(_) => ethereum(bytes),
            Signer::Cosmos { .. } => match bytes.split_at_checked(KEY) {
                Some((key, rs)) if rs.len() == RS => Ok(Self::Amino { key, rs }),
                _ => Err(ProofError::Cosmos { bytes: bytes.len() }),
            },
            Signer::Passkey(_) => passkey(bytes).ok_or(ProofError::Passkey {
                limit: MAX_PROOF,
                bytes: bytes.len(),
            }),
        }
    }

    /// Returns true if the wallet signed typed data rather than the text.
    #[must_use]
    pub const fn is_typed(&self) -> bool {
        matches!(self, Self::Typed { .. })
    }

    fn is_low_s(&self) -> bool {
        match self {
            Self::Typed { rs, .. } | Self::Text { rs, .. } | Self::Amino { rs, .. } => is_low_s(rs),
            // `check_passkey` checks this against the order of P-256.
            Self::Passkey { .. } => true,
        }
    }
}

fn ethereum(bytes: &[u8]) -> Result<Proof<'_>, ProofError> {
    let wrong = ProofError::Ethereum { bytes: bytes.len() };
    let (rest, is_text) = match bytes.split_first() {
        Some((&TEXT_MARK, rest)) if rest.len() > RS => (rest, true),
        _ => (bytes, false),
    };
    match rest.split_last() {
        Some((&v, rs)) if rs.len() == RS && is_text => Ok(Proof::Text { rs, v }),
        Some((&v, rs)) if rs.len() == RS => Ok(Proof::Typed { rs, v }),
        _ => Err(wrong),
    }
}

fn passkey(bytes: &[u8]) -> Option<Proof<'_>> {
    if bytes.len() > MAX_PROOF {
        return None;
    }
    let (rs, rest) = bytes.split_at_checked(RS)?;
    let (length, rest) = rest.split_first_chunk::<2>()?;
    let length = usize::from(u16::from_be_bytes(*length));
    let (authenticator, after_origin) = rest.split_at_checked(length)?;
    (length >= AUTHENTICATOR && after_origin.contains(&b'"')).then_some(Proof::Passkey {
        rs,
        authenticator,
        after_origin,
    })
}

/// Verifies that `signer` signed the EIP-712 digest `typed` or the `text`, depending on the kind of proof.
///
/// # Errors
/// The signature is in a form that isn't accepted, or doesn't match.
pub fn check_proof(
    curves: &dyn Curves,
    signer: &Signer<'_>,
    proof: &Proof<'_>,
    typed: &[u8; 32],
    text: &str,
) -> Result<(), ProofError> {
    if !proof.is_low_s() {
        return Err(ProofError::HighS);
    }
    let fits = match (proof, signer) {
        (Proof::Typed { rs, v }, Signer::Ethereum(account)) => {
            recovers(curves, typed, rs, *v, account)
        }
        (Proof::Text { rs, v }, Signer::Ethereum(account)) => {
            recovers(curves, &eip191_digest(text), rs, *v, account)
        }
        (Proof::Amino { key, rs }, Signer::Cosmos { address, account }) => {
            let hash = Sha256::digest(adr036_sign_bytes(address, text.as_bytes())).into();
            is_account_of(key, account) && curves.verify_secp256k1(&hash, rs, key)
        }
        (
            Proof::Passkey {
                rs,
                authenticator,
                after_origin,
            },
            Signer::Passkey(key),
        ) => {
            let challenge = Sha256::digest(text).into();
            return check_passkey(curves, key, &challenge, rs, authenticator, after_origin);
        }
        _ => false,
    };
    if !fits {
        return Err(ProofError::DoesNotFit);
    }
    Ok(())
}

/// Verifies that a passkey signed a challenge.
///
/// # Errors
/// The signature is high-S or doesn't match, the user wasn't verified, or a cross-origin frame requested it.
pub fn check_passkey(
    curves: &dyn Curves,
    key: &[u8],
    challenge: &[u8; 32],
    rs: &[u8],
    authenticator: &[u8],
    after_origin: &[u8],
) -> Result<(), ProofError> {
    let s = rs.split_at_checked(32).map(|(_, s)| s);
    if s.is_none_or(|s| s > HALF_P256.as_slice()) {
        return Err(ProofError::HighS);
    }
    let hash = passkey_digest(challenge, authenticator, after_origin)?;
    if !curves.verify_secp256r1(&hash, rs, key) {
        return Err(ProofError::DoesNotFit);
    }
    Ok(())
}

fn recovers(curves: &dyn Curves, digest: &[u8; 32], rs: &[u8], v: u8, account: &[u8]) -> bool {
    let recovery = match v {
        0 | 27 => 0,
        1 | 28 => 1,
        _ => return false,
    };
    let key = curves.recover_secp256k1(digest, rs, recovery);
    key.and_then(|key| ethereum_address(&key).ok())
        .is_some_and(|address| address == account)
}

/// Returns true if the public key belongs to the account. Without this check, any key could sign for any account.
fn is_account_of(key: &[u8], account: &[u8]) -> bool {
    Ripemd160::digest(Sha256::digest(key)).as_slice() == account
}

/// Returns the digest that `personal_sign` computes for a text. The length in its prefix is in bytes.
#[must_use]
pub fn eip191_digest(text: &str) -> [u8; 32] {
    Keccak256::new()
        .chain_update("\u{19}Ethereum Signed Message:\n")
        .chain_update(text.len().to_string())
        .chain_update(text)
        .finalize()
        .into()
}

/// Computes the hash that a passkey signs. The type and challenge are set here, so the submitter can't forge them.
fn passkey_digest(
    challenge: &[u8; 32],
    authenticator: &[u8],
    after_origin: &[u8],
) -> Result<[u8; 32], ProofError> {
    let flags = authenticator.get(32).copied().unwrap_or_default();
    if flags & PASSKEY_FLAGS != PASSKEY_FLAGS {
        return Err(ProofError::NotVerified);
    }
    let mut parts = after_origin.splitn(2, |byte| *byte == b'"');
    if let (Some(_), Some(rest)) = (parts.next(), parts.next())
        && rest.starts_with(FOREIGN_FRAME)
    {
        return Err(ProofError::ForeignFrame);
    }
    let client_data = Sha256::new()
        .chain_update(CLIENT_DATA)
        .chain_update(URL_SAFE_NO_PAD.encode(challenge))
        .chain_update(ORIGIN)
        .chain_update(after_origin)
        .finalize();
    Ok(Sha256::new()
        .chain_update(authenticator)
        .chain_update(client_data)
        .finalize()
        .into())
}

/// Builds the document that a Cosmos wallet hashes and signs for arbitrary data (ADR-036, Keplr's `signArbitrary`).
#[must_use]
pub fn adr036_sign_bytes(signer: &str, data: &[u8]) -> Vec<u8> {
    let data = STANDARD.encode(data);
    let signer = amino_escaped(signer);
    format!(
        r#"{{"account_number":"0","chain_id":"","fee":{{"amount":[],"gas":"0"}},"memo":"","msgs":[{{"type":"sign/MsgSignData","value":{{"data":"{data}","signer":{signer}}}}}],"sequence":"0"}}"#
    )
    .into_bytes()
}

/// Quotes a JSON string with the escapes of Go's encoder, which Cosmos wallets also use.
fn amino_escaped(text: &str) -> String {
    String::from_utf8_lossy(&to_json(text))
        .replace('<', "\\u003c")
        .replace('>', "\\u003e")
        .replace('&', "\\u0026")
}

/// Builds the proof for an Ethereum wallet's signature over the text.
///
/// # Errors
/// The signature is not the 65 bytes of r, s and v.
pub fn text_proof(signature: &[u8]) -> Result<Vec<u8>, ProofError> {
    let bytes = signature.len();
    if bytes == RS.saturating_add(1) {
        return Ok([&[TEXT_MARK], signature].concat());
    }
    Err(ProofError::Ethereum { bytes })
}

/// Builds the proof for a Cosmos wallet's public key and signature.
#[must_use]
pub fn adr036_proof(key: &[u8], rs: &[u8]) -> Vec<u8> {
    [key, rs].concat()
}

/// Builds the proof for a passkey's response. `rs` must already be decoded from DER, with s in the lower half.
///
/// # Errors
/// The client data doesn't start with the type, challenge and origin, or the authenticator data is too long.
pub fn passkey_proof(
    rs: &[u8],
    authenticator: &[u8],
    client_data: &[u8],
) -> Result<Vec<u8>, ProofError> {
    let wrong = ProofError::Passkey {
        limit: MAX_PROOF,
        bytes: client_data.len(),
    };
    // The 32-byte challenge takes 43 characters in unpadded base64.
    let after = client_data
        .strip_prefix(CLIENT_DATA.as_bytes())
        .and_then(|rest| rest.split_at_checked(43))
        .and_then(|(_, rest)| rest.strip_prefix(ORIGIN.as_bytes()))
        .ok_or(wrong)?;
    let length = u16::try_from(authenticator.len()).map_err(|_| wrong)?;
    Ok([rs, &length.to_be_bytes(), authenticator, after].concat())
}
