//! An account holder's consents to the transfers of a joint group on another site.

use cosmwasm_std::Coin;
use folkmoot_journal::Group;
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::store::{Kind, Store};
use crate::base::database::Database;
use crate::base::error::Error;

/// Covers one transfer.
#[derive(Serialize, Deserialize)]
pub(crate) struct Consent {
    pub(crate) cause: Cause,
    /// This site's address, except that a stored consent has the one on the joint group's chain.
    pub(crate) payee: String,
    pub(crate) amount: Coin,
    /// The holder's own vote. `None` for a stored consent.
    #[serde(skip)]
    pub(crate) mirror: Option<ProposalId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Cause {
    Decision(ProposalId),
    Refund,
    Handover,
}

/// Returns the consents that don't come from a vote. `payer` is a copy.
pub(crate) async fn stored(db: &Database, payer: &Group) -> Result<Vec<Consent>, Error> {
    let Some(remote) = payer.remote() else {
        return Ok(Vec::new());
    };
    let proxy = remote.proxy.as_str();
    Store { db, proxy }
        .all(Kind::Consent, payer.address())
        .await
}
