//! Checks the limits that no founding would reveal, because they apply only once the groups have voted.

use std::collections::BTreeMap;

use folkmoot_api::limits::{MAX_DEPTH, MAX_GROUP_ACCOUNTS, MAX_REVIEWED, MAX_UPLINKS};
use folkmoot_api::wallet::Holder;
use folkmoot_daemon::config::MAX_GROUPS;

use super::federation::{Federation, in_group};
use crate::CliError;

pub fn at_most(limit: usize, count: usize, what: &str) -> Result<(), CliError> {
    if count > limit {
        return Err(CliError::refused(format!(
            "it would have {count} {what}, but the limit is {limit}"
        )));
    }
    Ok(())
}

pub fn check(federation: &Federation) -> Result<(), CliError> {
    let has_relayer = federation.relayer.is_some();
    if has_relayer {
        let checked = at_most(MAX_GROUPS, federation.groups.len(), "groups");
        checked.map_err(|error| CliError::refused(format!("relayer: {error}")))?;
    }
    let mut depths: BTreeMap<&str, usize> = BTreeMap::new();
    let mut memberships: BTreeMap<String, usize> = BTreeMap::new();
    let mut reviewed: BTreeMap<&str, usize> = BTreeMap::new();
    // Each group comes after its member groups.
    for group in &federation.groups {
        let below = group
            .member_groups()
            .filter_map(|(name, _)| depths.get(name));
        let depth = below.max().map_or(0, |depth| depth + 1);
        depths.insert(&group.name, depth);
        let accounts =
            group.charter.group_accounts.len() + usize::from(has_relayer && group.relayer_signs);
        at_most(MAX_DEPTH.into(), depth, "levels of groups below it")
            .and_then(|()| {
                at_most(
                    MAX_GROUP_ACCOUNTS,
                    accounts,
                    "group accounts, including any of [relayer]",
                )
            })
            .map_err(|error| in_group(&group.name, &error))?;
        for seat in &group.seats {
            if let Holder::Group { address, .. } = seat.without_address().holder {
                *memberships.entry(address).or_default() += 1;
            }
        }
        if let Some(house) = &group.house {
            *reviewed.entry(&house.address).or_default() += 1;
        }
    }
    for (name, count) in memberships {
        at_most(MAX_UPLINKS, count, "joint groups").map_err(|error| in_group(&name, &error))?;
    }
    for (name, count) in reviewed {
        at_most(MAX_REVIEWED, count, "groups to oversee")
            .map_err(|error| in_group(name, &error))?;
    }
    Ok(())
}
