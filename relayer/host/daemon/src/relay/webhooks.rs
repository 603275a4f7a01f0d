//! Starts the webhooks, and the journal that they read.

use std::convert::Infallible;
use std::sync::Arc;

use folkmoot_runtime::{Indexer, Site};
use folkmoot_server::Server;
use folkmoot_server::api::Api;
use folkmoot_words::Words;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::RelayError;
use crate::config::Config;
use crate::webhooks::{Sources, Urls, Webhooks, client, urls_of};

/// Returns the channel through which a changed configuration reaches the webhooks.
pub(super) fn spawn(
    config: &Config,
    api: &Api,
    site: Option<Arc<Site>>,
    server: &mut Server,
) -> Result<watch::Sender<Urls>, RelayError> {
    let urls = watch::Sender::new(urls_of(config));
    let engine = server.engine().handle();
    let model = match &site {
        Some(site) => site.model.clone(),
        None => {
            let indexer = Indexer::new(config.journal_settings()?, api.context.clone(), None);
            let model = indexer.model();
            let indexing = index_once_needed(indexer, urls.subscribe(), engine.stop_token());
            server.tasks.spawn("journal", indexing);
            model
        }
    };
    let denominations = config.pages.iter().flat_map(|site| &site.denominations);
    let webhooks = Webhooks::new(Sources {
        engine,
        model,
        store: server.engine().webhook_store(),
        client: client(config)?,
        words: Words {
            denominations: denominations.cloned().collect(),
            ..Words::default()
        },
        site,
        followed_site: api.followed_site.clone(),
    });
    server
        .tasks
        .spawn("webhooks", webhooks.run(urls.subscribe()));
    Ok(urls)
}

/// A relayer without the web app keeps no journal until a group has a webhook.
async fn index_once_needed(
    indexer: Indexer,
    mut urls: watch::Receiver<Urls>,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let is_needed = async { urls.wait_for(|urls| !urls.is_empty()).await.is_ok() };
    if stop.run_until_cancelled(is_needed).await == Some(true) {
        stop.run_until_cancelled(indexer.run()).await;
    }
    stop.cancelled().await;
    Ok(())
}
