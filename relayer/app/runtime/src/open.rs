//! Opens the web app, and connects it to the program that runs it.

use std::sync::{Arc, OnceLock};

use folkmoot_database::Source;
use folkmoot_hub::{Hub, OnDemand};
use folkmoot_journal::Model;
use folkmoot_mail::{Mail, Mailer, Outbox, health};
use folkmoot_services::caches::Caches;
use folkmoot_services::health::Checks;
use folkmoot_services::invitations::forget_unclaimed;
use folkmoot_services::migrations::{GroupMigrations, close_groups};
use folkmoot_services::register::{AllowanceReasons, Registers, unsigned};
use folkmoot_services::remote::{Copies, Exchange};
use folkmoot_services::sessions::MemberCredentials;
use folkmoot_services::{api_tokens, file_store, restores};
use tokio::sync::{Notify, mpsc, watch};

use crate::site::SiteState;
use crate::site::database::{Database, DatabaseError};
use crate::site::demo_tasks::DemoTour;
use crate::site::host::Host;
use crate::site::intake::Intake;
use crate::site::logo_cache::LogoCache;
use crate::site::renderer::Renderer;
use crate::site::seat_summary::SeatSummaries;
use crate::site::stream_limits::StreamLimits;
use crate::site::token::Tokens;
use crate::site::{ChainEndpoints, DemoVisits, Pages, PlaygroundCommands, Settings, Site};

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
        let database = Source::File(settings.database.clone());
        Self::open_at(database, settings, model, hub, intake).await
    }

    /// Like [`Pages::open`], with a database other than [`Settings::database`].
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
        let caches = Arc::<Caches>::default();
        let exchange = Exchange::new((*db).clone(), &registers, &copies, &caches, model.clone());
        let checks = Checks::default();
        checks.watch("registers", {
            let (registers, model) = (Arc::clone(&registers), model.clone());
            move || {
                let chain = Arc::clone(&model.borrow());
                registers.check(&chain)
            }
        });
        let outbox = Outbox::new(settings.mail.clone(), &settings.origin, intake.clock());
        let outbox = Arc::new(outbox);
        let watched = Arc::clone(&outbox);
        checks.watch(health::NAME, move || health::check(&watched));
        Ok(Self(Arc::new(Site::from(SiteState {
            restores: restores.map_err(DatabaseError::at(db.source()))?,
            tokens: Tokens::new(&db),
            member_credentials: MemberCredentials::default(),
            db,
            checks,
            backups: OnceLock::new(),
            logos,
            caches,
            seat_summaries: SeatSummaries::default(),
            registers,
            copies,
            exchange: Arc::new(exchange),
            allowance_reasons: AllowanceReasons::default(),
            streams: StreamLimits::new(settings.max_streams),
            is_stopping: watch::Sender::new(false),
            renderer: Renderer::new(),
            outbox,
            mailer: Mailer::default(),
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
            demo_tour: DemoTour::default(),
            endpoints: watch::Sender::new(None),
        }))))
    }

    /// Returns the conversions of stored data that must run before the web app gets its first model.
    ///
    /// # Errors
    /// The database can't be read.
    pub async fn migrations(&self) -> Result<GroupMigrations, DatabaseError> {
        let loaded = GroupMigrations::load(&self.0.db, &self.0.registers).await;
        loaded.map_err(DatabaseError::at(self.0.db.source()))
    }

    /// Makes the groups of a chain that an earlier release had closed members-only.
    ///
    /// # Errors
    /// The database can't be written.
    pub async fn close_groups(&self, groups: &[String]) -> Result<(), DatabaseError> {
        let db = &self.0.db;
        let closed = async {
            close_groups(db, groups).await?;
            self.0.registers.refresh(db).await
        };
        closed.await.map_err(DatabaseError::at(db.source()))
    }

    /// Returns when the site's own chain was last restored from a backup, in Unix seconds.
    pub fn chain_restored_at(&self) -> Option<u64> {
        let of_chain = self.0.restores.iter().filter(|restore| restore.has_chain);
        of_chain.map(|restore| restore.restored_at).max()
    }

    /// Returns the list of health checks.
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
        drop(file_store::discard_abandoned(&self.0.db, now).await);
        self.0.check_storage().await;
        drop(forget_unclaimed(&self.0.db, &self.0.registers, &model).await);
        self.0.review_partner_votes().await;
        self.0.db.scrub().await;
    }

    /// Ends the event streams of open pages, and any that open later. A server that is stopping would otherwise wait for them.
    pub fn close_streams(&self) {
        self.0.is_stopping.send_replace(true);
        self.0.outbox.stop();
    }

    /// Uses other mail settings from the next message on.
    pub fn set_mail(&self, mail: Option<Mail>) {
        self.0.outbox.configure(mail);
    }

    /// Logs in to the mail server if its settings are untried or have been failing, for the health check.
    pub async fn check_mail(&self) {
        self.0.outbox.check().await;
    }

    /// Connects the web app to a site that runs its own chain. Only the first call has an effect.
    pub fn set_host(&self, host: Arc<dyn Host>) {
        let host = self.0.host.get_or_init(|| host);
        self.0.registers.addresses.get_or_init(|| host.addresses());
        host.filter_submissions(self.suspension_check(), self.text_check());
        let restrictions = &self.0.registers.restrictions;
        host.set_suspensions(restrictions.periods());
        let clock = self.0.intake.clock();
        restrictions.set_uptime(Box::new(move || clock.uptime()));
    }

    /// Lets joint ventures switch on shared resources. Only the first call has an effect.
    pub fn set_on_demand(&self, commons: Arc<OnDemand>) {
        self.0.on_demand.get_or_init(|| commons);
    }

    /// Returns what [`Pages::set_on_demand`] was given.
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
    /// a seat through [`crate::PlaygroundCommand::Seat`]. Only the first caller receives visits, and only while the playground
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
