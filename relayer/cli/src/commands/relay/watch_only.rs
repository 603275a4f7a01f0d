//! Watch-only signers, which let commands compute the relayer's plan without a passphrase.

use std::sync::Arc;

use folkmoot_chain::keystore::{KeyInfo, KeyName};
use folkmoot_chain::{Signer, SignerError};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::Signers;

use crate::CliError;
use crate::args::KeystoreArgs;
use crate::keystore::address_of;

/// An account's address and public key. Signing always fails.
#[derive(Debug)]
struct WatchOnlySigner {
    address: String,
    public_key: [u8; 33],
}

impl Signer for WatchOnlySigner {
    fn address(&self, _prefix: &str) -> Result<String, SignerError> {
        Ok(self.address.clone())
    }

    fn public_key(&self) -> [u8; 33] {
        self.public_key
    }

    fn sign<'a>(
        &'a self,
        _bytes: &'a [u8],
    ) -> std::pin::Pin<Box<dyn Future<Output = Result<[u8; 64], SignerError>> + Send + 'a>> {
        Box::pin(async { Err(SignerError::Refused("this signer is read-only".to_owned())) })
    }
}

/// Builds signers for the configured accounts. A key that is missing from the keystore gets the zero address.
pub fn watch_only_signers(config: &Config) -> Result<Signers, CliError> {
    let keys = KeystoreArgs::from_config(config).list()?;
    let mut signers = Signers::default();
    for group in &config.groups {
        let signer = Arc::new(watch_only_signer(&keys, &group.key, &config.prefix)?);
        signers = signers.with_group(&group.address, signer);
    }
    if let Some(key) = &config.carrier {
        signers = signers.with_carrier(Arc::new(watch_only_signer(&keys, key, &config.prefix)?));
    }
    Ok(signers)
}

fn watch_only_signer(
    keys: &[KeyInfo],
    name: &KeyName,
    prefix: &str,
) -> Result<WatchOnlySigner, CliError> {
    let mut public_key = [0; 33];
    let Some(info) = keys.iter().find(|key| key.name == *name) else {
        let prefix = bech32::Hrp::parse(prefix)
            .map_err(|error| CliError::other("the address prefix is invalid", error))?;
        let address = bech32::encode::<bech32::Bech32>(prefix, &[0; 20])
            .map_err(|error| CliError::other("the address prefix is invalid", error))?;
        return Ok(WatchOnlySigner {
            address,
            public_key,
        });
    };
    hex::decode_to_slice(&info.public_key, &mut public_key)
        .map_err(|error| CliError::refused(format!("key {name}: {error}")))?;
    Ok(WatchOnlySigner {
        address: address_of(info, prefix)?,
        public_key,
    })
}
