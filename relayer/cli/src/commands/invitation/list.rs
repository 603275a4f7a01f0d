//! The inviter's private file, which has the names, email addresses and public keys of one batch. It has no link's secret.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::{Batch, BatchSpec, Invitation, Tree};
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::SeatId;
use rand::seq::SliceRandom;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::people::{Person, read_people};
use crate::{CliError, input};

const FILE: &str = "list.json";

#[derive(Serialize, Deserialize)]
pub struct InvitationList {
    #[serde(skip)]
    pub folder: PathBuf,
    pub(super) group: String,
    /// The URL that links start with, or an empty string.
    pub(super) site: String,
    /// In the order of their places in the batch, which is random because a place becomes public.
    pub(super) invitees: Vec<Invitee>,
    /// Each is saved before its root is sent, so the file has the current one even if a command is interrupted.
    pub(super) revisions: Vec<Revision>,
}

#[derive(Serialize, Deserialize)]
pub struct Invitee {
    #[serde(flatten)]
    pub person: Person,
    /// Identifies the invitation in its link.
    pub token: String,
    /// Stops anybody from finding the name from its hash by guessing.
    salt: String,
    /// The person's position in the spreadsheet, counted from 0. In a list of an earlier release, it is their place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    row: Option<u32>,
}

/// The invitations behind one root, by place.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Revision {
    pub number: u32,
    pub issued: BTreeMap<u32, Invitation>,
    pub revoked: BTreeSet<u32>,
}

impl Invitee {
    fn new(row: u32, person: Person) -> Self {
        let random = || hex::encode(rand::random::<[u8; 16]>());
        Self {
            person,
            token: random(),
            salt: random(),
            row: Some(row),
        }
    }

    /// Returns the reference that the chain gets in place of the name.
    pub fn private_name(&self) -> String {
        Reference::of(&self.salt, &self.person.name).to_string()
    }
}

impl Revision {
    pub fn tree(&self) -> Tree {
        Tree::new(&self.issued.values().cloned().collect::<Vec<_>>())
    }
}

impl InvitationList {
    /// Reads a spreadsheet, and saves nothing. Returns the list of an earlier attempt, if its folder has one.
    pub fn from_spreadsheet(file: &Path, group: &str) -> Result<Self, CliError> {
        let people = read_people(file)?;
        let folder = file.with_extension("invitations");
        if !folder.join(FILE).exists() {
            let rows = (0..).zip(people);
            let mut invitees: Vec<_> = rows
                .map(|(row, person)| Invitee::new(row, person))
                .collect();
            invitees.shuffle(&mut rand::thread_rng());
            return Ok(Self {
                folder,
                group: group.to_owned(),
                site: String::new(),
                invitees,
                revisions: Vec::new(),
            });
        }
        let list = Self::open(&folder)?;
        let listed = list.rows().map(|(_, invitee)| &invitee.person);
        if list.group != group || listed.ne(&people) {
            return Err(CliError::refused(format!(
                "{} has a list for other people or another group: give the new spreadsheet another file name",
                folder.display()
            )));
        }
        Ok(list)
    }

    pub(super) fn open(folder: &Path) -> Result<Self, CliError> {
        let path = folder.join(FILE);
        let list = serde_json::from_slice(input::read_exact(&path)?.as_bytes());
        let list: Self = list.map_err(|error| CliError::Content {
            path,
            what: "list of invitations",
            reason: error.to_string(),
        })?;
        Ok(Self {
            folder: folder.to_owned(),
            ..list
        })
    }

    /// Replaces the file atomically. Only its owner can read it.
    pub fn save(&self) -> Result<(), CliError> {
        let text = serde_json::to_string_pretty(self).map_err(CliError::Json)?;
        let path = self.folder.join(FILE);
        let write = || {
            fs::create_dir_all(&self.folder)?;
            let mut file = tempfile::NamedTempFile::new_in(&self.folder)?;
            writeln!(file, "{text}")?;
            file.as_file().sync_all()?;
            file.persist(&path).map(drop).map_err(|error| error.error)
        };
        write().map_err(CliError::file(&path))
    }

    pub fn spec(&self, inviter: SeatId) -> BatchSpec {
        BatchSpec {
            count: self.invitees.len().try_into().unwrap_or(u32::MAX),
            inviter,
            voting: self
                .invitees
                .iter()
                .any(|one| one.person.standing.is_core()),
            list: self.hash(),
        }
    }

    fn hash(&self) -> HexBinary {
        let names: String = self.invitees.iter().map(Invitee::private_name).collect();
        Sha256::digest(names).to_vec().into()
    }

    /// Returns the first batch that approves this list. A later one must not admit the same people again.
    pub(super) fn batch_in(&self, batches: Vec<Batch>) -> Option<Batch> {
        let hash = self.hash();
        batches.into_iter().find(|batch| batch.spec.list == hash)
    }

    /// Returns the invitations behind the batch's root, or `None` if another copy of the file issued them.
    pub(super) fn current(&self, batch: &Batch) -> Option<Revision> {
        let is_current =
            |one: &&Revision| one.number == batch.revision && one.tree().root() == batch.root;
        let found = self.revisions.iter().rfind(is_current).cloned();
        found.or_else(|| (batch.revision == 0).then(Revision::default))
    }

    pub(super) fn places(&self) -> impl Iterator<Item = (u32, &Invitee)> {
        (0..).zip(&self.invitees)
    }

    /// Returns each person with their place, in the spreadsheet's order.
    pub(super) fn rows(&self) -> impl Iterator<Item = (u32, &Invitee)> {
        let mut rows: Vec<_> = self.places().collect();
        rows.sort_by_key(|(place, invitee)| invitee.row.unwrap_or(*place));
        rows.into_iter()
    }

    /// Whether the places follow the spreadsheet's rows, as in the lists of earlier releases.
    pub(super) fn reveals_order(&self) -> bool {
        self.invitees.len() > 1 && self.invitees.iter().all(|invitee| invitee.row.is_none())
    }

    /// Finds a person by name, email address or position in the spreadsheet, counted from 1.
    pub(super) fn place_of(&self, text: &str) -> Result<u32, CliError> {
        let sought = text.to_lowercase();
        let found = self
            .places()
            .filter(|(place, Invitee { person, row, .. })| {
                [
                    person.name.to_lowercase(),
                    person.email.to_lowercase(),
                    row.unwrap_or(*place).saturating_add(1).to_string(),
                ]
                .contains(&sought)
            });
        match found.collect::<Vec<_>>().as_slice() {
            [(place, _)] => Ok(*place),
            found => Err(CliError::refused(format!(
                "{text:?} matches {} people on the list, but must match one: use a number from `folkmoot invitation status`",
                found.len()
            ))),
        }
    }

    /// Returns the command that makes the links.
    pub fn issue_command(&self) -> String {
        format!("folkmoot invitation issue {}", self.folder.display())
    }
}
