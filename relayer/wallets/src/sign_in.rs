//! The message that a wallet signs to sign in, in the format of EIP-4361.

use std::fmt;

use folkmoot_api::wallet::Wallet;

/// A sign-in challenge. Its `Display` output is the text that the wallet signs.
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
