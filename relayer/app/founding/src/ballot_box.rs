//! Finds, deploys and recognises the ballot box. All groups on a chain can share one.

use cosmos_sdk_proto::Any;
use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    QueryContractHistoryRequest, QueryContractHistoryResponse,
};
use cosmwasm_std::{Empty, from_json};
use folkmoot_chain::{ChainError, Checksum, Client, CodeInfo, gzipped, instantiate2, store_code};
use sha2::{Digest, Sha256};

use crate::address;
use crate::error::FoundingError;

/// The name that a box stores about itself. It is also its label and its salt.
const NAME: &str = "folkmoot-ballot-box";
const PROXY_NAME: &str = "folkmoot-proxy";
/// Anybody can create unusable instances of a code, so only this many are examined.
const MAX_INSTANCES: usize = 20;
/// The checksums of released boxes that count by earlier rules. A deployed box can't be upgraded.
const EARLIER: [&str; 2] = [
    "1a76499d34ee75c5471f75693594cc0aff0639fd07859c6e29fc79c8906801be",
    "85fb386946f5f2c0fa289be3e4a20d9ba55f0562a774981d85472e57966febff",
];
/// The checksums of released boxes that behave like this release's, so that no group needs to replace them.
const EQUIVALENT: [&str; 3] = [
    "ad948b4f79ab126066dbcb2be7097162a994e03083110c263af64cd0b8ba9f44",
    "b2a1ed63d50dc50fea8ff25663a674c2c3a396eb2454b0d2749511d0686a6737",
    "5d69ffe5f003cf2ce02aaf86cf40de481112c04cc133ac1d39f20d601bc5cf18",
];

/// The ballot box that this release ships. The boxes of earlier releases count as standard too.
#[derive(Debug, Clone, Copy)]
pub struct StandardBox<'a> {
    wasm: &'a [u8],
    checksum: Checksum,
}

impl<'a> StandardBox<'a> {
    /// Takes the uncompressed wasm, normally `folkmoot_embedded::BALLOT_BOX_WASM`.
    pub fn new(wasm: &'a [u8]) -> Self {
        let checksum = Checksum(Sha256::digest(wasm).into());
        Self { wasm, checksum }
    }

    /// Whether a stored code is this wasm, or the box of an earlier release.
    pub fn is_code(&self, code: &CodeInfo) -> bool {
        self.is_current_code(code) || self.is_earlier_code(code)
    }

    fn is_current_code(&self, code: &CodeInfo) -> bool {
        code.checksum == self.checksum
            || EQUIVALENT.contains(&cosmwasm_std::to_hex(code.checksum.0).as_str())
    }

    fn is_earlier_code(&self, code: &CodeInfo) -> bool {
        code.checksum != self.checksum
            && EARLIER.contains(&cosmwasm_std::to_hex(code.checksum.0).as_str())
    }

    /// Returns the address that the box gets if `sender` deploys it.
    pub fn address_for(&self, sender: &str) -> Result<String, FoundingError> {
        address::predict("ballot box", self.checksum, sender, NAME.as_bytes())
    }

    /// Whether the contract at `address` is a standard box, always was, and has no admin who could change that.
    pub async fn runs_at(&self, client: &Client, address: &str) -> Result<bool, ChainError> {
        let code = permanent_code_info(client, address).await?;
        Ok(code.is_some_and(|code| self.is_code(&code)))
    }

    /// Whether the contract at `address` is a standard box that counts by earlier rules.
    pub async fn is_earlier_at(&self, client: &Client, address: &str) -> Result<bool, ChainError> {
        let code = permanent_code_info(client, address).await?;
        Ok(code.is_some_and(|code| self.is_earlier_code(&code)))
    }

    /// Returns the address of a standard box on the chain, whoever deployed it. It prefers one with today's rules.
    pub async fn find(&self, client: &Client) -> Result<Option<String>, ChainError> {
        let mut codes = client.codes().await?;
        codes.retain(|code| self.is_code(code));
        codes.sort_by_key(|code| self.is_earlier_code(code));
        first_instance(client, codes).await
    }

    /// Like [`Self::find`], but ignores the boxes that count by earlier rules.
    pub async fn find_current(&self, client: &Client) -> Result<Option<String>, ChainError> {
        let mut codes = client.codes().await?;
        codes.retain(|code| self.is_current_code(code));
        first_instance(client, codes).await
    }

    /// Like [`Self::ensure_current`], but settles for an earlier release's box if deploying fails. Many chains restrict
    /// uploads.
    pub async fn ensure<E, F>(
        &self,
        client: &Client,
        sender: &str,
        send: impl FnMut(Any) -> F,
    ) -> Result<String, E>
    where
        E: From<FoundingError>,
        F: Future<Output = Result<(), E>>,
    {
        if let Some(address) = self.existing(client, sender).await? {
            return Ok(address);
        }
        let earlier = self.find(client).await.map_err(FoundingError::from)?;
        let deployed = self.ensure_current(client, sender, send).await;
        deployed.or_else(|error| earlier.ok_or(error))
    }

    /// Finds this release's box or deploys it, and returns its address. If it is interrupted, running it again resumes it.
    ///
    /// `send` must put one message from `sender` in a block. It is called at most twice.
    pub async fn ensure_current<E, F>(
        &self,
        client: &Client,
        sender: &str,
        mut send: impl FnMut(Any) -> F,
    ) -> Result<String, E>
    where
        E: From<FoundingError>,
        F: Future<Output = Result<(), E>>,
    {
        if let Some(address) = self.existing(client, sender).await? {
            return Ok(address);
        }
        let mut creation = self.creation(client, sender).await?;
        if creation.is_none() {
            let wasm = gzipped(self.wasm).map_err(FoundingError::from)?;
            send(store_code(sender, wasm)).await?;
            creation = self.creation(client, sender).await?;
        }
        let creation = creation.ok_or_else(|| {
            FoundingError::Refused(format!(
                "the ballot box's code {} was uploaded, but the node doesn't list it yet: try again",
                self.checksum
            ))
        })?;
        send(creation).await?;
        Ok(self.address_for(sender)?)
    }

    /// Tries the sender's own box first, because a public chain has thousands of codes to list.
    async fn existing(
        &self,
        client: &Client,
        sender: &str,
    ) -> Result<Option<String>, FoundingError> {
        let own = self.address_for(sender)?;
        if self.runs_at(client, &own).await? {
            return Ok(Some(own));
        }
        Ok(self.find_current(client).await?)
    }

    /// Builds the message that creates the box, if its code is stored. It prefers the sender's own upload, because others
    /// can restrict who instantiates theirs.
    async fn creation(&self, client: &Client, sender: &str) -> Result<Option<Any>, FoundingError> {
        let codes = self.codes(client).await?;
        let code = codes.iter().min_by_key(|code| code.creator != sender);
        let salt = NAME.as_bytes();
        let message =
            code.map(|code| instantiate2(sender, None, code.id, NAME, &Empty {}, Vec::new(), salt));
        Ok(message.transpose()?)
    }

    async fn codes(&self, client: &Client) -> Result<Vec<CodeInfo>, ChainError> {
        let mut codes = client.codes().await?;
        codes.retain(|code| code.checksum == self.checksum);
        Ok(codes)
    }
}

async fn first_instance(
    client: &Client,
    codes: Vec<CodeInfo>,
) -> Result<Option<String>, ChainError> {
    for code in codes {
        let instances = client.contracts_by_code(code.id).await?;
        for address in instances.into_iter().take(MAX_INSTANCES) {
            if permanent_code(client, &address).await? == Some(code.id) {
                return Ok(Some(address));
            }
        }
    }
    Ok(None)
}

async fn permanent_code_info(
    client: &Client,
    address: &str,
) -> Result<Option<CodeInfo>, ChainError> {
    match permanent_code(client, address).await? {
        Some(id) => client.code_info(id).await,
        None => Ok(None),
    }
}

/// Returns the code of a contract that has no admin and was never migrated. An earlier code could have planted keys or
/// ballots in its storage.
async fn permanent_code(client: &Client, address: &str) -> Result<Option<u64>, ChainError> {
    const PATH: &str = "/cosmwasm.wasm.v1.Query/ContractHistory";
    let info = client.contract_info(address).await?;
    let Some(info) = info.filter(|info| info.admin.is_none()) else {
        return Ok(None);
    };
    let request = QueryContractHistoryRequest {
        address: address.to_owned(),
        pagination: None,
    };
    let history: QueryContractHistoryResponse = client.query(PATH, &request).await?;
    Ok((history.entries.len() == 1).then_some(info.code_id))
}

/// Whether a contract calls itself a proxy for a group on another site.
pub async fn is_proxy(client: &Client, address: &str) -> Result<bool, ChainError> {
    Ok(contract_name(client, address).await?.as_deref() == Some(PROXY_NAME))
}

/// Whether a contract that Folkmoot created is a group, and not a ballot box or a proxy.
pub async fn is_group(client: &Client, address: &str) -> Result<bool, ChainError> {
    let name = contract_name(client, address).await?;
    Ok(!matches!(name.as_deref(), Some(NAME | PROXY_NAME)))
}

async fn contract_name(client: &Client, address: &str) -> Result<Option<String>, ChainError> {
    #[derive(serde::Deserialize)]
    struct Info {
        contract: String,
    }
    let stored = client.raw(address, b"contract_info").await?;
    let info = stored.and_then(|bytes| from_json::<Info>(bytes).ok());
    Ok(info.map(|info| info.contract))
}

/// Lists the groups on a chain that runs only Folkmoot: all contracts except ballot boxes and proxies.
pub async fn all_groups(client: &Client) -> Result<Vec<String>, ChainError> {
    let mut groups = Vec::new();
    for code in client.codes().await? {
        let contracts = client.contracts_by_code(code.id).await?;
        if let Some(first) = contracts.first()
            && is_group(client, first).await?
        {
            groups.extend(contracts);
        }
    }
    Ok(groups)
}
