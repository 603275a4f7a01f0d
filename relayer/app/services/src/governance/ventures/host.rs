//! The interface through which ventures reach the site and its relayer.

use std::sync::Arc;

use async_trait::async_trait;
use folkmoot_chain::Client;
use folkmoot_founding::Founding;
use folkmoot_journal::Model;

use crate::base::error::Error;
use crate::governance::founding::Sponsor;

#[async_trait]
pub trait Host: Sync {
    type Error: From<Error> + From<sqlx::Error> + Send;

    /// The site's public address, with which links start.
    fn origin(&self) -> &str;

    /// Whether the site pays a group's fees. It also reads those groups' neighbours, which may create nothing here.
    fn relays_for(&self, group: &str) -> bool;

    /// Whether a partner's link also lets its holder create a group.
    fn lets_partners_found(&self) -> bool;

    /// Whether the partners of any venture can share resources here. A configured network allows only its own.
    fn lets_ventures_share(&self) -> bool;

    fn chain(&self) -> &Client;

    /// Reports that a pairing has news, so that the site acts on it without waiting.
    fn wake_pairings(&self);

    /// Returns the account that creates groups, and the contract code that they run.
    async fn sponsor(&self) -> Result<Sponsor, Self::Error>;

    /// Creates a group unless it exists, and waits for a model that has it.
    async fn found(&self, founding: &Founding) -> Result<Arc<Model>, Self::Error>;
}
