//! Converts the signature formats that wallets return to the only one that the contract accepts.
//!
//! A wallet's response is either bytes in hexadecimal or base64, or the wallet's own JSON object:
//! - Ethereum: r, s and v, where v is 0, 1, 27, 28 or includes a chain id (EIP-155). 64 bytes are read as EIP-2098, or
//!   as r and s without v. Whether it signs the typed data or the text is detected.
//! - Cosmos: r and s, or the result of `signArbitrary` with `pub_key` and `signature`. A missing key is recovered.
//! - Passkeys: a credential from `toJSON()`, or `authenticator_data`, `client_data` and `signature` (DER, or r and s).
//!
//! A high s is converted to a low s. A signature that is already in the contract's format is unchanged.

use base64::Engine as _;
use base64::alphabet::STANDARD;
use base64::engine::DecodePaddingMode;
use base64::engine::general_purpose::{GeneralPurpose, GeneralPurposeConfig, URL_SAFE_NO_PAD};
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_detail::{Detail, detail};
use folkmoot_rules::wallet_formats::{adr036_proof, passkey_proof, text_proof};
use folkmoot_rules::{Curves, ProofError, Signer, adr036_sign_bytes};
use serde_json::Value;
use sha2::{Digest, Sha256};
use thiserror::Error;

use super::account::{Account, AccountError};
use super::curves::NativeCurves;
use super::verify::{SignatureError, check_signature};

const RS: usize = 64;
const ANY_PADDING: GeneralPurposeConfig =
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent);

/// Why a wallet's response can't be converted to a valid signature.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum NormalizeError {
    /// The wallet's address or key is malformed.
    Wallet(#[from] AccountError),
    /// A field is neither hexadecimal nor base64.
    Bytes {
        /// The field's name.
        part: &'static str,
    },
    /// A required field is missing.
    Missing {
        /// The field's name.
        part: &'static str,
    },
    /// The wallet uses an `ethsecp256k1` key, which signs a different hash.
    OtherKey {
        /// The key type that the wallet reported.
        kind: String,
    },
    /// A passkey's signature is neither DER nor raw r and s.
    Der {
        /// The signature's length.
        bytes: usize,
    },
    /// The passkey signed a different challenge.
    OtherChallenge {
        /// The challenge in the client data.
        found: String,
        /// The SHA-256 hash of the text, in base64url.
        expected: String,
    },
    /// The signature is malformed, or doesn't verify.
    Proof(#[from] ProofError),
}

impl NormalizeError {
    /// Returns the explanation in a form that can be translated.
    pub fn detail(&self) -> Detail {
        match self {
            Self::Wallet(error) => error.detail(),
            Self::Bytes { part } => detail!("answer-not-encoded", part),
            Self::Missing { part } => detail!("answer-incomplete", part),
            Self::OtherKey { kind } => detail!("key-kind-unsupported", kind),
            Self::Der { bytes } => detail!("passkey-signature-malformed", bytes),
            Self::OtherChallenge { found, expected } => {
                detail!("passkey-challenge-differs", found, expected)
            }
            Self::Proof(error) => Detail::of_contract(error),
        }
    }
}

impl std::fmt::Display for NormalizeError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.detail())
    }
}

impl From<SignatureError> for NormalizeError {
    fn from(error: SignatureError) -> Self {
        match error {
            SignatureError::Wallet { why, .. } => Self::Wallet(why),
            SignatureError::Proof { why, .. } => Self::Proof(why),
        }
    }
}

/// Like [`normalize_signature`], for a text that has no typed data.
///
/// # Errors
/// Fails if the wallet or the response is malformed, or the signature is from another wallet or over another text.
pub fn normalize_text_signature(
    wallet: &Wallet,
    answer: &Value,
    text: &str,
) -> Result<WalletSignature, NormalizeError> {
    // The unused digest must be unpredictable, because signatures of some digests can be forged.
    normalize_signature(wallet, answer, &rand::random(), text)
}

/// Converts a wallet's response to the contract's format, and verifies it against the typed data's digest or the text.
///
/// # Errors
/// Fails if the wallet or the response is malformed, or the signature is from another wallet or over other data.
pub fn normalize_signature(
    wallet: &Wallet,
    answer: &Value,
    typed: &[u8; 32],
    text: &str,
) -> Result<WalletSignature, NormalizeError> {
    let account = Account::of(wallet)?;
    let candidates = match account.signer() {
        Signer::Ethereum(_) => of_ethereum(&signature_of(answer)?),
        Signer::Cosmos { address, .. } => of_cosmos(answer, address, text)?,
        Signer::Passkey(_) => vec![of_passkey(answer, Some(text))?],
    };
    let mut first = None;
    for proof in candidates {
        let signed = WalletSignature {
            wallet: wallet.clone(),
            signature: proof.into(),
        };
        match check_signature(&signed, typed, text) {
            Ok(()) => return Ok(signed),
            Err(error) => first = first.or(Some(error)),
        }
    }
    Err(first.map_or(NormalizeError::Proof(ProofError::DoesNotFit), Into::into))
}

/// Converts a wallet's response to the contract's bytes before the signed text is known. The caller must still verify
/// them.
///
/// # Errors
/// Fails if the response is malformed, or a Cosmos wallet's response has no public key.
pub fn unchecked_proof(wallet: &Wallet, answer: &Value) -> Result<Vec<u8>, NormalizeError> {
    match wallet {
        Wallet::Ethereum(_) => signature_of(answer),
        Wallet::Cosmos(_) => {
            let key = key_of(answer)?.ok_or(NormalizeError::Missing { part: "pub_key" })?;
            let (rs, _) = low_s_secp256k1(&signature_of(answer)?);
            Ok(adr036_proof(&key, &rs))
        }
        Wallet::Passkey(_) => of_passkey(answer, None),
    }
}

/// Returns every proof that the bytes of an Ethereum signature could represent.
fn of_ethereum(bytes: &[u8]) -> Vec<Vec<u8>> {
    let plain = match bytes {
        [0x19, rest @ ..] if rest.len() == RS + 1 => rest,
        _ => bytes,
    };
    let mut signatures: Vec<(Vec<u8>, u8)> = Vec::new();
    match plain.split_at_checked(RS) {
        Some((rs, [v])) => signatures.push((rs.to_vec(), recovery(*v))),
        Some((rs, [])) => {
            signatures.extend([0, 1].map(|v| (rs.to_vec(), v)));
            let mut compact = rs.to_vec();
            compact[32] &= 0x7f;
            signatures.push((compact, rs[32] >> 7));
        }
        _ => return vec![bytes.to_vec()],
    }
    let mut proofs = Vec::new();
    for (rs, v) in signatures {
        let (rs, negated) = low_s_secp256k1(&rs);
        let v = 27 + (v ^ u8::from(negated));
        let typed = [rs.as_slice(), &[v]].concat();
        proofs.extend(text_proof(&typed));
        proofs.insert(0, typed);
    }
    proofs
}

/// Extracts the recovery id from v.
fn recovery(v: u8) -> u8 {
    match v {
        0 | 1 => v,
        27 | 28 => v - 27,
        35.. => (v - 35) % 2,
        // No wallet produces this v, so return an id that won't verify.
        _ => 2,
    }
}

fn of_cosmos(answer: &Value, address: &str, text: &str) -> Result<Vec<Vec<u8>>, NormalizeError> {
    let bytes = signature_of(answer)?;
    let (key, rs) = match bytes.split_at_checked(33) {
        Some((key, rs)) if rs.len() == RS => (Some(key.to_vec()), rs),
        _ => (key_of(answer)?, bytes.as_slice()),
    };
    let (rs, _) = low_s_secp256k1(rs);
    if rs.len() != RS {
        return Ok(vec![rs]);
    }
    if let Some(key) = key {
        return Ok(vec![adr036_proof(&key, &rs)]);
    }
    let hash = Sha256::digest(adr036_sign_bytes(address, text.as_bytes())).into();
    let keys = [0, 1].map(|parity| NativeCurves.recover_secp256k1(&hash, &rs, parity));
    let keys = keys.iter().flatten().filter_map(|key| compressed(key));
    Ok(keys.map(|key| adr036_proof(&key, &rs)).collect())
}

/// Compresses a 65-byte public key to 33 bytes.
fn compressed(key: &[u8]) -> Option<Vec<u8>> {
    let (x, y) = key.get(1..)?.split_at_checked(32)?;
    let parity = 2 + (y.last()? & 1);
    Some([&[parity], x].concat())
}

/// Reads the public key from the result of `signArbitrary`.
fn key_of(answer: &Value) -> Result<Option<Vec<u8>>, NormalizeError> {
    let Some(key) = answer.get("pub_key").or_else(|| answer.get("pubKey")) else {
        return Ok(None);
    };
    if let Some(kind) = key.get("type").and_then(Value::as_str)
        && kind.to_ascii_lowercase().contains("eth")
    {
        let kind = kind.to_owned();
        return Err(NormalizeError::OtherKey { kind });
    }
    let text = key.get("value").unwrap_or(key).as_str();
    let text = text.ok_or(NormalizeError::Missing {
        part: "pub_key.value",
    })?;
    bytes_of("pub_key", text).map(Some)
}

fn of_passkey(answer: &Value, text: Option<&str>) -> Result<Vec<u8>, NormalizeError> {
    let answer = answer.get("response").unwrap_or(answer);
    let part = |names: [&str; 2]| names.iter().find_map(|name| answer.get(name)?.as_str());
    let authenticator = part(["authenticator_data", "authenticatorData"]);
    let client_data = part(["client_data", "clientDataJSON"]);
    let signature = signature_of(answer)?;
    if authenticator.is_none() && client_data.is_none() && signature.len() > RS + 8 {
        return Ok(normalize_passkey_proof(&signature));
    }
    let authenticator = authenticator.ok_or(NormalizeError::Missing {
        part: "authenticator_data",
    })?;
    let client_data = client_data.ok_or(NormalizeError::Missing {
        part: "client_data",
    })?;
    let authenticator = bytes_of("authenticator_data", authenticator)?;
    let client_data = if client_data.starts_with('{') {
        client_data.as_bytes().to_vec()
    } else {
        bytes_of("client_data", client_data)?
    };
    if let Some(text) = text {
        check_challenge(&client_data, text)?;
    }
    let rs = match signature.len() {
        RS => signature,
        bytes => decode_der(&signature).ok_or(NormalizeError::Der { bytes })?,
    };
    let rs = low_s_p256(&rs);
    Ok(passkey_proof(&rs, &authenticator, &client_data)?)
}

/// Normalises s in a passkey proof that is otherwise in the contract's format.
fn normalize_passkey_proof(proof: &[u8]) -> Vec<u8> {
    let (rs, rest) = proof.split_at_checked(RS).unwrap_or((proof, &[]));
    [&low_s_p256(rs), rest].concat()
}

/// Converts a passkey's DER signature to r and s.
fn decode_der(der: &[u8]) -> Option<Vec<u8>> {
    Some(p256::ecdsa::Signature::from_der(der).ok()?.to_vec())
}

/// Returns r and s with s in the lower half of the curve's order. A malformed signature is returned unchanged.
fn low_s_p256(rs: &[u8]) -> Vec<u8> {
    let signature = p256::ecdsa::Signature::from_slice(rs).ok();
    let negated = signature.and_then(|signature| signature.normalize_s());
    negated.map_or_else(|| rs.to_vec(), |signature| signature.to_vec())
}

/// Like [`low_s_p256`], and also returns whether s was negated, which flips the recovery id.
fn low_s_secp256k1(rs: &[u8]) -> (Vec<u8>, bool) {
    let signature = k256::ecdsa::Signature::from_slice(rs).ok();
    match signature.and_then(|signature| signature.normalize_s()) {
        Some(negated) => (negated.to_vec(), true),
        None => (rs.to_vec(), false),
    }
}

fn check_challenge(client_data: &[u8], text: &str) -> Result<(), NormalizeError> {
    let read: Option<Value> = serde_json::from_slice(client_data).ok();
    let found = read
        .as_ref()
        .and_then(|data| data.get("challenge")?.as_str());
    let expected = URL_SAFE_NO_PAD.encode(Sha256::digest(text));
    match found {
        Some(found) if found != expected => Err(NormalizeError::OtherChallenge {
            found: found.chars().take(100).collect(),
            expected,
        }),
        _ => Ok(()),
    }
}

fn signature_of(answer: &Value) -> Result<Vec<u8>, NormalizeError> {
    let text = match answer {
        Value::String(text) => Some(text.as_str()),
        answer => answer.get("signature").and_then(Value::as_str),
    };
    let text = text.ok_or(NormalizeError::Missing { part: "signature" })?;
    bytes_of("signature", text)
}

/// Decodes hexadecimal with or without `0x`, or standard or URL-safe base64 with or without padding.
fn bytes_of(part: &'static str, text: &str) -> Result<Vec<u8>, NormalizeError> {
    let text = text.trim();
    let digits = text.strip_prefix("0x").unwrap_or(text);
    if let Ok(bytes) = hex::decode(digits) {
        return Ok(bytes);
    }
    let standard = text.replace('-', "+").replace('_', "/");
    GeneralPurpose::new(&STANDARD, ANY_PADDING)
        .decode(standard)
        .map_err(|_| NormalizeError::Bytes { part })
}

/// Recovers the passkeys that could have signed a response with `authenticatorData`, `clientDataJSON` and a DER
/// `signature`. The response doesn't name its key, and two keys match each signature.
pub(crate) fn passkeys_of(answer: &Value) -> Vec<Wallet> {
    let part = |name| bytes_of(name, answer.get(name)?.as_str()?).ok();
    let key = |parity| {
        let hash = Sha256::new()
            .chain_update(part("authenticatorData")?)
            .chain_update(Sha256::digest(part("clientDataJSON")?));
        let rs = low_s_p256(&decode_der(&part("signature")?)?);
        let key = cosmwasm_crypto::secp256r1_recover_pubkey(&hash.finalize(), &rs, parity).ok()?;
        Some(Wallet::Passkey(hex::encode(compressed(&key)?)))
    };
    [0, 1].into_iter().filter_map(key).collect()
}
