//! Extracts the journal's events from a block.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_api::books::is_booked;
use folkmoot_api::funding::payee;
use folkmoot_chain::{BlockView, Event as ChainEvent, TxHash};

use crate::event::{Event, Place, names};
use crate::model::history::Movement;

const CONTRACT: &str = "_contract_address";
const MESSAGE: &str = "msg_index";

/// Returns a block's events about these groups, in order. Each has the key `chain/height/transaction/message/index`.
///
/// `chain` must distinguish the block from any other block that has had the same height.
pub fn events_of(chain: &str, block: &BlockView, groups: &BTreeSet<String>) -> Vec<Event> {
    let succeeded = block.txs.iter().enumerate().filter(|(_, tx)| tx.code == 0);
    let succeeded = succeeded.map(|(nth, tx)| (nth.to_string(), Some(tx.hash), &tx.events));
    let mut events = Vec::new();
    for (nth, tx, emitted) in succeeded.chain([("block".to_owned(), None, &block.events)]) {
        for (number, (sender, emitted)) in messages(emitted).enumerate() {
            let message = Message {
                key: format!("{chain}/{}/{nth}/{number}", block.height),
                block,
                place: tx.map(|tx: TxHash| Place {
                    tx,
                    message: number,
                    sender: sender.to_owned(),
                }),
                emitted,
            };
            events.extend((0..emitted.len()).flat_map(|index| message.events(index, groups)));
        }
    }
    events
}

/// Splits a transaction's events by message, and returns each message's sender. Events before the first message, such
/// as the fee, are grouped with it.
fn messages(emitted: &[ChainEvent]) -> impl Iterator<Item = (&str, &[ChainEvent])> {
    let begins =
        |event: &ChainEvent| event.kind == "message" && event.attribute("action").is_some();
    let first = emitted.iter().find(|event| begins(event));
    let is_first = move |event: &ChainEvent| first.is_some_and(|first| std::ptr::eq(first, event));
    emitted
        .chunk_by(move |_, next| !begins(next) || is_first(next))
        .map(move |emitted| {
            let head = emitted.iter().find(|event| begins(event));
            (
                head.and_then(|head| head.attribute("sender"))
                    .unwrap_or_default(),
                emitted,
            )
        })
}

struct Message<'a> {
    key: String,
    block: &'a BlockView,
    place: Option<Place>,
    emitted: &'a [ChainEvent],
}

impl Message<'_> {
    /// Converts one chain event. A transfer between two groups gives an event for each.
    fn events(&self, index: usize, groups: &BTreeSet<String>) -> Vec<Event> {
        let emitted = &self.emitted[index];
        let group = |key| {
            emitted
                .attribute(key)
                .filter(|group| groups.contains(*group))
        };
        if emitted.kind == "transfer" {
            let to = emitted.attribute("recipient").unwrap_or_default();
            let paid = group("sender").map(|group| self.paid(index, group, to));
            let received = group("recipient").map(|group| self.received(index, group));
            return paid.into_iter().chain(received).collect();
        }
        let Some((name, group)) = emitted.kind.strip_prefix("wasm-").zip(group(CONTRACT)) else {
            return Vec::new();
        };
        let mut event = self.event(&index.to_string(), group, standard_name(name));
        event.contract_name = Some(name.to_owned());
        let own = emitted
            .attributes
            .iter()
            .filter(|(key, _)| key != CONTRACT && key != MESSAGE);
        event.data.extend(own.cloned());
        let booked = self.booked(index, group, &event);
        [event].into_iter().chain(booked).collect()
    }

    /// Converts a change to the balance of a group's books, for which the bank reports no transfer.
    fn booked(&self, index: usize, group: &str, cause: &Event) -> Option<Event> {
        let (mut event, coins) = match cause.kind() {
            "coins_paid" | Movement::STAKE_RETURNED => (
                self.paid(index, group, cause.text("to")),
                cause.text("coins"),
            ),
            Movement::CLAIM_PAID => (
                self.paid(index, group, cause.text("to")),
                cause.text("amount"),
            ),
            kind @ Movement::STAKE_RECEIVED => {
                let owner = payee(cause.number("seat")?);
                (
                    self.coins_moved(index, group, ("from", &owner), Some(kind)),
                    cause.text("coins"),
                )
            }
            kind @ Movement::BUDGET_RECEIVED => (
                self.coins_moved(index, group, ("from", cause.text("group")), Some(kind)),
                cause.text("amount"),
            ),
            kind @ Movement::PAYMENT_CANCELLED if cause.text("returned") == "true" => (
                self.coins_moved(index, group, ("from", cause.text("payment")), Some(kind)),
                cause.text("amount"),
            ),
            kind @ "entry_confirmed" => {
                let way = if cause.text("reversal") == "true" {
                    "to"
                } else {
                    "from"
                };
                let other = (way, cause.text("reference"));
                (
                    self.coins_moved(index, group, other, Some(kind)),
                    cause.text("amount"),
                )
            }
            kind @ Movement::DEBT_ASSIGNED if cause.text("is_share") == "true" => (
                self.coins_moved(index, group, ("from", cause.text("reference")), Some(kind)),
                cause.text("amount"),
            ),
            kind @ Movement::SHARE_RETURNED => {
                let share = format!("{}/{}", cause.text("group"), cause.text("reference"));
                (
                    self.coins_moved(index, group, ("from", &share), Some(kind)),
                    cause.text("amount"),
                )
            }
            _ => return None,
        };
        let is_booked = |coin: &&str| coin.parse().is_ok_and(|coin| is_booked(&coin));
        let coins = coins
            .split(',')
            .filter(is_booked)
            .collect::<Vec<_>>()
            .join(",");
        (!coins.is_empty()).then(|| {
            event.data.insert("coins".to_owned(), coins);
            event
        })
    }

    /// Converts an outgoing transfer. The contract's event that explains a payment comes before the bank's event.
    fn paid(&self, index: usize, group: &str, to: &str) -> Event {
        let before = || emitted_by(group, &self.emitted[..=index]).rev();
        let cause = before().find(|(_, emitted)| emitted.attribute("to") == Some(to));
        let mut event = self.coins_moved(index, group, ("to", to), cause.map(|(name, _)| name));
        if cause.is_none_or(|(name, _)| name == "coins_paid") {
            let executed = before().find(|(name, _)| *name == "proposal_executed");
            let proposal = executed.and_then(|(_, emitted)| emitted.attribute("proposal"));
            event
                .data
                .extend(proposal.map(|id| ("proposal".to_owned(), id.to_owned())));
        }
        if let Some((name @ (Movement::PARTNER_SETTLED | Movement::DEBT_ASSIGNED), settled)) =
            before().nth(1)
            && settled.attribute("group").or(settled.attribute("creditor")) == Some(to)
            && settled.attribute("amount") == self.emitted[index].attribute("coins")
        {
            event.data.insert("cause".to_owned(), name.to_owned());
        }
        event
    }

    /// Converts an incoming transfer. The bank's event comes before the events of the call that the coins were sent
    /// with.
    fn received(&self, index: usize, group: &str) -> Event {
        const CAUSES: [&str; 3] = ["contribution_received", "stake_received", "deposit_taken"];
        let from = self.emitted[index].attribute("sender").unwrap_or_default();
        let after = self.emitted[index + 1..]
            .split(|emitted| emitted.kind == "transfer")
            .next();
        let mut names = emitted_by(group, after.unwrap_or_default()).map(|(name, _)| name);
        self.coins_moved(
            index,
            group,
            ("from", from),
            names.find(|name| CAUSES.contains(name)),
        )
    }

    fn coins_moved(
        &self,
        index: usize,
        group: &str,
        other: (&str, &str),
        cause: Option<&str>,
    ) -> Event {
        let mut event = self.event(&format!("{index}/{}", other.0), group, names::COINS_MOVED);
        let coins = self.emitted[index].attribute("amount").unwrap_or_default();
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
pub(crate) fn called_contracts(block: &BlockView) -> impl Iterator<Item = &str> {
    let emitted = block
        .txs
        .iter()
        .filter(|tx| tx.code == 0)
        .flat_map(|tx| &tx.events);
    emitted
        .chain(&block.events)
        .filter_map(|emitted| emitted.attribute(CONTRACT))
}

fn emitted_by<'a>(
    group: &'a str,
    emitted: &'a [ChainEvent],
) -> impl DoubleEndedIterator<Item = (&'a str, &'a ChainEvent)> {
    let own = emitted
        .iter()
        .filter(move |emitted| emitted.attribute(CONTRACT) == Some(group));
    own.filter_map(|emitted| Some((emitted.kind.strip_prefix("wasm-")?, emitted)))
}

fn standard_name(contract_name: &str) -> &str {
    match contract_name {
        "proposal_opened" | "mirror_opened" => names::PROPOSAL_CREATED,
        "ballot_cast" | "signal_counted" => names::VOTE_CAST,
        other => other,
    }
}
