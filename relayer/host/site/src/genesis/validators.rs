//! The file in which the cooperatives list their validators. It holds public keys only.

use std::path::Path;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bech32::{Bech32, Hrp};
use serde::Deserialize;

use super::GenesisError;
use crate::SiteError;
use crate::settings::parse_toml;

/// wasmd's default for the size of the active set. Further validators would have no voting power.
const MAX_VALIDATORS: usize = 100;
/// The SDK's limit for a validator's moniker.
const MAX_NAME_BYTES: usize = 70;
const ACCOUNT_BYTES: usize = 20;
const KEY_BYTES: usize = 32;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    #[serde(default)]
    validators: Vec<Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    name: String,
    account: String,
    key: String,
    rpc: Option<String>,
}

/// A checked entry of the validators file.
#[derive(Debug)]
pub(super) struct Validator {
    pub name: String,
    /// Owns the stake, and votes on changes to the network.
    pub account: String,
    /// `account` under the staking module's prefix.
    pub operator_address: String,
    /// The Ed25519 public key that signs blocks, in Base64.
    pub key: String,
    /// Where the relayer reaches this validator's node.
    pub rpc: Option<String>,
}

/// Reads and checks the file for a chain with this address prefix.
pub(super) fn read(path: &Path, prefix: &str) -> Result<Vec<Validator>, GenesisError> {
    let text = folkmoot_input::read_file(path).map_err(SiteError::file(path))?;
    parse(&folkmoot_input::clean(&text), prefix).map_err(|reason| GenesisError::Validators {
        path: path.to_owned(),
        reason,
    })
}

fn parse(text: &str, prefix: &str) -> Result<Vec<Validator>, String> {
    let entries = parse_toml::<File>(text)?.validators;
    if !(1..=MAX_VALIDATORS).contains(&entries.len()) {
        let count = entries.len();
        return Err(format!(
            "it lists {count} validators, expected 1 to {MAX_VALIDATORS}"
        ));
    }
    let mut validators: Vec<Validator> = Vec::new();
    for entry in entries {
        let name = entry.name.clone();
        let checked = entry.check(prefix);
        let validator = checked.map_err(|reason| format!("validator {name:?}: {reason}"))?;
        for earlier in &validators {
            if let Some(field) = validator.shared_field(earlier) {
                let other = &earlier.name;
                return Err(format!(
                    "validators {other:?} and {name:?} have the same {field}"
                ));
            }
        }
        validators.push(validator);
    }
    if validators.iter().all(|validator| validator.rpc.is_none()) {
        return Err("no validator has an rpc address, and the relayer needs one".to_owned());
    }
    Ok(validators)
}

impl Entry {
    fn check(self, prefix: &str) -> Result<Validator, String> {
        if self.name.trim().is_empty() || self.name.len() > MAX_NAME_BYTES {
            let length = self.name.trim().len();
            return Err(format!(
                "name has {length} bytes, expected 1 to {MAX_NAME_BYTES}"
            ));
        }
        // The value stays out of the message, because somebody may have pasted the private key.
        let key = BASE64_STANDARD.decode(&self.key);
        if !key.is_ok_and(|key| key.len() == KEY_BYTES) {
            return Err(format!(
                "key is not {KEY_BYTES} bytes in Base64: copy the \"key\" that `wasmd comet show-validator` prints"
            ));
        }
        let operator_address = operator_address(&self.account, prefix).ok_or_else(|| {
            format!(
                "account is not the {prefix}1… address of a key: copy what `wasmd keys show NAME --address` prints"
            )
        })?;
        Ok(Validator {
            name: self.name,
            account: self.account.to_ascii_lowercase(),
            operator_address,
            key: self.key,
            rpc: self.rpc,
        })
    }
}

impl Validator {
    fn shared_field(&self, other: &Self) -> Option<&'static str> {
        let fields = [
            ("name", self.name == other.name),
            ("account", self.account == other.account),
            ("key", self.key == other.key),
        ];
        let mut fields = fields.into_iter();
        fields.find_map(|(field, is_shared)| is_shared.then_some(field))
    }
}

/// Returns `None` for another chain's address, and for a contract's, which can't sign staking messages.
fn operator_address(account: &str, prefix: &str) -> Option<String> {
    let (found, bytes) = bech32::decode(account).ok()?;
    if found.to_lowercase() != prefix || bytes.len() != ACCOUNT_BYTES {
        return None;
    }
    let prefix = Hrp::parse(&format!("{prefix}valoper")).ok()?;
    bech32::encode::<Bech32>(prefix, &bytes).ok()
}
