//! Reads the stale parts of the groups' state from their contracts, several groups at a time, and saves them.

use std::sync::atomic::Ordering;

use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::{GroupReader, is_earlier_contract};
use futures::future::join_all;

use super::Follower;
use crate::error::JournalError;
use crate::event::Event;
use crate::model::state::State;
use crate::reader::stale::Stale;
use crate::store::rows::{self, Stamp};

impl Follower {
    pub(super) async fn refresh(&mut self, addresses: &[String]) -> Result<(), JournalError> {
        let mut together = Vec::new();
        for address in addresses {
            if !self.is_backfilled(address) {
                continue;
            }
            if let Err(error) = self.detect_upgrade(address).await {
                self.record_failures(vec![(address.clone(), error)]).await?;
                continue;
            }
            match self.stale_parts(address) {
                Some(stale) => together.push((address.as_str(), stale)),
                None => drop(self.failures.remove(address)),
            }
            if together.len() == self.concurrency {
                self.refresh_together(&together).await?;
                together.clear();
            }
        }
        self.refresh_together(&together).await
    }

    /// A site upgrades its groups when a new release starts, without a block or an event.
    async fn detect_upgrade(&mut self, address: &str) -> Result<(), ChainError> {
        if self.versions_checked.contains(address) {
            return Ok(());
        }
        if let Some(group) = self.groups.get_mut(address)
            && let Some(state) = &group.state
            && is_earlier_contract(&state.about.group.contract)
        {
            let current = GroupReader::new(&self.client, address).group_view().await?;
            group.stale.all |= current.contract != state.about.group.contract;
        }
        self.versions_checked.insert(address.to_owned());
        Ok(())
    }

    /// Returns `None` if the group's saved state is current.
    fn stale_parts(&self, address: &str) -> Option<Stale> {
        let group = self.groups.get(address)?;
        let mut stale = group.stale.clone();
        stale.all |= group.state.is_none();
        let Some(state) = self.reusable_state(address, &stale) else {
            return Some(stale);
        };
        let now = self.cursor.now();
        stale.mark_for_elapsed_time(state, &group.history, &group.unsettled, group.stamp.at, now);
        // A contract emits no event when its admin is removed.
        stale.about |= stale.notices && !state.about.group.sealed;
        stale.notices &= stale.about || !state.about.reviewed.is_empty();
        (!stale.is_empty()).then_some(stale)
    }

    fn reusable_state(&self, address: &str, stale: &Stale) -> Option<&State> {
        let group = self.groups.get(address)?;
        group.state.as_ref().filter(|_| !stale.all)
    }

    async fn refresh_together(&mut self, groups: &[(&str, Stale)]) -> Result<(), JournalError> {
        let mut reading = Vec::new();
        for (address, stale) in groups {
            reading.push(Box::pin(self.read_state(address, stale)));
        }
        let states = join_all(reading).await;
        let (mut failed, mut has_appended) = (Vec::new(), false);
        for ((address, stale), state) in groups.iter().zip(states) {
            match state {
                Ok(state) => has_appended |= self.save_state(address, stale, state).await?,
                Err(error) => failed.push(((*address).to_owned(), error)),
            }
        }
        // Only now, because saving a group forgets the events that have made it stale.
        if has_appended {
            self.apply_new_events().await?;
        }
        let read = self.groups.values().filter(|group| group.state.is_some());
        self.groups_read.store(read.count(), Ordering::Relaxed);
        self.record_failures(failed).await
    }

    async fn read_state(&self, address: &str, stale: &Stale) -> Result<State, ChainError> {
        let before = self.reusable_state(address, stale);
        self.reader(address).state(before, stale).await
    }

    /// Returns whether it has also appended events.
    async fn save_state(
        &mut self,
        address: &str,
        stale: &Stale,
        mut state: State,
    ) -> Result<bool, JournalError> {
        let (now, Some(group)) = (self.cursor.now(), self.groups.get(address)) else {
            return Ok(false);
        };
        let before = self.reusable_state(address, stale);
        // Append these before saving the state, because they can't be read again later.
        let derived: Vec<Event> = state
            .proposals
            .values()
            .flat_map(|one| self.derived_events(address, &group.history, one))
            .collect();
        self.store_events(&derived).await?;
        // The row of a proposal that has become unreadable must be deleted, which only a full rewrite does.
        let before = before.filter(|before| state.unreadable.is_subset(&before.unreadable));
        let mut archived = group.history.ballots.clone();
        archived.retain(|id| !stale.all && !stale.proposals.contains(id));
        if before.is_none() {
            // All rows are written again, and each must have its ballots.
            std::mem::take(&mut archived).restore(&mut state);
        }
        let stamp = Stamp {
            position: self.position,
            at: now.at,
        };
        let changed = rows::rows(&state, before, stamp)?;
        self.store
            .save(address, stamp.position, &changed, before.is_none())
            .await?;
        let group = self.followed(address).await?;
        group.is_balanced &= !stale.all;
        group.is_searched = false;
        (group.history.ballots, group.is_archived) = (archived, false);
        group.unsettled = state.unsettled_at(stamp.at);
        (group.state, group.stamp, group.stale, group.cached) =
            (Some(state), stamp, Stale::default(), None);
        self.failures.remove(address);
        Ok(!derived.is_empty())
    }
}
