//! Records the results of a story's transactions, so that hosts can be compared: the outcome, the response data and the
//! events. Addresses, hashes and timestamps vary between runs, so they are replaced with placeholders.

use std::cell::RefCell;

use async_trait::async_trait;
use folkmoot_api::ballot_box::BoxQuery;
use folkmoot_chain::Event;
use folkmoot_group::msg::{ExecuteMsg, QueryMsg, SignedBallot};
use folkmoot_rules::{ProposalId, Seconds};
use folkmoot_stories::{Account, BallotOutcome, Host, HostError, Message, Outcome, Setting};
use serde_json::Value;

/// An attribute that the chain adds to every event.
const CHAIN_ATTRIBUTE: &str = "msg_index";
/// The attribute or field that holds a failure's explanation.
const REASON: &str = "reason";
/// In an event, only Unix timestamps are this large.
const MIN_TIMESTAMP: u64 = 1_000_000_000;

/// Wraps a host and records the transactions submitted to it.
pub struct RecordingHost<H> {
    host: H,
    results: RefCell<Vec<String>>,
}

impl<H: Host> RecordingHost<H> {
    pub fn of(host: H) -> Self {
        Self {
            host,
            results: RefCell::default(),
        }
    }

    /// Returns the recorded results, one for each transaction.
    pub fn into_results(self) -> Vec<String> {
        self.results.into_inner()
    }
}

#[async_trait(?Send)]
impl<H: Host> Host for RecordingHost<H> {
    fn setting(&self) -> &Setting {
        self.host.setting()
    }

    fn purse(&self) -> &Account {
        self.host.purse()
    }

    async fn submit(&self, by: &Account, messages: Vec<Message>) -> Result<Outcome, HostError> {
        // Don't record what a real relayer sends before the story can.
        let ours = !messages.iter().any(is_relayers_job);
        let name = by.name.clone();
        // Transactions may be concurrent, so reserve a slot now to keep them in the order of sending.
        let place = self.results.borrow().len();
        if ours {
            self.results.borrow_mut().push(String::new());
        }
        let result = self.host.submit(by, messages).await;
        if ours {
            self.results.borrow_mut()[place] = format!("{name}: {}", format_result(&result));
        }
        result
    }

    async fn query(&self, group: &str, query: &QueryMsg) -> Result<Value, HostError> {
        self.host.query(group, query).await
    }

    async fn ballot_box(&self) -> Result<String, HostError> {
        self.host.ballot_box().await
    }

    async fn query_box(&self, address: &str, query: &BoxQuery) -> Result<Value, HostError> {
        self.host.query_box(address, query).await
    }

    async fn balance(&self, address: &str) -> Result<u128, HostError> {
        self.host.balance(address).await
    }

    async fn now(&self) -> Result<u64, HostError> {
        self.host.now().await
    }

    async fn next_block(&self) -> Result<(), HostError> {
        self.host.next_block().await
    }

    async fn advance(&self, time: Seconds) -> Result<(), HostError> {
        self.host.advance(time).await
    }

    async fn relay_for(&self, group: &str, account: &Account) -> Result<(), HostError> {
        self.host.relay_for(group, account).await
    }

    async fn set_relaying(&self, relaying: bool) -> Result<(), HostError> {
        self.host.set_relaying(relaying).await
    }

    async fn settle(&self) -> Result<(), HostError> {
        self.host.settle().await
    }

    async fn carry(
        &self,
        group: &str,
        proposal: ProposalId,
        ballots: Vec<SignedBallot>,
    ) -> Result<Vec<BallotOutcome>, HostError> {
        self.host.carry(group, proposal, ballots).await
    }
}

fn is_relayers_job(message: &Message) -> bool {
    matches!(message, Message::Call { msg, .. } if matches!(**msg, ExecuteMsg::CountAbsent { .. } | ExecuteMsg::Settle { .. } | ExecuteMsg::PayClaim { .. }))
}

fn format_result(result: &Result<Outcome, HostError>) -> String {
    match result {
        // Each chain wraps a contract's error differently, and the story checks the contract's own message.
        Err(HostError::Refused(_)) => "refused".to_owned(),
        Err(HostError::Broken(reason)) => format!("broken: {reason}"),
        Ok(outcome) => {
            let answers = outcome.answers.iter().map(|answer| format_response(answer));
            let events = outcome.events.iter().filter(|it| is_contract_event(it));
            let lines: Vec<String> = answers.chain(events.map(event)).collect();
            lines.join("\n  ")
        }
    }
}

fn format_response(answer: &[u8]) -> String {
    let text = match serde_json::from_slice::<Value>(answer) {
        Ok(mut json) => {
            without_reasons(&mut json);
            json.to_string()
        }
        Err(_) => String::from_utf8_lossy(answer).into_owned(),
    };
    let words: Vec<&str> = text
        .split_inclusive(|sign: char| !sign.is_ascii_alphanumeric())
        .collect();
    let lasting: String = words.iter().map(|word| without_address(word)).collect();
    format!("answer {lasting:?}")
}

/// Replaces each reason with whether it is present, because reasons mention periods that are scaled on real nodes.
fn without_reasons(json: &mut Value) {
    match json {
        Value::Array(items) => items.iter_mut().for_each(without_reasons),
        Value::Object(fields) => {
            for (key, value) in fields {
                match (key == REASON, &*value) {
                    (true, Value::String(reason)) => *value = Value::Bool(!reason.is_empty()),
                    _ => without_reasons(value),
                }
            }
        }
        _ => {}
    }
}

/// Replaces a word that is an address with "address", keeping the character that follows it.
fn without_address(word: &str) -> String {
    let end = word.trim_end_matches(|sign: char| !sign.is_ascii_alphanumeric());
    word.replacen(
        end,
        if end.starts_with("wasm1") {
            "address"
        } else {
            end
        },
        1,
    )
}

fn is_contract_event(event: &Event) -> bool {
    event.kind == "wasm" || event.kind.starts_with("wasm-")
}

fn event(event: &Event) -> String {
    let attributes = event.attributes.iter();
    let attributes = attributes.filter(|(key, _)| key != CHAIN_ATTRIBUTE);
    let mut attributes: Vec<String> = attributes
        .map(|(key, value)| match key.as_str() {
            // The reason for a failed call is worded by the chain, or redacted.
            REASON => format!("{key} is told: {}", !value.is_empty()),
            // A secret ballot is encrypted with fresh randomness.
            "request" => key.clone(),
            _ => format!("{key}={}", normalize(value)),
        })
        .collect();
    // Chains sort the attributes after a call between contracts, and nothing depends on their order.
    attributes.sort();
    format!("{} {}", event.kind, attributes.join(" "))
}

/// Replaces a timestamp, hash or address with a placeholder.
fn normalize(value: &str) -> &str {
    let is_hash = value.len() == 64 && value.chars().all(|c| c.is_ascii_hexdigit());
    match value.parse::<u64>() {
        Ok(number) if number >= MIN_TIMESTAMP => "instant",
        _ if is_hash => "hash",
        _ if value.starts_with("wasm1") => "address",
        _ => value,
    }
}
