//! Starts the web app and its background tasks.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::Client;
use folkmoot_chain::clock::wait_for;
use folkmoot_engine::{Handle, TaskGroup};
use folkmoot_pages::{DatabaseError, Pages, Settings};
use folkmoot_words::Denomination;
use tokio_util::sync::CancellationToken;
use tracing::warn;

use super::indexer::Indexer;
use super::{RelayError, commons, hosted_groups};
use crate::api::{AppState, LocalClient};
use crate::coin_names;
use crate::config::{Config, Site};

const MAIL_INTERVAL: Duration = Duration::from_secs(60);

/// Opens the web app, the commons and the indexer that feeds them, if the configuration enables them.
pub(super) async fn open(
    config: &Config,
    state: &mut AppState,
    address: SocketAddr,
) -> Result<Option<(Pages, Indexer)>, RelayError> {
    let Some(site) = &config.pages else {
        return Ok(None);
    };
    let context = &state.context;
    let mut indexer = Indexer::new(config, config.journal()?, context.clone());
    let settings = Settings {
        origin: config.origin(address),
        chain_id: context.client.chain_id().to_owned(),
        prefix: config.prefix.clone(),
        denom: context.accounts.denom().to_owned(),
        denominations: denominations(&context.client, site).await.into(),
        founders: site.founders.clone(),
        mail: site.mail.clone(),
        // The other half of the connections is reserved for voting.
        max_streams: config.limits.max_connections / 2,
        database: config.database.with_extension("pages.sqlite"),
    };
    let client = LocalClient::new(state.clone(), None);
    state.hub = commons::open(config, context, &settings.origin, &indexer, client).await?;
    let database = config.pages_database()?;
    let open = || {
        let client = LocalClient::new(state.clone(), site.code_id);
        Pages::open_at(
            database.clone(),
            settings.clone(),
            indexer.model(),
            state.hub.clone(),
            client,
        )
    };
    let clock = context.clock.as_ref();
    let pages = wait_for(
        "the web app's database",
        clock,
        DatabaseError::is_transient,
        open,
    )
    .await?;
    indexer.migrations = Some(Arc::new(pages.migrations().await?));
    pages.set_dropped(config.dropped(), indexer.model_with_dropped());
    guard_intake(state, &pages);
    if state.hub.is_none() {
        let client = LocalClient::new(state.clone(), None);
        pages.set_on_demand(
            commons::on_demand(config, context, &settings.origin, &indexer, client).await?,
        );
    }
    if let Some(hosting) = &state.hosting {
        let existing = folkmoot_founding::all_groups(&context.client).await?;
        pages.default_to_members(&existing).await?;
        pages.close_groups(&hosting.host.closed_groups()).await?;
        state.read_check.get_or_init(|| pages.read_check());
        pages.set_host(Arc::clone(&hosting.host));
        pages.checks().include(hosting.checks());
    }
    state.sealer.get_or_init(|| pages.form_sealer());
    state.checks = pages.checks().clone();
    state.journal = Some(Arc::clone(&indexer.progress));
    Ok(Some((pages, indexer)))
}

/// Returns the configured names of coins, and then the chain's own.
async fn denominations(client: &Client, site: &Site) -> Vec<Denomination> {
    let read = coin_names::read(client, &site.denominations).await;
    read.unwrap_or_else(|error| {
        warn!(%error, "the chain's names for its coins can't be read, and won't be shown until a restart");
        site.denominations.clone()
    })
}

/// Has the web app check what members submit.
fn guard_intake(state: &AppState, pages: &Pages) {
    state.intake.enforce_suspensions(pages.suspension_check());
    state.intake.check_orders_with(pages.order_check());
    let texts = pages.text_check();
    state.intake.check_texts_with(Box::new(move |group, act| {
        let texts = texts.clone();
        Box::pin(async move { texts.message(&group, act).await })
    }));
}

/// Starts the tasks that index the chain, send email, and serve the groups created in the web app.
pub(super) fn spawn(
    config: &Config,
    pages: Pages,
    indexer: Indexer,
    engine: &Handle,
    tasks: &mut TaskGroup,
) {
    let site = config.pages.as_ref();
    if site.is_some_and(|site| site.code_id.is_some()) {
        tasks.spawn("hosting", hosted_groups::watch(engine.clone()));
        let subgroups = hosted_groups::watch_subgroups(engine.clone(), indexer.model());
        tasks.spawn("subgroups", subgroups);
    }
    let stop = engine.stop_token();
    if let Some(on_demand) = pages.on_demand() {
        tasks.spawn(
            "commons",
            commons::run_on_demand(Arc::clone(on_demand), stop.clone()),
        );
    }
    tasks.spawn("journal", indexer.watch(stop.clone()));
    tasks.spawn(
        "suspensions",
        watch_suspensions(pages.clone(), stop.clone()),
    );
    tasks.spawn("levels", watch_new_groups(pages.clone(), stop.clone()));
    let pairing = run_pairings(engine.clone(), pages.clone(), stop.clone());
    tasks.spawn("pairings", pairing);
    tasks.spawn(
        "attachments",
        watch_attachments(pages.clone(), stop.clone()),
    );
    tasks.spawn("streams", close_streams(pages.clone(), stop.clone()));
    tasks.spawn("mail", mail(engine.clone(), pages, stop));
}

pub(super) async fn keep_backups(pages: Pages, stop: CancellationToken) -> Result<(), Infallible> {
    stop.run_until_cancelled(pages.keep_backups()).await;
    Ok(())
}

async fn watch_suspensions(pages: Pages, stop: CancellationToken) -> Result<(), Infallible> {
    stop.run_until_cancelled(pages.watch_suspensions()).await;
    Ok(())
}

async fn watch_new_groups(pages: Pages, stop: CancellationToken) -> Result<(), Infallible> {
    stop.run_until_cancelled(pages.watch_new_groups()).await;
    Ok(())
}

async fn run_pairings(
    engine: Handle,
    pages: Pages,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let running = pages.run_pairings(|| engine.is_leader());
    stop.run_until_cancelled(running).await;
    Ok(())
}

async fn watch_attachments(pages: Pages, stop: CancellationToken) -> Result<(), Infallible> {
    stop.run_until_cancelled(pages.watch_attachments()).await;
    Ok(())
}

async fn close_streams(pages: Pages, stop: CancellationToken) -> Result<(), Infallible> {
    stop.cancelled().await;
    pages.close_streams();
    Ok(())
}

/// Sends the web app's queued email and deletes its expired sessions, until `stop` is cancelled.
async fn mail(engine: Handle, pages: Pages, stop: CancellationToken) -> Result<(), Infallible> {
    let sending = async {
        pages.check_mail().await;
        loop {
            engine.context().clock.sleep(MAIL_INTERVAL).await;
            if engine.is_leader() {
                pages.send_mail().await;
                pages.prune_sessions().await;
            } else {
                pages.leave_mail_to_leader().await;
            }
            pages.check_mail().await;
        }
    };
    stop.run_until_cancelled(sending).await;
    Ok(())
}
