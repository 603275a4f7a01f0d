//! The text by which a wallet signs in, in the form of EIP-4361.

use std::fmt;

use folkmoot_group::wallet::Wallet;

/// A sign-in. As text it is what the wallet signs.
#[derive(Debug)]
pub struct SignIn<'a> {
    /// Who.
    pub wallet: &'a Wallet,
    /// Where: scheme, host and port.
    pub origin: &'a str,
    /// The chain of the groups.
    pub chain_id: &'a str,
    /// What makes it good only once.
    pub nonce: &'a str,
    /// From when, unix seconds.
    pub issued: u64,
    /// Until when.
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
