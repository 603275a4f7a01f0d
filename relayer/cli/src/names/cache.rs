//! Fetches and caches the names of seats and groups for display, without reading whole groups.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use folkmoot_api::action::Action;
use folkmoot_api::changes::apply_rules;
use folkmoot_api::charter::CharterSpec;
use folkmoot_chain::Client;
use folkmoot_journal::{Group, Seats};
use folkmoot_rules::SeatId;
use folkmoot_words::{Change, Names, Words};
use serde::Serialize;
use serde_json::Value;

use super::address_book;
use crate::chain::reader::Reader;
use crate::output::{bad, good, indent};
use crate::{display, parse};

/// The most addresses that one call looks up. Anyone can add entries to some of the lists that are searched.
const MAX_LOOKUPS: usize = 300;

/// The names fetched so far. A failed lookup never fails a command: the number or address is shown instead.
#[derive(Debug, Clone, Default)]
pub struct NameCache {
    groups: BTreeMap<String, String>,
    seats: BTreeMap<String, Arc<Seats>>,
    /// The charters that actions would replace, by group and version.
    charters: BTreeMap<(String, u32), Arc<CharterSpec>>,
}

impl NameCache {
    /// Returns a formatter that knows the names of a group's seats.
    pub async fn seats_of(reader: &Reader<'_>) -> Words {
        let mut cache = Self::default();
        cache.read_seats(reader).await;
        cache.words(reader.address())
    }

    /// Returns a formatter that knows the names of the groups mentioned in `value`.
    pub async fn groups_in(reader: &Reader<'_>, value: &impl Serialize) -> Words {
        let mut cache = Self::default();
        cache.read_groups(reader, value).await;
        cache.words(reader.address())
    }

    /// Like [`Self::groups_in`], for commands that work offline. It contacts the node only if a group is mentioned, and
    /// ignores a failure to connect.
    pub async fn groups_at(node: &str, value: &impl Serialize) -> Words {
        let client = if contracts_in(value).is_empty() {
            None
        } else {
            Client::connect(node).await.ok()
        };
        match client {
            Some(client) => Self::groups_in(&Reader::new(&client, ""), value).await,
            None => Self::default().words(""),
        }
    }

    /// Creates a cache with everything that is needed to describe a group's actions.
    pub async fn for_actions(reader: &Reader<'_>, actions: &[Action]) -> Self {
        let mut cache = Self::default();
        cache.read_actions(reader, actions).await;
        cache
    }

    /// Adds the names from a group that has already been read in full.
    pub fn add_group(&mut self, group: &Group) {
        let address = group.address().to_owned();
        let seats = Arc::clone(&group.state.seats);
        self.groups.insert(address.clone(), group.name().to_owned());
        self.seats.insert(address, seats);
    }

    /// Fetches the names of a group's seats.
    pub async fn read_seats(&mut self, reader: &Reader<'_>) {
        if !self.seats.contains_key(reader.address())
            && let Ok(seats) = reader.seats().await
        {
            let group = reader.address().to_owned();
            self.seats.insert(group, Arc::new(seats.into()));
        }
    }

    /// Fetches the names of the groups mentioned anywhere in `value`.
    pub async fn read_groups(&mut self, reader: &Reader<'_>, value: &impl Serialize) {
        let mut found = contracts_in(value);
        found.retain(|address| !self.groups.contains_key(address));
        for address in found.into_iter().take(MAX_LOOKUPS) {
            if let Ok(group) = reader.of(&address).group().await {
                self.groups.insert(address, group.name);
            }
        }
    }

    /// Fetches the names and charters that are needed to describe a group's actions.
    pub async fn read_actions(&mut self, reader: &Reader<'_>, actions: &[Action]) {
        if !actions.is_empty() {
            self.read_seats(reader).await;
        }
        self.read_groups(reader, &actions).await;
        for action in actions {
            match action {
                Action::AnswerConcern { house: group, .. }
                | Action::ProposeUpstream { group, .. } => self.read_seats(&reader.of(group)).await,
                Action::AmendCharter { version, .. } | Action::ChangeRules { version, .. } => {
                    if let Ok(before) = reader.charter_version(Some(*version)).await {
                        self.read_groups(reader, &before).await;
                        let which = (reader.address().to_owned(), *version);
                        self.charters.insert(which, Arc::new(before.charter));
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns a formatter that uses these names, in the context of `group`.
    pub fn words(&self, group: &str) -> Words {
        Words {
            names: Some(Arc::new(self.clone())),
            ..display::locale().within(group)
        }
    }

    /// Describes a group's action. For a charter amendment, it shows only the changes.
    pub fn action(&self, group: &str, action: &Action) -> String {
        let words = self.words(group);
        let (Action::AmendCharter { version, .. } | Action::ChangeRules { version, .. }) = action
        else {
            return display::action_in(&words, action);
        };
        let Some(before) = self.charters.get(&(group.to_owned(), *version)) else {
            return display::action_in(&words, action);
        };
        let (heading, after) = match action {
            Action::AmendCharter { charter, .. } => (
                format!("replace version {version} of the rules, with these changes"),
                Some(CharterSpec::clone(charter)),
            ),
            Action::ChangeRules { changes, .. } => (
                "change these rules".to_owned(),
                apply_rules(before, changes).ok(),
            ),
            _ => (String::new(), None),
        };
        let Some(after) = after else {
            return display::action_in(&words, action);
        };
        let mut lines = words.charter_changes(before, &after);
        if let Action::ChangeRules { changes, .. } = action {
            lines.extend(words.changes_beside_charter(changes));
        }
        let changes = lines
            .into_iter()
            .map(|change| match change {
                Change::Within(title) => title,
                Change::Removed(line) => indent(&bad(&format!("- {line}"))),
                Change::Added(line) => indent(&good(&format!("+ {line}"))),
            })
            .reduce(|all, next| format!("{all}\n{next}"))
            .unwrap_or_else(|| "no changes to the wording".to_owned());
        format!("{heading}:\n{}", indent(&changes))
    }
}

impl Names for NameCache {
    fn of_seat(&self, group: &str, seat: SeatId) -> Option<&str> {
        Some(&self.seats.get(group)?.get(seat)?.name)
    }

    fn of_address(&self, group: &str, address: &str) -> Option<&str> {
        let seat = || Some(&self.seats.get(group)?.last_of(address)?.name);
        let on_chain = self.groups.get(address).or_else(seat);
        on_chain
            .map(String::as_str)
            .or_else(|| address_book::local_name(address))
    }
}

/// Collects the contract addresses anywhere in `value`.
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

/// Adds a seat's name to a value in JSON output.
#[derive(Debug, Serialize)]
pub struct Named<T> {
    #[serde(flatten)]
    pub of: T,
    pub name: Option<String>,
}

impl<T> Named<T> {
    /// Looks up the seat's name in `words`.
    pub fn new(words: &Words, seat: SeatId, of: T) -> Self {
        let names = words.names.as_ref();
        let name = names.and_then(|names| names.of_seat(&words.group, seat));
        Self {
            of,
            name: name.map(str::to_owned),
        }
    }
}
