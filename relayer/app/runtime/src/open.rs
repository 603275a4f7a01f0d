//! Builds a site.

use std::sync::{Arc, Weak};

use folkmoot_chain::clock::wait_for;
use folkmoot_database::{Database, Source};
use folkmoot_engine::{Connection, Connector};
use folkmoot_hub::internal::Opaque;
use folkmoot_mail::{Mailer, Outbox, health};
use folkmoot_services::caches::Caches;
use folkmoot_services::migrations::{GroupMigrations, close_groups};
use folkmoot_services::register::{Registers, default_to_members};
use folkmoot_services::remote::{Copies, Exchange};
use folkmoot_services::restores::{self, Restore};
use folkmoot_services::restrictions::Restrictions;
use folkmoot_services::sessions::{MemberCredentials, TokenStore};
use tokio::sync::Notify;

use crate::database::{self, DatabaseError};
use crate::error::OpenError;
use crate::founding::{self, BallotBoxes, GroupCode};
use crate::hooks::Hooks;
use crate::host::Host;
use crate::journal::Indexer;
use crate::logo_cache::LogoCache;
use crate::options::Options;
use crate::site::{Site, SiteState};

/// The database, and the parts of it that a site keeps in memory.
struct Stored {
    db: Database,
    registers: Arc<Registers>,
    copies: Arc<Copies>,
    logos: Arc<LogoCache>,
    restores: Vec<Restore>,
    migrations: GroupMigrations,
}

impl Stored {
    async fn load(source: &Source, registers: &Arc<Registers>) -> Result<Self, DatabaseError> {
        let db = database::open(source.clone()).await?;
        let failed = |error| DatabaseError::new(source, error);
        let (copies, logos) = (Arc::<Copies>::default(), Arc::<LogoCache>::default());
        // If this fails, the first request tries again.
        drop(logos.refresh(&db).await);
        // Without these, a private group would be shown as public.
        registers.refresh(&db).await.map_err(failed)?;
        registers.restrictions.refresh(&db).await.map_err(failed)?;
        copies.refresh(&db).await.map_err(failed)?;
        Ok(Self {
            restores: restores::all(&db).await.map_err(failed)?,
            migrations: GroupMigrations::load(&db, registers)
                .await
                .map_err(failed)?,
            registers: Arc::clone(registers),
            db,
            copies,
            logos,
        })
    }
}

impl Site {
    /// Builds a site on an engine that isn't running yet. It waits for a database that is locked or unreachable.
    ///
    /// # Errors
    /// A failure that waiting can't fix.
    pub async fn open(connector: Connector, options: Options) -> Result<Arc<Self>, OpenError> {
        let clock = Arc::clone(&connector.engine().context().clock);
        let restrictions = Restrictions::new(options.journal.dropped.clone(), Arc::clone(&clock));
        let addresses = options.host.as_ref().map(|host| host.addresses());
        let registers = Arc::new(Registers::new(restrictions, addresses));
        let load = || Box::pin(Stored::load(&options.database, &registers));
        let is_transient = DatabaseError::is_transient;
        let stored = wait_for("the web app's database", clock.as_ref(), is_transient, load).await?;

        let commons = options.commons.clone();
        let site = Arc::new_cyclic(|site| Self::assemble(site, connector, stored, options));
        site.watch_health();
        site.transport.load().await;
        Box::pin(site.open_commons(&commons)).await?;
        if let Some(host) = &site.host {
            Box::pin(site.guard_own_chain(host.as_ref())).await?;
        }
        site.prepare_backups().await;
        Ok(site)
    }

    /// The engine and the commons get a weak pointer to the site, because the site holds them.
    fn assemble(site: &Weak<Self>, connector: Connector, stored: Stored, options: Options) -> Self {
        let Stored {
            db,
            registers,
            copies,
            logos,
            restores,
            migrations,
        } = stored;
        let (engine, settings) = (connector.engine().clone(), options.settings);
        let context = engine.context().clone();
        let indexer = Indexer::new(options.journal, context.clone(), Some(migrations));
        let (model, caches) = (indexer.model(), Arc::<Caches>::default());
        let exchange = Exchange::new(db.clone(), &registers, &copies, &caches, model.clone());
        let exchange = Arc::new(exchange);
        let hooks = Hooks::new(Weak::clone(site), &registers, &exchange, &restores);
        let Connection { intake, links } = connector.connect(Some(Arc::new(hooks)));
        let relayer = crate::commons::Relayer {
            site: Weak::clone(site),
            context: context.clone(),
            intake: intake.clone(),
            registers: Arc::clone(&registers),
            own_chain: options.host.is_some().then(|| model.clone()),
        };
        let outbox = Outbox::new(options.mail, &settings.origin, Arc::clone(&context.clock));
        Self(Opaque::new(SiteState {
            on_demand: relayer.on_demand(options.commons, model.clone()),
            boxes: BallotBoxes::new(context.client.clone(), intake.clone()),
            code: GroupCode::new(context.client.clone(), intake.clone(), settings.code_id),
            foundings: founding::rate_limit(),
            tokens: TokenStore::new(db.clone()),
            member_credentials: MemberCredentials::default(),
            pairing_news: Notify::new(),
            outbox: Arc::new(outbox),
            mailer: Mailer::default(),
            mail_view: options.mail_view,
            host: options.host,
            backups: options.backups,
            demo: options.demo,
            checks: options.checks,
            clock: Arc::clone(&context.clock),
            client: context.client.clone(),
            transport: links,
            settings,
            engine,
            intake,
            indexer,
            model,
            copies,
            exchange,
            db,
            registers,
            logos,
            caches,
            restores,
        }))
    }

    fn watch_health(&self) {
        let (registers, model) = (Arc::clone(&self.registers), self.model.clone());
        self.checks.watch("registers", move || {
            let chain = Arc::clone(&model.borrow());
            registers.check(&chain)
        });
        let outbox = Arc::clone(&self.outbox);
        self.checks
            .watch(health::NAME, move || health::check(&outbox));
    }

    /// Makes new groups members-only, and has the chain apply the site's suspensions and keep private texts out.
    async fn guard_own_chain(self: &Arc<Self>, host: &dyn Host) -> Result<(), OpenError> {
        let existing = folkmoot_founding::all_groups(&self.client).await?;
        let stored = default_to_members(&self.registers, &self.db, &existing).await;
        stored.map_err(|error| DatabaseError::new(self.db.source(), error))?;
        self.close_groups(&host.closed_groups()).await?;
        let registers = Arc::clone(&self.registers);
        let is_suspended = move |group: &str| registers.restrictions.is_suspended(group);
        host.filter_submissions(Box::new(is_suspended), self.text_check());
        host.set_suspensions(self.registers.restrictions.periods());
        Ok(())
    }

    /// Makes the groups of a chain that an earlier release had closed members-only.
    ///
    /// # Errors
    /// The database can't be written.
    pub async fn close_groups(&self, groups: &[String]) -> Result<(), DatabaseError> {
        let failed = |error| DatabaseError::new(self.db.source(), error);
        close_groups(&self.db, groups).await.map_err(failed)?;
        self.registers.refresh(&self.db).await.map_err(failed)
    }
}
