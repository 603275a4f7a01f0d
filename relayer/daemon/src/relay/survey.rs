//! A dry run: what the engine would see and do now.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_chain::{Client, Node};
use folkmoot_plan::{Book, Duty, Now, View, plan};
use folkmoot_store::{SqliteStore, Store};

use super::accounts::Signers;
use super::look::moment;
use super::views::Views;
use super::{RelayError, prepare};
use crate::config::{Config, Options};
use crate::duty::NoFaults;

/// The result of a dry run.
#[derive(Debug, Clone)]
pub struct Survey {
    /// The followed groups, with their unfinished proposals.
    pub view: View,
    /// The jobs that are due, most urgent first, ignoring earlier attempts.
    pub due: Vec<Duty>,
    /// Why groups can't be read, by their addresses. A group is listed too if only some of its proposals can't be.
    pub unread: BTreeMap<String, String>,
}

/// Reads all groups that the engine would follow, and plans their jobs. Nothing is signed or written: the keys only
/// supply addresses, and the database, if it exists, supplies pending ballots.
///
/// # Errors
/// No node of this chain responds, or nothing can be read.
pub async fn survey(
    config: &Config,
    signers: Signers,
    clock: Arc<dyn Clock>,
) -> Result<Survey, RelayError> {
    let limit = config.requests_per_second;
    let client = Client::connect_within(&config.nodes, limit, Arc::clone(&clock)).await?;
    prepare::check_chain(config, &client)?;
    let store: Arc<dyn Store> = match config.database.exists() {
        true => Arc::new(SqliteStore::open(&config.database).await?),
        false => Arc::new(SqliteStore::in_memory().await?),
    };
    let context = prepare::context(
        config,
        &Options::default(),
        client,
        store,
        signers,
        clock,
        Arc::new(NoFaults),
    )?;
    let mut views = Views::default();
    for group in context.accounts.operated() {
        views.follow(&group);
    }
    views.find_ballots(&context).await?;
    let since = moment(&context.client.status().await?);
    loop {
        let refreshed = views.refresh(&context, &Book::default(), since).await;
        if let Some(trouble) = refreshed.trouble {
            return Err(trouble.into());
        }
        let found = refreshed.found.iter();
        let found = found.filter(|group| views.follow(group)).count();
        if found == 0 && !views.are_being_read() {
            break;
        }
    }
    let now = Now {
        chain: context.client.status().await?.time,
        clock: context.clock.now(),
    };
    let view = views.view(&context);
    let mut unread = views.unread();
    for (group, proposals) in views.newer() {
        let numbers: Vec<String> = proposals.iter().map(ToString::to_string).collect();
        let numbers = numbers.join(", ");
        unread.entry(group).or_insert(format!(
            "these proposals are newer than this relayer, and are left alone: {numbers}; update folkmoot"
        ));
    }
    Ok(Survey {
        due: plan(&view, &Book::default(), now),
        view,
        unread,
    })
}
