//! The manifest, which records what has been deployed and what the file said at that time. It is saved after each step.

use std::io::Write;
use std::path::Path;

use folkmoot_api::action::Action;
use folkmoot_chain::{Checksum, CodeInfo};
use folkmoot_input::document::{self, Format};
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

use super::deposits::Deposits;
use super::edit::Edit;
use super::snapshot::Snapshot;
use crate::CliError;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    pub chain_id: String,
    /// The account that creates the groups and pays the deposits.
    pub deployer: String,
    pub code: CodeRecord,
    /// The groups, in the order in which they are created.
    pub groups: Vec<GroupRecord>,
    /// The steps that need a vote, because the deployer can't take them on a group's behalf.
    pub decisions: Vec<DecisionRecord>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub relayer: Option<RelayerRecord>,
    /// The groups that are no longer in the file.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dropped: Vec<GroupRecord>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelayerRecord {
    pub key: String,
    pub account: String,
    pub deposits: Deposits,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeRecord {
    /// The code ID, once the code has been uploaded.
    pub id: Option<u64>,
    pub checksum: String,
}

impl CodeRecord {
    /// Of several copies, returns the one with the recorded ID.
    pub fn find_in<'c>(&self, codes: &'c [CodeInfo]) -> Option<&'c CodeInfo> {
        let mut copies = codes
            .iter()
            .filter(|code| code.checksum.to_string() == self.checksum);
        let first = copies.clone().next();
        copies.find(|code| Some(code.id) == self.id).or(first)
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRecord {
    pub name: String,
    /// The address, which is known before the group is created.
    pub address: String,
    pub founded: bool,
    /// Includes the deposit that a founding is about to send.
    #[serde(default)]
    pub deposits: Deposits,
    /// Whether the webhook in `relay.toml` came from the file. Its URL is never recorded.
    #[serde(default)]
    pub has_webhook: bool,
    /// The edits that are pending or were rejected.
    #[serde(default)]
    pub edits: Vec<Edit>,
    /// `None` in a manifest of 0.1.4 or earlier.
    #[serde(default)]
    pub file: Option<Snapshot>,
}

impl GroupRecord {
    pub fn pending(&self) -> impl Iterator<Item = &Edit> {
        self.edits.iter().filter(|edit| !edit.is_rejected)
    }

    /// Whether the file names an oversight group that doesn't review the group's decisions yet.
    pub fn awaits_oversight(&self) -> bool {
        let overseer = self.file.as_ref().and_then(|file| file.overseer.as_ref());
        overseer.is_some_and(|overseer| {
            let mut edits = self.edits.iter();
            edits.any(|edit| edit.starts_oversight_by(&overseer.address))
        })
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecisionRecord {
    pub group: String,
    pub title: String,
    /// The proposal, once it has been opened.
    pub proposal: Option<ProposalId>,
    pub done: bool,
    /// The proposal that a member has to make, if nobody has yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub actions: Vec<Action>,
}

impl Manifest {
    pub fn new(chain_id: &str, deployer: &str, checksum: Checksum) -> Self {
        Self {
            chain_id: chain_id.to_owned(),
            deployer: deployer.to_owned(),
            code: CodeRecord {
                id: None,
                checksum: checksum.to_string(),
            },
            groups: Vec::new(),
            decisions: Vec::new(),
            relayer: None,
            dropped: Vec::new(),
        }
    }

    /// Gives the manifest a record for each of these names and addresses, in this order. Returns the records that it
    /// had of other groups.
    pub fn list_groups(
        &mut self,
        groups: impl Iterator<Item = (String, String)>,
    ) -> Vec<GroupRecord> {
        let mut others = std::mem::take(&mut self.groups);
        for (name, address) in groups {
            let take = |records: &mut Vec<GroupRecord>| {
                let place = records.iter().position(|record| record.address == address);
                place.map(|place| records.remove(place))
            };
            let known = take(&mut others).or_else(|| take(&mut self.dropped));
            self.groups.push(GroupRecord {
                name,
                address,
                ..known.unwrap_or_default()
            });
        }
        others
    }

    /// Returns `None` if the file doesn't exist.
    pub fn read(path: &Path) -> Result<Option<Self>, CliError> {
        let text = match folkmoot_input::read_file(path) {
            Ok(text) => text,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(CliError::file(path)(error)),
        };
        let read = document::parse(Format::Json, &text).map_err(|error| CliError::Content {
            path: path.to_owned(),
            what: "manifest",
            reason: error.to_string(),
        });
        read.map(Some)
    }

    /// Writes the file atomically, unless it is unchanged.
    pub fn write(&self, path: &Path) -> Result<(), CliError> {
        let text = serde_json::to_string_pretty(self).map_err(CliError::Json)?;
        if std::fs::read_to_string(path).is_ok_and(|saved| saved.trim_end() == text) {
            return Ok(());
        }
        let folder = path.parent().filter(|it| !it.as_os_str().is_empty());
        let folder = folder.unwrap_or(Path::new("."));
        let file = tempfile::NamedTempFile::new_in(folder);
        let mut file = file.map_err(CliError::file(folder))?;
        writeln!(file, "{text}").map_err(CliError::file(path))?;
        let kept = file.persist(path).map_err(|error| error.error);
        kept.map(|_| ()).map_err(CliError::file(path))
    }

    /// Refuses to resume a deployment that began on another chain, from another account or with other code. The
    /// addresses would differ, so every group would be created a second time.
    pub fn check_same(
        &self,
        path: &Path,
        chain_id: &str,
        deployer: &str,
        checksum: Checksum,
    ) -> Result<(), CliError> {
        let table = [
            ("chain", self.chain_id.as_str(), chain_id),
            ("account", &self.deployer, deployer),
            ("code", &self.code.checksum, &checksum.to_string()),
        ];
        for (what, then, now) in table {
            if then != now {
                return Err(CliError::refused(format!(
                    "{} was written for {what} {then}, not {now}: use the original value, or choose another file with \
                     --manifest",
                    path.display()
                )));
            }
        }
        Ok(())
    }
}
