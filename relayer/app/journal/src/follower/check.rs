//! Checks the journal's integrity, and compares its read models with the chain.

use std::collections::BTreeSet;

use super::Follower;
use super::diff::{CheckReport, Difference, differences};
use crate::error::JournalError;
use crate::event::{Event, names};
use crate::model::Group;
use crate::model::history::{History, MOVEMENTS, Movement};
use crate::model::state::State;
use crate::reader::former_partners;
use crate::reader::stale::Stale;
use crate::store::rows::{Stamp, rows};
use crate::store::verify;

impl Follower {
    /// Checks the hash chain, every row against its contract, and the movements against the bank. Each difference is
    /// appended as an event, which causes its group to be read again.
    ///
    /// # Errors
    /// The events were altered, or the node or the store is unreachable.
    pub async fn check(&mut self, groups: &BTreeSet<String>) -> Result<CheckReport, JournalError> {
        verify(self.store.as_ref()).await?;
        self.failures.clear();
        for group in self.groups.values_mut() {
            group.is_balanced = false;
        }
        self.catch_up(groups).await?;
        let model = self.model();
        let mut found = Vec::new();
        let mut unread = model.unread.clone();
        for (group, Group { state, history }) in model
            .groups
            .iter()
            .map(|(address, group)| (address, &**group))
        {
            found.extend(unreported_movements(group, history));
            if !state.unreadable.is_empty() {
                let ids: Vec<String> = state.unreadable.iter().map(ToString::to_string).collect();
                let reason = format!(
                    "this program can't decode its proposals {}; a newer one may",
                    ids.join(", ")
                );
                unread.entry(group.clone()).or_insert(reason);
            }
            if model.unread.contains_key(group) {
                continue;
            }
            let first = self.compare(group, state).await?;
            if !first.is_empty() {
                // The chain keeps moving, so only a difference that persists is real.
                self.catch_up(groups).await?;
                found.extend(
                    self.compare(group, state)
                        .await?
                        .into_iter()
                        .filter(|one| first.contains(one)),
                );
            }
        }
        let events: Vec<Event> = found.iter().map(|one| self.difference_event(one)).collect();
        self.append(&events).await?;
        self.catch_up(groups).await?;
        let (events, hash) = verify(self.store.as_ref()).await?;
        Ok(CheckReport {
            events,
            hash: hex::encode(hash),
            groups: model.groups.len(),
            incomplete: model
                .groups
                .iter()
                .filter_map(|(address, group)| Some((address.clone(), group.history.missing_to?)))
                .collect(),
            unread,
            differences: found,
        })
    }

    async fn compare(&self, group: &str, stored: &State) -> Result<Vec<Difference>, JournalError> {
        let kept = self.store.rows(group).await?;
        let mut state = self
            .reader(group)
            .state(
                None,
                &Stale {
                    all: true,
                    ..Stale::default()
                },
            )
            .await?;
        former_partners::copy_asks(stored, &mut state);
        Ok(differences(
            group,
            &kept,
            &rows(&state, None, Stamp::default())?,
        ))
    }

    fn difference_event(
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
        self.journal_event(
            group,
            names::DIFFERENCE_FOUND,
            format!("{}/{path}", self.position),
            data,
        )
    }
}

/// Returns the unexplained movements that no check has reported yet, whichever process noticed them.
fn unreported_movements(group: &str, history: &History) -> Vec<Difference> {
    let unexplained = history
        .movements
        .iter()
        .filter(|one| one.cause == Movement::UNEXPLAINED);
    let all = unexplained.map(|one| {
        let (held, amount) = (one.balance.unwrap_or_default(), one.coin.amount);
        let kept = if one.is_incoming {
            held.checked_sub(amount)
        } else {
            held.checked_add(amount)
        };
        Difference {
            group: group.to_owned(),
            path: format!(
                "{MOVEMENTS}{}/unexplained at height {}",
                one.coin.denom, one.height
            ),
            kept: kept.map_or_else(|_| "less than nothing".to_owned(), |sum| sum.to_string()),
            found: held.to_string(),
        }
    });
    all.filter(|one| !history.reported.contains(&one.path))
        .collect()
}
