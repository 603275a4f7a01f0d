//! Reads who may store code on a chain, and who may create contracts from it.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

use cosmos_sdk_proto::cosmwasm::wasm::v1::{
    AccessConfig, AccessType, QueryParamsRequest, QueryParamsResponse,
};

use crate::{ChainError, Client};

/// The accounts that may do something with wasm code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Access {
    Everybody,
    /// If the list is empty, only the chain's governance may.
    Only(Vec<String>),
}

impl Access {
    /// A node that reports no permission is taken to have no restriction.
    pub(super) fn of(config: Option<AccessConfig>) -> Self {
        let Some(config) = config else {
            return Self::Everybody;
        };
        match config.permission() {
            AccessType::Nobody | AccessType::AnyOfAddresses => Self::Only(config.addresses),
            AccessType::Everybody | AccessType::Unspecified => Self::Everybody,
        }
    }

    pub fn allows(&self, address: &str) -> bool {
        match self {
            Self::Everybody => true,
            Self::Only(allowed) => allowed.iter().any(|one| one == address),
        }
    }
}

/// What a chain allows for new code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UploadRules {
    /// Who may store code.
    pub upload: Access,
    /// Who may then create contracts from it.
    pub instantiate: Access,
}

impl Client {
    /// Returns the rules for code that `uploader` stores.
    pub async fn upload_rules(&self, uploader: &str) -> Result<UploadRules, ChainError> {
        const PATH: &str = "/cosmwasm.wasm.v1.Query/Params";
        let answer: QueryParamsResponse = match self.query(PATH, &QueryParamsRequest {}).await {
            Ok(answer) => answer,
            // A node needn't offer this query. The upload itself is still checked.
            Err(ChainError::Refused { .. }) => QueryParamsResponse::default(),
            Err(error) => return Err(error),
        };
        let params = answer.params.unwrap_or_default();
        let instantiate = match params.instantiate_default_permission() {
            AccessType::Nobody => Access::Only(Vec::new()),
            AccessType::AnyOfAddresses => Access::Only(vec![uploader.to_owned()]),
            AccessType::Everybody | AccessType::Unspecified => Access::Everybody,
        };
        Ok(UploadRules {
            upload: Access::of(params.code_upload_access),
            instantiate,
        })
    }
}
