//! [`Hub`] and its construction. The submodules hold its methods by topic, and delegate to the components.

mod commands;
mod governance;
mod identity;
mod jobs;
mod network;
mod queries;
mod stream;

use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Client;
use folkmoot_chain::clock::Clock;
use folkmoot_journal::{JournalError, Model, Store};
use folkmoot_outbound::tls::{AuthorityError, http_client_trusting, system_roots_and};
use tokio::sync::watch;

use crate::audit::AuditLog;
use crate::blocking::HeavyLimiter;
use crate::chain::{ChainReader, GroupAccounts};
use crate::commands::Commands;
use crate::database::{Database, DatabaseError, migrate};
use crate::downloads::DownloadSigner;
use crate::event_store::{Checkpoints, EventStore};
use crate::federation::{FederationClient, FederationServer, Importer, Peers};
use crate::governance::Governance;
use crate::identity::{Authenticator, Members};
use crate::metrics::Metrics;
use crate::opaque::Opaque;
use crate::projections::Projector;
use crate::queries::Queries;
use crate::reconciler::Reconciler;
use crate::relayer::Relayer;
use crate::reports::Reports;
use crate::settings::Settings;

/// Timeout for HTTP requests to other servers.
const HTTP_TIMEOUT: Duration = Duration::from_secs(10);

/// An error from [`Hub::open`].
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The commons database can't be opened.
    #[error(transparent)]
    Database(#[from] DatabaseError),
    /// The journal can't be opened.
    #[error(transparent)]
    Journal(#[from] JournalError),
    /// One of the extra certificate authorities is damaged.
    #[error("no connections to other servers can be made: {0}")]
    Authorities(#[from] AuthorityError),
    /// The HTTP client can't be built.
    #[error("no connections to other servers can be made: {0}")]
    Connections(#[from] reqwest::Error),
}

impl OpenError {
    /// Returns true if a database is unreachable, locked or still starting, so that a later attempt may succeed.
    pub fn is_retry(&self) -> bool {
        let (Self::Database(DatabaseError::Sql(error))
        | Self::Journal(JournalError::Database(error))) = self
        else {
            return false;
        };
        folkmoot_database::is_transient(error)
    }
}

/// A commons server: the facade through which every interface reads and writes.
pub struct Hub {
    /// The configuration that the server was opened with.
    pub settings: Settings,
    /// The server's Prometheus metrics.
    pub metrics: Metrics,
    /// The journal of the chain's events.
    pub journal: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    heavy: HeavyLimiter,
    chain: Opaque<Arc<ChainReader>>,
    accounts: Opaque<Arc<GroupAccounts>>,
    store: Opaque<Arc<EventStore>>,
    checkpoints: Opaque<Arc<Checkpoints>>,
    audit: Opaque<Arc<AuditLog>>,
    governance: Opaque<Governance>,
    authenticator: Opaque<Authenticator>,
    members: Opaque<Arc<Members>>,
    federation_client: Opaque<Arc<FederationClient>>,
    federation_server: Opaque<FederationServer>,
    commands: Opaque<Commands>,
    queries: Opaque<Queries>,
    reports: Opaque<Reports>,
    downloads: Opaque<DownloadSigner>,
    reconciler: Opaque<Reconciler>,
    projector: Opaque<Projector>,
}

impl Hub {
    /// Migrates the database and loads the state from its snapshots.
    ///
    /// # Errors
    /// A database is unreachable or has an unknown schema, or a certificate is invalid.
    pub async fn open(
        settings: Settings,
        client: Client,
        model: watch::Receiver<Arc<Model>>,
        relayer: Arc<dyn Relayer>,
        clock: Arc<dyn Clock>,
    ) -> Result<Arc<Self>, OpenError> {
        migrate(&settings.database, None).await?;
        let database = Database::open(&settings.database)?;
        let http = http_client(&settings.authorities)?;
        let journal = settings.journal.open().await?;
        let chain = Arc::new(ChainReader::new(&settings.network, client, model));
        let store = Arc::new(EventStore::open(database, &settings.database, &chain).await?);
        let hub = Arc::new(Self::assemble(
            settings, &http, journal, chain, store, &relayer, clock,
        ));
        // A full disk must not prevent a start. The error has been logged, and a background job tries again.
        drop(hub.authenticator.sync_sessions().await);
        Ok(hub)
    }

    fn assemble(
        settings: Settings,
        http: &reqwest::Client,
        journal: Arc<dyn Store>,
        chain: Arc<ChainReader>,
        store: Arc<EventStore>,
        relayer: &Arc<dyn Relayer>,
        clock: Arc<dyn Clock>,
    ) -> Self {
        let origin = &settings.origin;
        let metrics = Metrics::new(store.database().use_count.clone());
        let accounts = Arc::new(GroupAccounts::new(&settings.prefix, &chain, relayer));
        let audit = Arc::new(AuditLog::new(store.database(), &metrics, &clock));
        let checkpoints = Checkpoints::new(origin, &chain, &accounts, &store, &journal);
        let checkpoints = Arc::new(checkpoints);
        let members = Arc::new(Members::new(&settings, &chain, &accounts, &store));
        let governance = Governance::new(origin, &chain, &accounts, &store, &journal, relayer);
        let (motions, proofs) = (&governance.motions, &governance.proofs);
        let peers = Peers::new(&settings);
        let importer = Importer::new(&chain, &accounts, &store, proofs, &clock);
        let federation_client = Arc::new(FederationClient::new(
            peers, importer, &metrics, &chain, &accounts, &store, &clock,
        ));
        let authenticator =
            Authenticator::new(&settings, http, &chain, &accounts, &store, &audit, &clock);
        let federation_server = FederationServer::new(
            origin,
            &chain,
            &accounts,
            &store,
            &checkpoints,
            &audit,
            &clock,
        );
        let commands = Commands::new(&chain, &accounts, &store, motions, &federation_client);
        let reconciler =
            Reconciler::new(&metrics, &chain, &accounts, &store, &governance, &members);
        let proposals = &governance.proposals;
        let projector = Projector::new(&metrics, &chain, &store, proposals, &members, &clock);
        Self {
            heavy: HeavyLimiter::new(),
            authenticator: Opaque::new(authenticator),
            federation_server: Opaque::new(federation_server),
            commands: Opaque::new(commands),
            queries: Opaque::new(Queries::new(&chain, &store)),
            reports: Opaque::new(Reports::new(&store)),
            downloads: Opaque::new(DownloadSigner::new(&chain, &accounts, &store)),
            reconciler: Opaque::new(reconciler),
            projector: Opaque::new(projector),
            settings,
            metrics,
            journal,
            clock,
            chain: Opaque::new(chain),
            accounts: Opaque::new(accounts),
            store: Opaque::new(store),
            checkpoints: Opaque::new(checkpoints),
            audit: Opaque::new(audit),
            governance: Opaque::new(governance),
            members: Opaque::new(members),
            federation_client: Opaque::new(federation_client),
        }
    }
}

/// Builds the client for the identity provider. It trusts `authorities` as well as the system's certificates.
fn http_client(authorities: &[u8]) -> Result<reqwest::Client, OpenError> {
    // A relayer closes idle connections after ten seconds.
    let builder = http_client_trusting(system_roots_and(authorities)?)
        .timeout(HTTP_TIMEOUT)
        .pool_idle_timeout(HTTP_TIMEOUT / 2)
        .redirect(reqwest::redirect::Policy::none());
    Ok(builder.build()?)
}
