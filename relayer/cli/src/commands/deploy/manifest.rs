//! The manifest, which records what has been deployed and is saved after each step. It is a record for people and
//! scripts: the actual state is always read from the chain.

use std::collections::BTreeSet;
use std::io::Write;
use std::path::Path;

use folkmoot_api::action::Action;
use folkmoot_chain::{Checksum, CodeInfo};
use folkmoot_input::document::{self, Format};
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};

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

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRecord {
    pub name: String,
    /// The address, which is known before the group is created.
    pub address: String,
    pub founded: bool,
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
        if Self::read(path)?.as_ref() == Some(self) {
            return Ok(());
        }
        let text = serde_json::to_string_pretty(self).map_err(CliError::Json)?;
        let folder = path.parent().filter(|it| !it.as_os_str().is_empty());
        let folder = folder.unwrap_or(Path::new("."));
        let file = tempfile::NamedTempFile::new_in(folder);
        let mut file = file.map_err(CliError::file(folder))?;
        writeln!(file, "{text}").map_err(CliError::file(path))?;
        let kept = file.persist(path).map_err(|error| error.error);
        kept.map(|_| ()).map_err(CliError::file(path))
    }

    /// Returns the code ID, the addresses of the founded groups, and the decisions.
    pub fn into_parts(self) -> (Option<u64>, BTreeSet<String>, Vec<DecisionRecord>) {
        let founded = self.groups.into_iter().filter(|group| group.founded);
        let founded = founded.map(|group| group.address).collect();
        (self.code.id, founded, self.decisions)
    }

    /// Adds or updates a decision's entry.
    pub fn note(&mut self, line: DecisionRecord) {
        let is_same = |it: &&mut DecisionRecord| it.group == line.group && it.title == line.title;
        match self.decisions.iter_mut().find(is_same) {
            Some(noted) => *noted = line,
            None => self.decisions.push(line),
        }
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
