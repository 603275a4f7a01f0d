//! The proof that a caller may act as the host.

use std::sync::Arc;

use folkmoot_journal::{Group, Model};

use super::context::Context;
use super::database::Database;
use super::error::Error;
use super::register::Registers;

/// The host's view of a site.
#[derive(Clone, Copy)]
pub struct Admin<'a> {
    pub(crate) db: &'a Database,
    pub(crate) registers: &'a Registers,
    /// Every group, including those in `dropped_groups`.
    pub(crate) chain: &'a Arc<Model>,
    /// The server's wall clock, in Unix seconds.
    pub(crate) clock: u64,
}

impl<'a> Admin<'a> {
    /// Refuses every caller but the host.
    pub async fn signed_in(cx: Context<'a>) -> Result<Self, Error> {
        cx.require_host().await?;
        Self::on_server(cx.db, cx.registers, cx.chain, cx.clock).await
    }

    /// For a command, whose user can read the site's files anyway.
    pub async fn on_server(
        db: &'a Database,
        registers: &'a Registers,
        chain: &'a Arc<Model>,
        clock: u64,
    ) -> Result<Self, Error> {
        let admin = Self {
            db,
            registers,
            chain,
            clock,
        };
        admin.refresh().await?;
        Ok(admin)
    }

    pub(crate) async fn refresh(self) -> Result<(), Error> {
        self.registers.refresh(self.db).await?;
        Ok(self.registers.restrictions.refresh(self.db).await?)
    }

    pub(crate) fn group(self, address: &str) -> Result<&'a Group, Error> {
        let found = self.chain.group(address);
        found.ok_or_else(|| Error::missing("group-not-followed"))
    }
}
