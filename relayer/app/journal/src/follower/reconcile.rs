//! Reconciles the recorded movements with the bank's balances.
//!
//! Movements can be missed. A node's index covers only transactions, so a search skips coins that move at the end of a
//! block. Some chain modules also move coins without emitting a transfer event.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::Uint256;
use folkmoot_api::books::is_booked;
use folkmoot_chain::Node;
use futures::future::join_all;
use tracing::warn;

use super::Follower;
use crate::error::JournalError;
use crate::event::{Event, names};
use crate::model::history::History;

/// The totals received and sent in one denomination, and the bank's balance.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Sums {
    received: Uint256,
    sent: Uint256,
    held: Uint256,
}

/// The sums that don't add up, by denomination.
type Gaps = BTreeMap<String, Sums>;

fn gaps(history: &History, held: Vec<(String, u128)>) -> Gaps {
    let mut all = Gaps::new();
    for (denom, amount) in held {
        all.entry(denom).or_default().held = amount.into();
    }
    for one in history.movements.iter().filter(|one| !is_booked(&one.coin)) {
        let sums = all.entry(one.coin.denom.clone()).or_default();
        let sum = if one.is_incoming {
            &mut sums.received
        } else {
            &mut sums.sent
        };
        *sum = sum.saturating_add(one.coin.amount);
    }
    all.retain(|_, sums| sums.received != sums.sent.saturating_add(sums.held));
    all
}

impl Follower {
    /// Appends an event for each unexplained difference in a group that may have missed a movement.
    pub(super) async fn reconcile(
        &mut self,
        groups: &BTreeSet<String>,
    ) -> Result<(), JournalError> {
        let first = self.find_gaps().await?;
        if first.is_empty() {
            return Ok(());
        }
        // The bank may have been ahead of the blocks that were read, or the node behind them. Only a gap that persists
        // is real.
        self.sync(groups, None).await?;
        if self.client.status().await?.height < self.cursor.now().height.0 {
            return Ok(());
        }
        let mut events = Vec::new();
        for (group, gaps) in self.find_gaps().await? {
            let before = first.get(&group);
            let stays = |(denom, sums): &(&String, &Sums)| {
                before.and_then(|gaps| gaps.get(*denom)) == Some(*sums)
            };
            events.extend(
                gaps.iter()
                    .filter(stays)
                    .map(|(denom, sums)| self.unexplained(&group, denom, *sums)),
            );
        }
        self.append(&events).await?;
        self.sync(groups, None).await
    }

    /// Finds the gaps of every group that is not known to balance. A group is checked on each call until it has none.
    async fn find_gaps(&mut self) -> Result<BTreeMap<String, Gaps>, JournalError> {
        let mut unchecked = Vec::new();
        for (address, group) in &self.groups {
            // Missing blocks have been reported already, and explain any gap.
            let is_whole = group.is_backfilled && group.history.missing_to.is_none();
            let is_read = !self.failures.contains_key(address) && !self.excluded.contains(address);
            if !group.is_balanced && is_whole && is_read {
                unchecked.push(address.clone());
            }
        }
        let mut found = BTreeMap::new();
        for addresses in unchecked.chunks(self.concurrency) {
            let queries: Vec<_> = addresses
                .iter()
                .map(|address| self.client.balances(address))
                .collect();
            let answers = join_all(queries).await;
            for (address, balances) in addresses.iter().zip(answers) {
                match balances {
                    Ok(held) => {
                        let group = self.followed(address).await?;
                        let gaps = gaps(&group.history, held);
                        group.is_balanced = gaps.is_empty();
                        found.extend((!gaps.is_empty()).then(|| (address.clone(), gaps)));
                    }
                    Err(error) if error.is_retry() => return Err(error.into()),
                    Err(error) => {
                        warn!(group = address, %error, "the journal can't reconcile a group's movements with its balance");
                        self.failures.entry(address.clone()).or_default().reason =
                            error.to_string();
                    }
                }
            }
        }
        Ok(found)
    }

    fn unexplained(&self, group: &str, denom: &str, sums: Sums) -> Event {
        let Sums {
            received,
            sent,
            held,
        } = sums;
        let due = sent.saturating_add(held);
        let data = [
            ("way", if due > received { "in" } else { "out" }.to_owned()),
            ("coins", format!("{}{denom}", due.abs_diff(received))),
            ("balance", held.to_string()),
        ];
        self.journal_event(
            group,
            names::COINS_UNEXPLAINED,
            format!("{denom}/{received}/{sent}/{held}"),
            data,
        )
    }
}
