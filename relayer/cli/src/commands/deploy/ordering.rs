//! Sorts a federation's groups topologically, member groups first, and checks their lead times.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_rules::Seconds;

use super::group::Group;
use crate::CliError;

/// Checks that each group's voting period for joint decisions fits within the lead time of its seats.
pub fn check_lead_times(groups: &[Group]) -> Result<(), CliError> {
    let takes: BTreeMap<&str, Seconds> = groups
        .iter()
        .map(|group| (group.name.as_str(), group.charter.upstream.round.period))
        .collect();
    for above in groups {
        for (name, lead_time) in above.member_groups() {
            match takes.get(name) {
                Some(own) if *own > lead_time => {
                    return Err(CliError::refused(format!(
                        "group {name}: it takes {own} to vote on a joint decision (upstream_period), but its membership of \
                         {} allows only {lead_time}",
                        above.name
                    )));
                }
                _ => {}
            }
        }
    }
    Ok(())
}

/// Sorts the groups so that each comes after its member groups. Fails if there is a cycle.
pub fn sort_members_first(groups: Vec<Group>) -> Result<Vec<Group>, CliError> {
    let mut left = groups;
    let mut done: Vec<Group> = Vec::new();
    while !left.is_empty() {
        let founded: BTreeSet<String> = done.iter().map(|group| group.name.clone()).collect();
        let (ready, waiting): (Vec<_>, Vec<_>) = left.into_iter().partition(|group| {
            group
                .member_groups()
                .all(|(name, _)| founded.contains(name))
        });
        if ready.is_empty() {
            return Err(cycle_error(&waiting));
        }
        done.extend(ready);
        left = waiting;
    }
    Ok(done)
}

/// Returns an error that names the groups in a cycle.
fn cycle_error(waiting: &[Group]) -> CliError {
    let names: BTreeSet<&str> = waiting.iter().map(|group| group.name.as_str()).collect();
    let below = |name: &str| {
        let group = waiting.iter().find(|group| group.name == name);
        let mut member_groups = group
            .into_iter()
            .flat_map(Group::member_groups)
            .map(|(name, _)| name);
        member_groups.find(|name| names.contains(name))
    };
    let mut path: Vec<&str> = Vec::new();
    let mut next = waiting.first().map(|group| group.name.as_str());
    while let Some(name) = next {
        if let Some(start) = path.iter().position(|seen| *seen == name) {
            let round = path.iter().skip(start).chain([&name]);
            let round: Vec<&str> = round.copied().collect();
            return CliError::refused(format!(
                "the groups can't be created because their memberships form a cycle: {}",
                round.join(" contains ")
            ));
        }
        path.push(name);
        next = below(name);
    }
    CliError::refused("the groups can't be created because their memberships form a cycle")
}
