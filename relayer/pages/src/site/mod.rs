//! The web app's settings, and the state that all requests share.

pub(crate) mod client_addr;
pub(crate) mod client_queue;
mod commons_profiles;
pub(crate) mod database;
pub(crate) mod host;
pub(crate) mod intake;
mod logo_cache;
pub(crate) mod renderer;
pub(crate) mod seat_summary;
pub(crate) mod sessions;
mod stream_limits;
pub(crate) mod token;
pub(crate) mod user_agent;

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::Node;
use folkmoot_database::Source;
use folkmoot_hub::{Hub, OnDemand};
use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use folkmoot_services::api_tokens;
use folkmoot_services::backups::Backups;
use folkmoot_services::health::Checks;
use folkmoot_services::invitations::{InvitationCache, forget_unclaimed};
use folkmoot_services::ledger_cache::LedgerCache;
use folkmoot_services::register::{AllowanceReasons, unsigned};
use folkmoot_services::remote::{Copies, Exchange};
use folkmoot_services::restores::{self, Restore};
use folkmoot_services::sessions::MemberCredentials;
use folkmoot_words::Denomination;
use tokio::sync::{Mutex, Notify, mpsc, oneshot, watch};

use crate::discussion::anchor_older_posts;
use crate::mail::{self, Mail, Outbox};
use crate::notifications::{EditedGroups, UpToDate};
use crate::register::Registers;
use database::{Database, DatabaseError};
use host::Host;
use intake::Intake;
use logo_cache::LogoCache;
use renderer::Renderer;
use seat_summary::SeatSummaries;
use stream_limits::StreamLimits;
use token::Tokens;

/// An entry in the list of founders that lets every wallet create groups.
pub const ANYBODY: &str = folkmoot_services::founding::links::ANYBODY;

/// How long a page waits for the journal to catch up with a change.
const JOURNAL_TIMEOUT: Duration = Duration::from_secs(3);
/// Private data stays available while the node is down.
const STATUS_TIMEOUT: Duration = Duration::from_secs(2);

/// The configuration of the web app.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The scheme, host and port that members use. Sign-in messages are bound to it.
    pub origin: String,
    /// The ID of the chain that the groups are on.
    pub chain_id: String,
    /// The chain's bech32 address prefix.
    pub prefix: String,
    /// The chain's native denomination.
    pub denom: String,
    /// Display names and decimals for denominations.
    pub denominations: Arc<[Denomination]>,
    /// The SQLite file for off-chain data, such as discussions and mail subscriptions.
    pub talk: PathBuf,
    /// The wallets that may create groups, or [`ANYBODY`].
    pub founders: Vec<String>,
    /// The mail server. Without one, no mail is sent.
    pub mail: Option<Mail>,
    /// The limit on open server-sent event streams.
    pub max_streams: usize,
}

/// The addresses at which members' wallets can reach the chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChainEndpoints {
    pub(crate) rpc: String,
    pub(crate) rest: String,
}

impl ChainEndpoints {
    /// Takes the base URLs of CometBFT's RPC and the Cosmos SDK's REST API. The embedded chain serves both at one URL.
    pub fn new(rpc: &str, rest: &str) -> Self {
        Self {
            rpc: rpc.trim_end_matches('/').to_owned(),
            rest: rest.trim_end_matches('/').to_owned(),
        }
    }
}

/// A command that a visitor can give to a demo site.
#[derive(Debug, Clone)]
pub enum PlaygroundCommand {
    /// Give this name and wallet a seat in a group that has an open proposal.
    Seat(String, Wallet),
    /// Advance the chain's clock.
    Forward(Seconds),
    /// Produce this many blocks.
    Mine(u64),
    /// Send coins to this address.
    Coins(String),
}

type PlaygroundRequest = (PlaygroundCommand, oneshot::Sender<Result<(), String>>);

/// Receives playground commands, each with a channel for reporting success or an error.
pub type PlaygroundCommands = mpsc::Receiver<PlaygroundRequest>;

type DemoVisit = oneshot::Sender<Result<String, String>>;

/// Receives a channel for each visitor who enters the demo. Reply with an error, or with the Ethereum private key, in
/// hexadecimal, of the member whom the visitor becomes.
pub type DemoVisits = mpsc::Receiver<DemoVisit>;

/// The web app. Clones share the same state.
#[derive(Clone)]
pub struct Pages(pub(crate) Arc<Site>);

pub(crate) struct Site {
    pub(crate) settings: Settings,
    pub(crate) model: watch::Receiver<Arc<Model>>,
    /// Also has the groups in `dropped_groups`.
    pub(crate) model_with_dropped: OnceLock<watch::Receiver<Arc<Model>>>,
    /// The commons of a configured network. [`Site::commons`] also finds those that joint ventures have switched on.
    pub(crate) hub: Option<Arc<Hub>>,
    pub(crate) on_demand: OnceLock<Arc<OnDemand>>,
    pub(crate) intake: Box<dyn Intake>,
    /// Sessions, signing requests and planned groups.
    pub(crate) tokens: Tokens,
    pub(crate) member_credentials: MemberCredentials,
    pub(crate) db: Database,
    /// Every health check of this process.
    pub(crate) checks: Checks,
    /// Set if `folkmoot serve` runs the web app.
    pub(crate) backups: OnceLock<Arc<dyn Backups>>,
    pub(crate) logos: Arc<LogoCache>,
    pub(crate) ledgers: LedgerCache,
    pub(crate) seat_summaries: SeatSummaries,
    pub(crate) invitations: InvitationCache,
    pub(crate) registers: Arc<Registers>,
    /// Read-only copies of the groups on other sites, which `model` lacks.
    pub(crate) copies: Arc<Copies>,
    pub(crate) exchange: Arc<Exchange>,
    allowance_reasons: AllowanceReasons,
    /// Read once: a restore needs the site to be stopped.
    pub(crate) restores: Vec<Restore>,
    pub(crate) streams: StreamLimits,
    /// Set when the server is stopping, to end the event streams.
    pub(crate) is_stopping: watch::Sender<bool>,
    pub(crate) renderer: Renderer,
    /// Has the current mail settings. Those in `settings` are only the first.
    pub(crate) outbox: Arc<Outbox>,
    /// Locked for a whole round of notices, so that rounds never overlap.
    pub(crate) mail_round: Mutex<UpToDate>,
    pub(crate) edited_groups: EditedGroups,
    /// Signalled when a pairing with another site has news.
    pub(crate) pairing_news: Notify,
    pub(crate) playground: OnceLock<mpsc::Sender<PlaygroundRequest>>,
    pub(crate) demo_visits: OnceLock<mpsc::Sender<DemoVisit>>,
    /// Set if wallets are asked to add the chain.
    pub(crate) endpoints: watch::Sender<Option<ChainEndpoints>>,
    pub(crate) host: OnceLock<Arc<dyn Host>>,
}

impl Pages {
    /// Opens the web app's database. Pages always show the latest value of `model`.
    ///
    /// # Errors
    /// The database can't be opened.
    pub async fn open(
        settings: Settings,
        model: watch::Receiver<Arc<Model>>,
        hub: Option<Arc<Hub>>,
        intake: impl Intake + 'static,
    ) -> Result<Self, DatabaseError> {
        let database = Source::File(settings.talk.clone());
        Self::open_at(database, settings, model, hub, intake).await
    }

    /// Like [`Pages::open`], with a database other than [`Settings::talk`].
    ///
    /// # Errors
    /// The database can't be opened.
    pub async fn open_at(
        database: Source,
        settings: Settings,
        model: watch::Receiver<Arc<Model>>,
        hub: Option<Arc<Hub>>,
        intake: impl Intake + 'static,
    ) -> Result<Self, DatabaseError> {
        let db = Database::open(database).await?;
        let restores = restores::all(&db).await;
        let logos = Arc::<LogoCache>::default();
        // If this fails, the first request tries again.
        drop(logos.refresh(&db).await);
        // Without these, a private group would be shown as public.
        let registers = Arc::<Registers>::default();
        (registers.refresh(&db).await).map_err(DatabaseError::at(db.source()))?;
        let restrictions = registers.restrictions.refresh(&db).await;
        restrictions.map_err(DatabaseError::at(db.source()))?;
        let copies = Arc::<Copies>::default();
        (copies.refresh(&db).await).map_err(DatabaseError::at(db.source()))?;
        let exchange = Exchange::new((*db).clone(), &registers, &copies, model.clone());
        let checks = Checks::default();
        checks.watch("registers", {
            let (registers, model) = (Arc::clone(&registers), model.clone());
            move || {
                let chain = Arc::clone(&model.borrow());
                registers.check(&chain)
            }
        });
        tokio::spawn(anchor_older_posts((*db).clone(), model.clone()));
        let outbox = Outbox::new(settings.mail.clone(), &settings.origin, intake.clock());
        let outbox = Arc::new(outbox);
        let watched = Arc::clone(&outbox);
        checks.watch(mail::health::NAME, move || mail::health::check(&watched));
        Ok(Self(Arc::new(Site {
            restores: restores.map_err(DatabaseError::at(db.source()))?,
            tokens: Tokens::new(&db),
            member_credentials: MemberCredentials::default(),
            db,
            checks,
            backups: OnceLock::new(),
            logos,
            ledgers: LedgerCache::default(),
            seat_summaries: SeatSummaries::default(),
            invitations: InvitationCache::default(),
            registers,
            copies,
            exchange: Arc::new(exchange),
            allowance_reasons: AllowanceReasons::default(),
            streams: StreamLimits::new(settings.max_streams),
            is_stopping: watch::Sender::new(false),
            renderer: Renderer::new(),
            outbox,
            mail_round: Mutex::default(),
            edited_groups: EditedGroups::default(),
            pairing_news: Notify::new(),
            settings,
            model,
            hub,
            on_demand: OnceLock::new(),
            intake: Box::new(intake),
            model_with_dropped: OnceLock::new(),
            host: OnceLock::new(),
            playground: OnceLock::new(),
            demo_visits: OnceLock::new(),
            endpoints: watch::Sender::new(None),
        })))
    }

    /// Internal. Gives the host's page access to the site's backups. Only the first call has an effect.
    #[doc(hidden)]
    pub fn set_backups(&self, backups: Arc<dyn Backups>) {
        self.0.backups.get_or_init(|| backups);
    }

    /// Internal. Returns when the site's own chain was last restored from a backup, in Unix seconds.
    #[doc(hidden)]
    pub fn chain_restored_at(&self) -> Option<u64> {
        let of_chain = self.0.restores.iter().filter(|restore| restore.has_chain);
        of_chain.map(|restore| restore.restored_at).max()
    }

    /// Internal. Returns the list of health checks.
    #[doc(hidden)]
    pub fn checks(&self) -> &Checks {
        &self.0.checks
    }

    /// Returns the public address of the web app.
    pub fn url(&self) -> &str {
        &self.0.settings.origin
    }

    /// Deletes expired sessions and signing requests from the database, the sessions of dropped wallets, texts that
    /// were never signed, and the details of invited people who never joined. Errors are logged.
    pub async fn prune_sessions(&self) {
        let (tokens, now) = (&self.0.tokens, self.0.intake.now());
        let model = self.0.exchange.chain();
        drop(tokens.prune(now).await);
        drop(tokens.review_sessions(&model, now).await);
        drop(api_tokens::prune(&self.0.db, &model, now).await);
        if let Some(node) = self.0.intake.chain() {
            let reasons = &self.0.allowance_reasons;
            drop(
                reasons
                    .publish(&self.0.db, &self.0.registers, &model, node)
                    .await,
            );
        }
        drop(unsigned::delete_expired(&self.0.db, &self.0.registers, &model).await);
        drop(forget_unclaimed(&self.0.db, &model).await);
        self.0.review_partner_votes().await;
        self.0.db.scrub().await;
    }

    /// Ends the event streams of open pages, and any that open later. A server that is stopping would otherwise wait for them.
    pub fn close_streams(&self) {
        self.0.is_stopping.send_replace(true);
        self.0.outbox.stop();
    }

    /// Internal. Uses other mail settings from the next message on.
    #[doc(hidden)]
    pub fn set_mail(&self, mail: Option<Mail>) {
        self.0.outbox.configure(mail);
    }

    /// Internal. Logs in to the mail server if its settings are untried or have been failing, for the health check.
    #[doc(hidden)]
    pub async fn check_mail(&self) {
        self.0.outbox.check().await;
    }

    /// Connects the web app to a site that runs its own chain. Only the first call has an effect.
    pub fn set_host(&self, host: Arc<dyn Host>) {
        let host = self.0.host.get_or_init(|| host);
        host.enforce_suspensions(self.suspension_check());
    }

    /// Internal. Lets joint ventures switch on shared resources. Only the first call has an effect.
    #[doc(hidden)]
    pub fn set_on_demand(&self, commons: Arc<OnDemand>) {
        self.0.on_demand.get_or_init(|| commons);
    }

    /// Internal. Returns what [`Pages::set_on_demand`] was given.
    #[doc(hidden)]
    pub fn on_demand(&self) -> Option<&Arc<OnDemand>> {
        self.0.on_demand.get()
    }

    /// Enables the playground, where anybody can ask for a seat and advance time on this node's chain. Only the first
    /// caller receives commands.
    pub fn open_playground(&self, node: &str) -> PlaygroundCommands {
        let (sender, commands) = mpsc::channel(1);
        if self.0.playground.set(sender).is_ok() {
            self.suggest_chain(ChainEndpoints::new(node, node));
        }
        commands
    }

    /// Lets the caller choose the member whom each visitor of the demo becomes. Otherwise a visitor gets a new key, and
    /// a seat through [`PlaygroundCommand::Seat`]. Only the first caller receives visits, and only while the playground
    /// is open.
    pub fn receive_demo_visits(&self) -> DemoVisits {
        let (sender, visits) = mpsc::channel(1);
        self.0.demo_visits.get_or_init(|| sender);
        visits
    }

    /// Makes the pages ask Keplr to add the chain, which Keplr needs before it signs for a chain that it doesn't know.
    /// A later call replaces the addresses.
    pub fn suggest_chain(&self, endpoints: ChainEndpoints) {
        self.0.endpoints.send_replace(Some(endpoints));
    }
}

impl Site {
    /// Returns the commons, once a network is configured or a group has begun to take part.
    pub(crate) fn commons(&self) -> Option<&Hub> {
        let hub = self.hub.as_ref().or_else(|| self.on_demand.get()?.get())?;
        Some(hub)
    }

    /// The wallets that may create groups, or [`ANYBODY`].
    pub(crate) fn founders(&self) -> Vec<String> {
        let mut founders = self.listed_founders();
        founders.retain(|key| !self.registers.restrictions.is_revoked(key));
        founders
    }

    /// Like [`Self::founders`], including those that the host has revoked.
    pub(crate) fn listed_founders(&self) -> Vec<String> {
        let added = self.host.get().map(|host| host.founders());
        [self.settings.founders.clone(), added.unwrap_or_default()].concat()
    }

    pub(crate) fn proxy_code(&self) -> Option<cosmwasm_std::HexBinary> {
        self.intake.links().map(|links| links.proxy_checksum())
    }

    pub(crate) fn may_found(&self, wallet: &str) -> bool {
        (self.founders().iter()).any(|one| one == ANYBODY || one == wallet)
            && !self.registers.restrictions.is_revoked(wallet)
    }

    /// Waits briefly for the journal to reach the latest block, so that a script sees the effect of its previous step.
    pub(crate) async fn catch_up(&self) {
        if let Some(node) = self.intake.chain()
            && let Ok(Ok(status)) = tokio::time::timeout(STATUS_TIMEOUT, node.status()).await
        {
            self.model_at(status.height).await;
        }
    }

    /// Waits for the model to reach a block. Returns the current model on timeout.
    pub(crate) async fn model_at(&self, height: u64) -> Arc<Model> {
        self.model_once(JOURNAL_TIMEOUT, |model| model.now.height.0 >= height)
            .await
    }

    /// Waits for the model to include a group. The timeout is longer, because the journal must read the whole group.
    pub(crate) async fn model_with(&self, group: &str) -> Arc<Model> {
        self.model_once(4 * JOURNAL_TIMEOUT, |model| model.group(group).is_some())
            .await
    }

    pub(crate) async fn model_once(
        &self,
        timeout: Duration,
        is_ready: impl FnMut(&Arc<Model>) -> bool,
    ) -> Arc<Model> {
        let mut model = self.model.clone();
        drop(tokio::time::timeout(timeout, model.wait_for(is_ready)).await);
        self.exchange.chain()
    }
}
