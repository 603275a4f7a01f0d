//! Keeps the cache in line with the groups and accounts that the relayer serves.

use std::collections::BTreeSet;

use folkmoot_plan::Group;
use tracing::info;

use super::GroupCache;
use crate::context::{Context, Sharing};

/// Whether another relayer should sign the group's votes, because its rules name only other accounts. A site's chain
/// has no other relayer.
pub(super) fn yields_roll_ups(context: &Context, group: &Group) -> bool {
    let own = context.accounts.own(&group.address);
    let is_named = own.is_some_and(|own| group.accounts.iter().any(|one| one == own.address()));
    context.sharing == Sharing::AcrossGroups && !group.accounts.is_empty() && !is_named
}

impl GroupCache {
    /// Follows the served groups and their neighbours from now on, and no others.
    pub(crate) fn follow_served(&mut self, context: &Context) {
        let mut wanted = BTreeSet::new();
        for group in context.accounts.operated() {
            if let Some(known) = self.groups.get(&group) {
                let is_house = !known.reviewed.is_empty();
                (context.accounts).note_links(&group, &known.neighbours, is_house);
                wanted.extend(known.neighbours.iter().cloned());
            }
            wanted.insert(group);
        }
        // Ballots that were waiting for a budget may be due now. Those of a dropped group wait for its return.
        for (address, known) in &self.groups {
            let ballots = known.group.ballots.iter();
            (self.ballots).extend(ballots.map(|one| (address.clone(), one.proposal)));
        }
        let dropped: Vec<String> = self.followed.difference(&wanted).cloned().collect();
        for group in dropped {
            info!(group, "no longer following");
            self.followed.remove(&group);
            self.groups.remove(&group);
            self.stale.remove(&group);
            self.unread.forget(&(group, None));
        }
        for group in &wanted {
            self.follow(group);
        }
    }
}
