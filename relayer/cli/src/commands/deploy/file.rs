//! The TOML format of a federation file. The values are validated in `federation`, `seat` and `charter`.

use std::path::{Path, PathBuf};

use folkmoot_input::document::{Document, Format};
use serde::Deserialize;

use super::charter::CharterTable;
use crate::CliError;
use crate::input::read_document;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FederationFile {
    /// Any text. A new value deploys another federation whose groups have the same names.
    #[serde(default)]
    pub salt: String,
    #[serde(default)]
    pub groups: Vec<GroupEntry>,
    pub relayer: Option<RelayerEntry>,
    /// The default for each group's key of this name.
    pub wait_for_groups: Option<String>,
}

/// A relayer that serves every group in the file.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RelayerEntry {
    /// The folder for its key, configuration and database.
    pub home: PathBuf,
    /// The name of its key, which is created if the folder lacks it. Another name replaces the key.
    pub key: Option<String>,
    /// The total that the deployer sends to that key's account for its fees.
    pub deposit: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GroupEntry {
    /// The name by which other groups' seats refer to this group.
    pub name: String,
    /// On a site, lets anybody read the group. Without a site, every group is public.
    pub public: Option<bool>,
    /// The charter, with the options of `folkmoot group create` as keys. Excludes `charter_file`.
    pub charter: Option<CharterTable>,
    /// A JSON file with a charter in the contract's format.
    pub charter_file: Option<PathBuf>,
    /// Whether the group starts with the default bylaws, as with `folkmoot group create --bylaws`.
    pub bylaws: Option<bool>,
    /// Checksums of the code that linked groups may run, in addition to this group's own code.
    #[serde(default)]
    pub trusted_code: Vec<String>,
    /// Accounts that relayers operate for the group.
    #[serde(default)]
    pub group_accounts: Vec<String>,
    /// False leaves the account of `[relayer]` out of the group's rules.
    pub relayer_signs: Option<bool>,
    /// The URL of the group's webhook, which is a secret.
    pub notify: Option<String>,
    #[serde(default)]
    pub seats: Vec<SeatEntry>,
    /// A file with more seats, one `NAME=WALLET` per line, as for `folkmoot group create`.
    pub members_file: Option<PathBuf>,
    /// The names of the seats that represent the group in joint groups.
    #[serde(default)]
    pub representatives: Vec<String>,
    /// The total that the deployer gives to the treasury, such as `400ustake`.
    pub deposit: Option<String>,
    /// 0 lets a joint group decide before most of its voters have joined.
    pub wait_for_groups: Option<String>,
}

/// A seat. Exactly one of `wallet`, `wallets`, `group` and `contract` names its holder.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct SeatEntry {
    /// The display name. A member group's seat defaults to that group's name.
    pub name: Option<String>,
    /// A person's only wallet.
    pub wallet: Option<String>,
    pub wallets: Vec<String>,
    /// How many of `wallets` must sign.
    pub signatures: Option<u8>,
    /// A member group: its name in this file, or the address of an existing group.
    pub group: Option<String>,
    /// The longest that the member group may take to decide its vote.
    pub lead_time: Option<String>,
    pub contract: Option<String>,
    /// `core`, `contributor` or `observer`.
    pub standing: Option<String>,
    /// The seat's weight, if the group uses fixed weights.
    pub weight: Option<u64>,
}

/// Parses a federation file, without validating its values.
pub fn read(path: &Path) -> Result<FederationFile, CliError> {
    read_document(path, Format::Toml, "federation", Document::read)
}
