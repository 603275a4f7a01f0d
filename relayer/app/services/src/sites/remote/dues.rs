//! Shares a member group's own account of dues and share capital with that group's site.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use folkmoot_api::msg::LinkSide;
use folkmoot_journal::{Group, Model};
use folkmoot_words::Words;
use sqlx::AnyConnection;

use super::items::Item;
use super::scope::Scope;
use crate::base::caches::Caches;
use crate::base::context::{Caller, Context};
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::notices::mail_hints::MailHints;
use crate::base::off_chain::OffChain;
use crate::base::register::{Readable, Registers};
use crate::books::accounts::{SharedDues, current_revision, shared_with, unpaid_by};
use crate::books::balances::types::UnpaidDues;
use crate::links::json::to_json;

pub(super) const KEY: &str = "dues/own";

/// Reads the accounts for a link, so that charges are written and sent even if no member opens a page.
pub(super) struct Sender {
    db: Database,
    registers: Arc<Registers>,
    caches: Arc<Caches>,
    readable: Readable,
    words: Words,
    mail_hints: MailHints,
    off_chain: OffChain,
}

impl Sender {
    pub(super) fn new(db: &Database, registers: &Arc<Registers>, caches: &Arc<Caches>) -> Self {
        Self {
            db: db.clone(),
            registers: Arc::clone(registers),
            caches: Arc::clone(caches),
            readable: Readable::new(),
            words: Words::default(),
            mail_hints: MailHints::default(),
            off_chain: OffChain::default(),
        }
    }

    pub(super) fn context<'a>(&'a self, chain: &'a Arc<Model>) -> Context<'a> {
        Context {
            db: &self.db,
            registers: &self.registers,
            caches: &self.caches,
            links: None,
            shared_costs: None,
            chain,
            model: chain,
            readable: &self.readable,
            words: &self.words,
            mail_hints: &self.mail_hints,
            off_chain: &self.off_chain,
            caller: Caller::Anonymous,
            prefix: "",
            clock: chain.now.at,
        }
    }

    /// Returns a number that changes with every charge and correction, and with the shared ventures' unpaid dues.
    pub(super) async fn version(&self, chain: &Arc<Model>, scope: &Scope<'_>) -> sqlx::Result<i64> {
        if scope.proxy.side != LinkSide::Above {
            return Ok(0);
        }
        let cx = self.context(chain);
        let mut hasher = DefaultHasher::new();
        let revision = current_revision(cx, scope.local).await;
        revision.map_err(unreadable)?.hash(&mut hasher);
        for venture in &scope.shared {
            unpaid(cx, venture).await?.hash(&mut hasher);
        }
        Ok(hasher.finish().cast_signed())
    }

    /// Returns the item's JSON, if the partner has an account.
    pub(super) async fn item(
        &self,
        chain: &Arc<Model>,
        scope: &Scope<'_>,
    ) -> sqlx::Result<Option<String>> {
        if scope.proxy.side != LinkSide::Above {
            return Ok(None);
        }
        let shared = shared_with(self.context(chain), scope.local, scope.proxy.address());
        let shared = Box::pin(shared).await.map_err(unreadable)?;
        Ok(shared.map(|dues| to_json(&Item::Dues(dues))))
    }
}

pub(super) async fn unpaid(cx: Context<'_>, venture: &Group) -> sqlx::Result<Vec<UnpaidDues>> {
    let unpaid = Box::pin(unpaid_by(cx, venture)).await;
    unpaid.map_err(unreadable)
}

fn unreadable(error: Error) -> sqlx::Error {
    sqlx::Error::Protocol(format!(
        "the members' accounts can't be read: {}",
        error.code
    ))
}

/// Returns false if the accounts are refused. Only a group that this site's group has joined can send them.
pub(super) async fn store(
    db: &mut AnyConnection,
    scope: &Scope<'_>,
    dues: &SharedDues,
) -> sqlx::Result<bool> {
    Ok(scope.proxy.side == LinkSide::Below && dues.store(db, scope.proxy.address()).await?)
}

/// Stops showing accounts that their site no longer has, as after a restore.
pub(super) async fn remove(db: &mut AnyConnection, scope: &Scope<'_>) -> sqlx::Result<()> {
    store(db, scope, &SharedDues::default()).await.map(drop)
}
