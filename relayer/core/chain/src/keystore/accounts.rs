//! Derives many accounts from one mnemonic, so that they share one file, passphrase and paper backup.

use super::{KeyKind, KeyName, Keystore, KeystoreError};
use crate::LocalSigner;

impl Keystore {
    /// Loads a signer for each account number of a Cosmos key, decrypting the file only once.
    ///
    /// The number replaces the last component of the key's derivation path, so any wallet can derive the same accounts
    /// from the mnemonic. `None` selects the key itself, which is usually account 0.
    ///
    /// # Errors
    /// Fails if the key was imported as hexadecimal and a number is above 0.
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
