//! Lets `jsonwebtoken` sign and verify with `ring`, which TLS already uses. Its own backends would each add a second
//! cryptographic library.

use jsonwebtoken::crypto::{CryptoProvider, JwtSigner, JwtVerifier, KeyUtils};
use jsonwebtoken::errors::{ErrorKind, Result};
use jsonwebtoken::signature::{Error as SignatureError, Signer, Verifier};
use jsonwebtoken::{Algorithm, DecodingKey, DecodingKeyKind, EncodingKey};
use ring::signature::{
    self, Ed25519KeyPair, RsaParameters, RsaPublicKeyComponents, UnparsedPublicKey,
    VerificationAlgorithm,
};

static RING: CryptoProvider = CryptoProvider {
    signer_factory: signer,
    verifier_factory: verifier,
    key_utils: KeyUtils::new_unimplemented(),
};

/// Call this before signing or verifying. A program that embeds this crate keeps the backend that it has chosen.
pub(super) fn install() {
    if CryptoProvider::try_get_default().is_none() {
        // This fails only if another thread has just installed one.
        let _ = RING.install_default();
    }
}

/// This server signs only with Ed25519.
struct Ed25519Signer(Ed25519KeyPair);

fn signer(algorithm: &Algorithm, key: &EncodingKey) -> Result<Box<dyn JwtSigner>> {
    if *algorithm != Algorithm::EdDSA {
        return Err(ErrorKind::InvalidAlgorithm.into());
    }
    let pair = Ed25519KeyPair::from_pkcs8_maybe_unchecked(key.as_bytes())
        .map_err(|_| ErrorKind::InvalidKeyFormat)?;
    Ok(Box::new(Ed25519Signer(pair)))
}

impl Signer<Vec<u8>> for Ed25519Signer {
    fn try_sign(&self, message: &[u8]) -> std::result::Result<Vec<u8>, SignatureError> {
        Ok(self.0.sign(message).as_ref().to_vec())
    }
}

impl JwtSigner for Ed25519Signer {
    fn algorithm(&self) -> Algorithm {
        Algorithm::EdDSA
    }
}

enum PublicKey {
    Curve(UnparsedPublicKey<Vec<u8>>),
    Rsa(&'static RsaParameters, RsaPublicKeyComponents<Vec<u8>>),
}

struct PublicKeyVerifier {
    algorithm: Algorithm,
    key: PublicKey,
}

/// Accepts no shared secrets, so that a public key can never be used as one.
fn verifier(algorithm: &Algorithm, key: &DecodingKey) -> Result<Box<dyn JwtVerifier>> {
    if key.family() != algorithm.family() {
        return Err(ErrorKind::InvalidAlgorithm.into());
    }
    let key = match algorithm {
        Algorithm::EdDSA => curve_key(&signature::ED25519, key)?,
        Algorithm::ES256 => curve_key(&signature::ECDSA_P256_SHA256_FIXED, key)?,
        Algorithm::ES384 => curve_key(&signature::ECDSA_P384_SHA384_FIXED, key)?,
        Algorithm::RS256 => rsa_key(&signature::RSA_PKCS1_2048_8192_SHA256, key)?,
        Algorithm::RS384 => rsa_key(&signature::RSA_PKCS1_2048_8192_SHA384, key)?,
        Algorithm::RS512 => rsa_key(&signature::RSA_PKCS1_2048_8192_SHA512, key)?,
        Algorithm::PS256 => rsa_key(&signature::RSA_PSS_2048_8192_SHA256, key)?,
        Algorithm::PS384 => rsa_key(&signature::RSA_PSS_2048_8192_SHA384, key)?,
        Algorithm::PS512 => rsa_key(&signature::RSA_PSS_2048_8192_SHA512, key)?,
        _ => return Err(ErrorKind::InvalidAlgorithm.into()),
    };
    let algorithm = *algorithm;
    Ok(Box::new(PublicKeyVerifier { algorithm, key }))
}

fn curve_key(curve: &'static dyn VerificationAlgorithm, key: &DecodingKey) -> Result<PublicKey> {
    let point = key.try_get_as_bytes()?.to_vec();
    Ok(PublicKey::Curve(UnparsedPublicKey::new(curve, point)))
}

fn rsa_key(parameters: &'static RsaParameters, key: &DecodingKey) -> Result<PublicKey> {
    let DecodingKeyKind::RsaModulusExponent { n, e } = key.kind() else {
        return Err(ErrorKind::InvalidKeyFormat.into());
    };
    let components = RsaPublicKeyComponents {
        n: n.clone(),
        e: e.clone(),
    };
    Ok(PublicKey::Rsa(parameters, components))
}

impl Verifier<Vec<u8>> for PublicKeyVerifier {
    fn verify(
        &self,
        message: &[u8],
        signature: &Vec<u8>,
    ) -> std::result::Result<(), SignatureError> {
        let verified = match &self.key {
            PublicKey::Curve(key) => key.verify(message, signature),
            PublicKey::Rsa(parameters, key) => key.verify(parameters, message, signature),
        };
        verified.map_err(|_| SignatureError::new())
    }
}

impl JwtVerifier for PublicKeyVerifier {
    fn algorithm(&self) -> Algorithm {
        self.algorithm
    }
}
