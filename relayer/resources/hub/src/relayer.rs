//! The interface to the relayer that hosts the hub.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::Signer;
use folkmoot_commons::{Refusal, Rule};
use folkmoot_protocol::intake::{Problem, Service};

/// The services that the hub needs from the relayer that hosts it.
#[async_trait]
pub trait Relayer: Send + Sync {
    /// Returns the key of a group's account. A server writes for the cooperatives whose keys it has.
    fn signer(&self, group: &str) -> Option<Arc<dyn Signer>>;

    /// Whether the site's host has suspended a group, whose members then record nothing.
    fn is_suspended(&self, group: &str) -> bool;

    /// Whether a wallet may read a group's proposals and votes. On a chain that the relayer doesn't run, anybody may.
    fn may_read(&self, wallet: &str, group: &str) -> bool;

    /// Returns the service that takes signed ballots and orders.
    fn service(&self) -> Box<dyn Service + '_>;

    /// Returns a signed-in member's message with references in place of the texts that a private group keeps off the chain.
    /// Asking again gives the same message, until it is signed.
    async fn seal(
        &self,
        _group: &str,
        _wallet: &str,
        act: ExecuteMsg,
    ) -> Result<ExecuteMsg, Problem> {
        Ok(act)
    }
}

/// Converts a relayer's error. Unless its type names a rule of the commons, its status decides the rule.
pub(crate) fn to_refusal(problem: Problem) -> Refusal {
    Rule::of_problem(problem.code.as_str(), problem.status).because(problem.detail)
}
