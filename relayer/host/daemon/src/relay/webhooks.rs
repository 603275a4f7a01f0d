//! Starts the webhooks, and the journal that they read.

use std::convert::Infallible;
use std::net::SocketAddr;

use folkmoot_engine::{Engine, TaskGroup};
use folkmoot_pages::Pages;
use folkmoot_words::Words;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::RelayError;
use super::indexer::Indexer;
use crate::api::AppState;
use crate::config::Config;
use crate::webhooks::{Sources, Urls, Webhooks, client, urls_of};

/// Returns the channel through which a changed configuration reaches the webhooks.
pub(super) fn spawn(
    config: &Config,
    state: &AppState,
    site: Option<&(Pages, Indexer)>,
    engine: &Engine,
    listen: SocketAddr,
    tasks: &mut TaskGroup,
) -> Result<watch::Sender<Urls>, RelayError> {
    let urls = watch::Sender::new(urls_of(config));
    let model = match site {
        Some((_, indexer)) => indexer.model(),
        None => {
            let indexer = Indexer::new(config, config.journal()?, state.context.clone());
            let model = indexer.model();
            let stop = state.engine.stop_token();
            tasks.spawn(
                "journal",
                index_once_needed(indexer, urls.subscribe(), stop),
            );
            model
        }
    };
    let denominations = config.pages.iter().flat_map(|site| &site.denominations);
    let webhooks = Webhooks::new(Sources {
        engine: state.engine.clone(),
        model,
        store: engine.webhook_store(),
        client: client(config)?,
        words: Words {
            denominations: denominations.cloned().collect(),
            ..Words::default()
        },
        pages: site.map(|(pages, _)| (pages.clone(), config.origin(listen))),
        followed_site: state.followed_site.clone(),
    });
    tasks.spawn("webhooks", webhooks.run(urls.subscribe()));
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
        return indexer.watch(stop).await;
    }
    stop.cancelled().await;
    Ok(())
}
