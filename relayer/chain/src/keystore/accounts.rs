//! Many accounts out of one key: one file, one passphrase, one sheet of paper.

use super::{KeyKind, KeyName, Keystore, KeystoreError};
use crate::LocalSigner;

impl Keystore {
    /// The accounts of a Cosmos key's mnemonic that have these numbers, ready to sign. The number takes the last place of the
    /// key's derivation path, so every wallet finds them by the same words; no number is the key itself, as 0 usually is.
    /// The file is opened once, however many they are.
    ///
    /// # Errors
    /// The key was imported as digits, which have no further accounts.
    pub fn load_accounts(
        &self,
        name: &KeyName,
        numbers: &[Option<u32>],
    ) -> Result<Vec<LocalSigner>, KeystoreError> {
        let secret = self.unseal(name)?;
        secret.expect(name, KeyKind::Cosmos)?;
        let numbered: Vec<u32> = numbers.iter().flatten().copied().collect();
        let mut numbered = secret.accounts(name, &numbered)?.into_iter();
        let own = secret.key()?;
        let keys = numbers.iter().filter_map(|number| match number {
            Some(_) => numbered.next(),
            None => Some(own.clone()),
        });
        Ok(keys.map(LocalSigner::from_key).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::super::KeySource;
    use crate::{LocalSigner, Signer};

    use super::*;

    const WORDS: &str = "test test test test test test test test test test test junk";

    #[test]
    fn a_keys_accounts_are_those_that_wallets_find() {
        let folder = tempfile::tempdir().unwrap();
        let keys = Keystore::open(folder.path(), "sesame".into()).unwrap();
        let keys = keys.with_work_factor(4);
        let name: KeyName = "relayer".parse().unwrap();
        let source = KeySource::Mnemonic(WORDS.into());
        keys.import(&name, KeyKind::Cosmos, source).unwrap();
        let accounts = keys
            .load_accounts(&name, &[None, Some(7), Some(0), Some(1_999)])
            .unwrap();
        assert_eq!(
            accounts[0].public_key(),
            keys.load(&name).unwrap().public_key()
        );
        for (account, number) in accounts.iter().zip([0, 7, 0, 1_999]) {
            let path = format!("m/44'/118'/0'/0/{number}");
            let expected = LocalSigner::from_mnemonic_at(&WORDS.into(), &path).unwrap();
            assert_eq!(account.public_key(), expected.public_key(), "{path}");
        }
        let digits: KeyName = "digits".parse().unwrap();
        let source = KeySource::Hex("11".repeat(32).into());
        keys.import(&digits, KeyKind::Cosmos, source).unwrap();
        let error = keys
            .load_accounts(&digits, &[Some(1)])
            .unwrap_err()
            .to_string();
        assert!(error.contains("key digits has no mnemonic"), "{error}");
    }
}
