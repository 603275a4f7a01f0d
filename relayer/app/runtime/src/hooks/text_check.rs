//! Answers the relayer's intake and the site's chain when they ask whether a message has a private group's text.

use std::sync::{Arc, Weak};

use folkmoot_api::msg::{ExecuteMsg, InstantiateMsg};
use folkmoot_journal::Model;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::Error;
use folkmoot_services::register::{Privacy, Registers};
use folkmoot_services::seal::{
    PublicText, require_sealed, texts_for, texts_of_founding, would_publish,
};

use crate::error::for_programs;
use crate::site::Site;

/// Refuses messages that would put a private group's text on the chain. It doesn't keep the site alive.
#[derive(Clone)]
pub struct TextCheck(pub(super) Weak<Site>);

impl TextCheck {
    /// Checks a message for a group.
    pub async fn message(&self, group: &str, act: ExecuteMsg) -> Result<(), Problem> {
        self.texts(&texts_for(group, act)).await
    }

    /// Checks a transaction's call to any contract. The chain keeps a call that fails too, so it must be readable.
    pub async fn call(&self, contract: &str, json: &[u8]) -> Result<(), Problem> {
        if let Ok(act) = serde_json::from_slice(json) {
            return self.message(contract, act).await;
        }
        let detail = || {
            format!("group {contract} can't read this message, and the chain would keep its text")
        };
        self.require(
            |registers, chain| match known_level(registers, chain, contract) {
                Privacy::Public => Ok(()),
                Privacy::Names | Privacy::Members => Err(would_publish(detail())),
            },
        )
        .await
    }

    /// Checks the message that creates a contract. A group is its own `admin`, so that is its future address.
    pub async fn creation(&self, admin: &str, json: &[u8]) -> Result<(), Problem> {
        let Ok(group) = serde_json::from_slice::<InstantiateMsg>(json) else {
            return Ok(());
        };
        self.require(|registers, chain| {
            let own = if chain.group(admin).is_some() { "" } else { admin };
            let texts = texts_of_founding(own, group.clone());
            require_sealed(registers, chain, &texts).map_err(|_| {
                would_publish(format!(
                    "a new group on this site is members-only, but {:?} has its members' names in plain text: \
                     create it with `folkmoot group create`, or ask POST /api/v1/registers for its seats first",
                    group.name
                ))
            })
        })
        .await
    }

    /// Checks that a transaction for `recipient` may have a memo.
    pub async fn memo(&self, recipient: &str) -> Result<(), Problem> {
        let detail = || {
            format!(
                "group {recipient} keeps its texts off the chain: leave the transaction's memo empty"
            )
        };
        self.require(
            |registers, chain| match known_level(registers, chain, recipient) {
                Privacy::Public | Privacy::Names => Ok(()),
                Privacy::Members => Err(would_publish(detail())),
            },
        )
        .await
    }

    async fn texts(&self, texts: &[PublicText]) -> Result<(), Problem> {
        if texts.iter().all(|text| text.group.is_none()) {
            return Ok(());
        }
        self.require(|registers, chain| require_sealed(registers, chain, texts))
            .await
    }

    async fn require(
        &self,
        check: impl Fn(&Registers, &Model) -> Result<(), Error>,
    ) -> Result<(), Problem> {
        let site = self.0.upgrade().ok_or_else(Error::try_later)?;
        // This needs no database. A site counts a group that it doesn't know yet as members-only.
        let chain = Arc::clone(&site.model.borrow());
        site.registers.find_missing(&chain);
        if check(&site.registers, &chain).is_ok() {
            return Ok(());
        }
        // The last block may have created a public group.
        site.catch_up().await;
        let chain = site.model_with_levels().await?;
        check(&site.registers, &chain).map_err(for_programs)
    }
}

/// Counts accounts, ballot boxes and proxies as public, because they have no texts of their own.
fn known_level(registers: &Registers, chain: &Model, address: &str) -> Privacy {
    match chain.group(address) {
        Some(group) if group.remote().is_some() => Privacy::Public,
        Some(_) => registers.privacy_of(chain, address),
        None => registers.profile(address).privacy,
    }
}

impl Site {
    pub fn text_check(self: &Arc<Self>) -> TextCheck {
        TextCheck(Arc::downgrade(self))
    }
}
