//! Builds typed messages to a group's contract, for other contracts, relayers and tests.

use cosmwasm_std::{Coin, StdResult, WasmMsg};

use crate::json::binary;
use crate::msg::ExecuteMsg;

/// A handle to the group contract at one address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupClient {
    address: String,
}

impl GroupClient {
    /// Builds a client without validating the address.
    #[must_use]
    pub fn new(address: impl Into<String>) -> Self {
        Self {
            address: address.into(),
        }
    }

    /// Builds a message that executes `msg` on the group, with `funds` attached.
    ///
    /// # Errors
    /// Never fails, because every message can be encoded as JSON.
    pub fn execute(&self, msg: &ExecuteMsg, funds: Vec<Coin>) -> StdResult<WasmMsg> {
        Ok(WasmMsg::Execute {
            contract_addr: self.address.clone(),
            msg: binary(msg),
            funds,
        })
    }
}
