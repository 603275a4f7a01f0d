//! The web app's settings, and the state that all requests share.

mod addresses;
pub(crate) mod client_addr;
pub(crate) mod client_queue;
mod commons_profiles;
pub(crate) mod database;
pub(crate) mod demo_tasks;
pub(crate) mod host;
pub(crate) mod intake;
pub(crate) mod logo_cache;
pub(crate) mod recent;
pub(crate) mod renderer;
pub(crate) mod seat_summary;
pub(crate) mod sessions;
pub(crate) mod stream_limits;
pub(crate) mod text_check;
pub(crate) mod token;
pub(crate) mod transfer_progress;
pub(crate) mod user_agent;

use std::ops::Deref;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use folkmoot_api::wallet::Wallet;
use folkmoot_chain::Node;
use folkmoot_hub::internal::Opaque;
use folkmoot_hub::{Hub, OnDemand};
use folkmoot_journal::Model;
use folkmoot_mail::{Mail, Mailer, Outbox};
use folkmoot_rules::Seconds;
use folkmoot_services::backups::Backups;
use folkmoot_services::caches::Caches;
use folkmoot_services::health::Checks;
use folkmoot_services::register::{AllowanceReasons, Registers};
use folkmoot_services::remote::{Copies, Exchange};
use folkmoot_services::restores::Restore;
use folkmoot_services::sessions::MemberCredentials;
use folkmoot_words::Denomination;
use tokio::sync::{Notify, mpsc, oneshot, watch};

use self::database::Database;
use self::host::Host;
use self::intake::Intake;
use self::logo_cache::LogoCache;
use self::renderer::Renderer;
use self::seat_summary::SeatSummaries;
use self::stream_limits::StreamLimits;
use self::token::Tokens;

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
    pub database: PathBuf,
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

/// The state that all requests share. [`Opaque`] keeps the handlers quick to compile.
pub(crate) struct Site(Opaque<SiteState>);

impl Deref for Site {
    type Target = SiteState;

    fn deref(&self) -> &SiteState {
        &self.0
    }
}

impl From<SiteState> for Site {
    fn from(state: SiteState) -> Self {
        Self(Opaque::new(state))
    }
}

pub(crate) struct SiteState {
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
    /// Not set in a demo.
    pub(crate) backups: OnceLock<Arc<dyn Backups>>,
    pub(crate) logos: Arc<LogoCache>,
    pub(crate) caches: Arc<Caches>,
    pub(crate) seat_summaries: SeatSummaries,
    pub(crate) registers: Arc<Registers>,
    /// Read-only copies of the groups on other sites, which `model` lacks.
    pub(crate) copies: Arc<Copies>,
    pub(crate) exchange: Arc<Exchange>,
    pub(crate) allowance_reasons: AllowanceReasons,
    /// Read once: a restore needs the site to be stopped.
    pub(crate) restores: Vec<Restore>,
    pub(crate) streams: StreamLimits,
    /// Set when the server is stopping, to end the event streams.
    pub(crate) is_stopping: watch::Sender<bool>,
    pub(crate) renderer: Renderer,
    /// Has the current mail settings. Those in `settings` are only the first.
    pub(crate) outbox: Arc<Outbox>,
    pub(crate) mailer: Mailer,
    /// Signalled when a pairing with another site has news.
    pub(crate) pairing_news: Notify,
    pub(crate) playground: OnceLock<mpsc::Sender<PlaygroundRequest>>,
    pub(crate) demo_visits: OnceLock<mpsc::Sender<DemoVisit>>,
    pub(crate) demo_tour: demo_tasks::DemoTour,
    /// Set if wallets are asked to add the chain.
    pub(crate) endpoints: watch::Sender<Option<ChainEndpoints>>,
    pub(crate) host: OnceLock<Arc<dyn Host>>,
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
        // The host's key may be newer than the site's setup. She could give herself a founder's link anyway.
        if self.host.get().is_some() {
            founders.extend(self.registers.restrictions.host());
        }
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
