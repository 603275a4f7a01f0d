//! Reads, writes and updates the configuration file of a deployment's relayer.

use std::collections::BTreeSet;
use std::path::Path;

use folkmoot_chain::keystore::KeyName;
use folkmoot_daemon::config::{Config, Home, example};
use folkmoot_site::SiteHome;
use secrecy::{ExposeSecret, SecretString};
use toml_edit::{Array, ArrayOfTables, DocumentMut, Item, Table, value};

use crate::CliError;
use crate::args::SignArgs;
use crate::chain::session::Session;
use crate::commands::relay::init;

/// The settings that a group's table should have.
pub struct GroupSettings {
    pub name: String,
    pub address: String,
    /// The number and the address of its own account. `None` if it shares the key's main account.
    pub account: Option<(u32, String)>,
    /// The number of people in the file, which sets its default budget.
    pub members: usize,
    /// The same for member groups.
    pub partners: usize,
    pub notify: Option<SecretString>,
    /// Whether its present webhook came from the file.
    pub had_webhook: bool,
    pub signing: Signing,
}

/// Whether a group's rules name the relayer's account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Signing {
    Now,
    AfterVote,
    Never,
}

/// The settings that the whole configuration should have.
pub struct Settings<'a> {
    pub key: &'a KeyName,
    /// The keys that `key` replaces.
    pub former_keys: &'a [KeyName],
    /// The former keys that the commons still need, to read members' data.
    pub keys_for_commons: Vec<&'a KeyName>,
    pub granter: Option<&'a str>,
    pub groups: &'a [GroupSettings],
    /// The addresses of the groups to stop serving.
    pub dropped: &'a [String],
}

/// Returns the text of a first configuration, without groups. `passphrase_file` is relative to the home folder.
pub async fn first_text(
    session: &Session,
    sign: &SignArgs,
    key: &KeyName,
    passphrase_file: Option<&str>,
    has_pages: bool,
) -> Result<String, CliError> {
    let denom = Some(sign.signer.denom.as_str());
    let (mut known, _) = init::chain_settings(&session.client, &sign.chain, denom).await?;
    if let Some(file) = passphrase_file {
        known.text("passphrase_file", file);
    }
    if has_pages {
        known.values.push(("pages", true.to_string()));
    }
    known.text("carrier", key.as_str());
    Ok(example(&known))
}

/// Parses a configuration so that it can be changed without losing its comments.
pub fn parse(path: &Path, text: &str) -> Result<DocumentMut, CliError> {
    // The whole error would quote the line, which may have a secret.
    text.parse()
        .map_err(|error: toml_edit::TomlError| CliError::Content {
            path: path.to_owned(),
            what: "TOML file",
            reason: error.message().to_owned(),
        })
}

impl Settings<'_> {
    /// Changes a configuration, and describes each change.
    pub fn apply(&self, document: &mut DocumentMut) -> Vec<String> {
        let mut changes = Vec::new();
        if set_text(document, "carrier", self.key.as_str()) {
            changes.push(format!("it uses the key {}", self.key));
        }
        if let Some(granter) = self.granter
            && set_text(document, "fee_granter", granter)
        {
            changes.push(format!("{granter} pays all its fees"));
        }
        let tables = document.remove("groups").map(Item::into_array_of_tables);
        let mut tables: ArrayOfTables = tables.and_then(Result::ok).unwrap_or_default();
        tables.retain(|table| {
            let address = text_of(table, "address");
            let is_dropped = self.dropped.iter().any(|dropped| dropped == address);
            if is_dropped {
                changes.push(format!("it stops serving {address}"));
            }
            !is_dropped
        });
        for group in self.groups {
            let existing = tables
                .iter_mut()
                .find(|table| text_of(table, "address") == group.address);
            if let Some(table) = existing {
                self.keep_key_for_commons(document, table);
                changes.extend(self.update_table(table, group));
            } else if group.needs_table() {
                let mut table = new_table(document, &group.address);
                self.update_table(&mut table, group);
                tables.push(table);
                changes.push(format!("it serves {}", group.name));
            }
        }
        if !tables.is_empty() {
            document.insert("groups", Item::ArrayOfTables(tables));
        }
        let mut seen = BTreeSet::new();
        changes.retain(|change| seen.insert(change.clone()));
        changes
    }

    fn update_table(&self, table: &mut Table, group: &GroupSettings) -> Vec<String> {
        let name = &group.name;
        let mut changes = Vec::new();
        let key = text_of(table, "key");
        let is_outdated = key.is_empty() || self.former_keys.iter().any(|former| former.is(key));
        // The table of a group that doesn't name our account may have another of the operator's keys.
        if is_outdated || group.signing != Signing::Never {
            let mut is_changed = set_text(table, "key", self.key.as_str());
            match &group.account {
                Some((number, _)) => is_changed |= set_number(table, "account", (*number).into()),
                None if is_changed => drop(table.remove("account")),
                None => {}
            }
            if is_changed {
                changes.push(format!("its groups use accounts of the key {}", self.key));
            }
        }
        for (key, size) in [("members", group.members), ("partners", group.partners)] {
            let is_needed = size > 0 || table.contains_key(key);
            if is_needed && set_number(table, key, size.try_into().unwrap_or(i64::MAX)) {
                changes.push(format!("the budget of {name} follows `{key} = {size}`"));
            }
        }
        if let Some(url) = &group.notify {
            if set_text(table, "notify", url.expose_secret()) {
                changes.push(format!("{name} gets a new webhook"));
            }
        } else if group.had_webhook && table.remove("notify").is_some() {
            changes.push(format!("{name} no longer has a webhook"));
        }
        changes
    }

    /// Members' data in the commons is encrypted with their group's account, until the relayer has encrypted it again.
    fn keep_key_for_commons(&self, document: &mut DocumentMut, table: &Table) {
        let key = text_of(table, "key");
        if !self.keys_for_commons.iter().any(|former| former.is(key)) {
            return;
        }
        let entry = match table.get("account").and_then(Item::as_integer) {
            Some(number) => format!("{key}/{number}"),
            None => key.to_owned(),
        };
        let list = document.entry("former_keys").or_insert(value(Array::new()));
        if let Some(list) = list.as_array_mut()
            && list
                .iter()
                .all(|listed| listed.as_str() != Some(entry.as_str()))
        {
            list.push(entry);
        }
    }
}

impl GroupSettings {
    pub fn needs_table(&self) -> bool {
        self.signing != Signing::Never || self.notify.is_some()
    }
}

/// Starts a table that comes after the file's last comments, so that a commented setting stays in its own table.
fn new_table(document: &mut DocumentMut, address: &str) -> Table {
    let comments = document.trailing().as_str().unwrap_or_default().to_owned();
    document.set_trailing("");
    let mut table = Table::new();
    table.decor_mut().set_prefix(format!("{comments}\n"));
    table["address"] = value(address);
    table
}

fn text_of<'t>(table: &'t Table, key: &str) -> &'t str {
    table.get(key).and_then(Item::as_str).unwrap_or_default()
}

/// Returns whether the value has changed.
fn set_text(table: &mut Table, key: &str, text: &str) -> bool {
    let is_changed = text_of(table, key) != text;
    if is_changed {
        table[key] = value(text);
    }
    is_changed
}

fn set_number(table: &mut Table, key: &str, number: i64) -> bool {
    let is_changed = table.get(key).and_then(Item::as_integer) != Some(number);
    if is_changed {
        table[key] = value(number);
    }
    is_changed
}

/// Returns the folder's configuration, if it has one for this chain.
pub fn existing(home: &Home, chain_id: &str) -> Result<Option<Config>, CliError> {
    let folder = home.folder().display();
    if SiteHome::new(home.clone()).is_site() {
        return Err(CliError::refused(format!(
            "{folder} holds a site, which has its own relayer: remove the [relayer] table, or choose another home"
        )));
    }
    if !home.config().exists() {
        return Ok(None);
    }
    let config = Config::read(None, home)?;
    if let Some(other) = config.chain_id.as_deref().filter(|id| *id != chain_id) {
        return Err(CliError::refused(format!(
            "{folder} is set up for chain {other}, not {chain_id}: choose another home"
        )));
    }
    Ok(Some(config))
}
