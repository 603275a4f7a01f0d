//! A network executes every decision that has passed, so none may move that the site's rule on outages is holding back.

use std::fmt::Display;
use std::ops::Range;
use std::sync::Arc;

use folkmoot_chain::clock::{Suspensions, Uptime};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::effective_storage;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_services::database::{Database, schema};
use folkmoot_services::groups::interruptions::interruption;
use folkmoot_services::restrictions::Restrictions;

use super::GenesisError;

/// `outages` are in Unix seconds.
pub(super) async fn refuse_held_back(
    model: &Model,
    config: &Config,
    outages: Vec<Range<u64>>,
) -> Result<(), GenesisError> {
    let uptime = Uptime {
        outages: outages.into(),
        suspensions: suspensions(config).await?,
        now: model.now.at,
        ..Uptime::default()
    };
    for group in model.groups.values() {
        let held_back = group.approved().find(|proposal| {
            can_take_effect(model, group, proposal)
                && interruption(&uptime, group, proposal).is_some()
        });
        if let Some(proposal) = held_back {
            return Err(GenesisError::HeldBack {
                group: group.address().to_owned(),
                proposal: proposal.view.proposal.0,
            });
        }
    }
    Ok(())
}

/// A group's vote on a joint decision matters only until it is cast, or that decision is made.
fn can_take_effect(model: &Model, group: &Group, proposal: &Proposal) -> bool {
    let original = model.original(group, proposal);
    proposal.mirrors().is_none()
        || (proposal.view.roll_up.is_none()
            && original.is_none_or(|(_, original)| original.is_undecided()))
}

async fn suspensions(config: &Config) -> Result<Arc<Suspensions>, GenesisError> {
    let config = effective_storage(config).await.map_err(unreadable)?;
    let source = config.pages_database().map_err(unreadable)?;
    let db = Database::open(source, &schema())
        .await
        .map_err(unreadable)?;
    let restrictions = Restrictions::default();
    restrictions.refresh(&db).await.map_err(unreadable)?;
    Ok(restrictions.periods())
}

fn unreadable(error: impl Display) -> GenesisError {
    GenesisError::Suspensions(error.to_string())
}
