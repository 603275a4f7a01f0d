//! Signs the results, decision records and audit trails that members download, and checks them offline.
//!
//! The signature is the member `signature` of the file's object, or of the last object in its array. It covers the rest of
//! the file, whatever its spacing and key order. `docs/integrating/commons-api.md` gives the format, which must never change.

use std::sync::Arc;

use folkmoot_chain::Signer;
use folkmoot_commons::{Caller, Refusal, Rule, Seal};
use folkmoot_journal::Group;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use utoipa::ToSchema;

use crate::chain::{ChainReader, GroupAccounts, check_signature};
use crate::event_store::EventStore;
use crate::hash::digest;

const FIELD: &str = "signature";

/// The kind of file. It is signed too, so one kind can't pass for another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Download {
    /// The record of a decision, from the web app.
    Record,
    /// A proposal's results, from the commons API.
    Results,
    /// All events of one aggregate.
    Trail,
}

/// A group account's ADR-036 signature of a file. `folkmoot verify` checks it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DownloadSignature {
    /// What the file holds.
    pub kind: Download,
    /// The chain that the group is on.
    pub chain_id: String,
    /// The group that vouches for the file.
    pub group: String,
    /// A version of the group's charter that names the account.
    pub charter_version: u32,
    /// The address that signed.
    pub account: String,
    /// Public key and signature, in base64.
    pub signature: String,
}

impl Download {
    /// Adds a signature to a file.
    ///
    /// # Errors
    /// The group's charter doesn't name the signer, or the signer fails.
    pub async fn sign(
        self,
        file: &mut Value,
        chain_id: &str,
        group: &Group,
        signer: &dyn Signer,
    ) -> Result<(), Refusal> {
        let (address, charter) = (group.address(), &group.state.about.charter);
        let (prefix, _) = address.rsplit_once('1').unwrap_or_default();
        let unavailable = |error| Rule::Unavailable.because(error);
        let mut signature = DownloadSignature {
            kind: self,
            chain_id: chain_id.to_owned(),
            group: address.to_owned(),
            charter_version: charter.version,
            account: signer.address(prefix).map_err(unavailable)?,
            signature: String::new(),
        };
        folkmoot_commons::ensure!(
            charter.charter.group_accounts.contains(&signature.account),
            Forbidden,
            "account-not-in-charter",
            group = address,
            account = signature.account
        );
        let text = signature.text(file);
        let signed = folkmoot_wallets::sign_adr036(signer, prefix, &text).await;
        signature.signature = signed.map_err(unavailable)?.signature.to_base64();
        if let Some(object) = holder(file) {
            object.insert(FIELD.to_owned(), json!(signature));
        }
        Ok(())
    }
}

impl DownloadSignature {
    /// Removes the signature from a file. Returns `None` if the file is not a signed download.
    ///
    /// # Errors
    /// The signature is malformed.
    pub fn take(file: &mut Value) -> Result<Option<Self>, serde_json::Error> {
        let signed = holder(file).filter(|one| one.get(FIELD).is_some_and(Value::is_object));
        let signature = signed.and_then(|object| object.remove(FIELD));
        signature.map(serde_json::from_value).transpose()
    }

    /// Whether `account` signed this file. Only the chain can say whether the account is the group's.
    pub fn covers(&self, file: &Value) -> bool {
        let seal = Seal {
            group: self.group.clone(),
            charter_version: self.charter_version,
            account: self.account.clone(),
            signature: self.signature.clone(),
            caveats: None,
        };
        check_signature(&seal, &self.text(file)).is_ok()
    }

    fn text(&self, file: &Value) -> String {
        let subject = json!([self.kind, self.chain_id, self.group, self.charter_version]);
        format!("folkmoot download {subject} {}", digest(&canonical(file)))
    }
}

fn holder(file: &mut Value) -> Option<&mut Map<String, Value>> {
    match file {
        Value::Array(items) => items.last_mut()?.as_object_mut(),
        other => other.as_object_mut(),
    }
}

/// JSON with sorted keys and no spaces. Fractions are rounded to nine places, because parsers disagree on the last digit.
fn canonical(value: &Value) -> String {
    match value {
        Value::Array(items) => format!(
            "[{}]",
            items.iter().map(canonical).collect::<Vec<_>>().join(",")
        ),
        Value::Object(members) => {
            let mut members: Vec<_> = members.into_iter().collect();
            members.sort_by_key(|(key, _)| *key);
            let member = |(key, value)| format!("{}:{}", json!(key), canonical(value));
            format!(
                "{{{}}}",
                members
                    .into_iter()
                    .map(member)
                    .collect::<Vec<_>>()
                    .join(",")
            )
        }
        Value::Number(number) if number.is_f64() => {
            let rounded = format!("{:.9}", number.as_f64().unwrap_or_default());
            rounded
                .trim_end_matches('0')
                .trim_end_matches('.')
                .to_owned()
        }
        other => other.to_string(),
    }
}

/// Chooses the group account that signs a download.
pub(crate) struct DownloadSigner {
    chain: Arc<ChainReader>,
    accounts: Arc<GroupAccounts>,
    store: Arc<EventStore>,
}

impl DownloadSigner {
    pub fn new(
        chain: &Arc<ChainReader>,
        accounts: &Arc<GroupAccounts>,
        store: &Arc<EventStore>,
    ) -> Self {
        Self {
            chain: Arc::clone(chain),
            accounts: Arc::clone(accounts),
            store: Arc::clone(store),
        }
    }

    /// Signs for the first group that this server can sign for: the preferred one, the caller's, or another cooperative's.
    /// If there is none, the file stays unsigned, and members can still read it.
    pub async fn sign(
        &self,
        kind: Download,
        mut file: Value,
        preferred: Option<String>,
        caller: &Caller,
    ) -> Value {
        let groups: Vec<String> = self.store.read(|state| {
            let all = state.cooperatives().map(|(id, _)| id);
            let groups = caller.cooperative().into_iter().chain(all);
            let groups = groups.filter_map(|id| state.group_of(id).map(str::to_owned));
            preferred.into_iter().chain(groups).collect()
        });
        let (model, chain_id) = (self.chain.model(), self.chain.chain_id());
        for address in &groups {
            if let Some((group, signer)) = model.group(address).zip(self.accounts.signer(address))
                && kind
                    .sign(&mut file, chain_id, group, &*signer)
                    .await
                    .is_ok()
            {
                break;
            }
        }
        file
    }
}
