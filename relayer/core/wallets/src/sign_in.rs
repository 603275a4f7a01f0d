//! Signing in with a wallet or a passkey, for both the web app and the commons API.

use std::fmt;

use folkmoot_api::msg::WalletSignature;
use folkmoot_api::wallet::Wallet;
use folkmoot_rules::{Proof, Seconds, Signer};
use serde_json::Value;

use crate::normalize::{NormalizeError, normalize_text_signature, passkeys_of};

/// Writes a site's sign-in challenges, and verifies the answers.
///
/// The caller supplies each nonce and must accept it only once, within the lifetime. It then starts a session: the web
/// app sets a cookie, and the commons API issues a bearer token.
#[derive(Debug, Clone, Copy)]
pub struct SignInService<'a> {
    origin: &'a str,
    chain_id: &'a str,
    lifetime: Seconds,
}

impl<'a> SignInService<'a> {
    /// Creates the service for the site at `origin`, whose challenges are valid for `lifetime`.
    pub fn new(origin: &'a str, chain_id: &'a str, lifetime: Seconds) -> Self {
        Self {
            origin,
            chain_id,
            lifetime,
        }
    }

    /// Returns the text to sign. Pass no wallet for an existing passkey, which doesn't reveal its key before it signs.
    pub fn challenge(&self, wallet: Option<&Wallet>, nonce: &str, issued: u64) -> String {
        let Some(wallet) = wallet else {
            return format!("Sign in to {}\nNonce: {nonce}", self.origin);
        };
        SignIn {
            wallet,
            origin: self.origin,
            chain_id: self.chain_id,
            nonce,
            issued,
            expires: self.lifetime.after(issued),
        }
        .to_string()
    }

    /// Returns the account and the nonce that a wallet's challenge names. Neither is checked, and a missing one is empty.
    pub fn account_and_nonce(challenge: &str) -> (&str, &str) {
        let account = challenge.lines().nth(1);
        let nonce = challenge
            .lines()
            .find_map(|line| line.strip_prefix("Nonce: "));
        (account.unwrap_or_default(), nonce.unwrap_or_default())
    }

    /// Verifies the answer to the [challenge](Self::challenge) with these arguments.
    ///
    /// Without a wallet, it returns a signature for each passkey that fits the answer. There are usually two, and none
    /// if the answer is invalid.
    ///
    /// # Errors
    /// The given wallet didn't sign that challenge.
    pub fn verify(
        &self,
        wallet: Option<&Wallet>,
        nonce: &str,
        issued: u64,
        answer: &Value,
    ) -> Result<Vec<WalletSignature>, NormalizeError> {
        let text = self.challenge(wallet, nonce, issued);
        let verify = |wallet: &Wallet| normalize_text_signature(wallet, answer, &text);
        match wallet {
            Some(wallet) => Ok(vec![verify(wallet)?]),
            None => Ok(passkeys_of(answer).iter().flat_map(verify).collect()),
        }
    }

    /// Whether a passkey's verified signature was made on this site. A passkey doesn't show the text that it signs, so
    /// the origin in that text protects nobody. Other wallets pass.
    pub fn is_own_origin(&self, verified: &WalletSignature) -> bool {
        let Wallet::Passkey(key) = &verified.wallet else {
            return true;
        };
        let key = hex::decode(key).unwrap_or_default();
        let Ok(Proof::Passkey { after_origin, .. }) =
            Proof::parse(&Signer::Passkey(&key), &verified.signature)
        else {
            return false;
        };
        let signed = after_origin.split(|byte| *byte == b'"').next();
        url::Url::parse(self.origin)
            .is_ok_and(|own| signed == Some(own.origin().ascii_serialization().as_bytes()))
    }
}

/// A sign-in challenge in the format of EIP-4361. Its `Display` output is the text that the wallet signs.
#[derive(Debug)]
pub struct SignIn<'a> {
    /// The wallet that is signing in.
    pub wallet: &'a Wallet,
    /// The site's scheme, host and port.
    pub origin: &'a str,
    /// The id of the groups' chain. The text for an Ethereum wallet always names chain 1 instead.
    pub chain_id: &'a str,
    /// A single-use value that prevents replays.
    pub nonce: &'a str,
    /// When the challenge was issued, in Unix seconds.
    pub issued: u64,
    /// When the challenge expires, in Unix seconds.
    pub expires: u64,
}

impl fmt::Display for SignIn<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { origin, nonce, .. } = self;
        let (kind, account, chain) = match self.wallet {
            Wallet::Ethereum(address) => (
                "Ethereum",
                ethers_core::utils::to_checksum(&address.parse().unwrap_or_default(), None),
                "1",
            ),
            Wallet::Cosmos(address) => ("Cosmos", address.clone(), self.chain_id),
            Wallet::Passkey(key) => ("passkey", key.clone(), self.chain_id),
        };
        let host = origin.split('/').nth(2).unwrap_or_default();
        let [issued, expires] = [self.issued, self.expires]
            .map(|at| jiff::Timestamp::from_second(at.cast_signed()).unwrap_or_default());
        write!(
            f,
            "{host} wants you to sign in with your {kind} account:\n{account}\n\nSign in to Folkmoot. This casts no vote and moves no \
             money.\n\nURI: {origin}\nVersion: 1\nChain ID: {chain}\nNonce: {nonce}\nIssued At: {issued}\nExpiration Time: {expires}"
        )
    }
}

#[cfg(test)]
mod tests {
    use p256::ecdsa::SigningKey;
    use p256::ecdsa::signature::Signer as _;

    use super::*;
    use crate::assertion::Assertion;

    #[test]
    fn an_answer_fits_only_its_own_challenge_and_reveals_where_it_was_signed() {
        let service = SignInService::new("https://coop.example", "coop-1", Seconds(300));
        let key = SigningKey::from_slice(&[7; 32]).unwrap();
        let wallet = Wallet::Passkey(hex::encode(key.verifying_key().to_encoded_point(true)));
        for named in [Some(&wallet), None] {
            for (origin, is_own) in [
                ("https://coop.example", true),
                ("https://blog.coop.example", false),
            ] {
                let assertion = Assertion::new(origin, &service.challenge(named, "abc", 60));
                let answer = assertion.answer(&key.sign(&assertion.message()));
                let verified = service.verify(named, "abc", 60, &answer).unwrap();
                let own = verified.iter().find(|one| one.wallet == wallet).unwrap();
                assert_eq!(service.is_own_origin(own), is_own);
                let replayed = service.verify(named, "abd", 60, &answer);
                assert!(replayed.unwrap_or_default().is_empty());
            }
        }
    }
}
