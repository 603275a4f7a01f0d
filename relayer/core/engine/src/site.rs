//! The questions that the engine asks a site, which knows its groups' private data.

use async_trait::async_trait;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::links::Attachments;

/// The site that an engine is part of. A relayer that runs alone has none, and makes none of these checks.
#[async_trait]
pub trait SiteHooks: Attachments {
    /// Whether the host has suspended a group. Its new messages are then refused, but those with a receipt are still
    /// submitted. This must only read memory.
    fn is_suspended(&self, group: &str) -> bool;

    /// Returns when the site's own chain was last restored from a backup, in Unix seconds.
    fn chain_restored_at(&self) -> Option<u64>;

    /// Fails if a message for `group` has a text that a group keeps off the chain.
    async fn check_texts(&self, group: &str, act: ExecuteMsg) -> Result<(), Problem>;

    /// Fails if an entry, a proposal or a payment in `group` would count something twice. `waiting` has the accepted orders
    /// about that group that may not be on the chain yet.
    async fn check_order(
        &self,
        group: &str,
        order: &SignedOrder,
        waiting: &[SignedOrder],
    ) -> Result<(), Problem>;
}
