//! Serves the groups that were created in this relayer's web app. The chain lists them as contracts that the carrier
//! created.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use folkmoot_chain::clock::Backoff;
use folkmoot_group::action::Action;
use folkmoot_journal::{Group, Model};
use folkmoot_pages::Pages;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tracing::warn;

use super::{Bell, RelayError};
use crate::config::MAX_HOSTED;
use crate::duty::Context;

/// How often to list the groups: a creation can reach a block after its page has timed out.
const PAUSE: Duration = Duration::from_secs(600);
/// The most subgroups served under one group, so that it can't use up the capacity for all others.
const MAX_SUBGROUPS: usize = 20;
const MAIL: Duration = Duration::from_secs(60);

/// Serves every group that the carrier created, until `stop` is cancelled.
pub(super) async fn watch(
    context: Context,
    bell: Bell,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let watching = async {
        let mut waits = Backoff::new(Duration::from_secs(1), PAUSE);
        loop {
            let found = host_all(&context, &bell).await.inspect_err(
                |error| warn!(%error, "the groups that were founded here are not known"),
            );
            context
                .clock
                .sleep(found.map_or_else(|_| waits.step(), |()| PAUSE))
                .await;
        }
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
}

async fn host_all(context: &Context, bell: &Bell) -> Result<(), RelayError> {
    if let Some(carrier) = context.accounts.carrier() {
        for group in context
            .client
            .contracts_by_creator(carrier.address())
            .await?
        {
            bell.host(context, &group).await?;
        }
    }
    Ok(())
}

/// Also serves the subgroups that those groups create by proposal, while there is capacity.
pub(super) async fn watch_subgroups(
    context: Context,
    bell: Bell,
    mut model: watch::Receiver<Arc<Model>>,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let watching = async {
        while model.changed().await.is_ok()
            && let Some(carrier) = context.accounts.carrier()
        {
            let (model, carrier) = (Arc::clone(&model.borrow_and_update()), carrier.address());
            let roots = model
                .groups
                .values()
                .filter(|group| group.state.about.group.founder == carrier);
            let all: Vec<_> = roots
                .flat_map(|root| descendants(&model, root, carrier))
                .collect();
            for group in all {
                if context.accounts.own(group).is_none()
                    && context.accounts.operated().len() < MAX_HOSTED
                {
                    // This fails only when the relayer is stopping.
                    drop(bell.host(&context, group).await);
                }
            }
        }
        std::future::pending::<()>().await;
    };
    stop.run_until_cancelled(watching).await;
    Ok(())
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
    found.truncate(MAX_SUBGROUPS);
    found
}

/// Sends the web app's queued email until `stop` is cancelled.
pub(super) async fn mail(
    context: Context,
    pages: Pages,
    stop: CancellationToken,
) -> Result<(), Infallible> {
    let sending = async {
        loop {
            context.clock.sleep(MAIL).await;
            pages.send_mail().await;
        }
    };
    stop.run_until_cancelled(sending).await;
    Ok(())
}
