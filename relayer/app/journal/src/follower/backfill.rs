//! Reads the events of newly followed groups, from the blocks up to the cursor.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_chain::ChainError;
use folkmoot_protocol::reader::GroupReader;
use futures::future::join_all;

use super::Follower;
use super::read_blocks::{MAX_BLOCKS_WITHOUT_SEARCH, MAX_UNINDEXED};
use crate::error::JournalError;
use crate::event::{Event, names};

/// New groups, each with the height of its creation if the chain reports it.
type NewGroups = BTreeMap<String, Option<u64>>;

impl Follower {
    /// Searches the index for a few groups at a time, so that a failure loses little. If every block must be read, one
    /// pass serves all groups.
    pub(super) async fn backfill(&mut self, addresses: &[String]) -> Result<(), JournalError> {
        let mut waiting = self.find_groups(addresses).await?;
        while !waiting.is_empty() {
            let next = waiting.iter().take(self.concurrency);
            let mut groups: NewGroups = next
                .map(|(group, created)| (group.clone(), *created))
                .collect();
            let read = match self.past_heights(&mut groups, &waiting).await {
                Ok(heights) => self.read_past(&groups, &heights).await,
                Err(error) => Err(error.into()),
            };
            waiting.retain(|group, _| !groups.contains_key(group));
            match read {
                Err(JournalError::Chain(error)) => {
                    let failed = groups.into_keys().map(|group| (group, error.clone()));
                    let failed = failed.collect();
                    self.record_failures(failed).await?;
                }
                read => read?,
            }
        }
        Ok(())
    }

    /// Leaves out an address that is not a group, so that it isn't followed permanently.
    async fn find_groups(&mut self, addresses: &[String]) -> Result<NewGroups, JournalError> {
        let mut groups = NewGroups::new();
        for addresses in addresses.chunks(self.concurrency) {
            let queries: Vec<_> = addresses
                .iter()
                .map(|address| self.creation_height(address))
                .collect();
            let answers = join_all(queries).await;
            let mut failed = Vec::new();
            for (address, answer) in addresses.iter().zip(answers) {
                match answer {
                    Ok(created) => drop(groups.insert(address.clone(), created)),
                    Err(error) => failed.push((address.clone(), error)),
                }
            }
            if let Err(error) = self.record_failures(failed).await {
                // Otherwise a node that fails now and then would never let a long list finish.
                return if groups.is_empty() {
                    Err(error)
                } else {
                    Ok(groups)
                };
            }
        }
        Ok(groups)
    }

    async fn creation_height(&self, group: &str) -> Result<Option<u64>, ChainError> {
        GroupReader::new(&self.client, group).group_view().await?;
        let info = self.client.contract_info(group).await?;
        Ok(info.and_then(|info| info.created))
    }

    /// Returns the heights to read for `groups`. If that is a whole range, `groups` grows to all that are `waiting`.
    async fn past_heights(
        &mut self,
        groups: &mut NewGroups,
        waiting: &NewGroups,
    ) -> Result<Vec<u64>, ChainError> {
        let last = self.cursor.now().height.0;
        let addresses: BTreeSet<String> = groups.keys().cloned().collect();
        let range = 1..=last;
        if last <= MAX_BLOCKS_WITHOUT_SEARCH || self.is_busy(&addresses, &range).await {
            groups.clone_from(waiting);
            return Ok(range.collect());
        }
        if let Some(heights) = self.search(&addresses, &range).await? {
            return Ok(heights);
        }
        groups.clone_from(waiting);
        let oldest = waiting.values().map(|created| created.unwrap_or(1)).min();
        let first = oldest
            .unwrap_or(1)
            .clamp(last.saturating_sub(MAX_UNINDEXED).max(1), last);
        Ok((first..=last).collect())
    }

    async fn read_past(&mut self, groups: &NewGroups, heights: &[u64]) -> Result<(), JournalError> {
        let last = self.cursor.now().height.0;
        let before_first = heights.first().map_or(last, |first| first - 1);
        let mut gaps = Vec::new();
        for (group, created) in groups {
            // The node's index, or the range that can be read without one, starts after the group was created.
            let has_gap = match created {
                Some(created) => *created <= last && heights.binary_search(created).is_err(),
                None => heights.len() as u64 > MAX_UNINDEXED && before_first > 0,
            };
            if has_gap {
                let to = before_first.max(created.unwrap_or(0));
                gaps.push(self.missing_blocks_event(group, to));
            }
        }
        self.append(&gaps).await?;
        let addresses: BTreeSet<String> = groups.keys().cloned().collect();
        for heights in heights.chunks(self.concurrency) {
            let (_, mut events) = self.read(heights, &addresses).await?;
            events.retain(|event| !is_gap_before_creation(event, groups));
            self.append(&events).await?;
        }
        let followed = addresses
            .iter()
            .map(|group| self.journal_event(group, names::GROUP_FOLLOWED, "", []));
        let followed: Vec<Event> = followed.collect();
        self.append(&followed).await
    }
}

/// A block that was wanted for an older group is no gap in a younger group's history.
fn is_gap_before_creation(event: &Event, groups: &NewGroups) -> bool {
    let created = groups.get(&event.stream).copied().flatten();
    event.name == names::BLOCKS_MISSING && event.number::<u64>("to") < created
}
