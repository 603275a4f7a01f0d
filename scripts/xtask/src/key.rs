//! Deterministic test keys, which can sign in each wallet format.

use anyhow::Result;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{LocalSigner, Signer as _};
use folkmoot_wallets::{normalize_signature, sign_adr036, sign_eip191, sign_eip712};
use p256::ecdsa::signature::hazmat::PrehashSigner;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

/// The relying party of the passkeys.
const HOST: &str = "vote.example";
/// The WebAuthn flags for "user present" and "user verified".
const FLAGS: u8 = 0x05;

/// A signature format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SignatureFormat {
    /// An Ethereum wallet's typed data.
    Eip712,
    /// An Ethereum wallet's `personal_sign`.
    Eip191,
    /// A Cosmos wallet's `signArbitrary`.
    Adr036,
    /// A WebAuthn assertion.
    Passkey,
}

pub const FORMATS: [SignatureFormat; 4] = [
    SignatureFormat::Eip712,
    SignatureFormat::Eip191,
    SignatureFormat::Adr036,
    SignatureFormat::Passkey,
];

impl SignatureFormat {
    /// The name that test vectors and gas figures use.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Eip712 => "eip712",
            Self::Eip191 => "eip191",
            Self::Adr036 => "adr036",
            Self::Passkey => "passkey",
        }
    }
}

/// A key that signs in one format.
#[derive(Debug, Clone)]
pub struct Key {
    pub form: SignatureFormat,
    seed: [u8; 32],
}

impl Key {
    /// Creates the key whose secret is the SHA-256 of `seed`.
    pub fn new(form: SignatureFormat, seed: &str) -> Self {
        Self {
            form,
            seed: Sha256::digest(seed).into(),
        }
    }

    fn ethereum(&self) -> Result<EthereumSigner> {
        Ok(EthereumSigner::from_hex(&hex::encode(self.seed).into())?)
    }

    fn cosmos(&self) -> Result<LocalSigner> {
        Ok(LocalSigner::from_hex(&hex::encode(self.seed).into())?)
    }

    fn passkey(&self) -> Result<p256::ecdsa::SigningKey> {
        Ok(p256::ecdsa::SigningKey::from_slice(&self.seed)?)
    }

    /// The key's wallet, on a chain with this address prefix.
    pub fn wallet(&self, prefix: &str) -> Result<Wallet> {
        Ok(match self.form {
            SignatureFormat::Eip712 | SignatureFormat::Eip191 => {
                Wallet::Ethereum(self.ethereum()?.address())
            }
            SignatureFormat::Adr036 => Wallet::Cosmos(self.cosmos()?.address(prefix)?),
            SignatureFormat::Passkey => {
                let point = self.passkey()?.verifying_key().to_encoded_point(true);
                Wallet::Passkey(hex::encode(point.as_bytes()))
            }
        })
    }

    /// Signs the EIP-712 `digest` or the `text`, depending on the format, and encodes the signature for the contract.
    pub async fn sign(
        &self,
        prefix: &str,
        digest: &[u8; 32],
        text: &str,
    ) -> Result<WalletSignature> {
        Ok(match self.form {
            SignatureFormat::Eip712 => sign_eip712(&self.ethereum()?, digest)?,
            SignatureFormat::Eip191 => sign_eip191(&self.ethereum()?, text)?,
            SignatureFormat::Adr036 => sign_adr036(&self.cosmos()?, prefix, text).await?,
            SignatureFormat::Passkey => {
                let answer = self.passkey_assertion(text)?;
                normalize_signature(&self.wallet(prefix)?, &answer, digest, text)?
            }
        })
    }

    /// Builds the assertion that a browser returns when a passkey signs `text`.
    pub fn passkey_assertion(&self, text: &str) -> Result<Value> {
        let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(text));
        let client_data = format!(
            r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":"https://{HOST}","crossOrigin":false}}"#
        );
        let mut authenticator = Sha256::digest(HOST).to_vec();
        authenticator.extend([FLAGS, 0, 0, 0, 0]);
        let hash = Sha256::digest(&client_data);
        let digest = Sha256::digest([authenticator.as_slice(), hash.as_slice()].concat());
        let signature: p256::ecdsa::Signature = self.passkey()?.sign_prehash(&digest)?;
        Ok(json!({
            "authenticator_data": hex::encode(authenticator),
            "client_data": client_data,
            "signature": hex::encode(signature.to_der().as_bytes()),
        }))
    }
}
