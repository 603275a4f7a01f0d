//! Converts the forms in which earlier releases stored private data, so that all other code reads one form.
//!
//! | When | What |
//! |---|---|
//! | [`convert_database`], before the database is used | The conversions that need no chain |
//! | [`close_groups`], before the site answers | The groups of a chain that was closed to strangers |
//! | [`GroupMigrations`], once the journal has caught up | Those that need a group's state |
//! | The import of an archive | Both, for that group |
//!
//! Each step finds its remaining work in the data, so it continues after an interruption, and does nothing the second
//! time. Signed and hashed forms are never converted. The SQL migrations, which change the tables, run before all this.

mod account_lines;
mod approvals;
mod closed_groups;
mod dues;
mod feed_links;
mod meetings;
mod posts;
mod receipts;

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_journal::{Group, Model};
use folkmoot_words::Words;
use sqlx::AnyConnection;
use tokio::sync::Mutex;

pub use self::closed_groups::close_groups;
use crate::base::caches::Caches;
use crate::base::context::{Caller, Context};
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::notices::mail_hints::MailHints;
use crate::base::off_chain::OffChain;
use crate::base::register::{Readable, Registers};

/// Call this after opening the database, and use the database only if it succeeds.
pub async fn convert_database(db: &Database) -> sqlx::Result<()> {
    receipts::convert(db).await?;
    account_lines::unpack(db).await?;
    approvals::convert(db).await?;
    feed_links::hash(db).await?;
    meetings::convert_all(db).await?;
    dues::convert_bank_accounts(db).await
}

/// Like [`convert_database`], in the transaction that stores a group's archive. `now` is in Unix seconds.
pub(crate) async fn convert_imported_rows(
    db: &mut AnyConnection,
    group: &str,
    now: u64,
) -> sqlx::Result<()> {
    meetings::convert(db, group).await?;
    dues::convert_imported_bank_account(db, group, now).await
}

/// Finishes the conversion of a group's archive, after its transaction.
pub(crate) async fn convert_imported_group(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    receipts::move_receipts(cx.db).await?;
    convert_group(cx.db, cx.registers, cx.chain, group.on_chain()).await
}

async fn convert_group(
    db: &Database,
    registers: &Registers,
    chain: &Arc<Model>,
    group: &Group,
) -> Result<(), Error> {
    // A caller's own caches and registers are from before the conversion.
    let cx = Context {
        db,
        registers,
        caches: &Caches::default(),
        links: None,
        shared_costs: None,
        chain,
        model: chain,
        readable: &Readable::new(),
        words: &Words::default(),
        caller: Caller::Anonymous,
        prefix: "",
        clock: chain.now.at,
        mail_hints: &MailHints::default(),
        off_chain: &OffChain::default(),
    };
    Box::pin(dues::convert_plan(cx, group)).await?;
    Ok(posts::anchor(db, group).await?)
}

/// The conversions that wait for the journal. The site shows no model while [`Self::holds_back`] is true for it.
pub struct GroupMigrations {
    db: Database,
    registers: Arc<Registers>,
    waiting: Mutex<Waiting>,
}

struct Waiting {
    /// The groups whose members would seem to owe no dues.
    dues_plans: BTreeSet<String>,
    /// These posts can be read meanwhile. Some can never be anchored, so they must not delay each start.
    unanchored_posts: BTreeSet<String>,
    /// Whether the site has yet to record from when it keeps partners' balances.
    needs_upgrade_time: bool,
}

impl GroupMigrations {
    /// Finds the remaining work.
    pub async fn load(db: &Database, registers: &Arc<Registers>) -> sqlx::Result<Self> {
        let undated = sqlx::query(
            "SELECT value FROM books_settings WHERE name = 'balances-since' AND value = '0'",
        );
        let waiting = Waiting {
            dues_plans: dues::groups_with_plans(db).await?.into_iter().collect(),
            unanchored_posts: posts::unanchored_groups(db).await?.into_iter().collect(),
            needs_upgrade_time: undated.fetch_optional(db.readers()).await?.is_some(),
        };
        Ok(Self {
            db: db.clone(),
            registers: Arc::clone(registers),
            waiting: Mutex::new(waiting),
        })
    }

    /// Whether members would get wrong answers from this model, because a conversion has yet to run.
    pub async fn holds_back(&self, chain: &Model) -> bool {
        let waiting = self.waiting.lock().await;
        let mut with_plans = waiting.dues_plans.iter();
        waiting.needs_upgrade_time || with_plans.any(|address| chain.group(address).is_some())
    }

    /// Converts the data of the groups in a model that has caught up with the chain. Other groups keep waiting.
    pub async fn run(&self, chain: &Arc<Model>) -> Result<(), Error> {
        let mut waiting = self.waiting.lock().await;
        if waiting.needs_upgrade_time {
            // The SQL migration that wrote the 0 can't read the chain's time.
            let update = sqlx::query(
                "UPDATE books_settings SET value = $1 WHERE name = 'balances-since' AND value = '0'",
            );
            let update = update.bind(chain.now.at.to_string());
            update.execute(self.db.writer()).await?;
            waiting.needs_upgrade_time = false;
        }
        let addresses = waiting.dues_plans.union(&waiting.unanchored_posts);
        let groups: Vec<_> = addresses
            .filter_map(|address| chain.group(address))
            .collect();
        for group in groups {
            convert_group(&self.db, &self.registers, chain, group).await?;
            waiting.dues_plans.remove(group.address());
            waiting.unanchored_posts.remove(group.address());
        }
        Ok(())
    }
}
