//! Compares an inviter's list with the chain.

use std::collections::{BTreeMap, HashMap};

use folkmoot_api::invitation::Batch;
use folkmoot_chain::{ChainError, Client};
use folkmoot_rules::SeatId;
use serde::Serialize;

use super::list::{InvitationList, Revision};
use super::people::Person;
use crate::chain::reader::Reader;
use crate::output::Report;
use crate::{CliError, display, input};

pub async fn read_batches(reader: &Reader<'_>) -> Result<Vec<Batch>, CliError> {
    let answer = reader.with_error::<ChainError>().invitations().await;
    reader.needs_upgrade_for("invitations", answer).await
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "status", rename_all = "snake_case")]
pub enum Status {
    NotIssued,
    Issued { expires: u64 },
    Joined { seat: SeatId },
    Expired,
    Revoked,
}

pub struct BatchState {
    pub batch: Batch,
    pub revision: Revision,
    pub now: u64,
    joined: BTreeMap<u32, SeatId>,
}

#[derive(Serialize)]
pub struct StatusReport<'a> {
    group: &'a str,
    batch: u32,
    people: Vec<Row<'a>>,
}

#[derive(Serialize)]
struct Row<'a> {
    #[serde(flatten)]
    person: &'a Person,
    #[serde(flatten)]
    status: Status,
}

impl BatchState {
    /// Fails if the list is out of date, unless `may_be_stale` is set.
    pub async fn read(
        client: &Client,
        list: &InvitationList,
        may_be_stale: bool,
    ) -> Result<Self, CliError> {
        let (reader, folder) = (Reader::new(client, &list.group), list.folder.display());
        let batch = list.batch_in(read_batches(&reader).await?).ok_or_else(|| {
            CliError::refused(format!(
                "the group hasn't approved the list in {folder}: its proposal must pass and be executed first"
            ))
        })?;
        let revision = list
            .current(&batch)
            .or_else(|| may_be_stale.then(Revision::default));
        let mut revision = revision.ok_or_else(|| {
            CliError::refused(format!(
                "{folder} is out of date, because it lacks revision {} of the links: use the latest copy, or run \
                 `folkmoot invitation revoke --all` and resend them",
                batch.revision
            ))
        })?;
        let seats = reader.seats().await?;
        let inviter = seats
            .iter()
            .find(|one| one.seat == batch.spec.inviter && one.left_at.is_none());
        // Links end with the key that issued them, which may have been stolen. A new root must not revive them.
        if !inviter.is_some_and(|seat| batch.is_issued_by(seat)) {
            revision.issued.clear();
        }
        let by_name: HashMap<_, _> = seats.iter().map(|one| (&one.name, one.seat)).collect();
        let joined: BTreeMap<_, _> = list
            .places()
            .filter_map(|(place, one)| Some((place, *by_name.get(&one.private_name())?)))
            .collect();
        if joined.len() < batch.claimed as usize {
            let warning = "Somebody on this list has joined and has another name now, so they aren't shown as joined.";
            input::warn(&list.folder, warning);
        }
        Ok(Self {
            batch,
            revision,
            now: reader.now().await?,
            joined,
        })
    }

    pub fn status(&self, place: u32) -> Status {
        if let Some(&seat) = self.joined.get(&place) {
            return Status::Joined { seat };
        }
        match self.revision.issued.get(&place) {
            None if self.revision.revoked.contains(&place) => Status::Revoked,
            None => Status::NotIssued,
            Some(invitation) => match invitation.expires.min(self.batch.until) {
                expires if self.now < expires => Status::Issued { expires },
                _ => Status::Expired,
            },
        }
    }

    pub fn report<'a>(&self, list: &'a InvitationList) -> StatusReport<'a> {
        let people = list.rows().map(|(place, one)| Row {
            person: &one.person,
            status: self.status(place),
        });
        StatusReport {
            group: &list.group,
            batch: self.batch.batch,
            people: people.collect(),
        }
    }
}

impl Report for StatusReport<'_> {
    fn words(&self) -> String {
        let lines = (1..)
            .zip(&self.people)
            .map(|(number, Row { person, status })| {
                let status = match status {
                    Status::NotIssued => "has no link".to_owned(),
                    Status::Issued { expires } => {
                        format!("can join until {}", display::instant(*expires))
                    }
                    Status::Joined { seat } => format!("joined as member {seat}"),
                    Status::Expired => "expired".to_owned(),
                    Status::Revoked => "revoked".to_owned(),
                };
                display::line(&format!(
                    "{number}. {} <{}>: {status}",
                    person.name, person.email
                ))
            });
        lines.collect::<Vec<_>>().join("\n")
    }
}
