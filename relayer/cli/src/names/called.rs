//! What seats and groups are called, read without all else that a group has.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_chain::Client;
use folkmoot_group::action::Action;
use folkmoot_group::charter::CharterSpec;
use folkmoot_journal::{Group, Seats};
use folkmoot_rules::SeatId;
use folkmoot_words::{Change, Names, Words};
use serde::Serialize;
use serde_json::Value;

use crate::output::{bad, good, indent};
use crate::reader::Reader;
use crate::{parse, words};

/// Addresses whose names are asked for at one time: strangers can fill some lists.
const MAX_ASKED: usize = 300;

/// The names that were read. No command fails for want of one: what can't be read stays a number or an address.
#[derive(Debug, Clone, Default)]
pub struct Called {
    groups: BTreeMap<String, String>,
    seats: BTreeMap<String, Arc<Seats>>,
    /// By group and version: those that actions would replace.
    charters: BTreeMap<(String, u32), Arc<CharterSpec>>,
}

impl Called {
    /// Words with the names of a group's seats.
    pub async fn seats_of(reader: &Reader<'_>) -> Words {
        let mut called = Self::default();
        called.read_seats(reader).await;
        called.words(reader.address())
    }

    /// Words with the names of the groups that something mentions.
    pub async fn groups_in(reader: &Reader<'_>, value: &impl Serialize) -> Words {
        let mut called = Self::default();
        called.read_groups(reader, value).await;
        called.words(reader.address())
    }

    /// The same for what needs no chain, such as a preset: a node is asked only if a group is mentioned, and need not answer.
    pub async fn groups_at(node: &str, value: &impl Serialize) -> Words {
        let client = match contracts_in(value).is_empty() {
            true => None,
            false => Client::connect(node).await.ok(),
        };
        match client {
            Some(client) => Self::groups_in(&Reader::new(&client, ""), value).await,
            None => Self::default().words(""),
        }
    }

    /// All that a group's actions are told with.
    pub async fn for_actions(reader: &Reader<'_>, actions: &[Action]) -> Self {
        let mut called = Self::default();
        called.read_actions(reader, actions).await;
        called
    }

    /// Takes the names of a group that was read whole.
    pub fn take(&mut self, group: &Group) {
        let address = group.address().to_owned();
        let seats = Arc::clone(&group.state.seats);
        self.groups.insert(address.clone(), group.name().to_owned());
        self.seats.insert(address, seats);
    }

    /// Reads those of a group's seats.
    pub async fn read_seats(&mut self, reader: &Reader<'_>) {
        if !self.seats.contains_key(reader.address())
            && let Ok(seats) = reader.seats(usize::MAX).await
        {
            let group = reader.address().to_owned();
            self.seats.insert(group, Arc::new(seats.into()));
        }
    }

    /// Reads those of the groups that something mentions, wherever in it.
    pub async fn read_groups(&mut self, reader: &Reader<'_>, value: &impl Serialize) {
        let mut found = contracts_in(value);
        found.retain(|address| !self.groups.contains_key(address));
        for address in found.into_iter().take(MAX_ASKED) {
            if let Ok(group) = reader.of(&address).group().await {
                self.groups.insert(address, group.name);
            }
        }
    }

    /// Reads what a group's actions are told with.
    pub async fn read_actions(&mut self, reader: &Reader<'_>, actions: &[Action]) {
        if !actions.is_empty() {
            self.read_seats(reader).await;
        }
        self.read_groups(reader, &actions).await;
        for action in actions {
            match action {
                Action::AnswerConcern { house: group, .. }
                | Action::ProposeUpstream { group, .. } => self.read_seats(&reader.of(group)).await,
                Action::AmendCharter { version, .. } => {
                    if let Ok(before) = reader.charter(Some(*version)).await {
                        self.read_groups(reader, &before).await;
                        let which = (reader.address().to_owned(), *version);
                        self.charters.insert(which, Arc::new(before.charter));
                    }
                }
                _ => {}
            }
        }
    }

    /// Words with these names, about a group.
    pub fn words(&self, group: &str) -> Words {
        Words {
            names: Some(Arc::new(self.clone())),
            ..words::here().within(group)
        }
    }

    /// An action of a group; of a new charter only what changes.
    pub fn action(&self, group: &str, action: &Action) -> String {
        let words = self.words(group);
        let Action::AmendCharter { version, charter } = action else {
            return words::action_in(&words, action);
        };
        let Some(before) = self.charters.get(&(group.to_owned(), *version)) else {
            return words::action_in(&words, action);
        };
        let changes = words.charter_changes(before, charter).into_iter();
        let changes = changes
            .map(|change| match change {
                Change::Within(title) => title,
                Change::Removed(line) => indent(&bad(&format!("- {line}"))),
                Change::Added(line) => indent(&good(&format!("+ {line}"))),
            })
            .reduce(|all, next| format!("{all}\n{next}"))
            .unwrap_or_else(|| "no sentence changes".to_owned());
        format!(
            "replace version {version} of the charter, with these changes:\n{}",
            indent(&changes)
        )
    }
}

impl Names for Called {
    fn of_seat(&self, group: &str, seat: SeatId) -> Option<&str> {
        Some(&self.seats.get(group)?.get(seat)?.name)
    }

    fn of_address(&self, group: &str, address: &str) -> Option<&str> {
        let seat = || Some(&self.seats.get(group)?.last_of(address)?.name);
        let on_chain = self.groups.get(address).or_else(seat);
        on_chain
            .map(String::as_str)
            .or_else(|| super::own_name(address))
    }
}

/// The addresses of contracts that stand in something.
fn contracts_in(value: &impl Serialize) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut left = vec![serde_json::to_value(value).unwrap_or_default()];
    while let Some(value) = left.pop() {
        match value {
            Value::String(text) if parse::is_contract(&text) => found.extend([text]),
            Value::Array(all) => left.extend(all),
            Value::Object(fields) => left.extend(fields.into_values()),
            _ => {}
        }
    }
    found
}

/// Something of a seat with the seat's name, for programs.
#[derive(Debug, Serialize)]
pub struct Named<T> {
    /// It.
    #[serde(flatten)]
    pub of: T,
    /// What the seat is called.
    pub name: Option<String>,
}

impl<T> Named<T> {
    /// With the name that these words have for a seat.
    pub fn new(words: &Words, seat: SeatId, of: T) -> Self {
        let names = words.names.as_ref();
        let name = names.and_then(|names| names.of_seat(&words.group, seat));
        Self {
            of,
            name: name.map(str::to_owned),
        }
    }
}
