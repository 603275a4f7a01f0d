//! Extracts the journal's events from a block.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_chain::{BlockView, Event as Told, TxHash};

use crate::event::{Event, Place, names};

const CONTRACT: &str = "_contract_address";
const MESSAGE: &str = "msg_index";

/// Returns a block's events about these groups, in order. Each has the key `chain/height/transaction/message/index`.
///
/// `chain` must distinguish the block from any other block that has had the same height.
pub fn events_of(chain: &str, block: &BlockView, groups: &BTreeSet<String>) -> Vec<Event> {
    let done = block.txs.iter().enumerate().filter(|(_, tx)| tx.code == 0);
    let done = done.map(|(nth, tx)| (nth.to_string(), Some(tx.hash), &tx.events));
    let mut events = Vec::new();
    for (nth, tx, told) in done.chain([("block".to_owned(), None, &block.events)]) {
        for (number, (sender, told)) in messages(told).enumerate() {
            let message = Message {
                key: format!("{chain}/{}/{nth}/{number}", block.height),
                block,
                place: tx.map(|tx: TxHash| Place {
                    tx,
                    message: number,
                    sender: sender.to_owned(),
                }),
                told,
            };
            events.extend((0..told.len()).flat_map(|index| message.events(index, groups)));
        }
    }
    events
}

/// Splits a transaction's events by message, and returns each message's sender. Events before the first message, such
/// as the fee, are grouped with it.
fn messages(told: &[Told]) -> impl Iterator<Item = (&str, &[Told])> {
    let begins = |event: &Told| event.kind == "message" && event.attribute("action").is_some();
    let first = told.iter().find(|event| begins(event));
    let is_first = move |event: &Told| first.is_some_and(|first| std::ptr::eq(first, event));
    told.chunk_by(move |_, next| !begins(next) || is_first(next))
        .map(move |told| {
            let head = told.iter().find(|event| begins(event));
            (
                head.and_then(|head| head.attribute("sender"))
                    .unwrap_or_default(),
                told,
            )
        })
}

struct Message<'a> {
    key: String,
    block: &'a BlockView,
    place: Option<Place>,
    told: &'a [Told],
}

impl Message<'_> {
    /// Converts one chain event. A transfer between two groups gives an event for each.
    fn events(&self, index: usize, groups: &BTreeSet<String>) -> Vec<Event> {
        let told = &self.told[index];
        let group = |key| told.attribute(key).filter(|group| groups.contains(*group));
        if told.kind == "transfer" {
            let paid = group("sender").map(|group| self.paid(index, group));
            let received = group("recipient").map(|group| self.received(index, group));
            return paid.into_iter().chain(received).collect();
        }
        let Some((name, group)) = told.kind.strip_prefix("wasm-").zip(group(CONTRACT)) else {
            return Vec::new();
        };
        let mut event = self.event(&index.to_string(), group, standard_name(name));
        event.contract_name = Some(name.to_owned());
        let own = told
            .attributes
            .iter()
            .filter(|(key, _)| key != CONTRACT && key != MESSAGE);
        event.data.extend(own.cloned());
        vec![event]
    }

    /// Converts an outgoing transfer. The contract's event that explains a payment comes before the bank's event.
    fn paid(&self, index: usize, group: &str) -> Event {
        let to = self.told[index].attribute("recipient").unwrap_or_default();
        let before = || said_by(group, &self.told[..index]).rev();
        let cause = before().find(|(_, told)| told.attribute("to") == Some(to));
        let mut event = self.moved(index, group, ("to", to), cause.map(|(name, _)| name));
        if cause.is_none_or(|(name, _)| name == "coins_paid") {
            let executed = before().find(|(name, _)| *name == "proposal_executed");
            let proposal = executed.and_then(|(_, told)| told.attribute("proposal"));
            event
                .data
                .extend(proposal.map(|id| ("proposal".to_owned(), id.to_owned())));
        }
        event
    }

    /// Converts an incoming transfer. The bank's event comes before the events of the call that the coins were sent
    /// with.
    fn received(&self, index: usize, group: &str) -> Event {
        const CAUSES: [&str; 3] = ["contribution_received", "stake_received", "deposit_taken"];
        let from = self.told[index].attribute("sender").unwrap_or_default();
        let behind = self.told[index + 1..]
            .split(|told| told.kind == "transfer")
            .next();
        let mut names = said_by(group, behind.unwrap_or_default()).map(|(name, _)| name);
        self.moved(
            index,
            group,
            ("from", from),
            names.find(|name| CAUSES.contains(name)),
        )
    }

    fn moved(&self, index: usize, group: &str, other: (&str, &str), cause: Option<&str>) -> Event {
        let mut event = self.event(&format!("{index}/{}", other.0), group, names::COINS_MOVED);
        let coins = self.told[index].attribute("amount").unwrap_or_default();
        let data = [
            other,
            ("coins", coins),
            ("cause", cause.unwrap_or("transfer")),
        ];
        event
            .data
            .extend(data.map(|(key, value)| (key.to_owned(), value.to_owned())));
        event
    }

    fn event(&self, index: &str, group: &str, name: &str) -> Event {
        Event {
            key: format!("{}/{index}", self.key),
            stream: group.to_owned(),
            name: name.to_owned(),
            contract_name: None,
            at: self.block.time,
            height: self.block.height,
            place: self.place.clone(),
            data: BTreeMap::new(),
        }
    }
}

/// Returns the contracts that a block called. A call can change a contract without emitting an event of its own.
pub(crate) fn called(block: &BlockView) -> impl Iterator<Item = &str> {
    let told = block
        .txs
        .iter()
        .filter(|tx| tx.code == 0)
        .flat_map(|tx| &tx.events);
    told.chain(&block.events)
        .filter_map(|told| told.attribute(CONTRACT))
}

fn said_by<'a>(
    group: &'a str,
    told: &'a [Told],
) -> impl DoubleEndedIterator<Item = (&'a str, &'a Told)> {
    let own = told
        .iter()
        .filter(move |told| told.attribute(CONTRACT) == Some(group));
    own.filter_map(|told| Some((told.kind.strip_prefix("wasm-")?, told)))
}

fn standard_name(contract_name: &str) -> &str {
    match contract_name {
        "proposal_opened" | "mirror_opened" => names::PROPOSAL_CREATED,
        "ballot_cast" | "signal_counted" => names::VOTE_CAST,
        other => other,
    }
}
