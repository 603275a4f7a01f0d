//! The state that operations work on, and a caller's view of it.

use std::collections::BTreeSet;
use std::sync::Arc;

use folkmoot_database::Source;
use folkmoot_journal::{Follower, Group, Model, SqlStore};
use folkmoot_services::caches::Caches;
use folkmoot_services::database::{Database, schema};
use folkmoot_services::migrations::{GroupMigrations, convert_database};
use folkmoot_services::notices::MailHints;
use folkmoot_services::off_chain::OffChain;
use folkmoot_services::register::{Privacy, Profile, Readable, Registers, inherit_privacy};
use folkmoot_services::site_names::SiteNames;
use folkmoot_services::{Caller, Context};
use folkmoot_words::Words;
use harness::world::World;
use tokio::sync::Mutex;

pub struct Site {
    db: Database,
    registers: Registers,
    caches: Caches,
    follower: Mutex<Follower>,
    groups: Mutex<BTreeSet<String>>,
}

pub struct Visit<'a> {
    site: &'a Site,
    chain: Arc<Model>,
    model: Arc<Model>,
    readable: Readable,
    pub words: Words,
    mail_hints: MailHints,
    off_chain: OffChain,
    wallet: Option<String>,
}

impl Site {
    pub async fn new(world: &World, groups: &[&str]) -> Self {
        Self::with_database(world, groups, Source::Memory).await
    }

    pub async fn with_database(world: &World, groups: &[&str], source: Source) -> Self {
        let store = SqlStore::open(&world.folder.path().join("journal")).await;
        let follower = Follower::open(Arc::new(store.unwrap()), world.client.clone(), 4).await;
        let db = Database::open(source, &schema()).await.unwrap();
        let registers = Registers::default();
        registers.refresh(&db).await.unwrap();
        Self {
            db,
            registers,
            caches: Caches::default(),
            follower: Mutex::new(follower.unwrap()),
            groups: Mutex::new(groups.iter().map(ToString::to_string).collect()),
        }
    }

    /// Makes a group members-only, with books in a currency such as `USD`.
    pub async fn make_private(&self, group: &str, currency: &str) {
        let profile = Profile {
            group: group.to_owned(),
            privacy: Privacy::Members,
            currency: currency.to_owned(),
            ..Profile::default()
        };
        let mut transaction = self.db.begin_write().await.unwrap();
        profile.create(transaction.connection()).await.unwrap();
        transaction.commit().await.unwrap();
        self.registers.refresh(&self.db).await.unwrap();
    }

    /// Adds a group to those that the journal reads.
    pub async fn follow(&self, group: &str) {
        self.groups.lock().await.insert(group.to_owned());
    }

    /// Catches up with the chain, and returns every group as the chain has it.
    pub async fn chain(&self) -> Arc<Model> {
        let groups = self.groups.lock().await;
        let mut follower = self.follower.lock().await;
        follower.catch_up(&groups).await.unwrap();
        Arc::new(follower.model())
    }

    /// Catches up with the chain, and returns the view of a signed-in wallet or of an anonymous visitor.
    pub async fn visit(&self, wallet: Option<&str>) -> Visit<'_> {
        let chain = self.chain().await;
        inherit_privacy(&self.registers, &self.db, &chain)
            .await
            .unwrap();
        let readable = self
            .registers
            .readable_by(&self.db, &chain, wallet.unwrap_or_default());
        let readable = readable.await.unwrap();
        let mut words = Words::default();
        let model = self.registers.view(&chain, &readable, words.language);
        words.names = Some(Arc::new(SiteNames {
            model: Arc::clone(&model),
            chain: Arc::clone(&chain),
            proxy_code: None,
        }));
        Visit {
            site: self,
            model,
            chain,
            readable,
            words,
            mail_hints: MailHints::default(),
            off_chain: OffChain::default(),
            wallet: wallet.map(str::to_owned),
        }
    }
}

impl Visit<'_> {
    /// Returns the first two arguments of most operations. The caller must be allowed to read the group.
    pub fn in_group(&self, address: &str) -> (Context<'_>, &Group) {
        let cx = self.context();
        (cx, cx.group(address).unwrap())
    }

    pub fn context(&self) -> Context<'_> {
        Context {
            links: None,
            shared_costs: None,
            db: &self.site.db,
            registers: &self.site.registers,
            caches: &self.site.caches,
            chain: &self.chain,
            model: &self.model,
            readable: &self.readable,
            words: &self.words,
            mail_hints: &self.mail_hints,
            off_chain: &self.off_chain,
            caller: self
                .wallet
                .as_deref()
                .map_or(Caller::Anonymous, Caller::Wallet),
            prefix: "wasm",
            clock: self.chain.now.at,
        }
    }
}

/// Converts stored data as a start does. Returns whether the site had to wait for that.
pub async fn migrate(cx: Context<'_>) -> bool {
    convert_database(cx.db).await.unwrap();
    let registers = Arc::<Registers>::default();
    registers.refresh(cx.db).await.unwrap();
    let migrations = GroupMigrations::load(cx.db, &registers).await.unwrap();
    let had_to_wait = migrations.holds_back(cx.chain).await;
    migrations.run(cx.chain).await.unwrap();
    assert!(!migrations.holds_back(cx.chain).await);
    had_to_wait
}
