//! Holds the rows against the contracts.

use std::collections::BTreeSet;

use super::Follower;
use crate::check::{Checked, Difference, differences};
use crate::error::JournalError;
use crate::event::{Event, names};
use crate::rows::{Stamp, rows};
use crate::stale::Stale;
use crate::store::verify;

impl Follower {
    /// Checks the chain of hashes, every row against its contract, and the movements against the bank. Each difference is
    /// appended as an event, behind which its group is read anew.
    ///
    /// # Errors
    /// The events were altered; the node or the store is gone.
    pub async fn check(&mut self, groups: &BTreeSet<String>) -> Result<Checked, JournalError> {
        verify(self.store.as_ref()).await?;
        self.troubles.clear();
        self.catch_up(groups).await?;
        let model = self.model();
        let mut found = Vec::new();
        for group in model.groups.keys() {
            if model.unread.contains_key(group) {
                continue;
            }
            let first = self.compare(group).await?;
            if !first.is_empty() {
                // the chain goes on meanwhile: only what stays is a difference
                self.catch_up(groups).await?;
                found.extend(
                    self.compare(group)
                        .await?
                        .into_iter()
                        .filter(|one| first.contains(one)),
                );
            }
        }
        let mut events: Vec<Event> = found.iter().map(|one| self.told(one)).collect();
        // movements that don't add up lack one: no balance is worked out from them any more
        let short = found
            .iter()
            .filter(|one| one.path.starts_with("movements/"));
        events.extend(short.map(|one| self.missing(&one.group, model.now.height.0)));
        self.append(&events).await?;
        self.catch_up(groups).await?;
        let (events, hash) = verify(self.store.as_ref()).await?;
        Ok(Checked {
            events,
            hash: hex::encode(hash),
            groups: model.groups.len(),
            incomplete: model
                .groups
                .iter()
                .filter_map(|(address, group)| Some((address.clone(), group.history.missing_to?)))
                .collect(),
            unread: model.unread,
            differences: found,
        })
    }

    async fn compare(&self, group: &str) -> Result<Vec<Difference>, JournalError> {
        let kept = self.store.rows(group).await?;
        let state = self
            .reader(group)
            .state(
                None,
                &Stale {
                    all: true,
                    ..Stale::default()
                },
            )
            .await?;
        let mut found = differences(group, &kept, &rows(&state, None, Stamp::default())?);
        let held = self.client.balances(group).await?;
        let Some(history) = self.groups.get(group).map(|followed| &followed.history) else {
            return Ok(found);
        };
        let moved = history.movements.iter().map(|one| &one.coin.denom);
        for denom in moved
            .chain(held.iter().map(|(denom, _)| denom))
            .collect::<BTreeSet<_>>()
        {
            let bank = held
                .iter()
                .find(|(other, _)| other == denom)
                .map_or(0, |(_, amount)| *amount);
            let sum = history.balance(denom);
            if history.missing_to.is_none() && sum != Some(bank.into()) {
                found.push(Difference {
                    group: group.to_owned(),
                    path: format!("movements/{denom}"),
                    kept: sum.map_or_else(|| "less than nothing".to_owned(), |sum| sum.to_string()),
                    found: bank.to_string(),
                });
            }
        }
        Ok(found)
    }

    fn told(
        &self,
        Difference {
            group,
            path,
            kept,
            found,
        }: &Difference,
    ) -> Event {
        let data = [
            ("path", path.clone()),
            ("kept", kept.clone()),
            ("found", found.clone()),
        ];
        self.own_event(
            group,
            names::DIFFERENCE_FOUND,
            format!("{}/{path}", self.position),
            data,
        )
    }
}
