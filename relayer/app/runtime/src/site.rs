//! The state that a site's requests and jobs share.

use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use folkmoot_chain::{Client, Node, Signer};
use folkmoot_database::Database;
use folkmoot_engine::intake::Intake;
use folkmoot_engine::links::Transport;
use folkmoot_engine::rate_limit::KeyedLimit;
use folkmoot_engine::{Connection, Handle};
use folkmoot_hub::OnDemand;
use folkmoot_hub::internal::Opaque;
use folkmoot_journal::Model;
use folkmoot_mail::{Mailer, Outbox};
use folkmoot_protocol::intake::Service;
use folkmoot_protocol::links::Links;
use folkmoot_services::backups::Backups;
use folkmoot_services::caches::Caches;
use folkmoot_services::chain_access::ChainAccess;
use folkmoot_services::founding::links::ANYBODY;
use folkmoot_services::health::Checks;
use folkmoot_services::register::{Registers, inherit_privacy};
use folkmoot_services::remote::{Copies, Exchange};
use folkmoot_services::restores::Restore;
use folkmoot_services::sessions::{MemberCredentials, TokenStore};
use folkmoot_services::{Error, archive};
use tokio::sync::{Notify, watch};

use crate::demo::Demo;
use crate::founding::{BallotBoxes, GroupCode};
use crate::host::Host;
use crate::journal::Indexer;
use crate::logo_cache::LogoCache;
use crate::options::{MailView, Settings};

/// How long a request waits for the journal to catch up with a change.
const JOURNAL_TIMEOUT: Duration = Duration::from_secs(3);
/// Private data stays available while the node is down.
const STATUS_TIMEOUT: Duration = Duration::from_secs(2);

/// A running site. [`Opaque`] keeps the code that uses it quick to compile.
pub struct Site(pub(crate) Opaque<SiteState>);

impl Deref for Site {
    type Target = SiteState;

    fn deref(&self) -> &SiteState {
        &self.0
    }
}

pub struct SiteState {
    pub settings: Settings,
    /// Set if the site runs its own chain.
    pub host: Option<Arc<dyn Host>>,
    pub backups: Option<Arc<dyn Backups>>,
    pub demo: Option<Arc<Demo>>,
    /// Every health check of this process.
    pub checks: Checks,

    pub engine: Handle,
    pub clock: Arc<dyn Clock>,
    /// Reads the records that the journal doesn't keep, such as encrypted ballots.
    pub client: Client,
    /// Takes members' signed messages and transactions.
    pub intake: Intake,
    pub boxes: BallotBoxes,
    pub code: GroupCode,
    pub(crate) transport: Transport,
    pub(crate) foundings: KeyedLimit<()>,

    pub indexer: Indexer,
    /// The journal's latest model, without the groups in `dropped_groups`.
    pub model: watch::Receiver<Arc<Model>>,
    /// Read-only copies of the groups on other sites, which `model` lacks.
    pub(crate) copies: Arc<Copies>,
    pub exchange: Arc<Exchange>,
    /// Signalled when a pairing with another site has news.
    pub(crate) pairing_news: Notify,

    pub db: Database,
    pub registers: Arc<Registers>,
    /// Sessions, signing requests and planned groups.
    pub tokens: TokenStore,
    pub member_credentials: MemberCredentials,
    pub logos: Arc<LogoCache>,
    pub caches: Arc<Caches>,
    /// Read once: a restore needs the site to be stopped.
    pub restores: Vec<Restore>,
    /// Opens the commons. [`Site::commons`] returns it once it is open.
    pub on_demand: OnDemand,

    pub outbox: Arc<Outbox>,
    pub mailer: Mailer,
    pub(crate) mail_view: MailView,
}

impl Site {
    /// Returns the site's public address.
    pub fn url(&self) -> &str {
        &self.settings.origin
    }

    /// Returns the relayer's wall clock, in Unix seconds.
    pub fn now(&self) -> u64 {
        self.clock.now()
    }

    /// Returns the service that takes signed ballots and orders.
    pub fn service(&self) -> &dyn Service {
        &self.intake
    }

    /// Returns the links with groups on other sites.
    pub fn links(&self) -> &dyn Links {
        &self.transport
    }

    /// Returns the intake and the links, for the relayer's own routes.
    pub fn connection(&self) -> Connection {
        Connection {
            intake: self.intake.clone(),
            links: self.transport.clone(),
        }
    }

    /// Returns the key of a group's account, if the relayer signs for the group.
    pub fn group_signer(&self, group: &str) -> Option<Arc<dyn Signer>> {
        self.engine.context().accounts.signer(group)
    }

    /// Returns what anybody may read of the site's own chain. It makes no query.
    pub fn public_chain_access(&self) -> ChainAccess {
        ChainAccess::of_stranger(&self.registers, &self.exchange.chain())
    }

    /// Returns the addresses at which members can still approve a new passkey, oldest first.
    pub fn former_addresses(&self) -> &[String] {
        let addresses = self.registers.addresses.as_ref();
        addresses.map_or(&[], |addresses| &addresses.former)
    }

    /// Updates a link to this site that was stored before its address changed.
    pub fn current_link(&self, link: &str) -> String {
        let addresses = self.registers.addresses.as_ref();
        let updated = addresses.and_then(|addresses| addresses.update_link(link));
        updated.unwrap_or_else(|| link.to_owned())
    }

    pub fn archive_host(&self) -> archive::Host<'_> {
        archive::Host {
            chain_id: &self.settings.chain_id,
            founders: self.founders(),
        }
    }

    /// The wallets that may create groups, or [`ANYBODY`].
    pub fn founders(&self) -> Vec<String> {
        let mut founders = self.listed_founders();
        // The host's key may be newer than the site's setup. She could give herself a founder's link anyway.
        if self.host.is_some() {
            founders.extend(self.registers.restrictions.host());
        }
        founders.retain(|key| !self.registers.restrictions.is_revoked(key));
        founders
    }

    /// Like [`Self::founders`], including those that the host has revoked.
    pub fn listed_founders(&self) -> Vec<String> {
        let added = self.host.as_ref().map(|host| host.founders());
        [self.settings.founders.clone(), added.unwrap_or_default()].concat()
    }

    pub fn may_found(&self, wallet: &str) -> bool {
        (self.founders().iter()).any(|one| one == ANYBODY || one == wallet)
            && !self.registers.restrictions.is_revoked(wallet)
    }

    /// Waits briefly for the journal to reach the latest block, so that a script sees the effect of its previous step.
    pub async fn catch_up(&self) {
        if let Ok(Ok(status)) = tokio::time::timeout(STATUS_TIMEOUT, self.client.status()).await {
            self.model_at(status.height).await;
        }
    }

    /// Waits for the model to reach a block. Returns the current model on timeout.
    pub async fn model_at(&self, height: u64) -> Arc<Model> {
        self.model_once(JOURNAL_TIMEOUT, |model| model.now.height.0 >= height)
            .await
    }

    /// Waits for the model to include a group. The timeout is longer, because the journal must read the whole group.
    pub async fn model_with(&self, group: &str) -> Arc<Model> {
        self.model_once(4 * JOURNAL_TIMEOUT, |model| model.group(group).is_some())
            .await
    }

    pub async fn model_once(
        &self,
        timeout: Duration,
        is_ready: impl FnMut(&Arc<Model>) -> bool,
    ) -> Arc<Model> {
        let mut model = self.model.clone();
        drop(tokio::time::timeout(timeout, model.wait_for(is_ready)).await);
        self.exchange.chain()
    }

    /// Returns the latest model, once the registers know the level of each of its groups.
    pub async fn model_with_levels(&self) -> Result<Arc<Model>, Error> {
        let chain = Arc::clone(&self.model.borrow());
        inherit_privacy(&self.registers, &self.db, &chain).await?;
        self.registers.refresh(&self.db).await?;
        self.registers.find_missing(&chain);
        Ok(chain)
    }

    /// Returns the latest model with the dropped groups, whose members may still export and erase their data.
    pub fn model_with_dropped(&self) -> Arc<Model> {
        self.copies.add_to(self.indexer.model_with_dropped())
    }
}
