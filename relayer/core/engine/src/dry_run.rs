//! A dry run: what the engine would see and do now.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_chain::{Client, FeeMarket, Node};
use folkmoot_plan::{Job, JobTracker, Now, View, plan};
use folkmoot_store::SqlStore;

use crate::accounts::Funds;
use crate::context::Sharing;
use crate::error::EngineError;
use crate::faults::NoFaults;
use crate::groups::GroupCache;
use crate::groups::convert::moment;
use crate::settings::Settings;
use crate::signers::Signers;
use crate::startup;

/// The result of a dry run.
#[derive(Debug, Clone)]
pub struct Survey {
    /// The followed groups, with their unfinished proposals.
    pub view: View,
    /// The jobs that are due, most urgent first, ignoring earlier attempts.
    pub due: Vec<Job>,
    /// Why groups can't be read, by their addresses. A group is listed too if only some of its proposals can't be.
    pub unread: BTreeMap<String, String>,
    /// The served groups' budgets, without their grants and balances. It is empty if gas is free.
    pub funds: Vec<Funds>,
}

/// Reads all groups that the engine would follow, and plans their jobs. Nothing is signed or written: the keys only
/// supply addresses, and the database, if it exists, supplies pending ballots.
///
/// # Errors
/// No node of this chain responds, or nothing can be read.
pub async fn survey(
    settings: &Settings,
    keys: Signers,
    clock: Arc<dyn Clock>,
) -> Result<Survey, EngineError> {
    let limit = settings.requests_per_second;
    let client = Client::connect_within(&settings.nodes, limit, Arc::clone(&clock)).await?;
    startup::check_chain(settings, &client)?;
    let store = Arc::new(match SqlStore::existing(settings.database.clone()).await? {
        Some(store) => store,
        None => SqlStore::in_memory().await?,
    });
    let context = startup::context(
        settings,
        client,
        store,
        keys,
        clock,
        Arc::new(NoFaults),
        Sharing::AcrossGroups,
    )?;
    let mut cache = GroupCache::default();
    for group in context.accounts.operated() {
        cache.follow(&group);
    }
    cache.find_ballots(&context).await?;
    let since = moment(&context.client.status().await?);
    loop {
        let refreshed = cache.refresh(&context, &JobTracker::default(), since).await;
        if let Some(outage) = refreshed.outage {
            return Err(outage.into());
        }
        let found = refreshed.found.iter();
        let found = found.filter(|group| cache.follow(group)).count();
        if found == 0 && !cache.are_being_read() {
            break;
        }
    }
    let now = Now {
        chain: context.client.status().await?.time,
        clock: context.clock.now(),
    };
    let mut view = cache.view(&context);
    // The keys may only stand in for accounts whose addresses aren't known.
    for group in &mut view.groups {
        group.yields_roll_ups = false;
    }
    let mut market = FeeMarket::new(context.client.clone(), context.accounts.denom());
    context.accounts.prices().hear(market.price().await?);
    let mut unread = cache.unread();
    for (group, proposals) in cache.newer() {
        let numbers: Vec<String> = proposals.iter().map(ToString::to_string).collect();
        let numbers = numbers.join(", ");
        unread.entry(group).or_insert(format!(
            "these proposals are newer than this relayer, and are skipped: {numbers}; update folkmoot"
        ));
    }
    Ok(Survey {
        due: plan(&view, &JobTracker::default(), now),
        funds: context.funds().await?,
        view,
        unread,
    })
}
