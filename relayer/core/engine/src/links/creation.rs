//! Predicts a proxy's address, and creates the proxy.

use std::sync::Arc;

use cosmos_sdk_proto::Any;
use cosmwasm_std::{CanonicalAddr, instantiate2_address};
use folkmoot_chain::{Checksum, Job, Writer, gzipped, instantiate2, store_code};
use folkmoot_protocol::links::proxy::contract::CONTRACT_NAME;
use folkmoot_protocol::links::proxy::msg::{InstantiateMsg, LinkView};
use folkmoot_protocol::links::{LinkError, Party, Terms};
use sha2::{Digest, Sha256};
use tokio::sync::Mutex;

use super::error::local;
use super::link::LINK_FEES;
use super::proxy::ProxyReader;
use super::shared::Shared;
use crate::accounts::BudgetCharge;
use crate::context::Context;

/// The upload serves all groups, so it has a daily budget of its own, under this name.
const UPLOADS: &str = "proxy-code";

pub(super) struct ProxyCode {
    wasm: &'static [u8],
    pub checksum: Checksum,
    /// The code's ID, once it is known. The lock keeps two requests from both paying.
    id: Mutex<Option<u64>>,
}

impl ProxyCode {
    pub(super) fn new(wasm: &'static [u8]) -> Self {
        Self {
            wasm,
            checksum: Checksum(Sha256::digest(wasm).into()),
            id: Mutex::default(),
        }
    }

    pub(super) async fn party(
        &self,
        shared: &Shared,
        group: &str,
        name: &str,
        salt: &[u8],
    ) -> Result<Party, LinkError> {
        let context = shared.context();
        let writer = context.any_writer(group).map_err(|_| no_account(group))?;
        let account = writer.address().to_owned();
        let accounts = match context.client.contract_info(group).await.map_err(local)? {
            Some(_) => {
                let view = context.contract(group).charter().await.map_err(local)?;
                view.charter.group_accounts
            }
            None => vec![account.clone()],
        };
        if !accounts.contains(&account) {
            return Err(no_account(group));
        }
        Ok(Party {
            name: name.to_owned(),
            url: shared.own_url.clone(),
            chain_id: context.client.chain_id().to_owned(),
            group: group.to_owned(),
            proxy: self.address(context, group, salt)?,
            accounts,
            threshold: 1,
        })
    }

    fn address(&self, context: &Context, group: &str, salt: &[u8]) -> Result<String, LinkError> {
        let creator = creator(context, group)?;
        let (prefix, creator) = bech32::decode(creator.address()).map_err(local)?;
        let salt = full_salt(context, group, salt);
        let address = instantiate2_address(&self.checksum.0, &CanonicalAddr::from(creator), &salt);
        bech32::encode::<bech32::Bech32>(prefix, address.map_err(local)?.as_slice()).map_err(local)
    }

    /// Returns this site's party in the terms. Only this relayer's account can create a proxy at its address.
    pub(super) fn own_party<'t>(
        &self,
        context: &Context,
        terms: &'t Terms,
        salt: &[u8],
    ) -> Result<&'t Party, LinkError> {
        terms.check().map_err(|error| invalid(&error.to_string()))?;
        let is_own = |party: &&Party| {
            let address = self.address(context, &party.group, salt);
            party.chain_id == context.client.chain_id() && address.as_ref() == Ok(&party.proxy)
        };
        let own = [&terms.upper, &terms.lower].into_iter().find(is_own);
        let own = own.ok_or_else(|| invalid("they don't name this site's proxy"))?;
        let keys = own.accounts.iter();
        let keys = keys.filter_map(|account| context.accounts.key_of(account));
        if keys.count() < usize::from(own.threshold) {
            return Err(no_account(&own.group));
        }
        Ok(own)
    }

    /// Creates the proxy unless it exists. If this is interrupted, running it again resumes it.
    pub(super) async fn create(
        &self,
        context: &Context,
        terms: &Terms,
        own: &Party,
        salt: &[u8],
    ) -> Result<LinkView, LinkError> {
        let mut known_id = self.id.lock().await;
        let proxy = ProxyReader::new(&context.client, &own.proxy);
        if proxy.find().await.map_err(local)?.is_none() {
            let writer = creator(context, &own.group)?;
            let id = match known_id.take() {
                Some(id) => id,
                None => self.ensure_stored(context, &writer).await?,
            };
            let message = InstantiateMsg {
                terms: terms.clone(),
            };
            let salt = full_salt(context, &own.group, salt);
            let sender = writer.address();
            let creation =
                instantiate2(sender, None, id, CONTRACT_NAME, &message, Vec::new(), &salt);
            send(context, &writer, &own.group, creation.map_err(local)?).await?;
            *known_id = Some(id);
        }
        let view = proxy.link().await.map_err(local)?;
        if view.terms != *terms {
            return Err(invalid("this pairing already has a proxy with other terms"));
        }
        Ok(view)
    }

    async fn ensure_stored(&self, context: &Context, writer: &Writer) -> Result<u64, LinkError> {
        if let Some(id) = self.find_stored(context, writer).await? {
            return Ok(id);
        }
        let upload = store_code(writer.address(), gzipped(self.wasm).map_err(local)?);
        let sent = send(context, writer, UPLOADS, upload).await;
        sent.map_err(|error| local(format!("folkmoot_proxy.wasm can't be uploaded: {error}")))?;
        let id = self.find_stored(context, writer).await?;
        id.ok_or_else(|| local("the proxy's code was uploaded, but the node doesn't list it yet"))
    }

    /// Prefers the relayer's own upload, because others can restrict who instantiates theirs.
    async fn find_stored(
        &self,
        context: &Context,
        writer: &Writer,
    ) -> Result<Option<u64>, LinkError> {
        let mut codes = context.client.codes().await.map_err(local)?;
        codes.retain(|code| code.checksum == self.checksum);
        let code = codes
            .iter()
            .min_by_key(|code| code.creator != writer.address());
        Ok(code.map(|code| code.id))
    }
}

/// The carrier comes first, because a group that doesn't exist yet may get another account later.
fn creator(context: &Context, group: &str) -> Result<Writer, LinkError> {
    let accounts = &context.accounts;
    let writer = accounts.carrier().or_else(|| accounts.own(group));
    writer.ok_or_else(|| no_account(group))
}

/// Two sites with the same key still get different addresses.
fn full_salt(context: &Context, group: &str, salt: &[u8]) -> [u8; 32] {
    let chain = context.client.chain_id();
    let hash = Sha256::new_with_prefix(format!("{chain}\n{group}\n"));
    hash.chain_update(salt).finalize().into()
}

async fn send(
    context: &Context,
    writer: &Writer,
    budget: &str,
    message: Any,
) -> Result<(), LinkError> {
    let charge = BudgetCharge::new(context, budget, LINK_FEES);
    let job = Job::of(vec![message]).announced_to(Arc::new(charge));
    writer.write(job).await.map(drop).map_err(local)
}

fn no_account(group: &str) -> LinkError {
    LinkError::NoAccount {
        group: group.to_owned(),
    }
}

fn invalid(reason: &str) -> LinkError {
    LinkError::Terms {
        reason: reason.to_owned(),
    }
}
