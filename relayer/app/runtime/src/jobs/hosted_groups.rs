//! Serves the groups that were created on this site. The chain lists them as contracts that the carrier
//! created.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_api::action::Action;
use folkmoot_chain::clock::Backoff;
use folkmoot_engine::{EngineError, Handle};
use folkmoot_journal::{Group, Model};
use folkmoot_services::committees;
use tracing::warn;

use crate::founding::MAX_HOSTED;
use crate::site::Site;

/// How often to list the groups: a creation can reach a block after its page has timed out.
const INTERVAL: Duration = Duration::from_secs(600);
/// The same interval while another process may create groups.
const SHARED_INTERVAL: Duration = Duration::from_secs(2);

/// Serves every group that the carrier created.
pub(super) async fn watch(site: Arc<Site>) {
    let interval = if site.engine.is_shared() {
        SHARED_INTERVAL
    } else {
        INTERVAL
    };
    let mut backoff = Backoff::new(Duration::from_secs(1), INTERVAL);
    let mut is_group = BTreeMap::new();
    loop {
        let found = host_all(&site.engine, &mut is_group)
            .await
            .inspect_err(|error| warn!(%error, "can't read the list of hosted groups"));
        let pause = found.map_or_else(|_| backoff.step(), |()| interval);
        site.clock.sleep(pause).await;
    }
}

/// The carrier creates the ballot box and the proxies too. `is_group` caches which contracts are groups.
async fn host_all(
    engine: &Handle,
    is_group: &mut BTreeMap<String, bool>,
) -> Result<(), EngineError> {
    let client = &engine.context().client;
    let Some(carrier) = engine.context().accounts.carrier() else {
        return Ok(());
    };
    for address in client.contracts_by_creator(carrier.address()).await? {
        let should_host = match is_group.get(&address) {
            Some(known) => *known,
            None => folkmoot_founding::is_group(client, &address).await?,
        };
        if should_host {
            engine.host(&address).await?;
        }
        is_group.insert(address, should_host);
    }
    Ok(())
}

/// Also serves the subgroups that those groups create by proposal, while there is capacity. They share their
/// ancestor's budget.
pub(super) async fn watch_subgroups(site: Arc<Site>) {
    let (engine, mut model) = (&site.engine, site.model.clone());
    let context = engine.context();
    while model.changed().await.is_ok()
        && let Some(carrier) = context.accounts.carrier()
    {
        let (model, carrier) = (Arc::clone(&model.borrow_and_update()), carrier.address());
        let roots = model
            .groups
            .values()
            .filter(|group| group.state.about.group.founder == carrier);
        let all: Vec<_> = roots
            .flat_map(|root| {
                let groups = descendants(&model, root, carrier).into_iter();
                groups.map(move |group| (group, root.address()))
            })
            .collect();
        for (group, root) in all {
            if context.accounts.own(group).is_none()
                && context.accounts.operated().len() < MAX_HOSTED
            {
                // This fails only when the relayer is stopping.
                drop(engine.host_within(group, Some(root)).await);
            }
        }
    }
    std::future::pending::<()>().await;
}

/// Returns a group's first subgroups, at any depth, that were created with the carrier as their account.
fn descendants<'m>(model: &'m Model, root: &'m Group, carrier: &str) -> Vec<&'m str> {
    let (mut found, mut parents) = (Vec::new(), vec![root]);
    while let Some(parent) = parents.pop() {
        for one in &parent.state.about.subgroups {
            let asks = |action: &Action| matches!(action, Action::FoundSubgroup(spec) if spec.name == one.name && spec.charter.group_accounts.iter().any(|account| account == carrier));
            if parent
                .proposal(one.proposal)
                .is_some_and(|founding| founding.content.actions.iter().any(asks))
            {
                found.push(one.group.as_str());
                parents.extend(model.group(&one.group));
            }
        }
    }
    found.truncate(committees::MAX_SERVED);
    found
}
