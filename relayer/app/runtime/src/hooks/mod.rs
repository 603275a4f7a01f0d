//! Answers the relayer's questions about private data: suspensions, texts, repeated orders and links' content.

mod order_check;
mod partner_checks;
mod sealing;
mod text_check;

use std::sync::{Arc, Weak};

use async_trait::async_trait;
use folkmoot_api::msg::{ExecuteMsg, SignedOrder};
use folkmoot_engine::SiteHooks;
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::links::Attachments;
use folkmoot_services::Error;
use folkmoot_services::register::Registers;
use folkmoot_services::remote::Exchange;
use folkmoot_services::restores::Restore;
pub use text_check::TextCheck;

use crate::error::for_programs;
use crate::site::Site;

pub(crate) struct Hooks {
    /// The relayer keeps this value, and the site keeps the relayer.
    site: Weak<Site>,
    registers: Arc<Registers>,
    /// Carries a link's content.
    content: Arc<Exchange>,
    chain_restored_at: Option<u64>,
}

impl Hooks {
    pub(crate) fn new(
        site: Weak<Site>,
        registers: &Arc<Registers>,
        exchange: &Arc<Exchange>,
        restores: &[Restore],
    ) -> Self {
        let of_chain = restores.iter().filter(|restore| restore.has_chain);
        Self {
            site,
            registers: Arc::clone(registers),
            content: Arc::clone(exchange),
            chain_restored_at: of_chain.map(|restore| restore.restored_at).max(),
        }
    }
}

impl Site {
    /// Returns the source and the store of the texts, summaries, comments and checks that travel on links.
    pub fn attachments(self: &Arc<Self>) -> Arc<dyn Attachments> {
        let site = Arc::downgrade(self);
        Arc::new(Hooks::new(
            site,
            &self.registers,
            &self.exchange,
            &self.restores,
        ))
    }
}

#[async_trait]
impl SiteHooks for Hooks {
    fn is_suspended(&self, group: &str) -> bool {
        self.registers.restrictions.is_suspended(group)
    }

    fn chain_restored_at(&self) -> Option<u64> {
        self.chain_restored_at
    }

    async fn check_texts(&self, group: &str, act: ExecuteMsg) -> Result<(), Problem> {
        TextCheck(Weak::clone(&self.site)).message(group, act).await
    }

    async fn check_order(
        &self,
        group: &str,
        order: &SignedOrder,
        waiting: &[SignedOrder],
    ) -> Result<(), Problem> {
        let site = self.site.upgrade().ok_or_else(Error::try_later)?;
        let checked = order_check::check(&site, group, order, waiting).await;
        checked.map_err(for_programs)
    }
}
