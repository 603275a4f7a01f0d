//! Reads the payments that release 0.1.1 approved by its recount, so that an upgrade asks nobody to confirm them.

use cosmwasm_std::Uint256;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use serde::Deserialize;

use super::store::{Kind, Store};
use crate::base::database::Database;
use crate::base::error::Error;

#[derive(Deserialize)]
pub(crate) struct Approved {
    /// The address of the paying group's copy.
    payer: String,
    pub approval: Approval,
    /// For a handover, the federations' money that goes with it.
    pub held: Uint256,
}

#[derive(Deserialize)]
pub(crate) struct Approval {
    pub cause: Cause,
    /// On the joint group's chain.
    pub payee: String,
    pub amount: Uint256,
    #[serde(default)]
    pub denom: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Cause {
    Decision(ProposalId),
    Refund,
    Handover,
}

pub(crate) async fn stored(db: &Database, payer: &Group) -> Result<Vec<Approved>, Error> {
    let Some(remote) = payer.remote() else {
        return Ok(Vec::new());
    };
    let proxy = remote.proxy.as_str();
    let mut all: Vec<Approved> = Store { db, proxy }.of_kind(Kind::Approval).await?;
    all.retain(|approved| approved.payer == payer.address());
    Ok(all)
}
