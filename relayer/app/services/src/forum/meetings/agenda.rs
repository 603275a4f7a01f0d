//! The items of an agenda.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_detail::detail;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::ProposalId;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::room::types::RoomItem;
use crate::base::error::Error;
use crate::forum::discussion::text::{self, malformed};

/// The most items on an agenda, which a meeting's page shows all at once.
pub const MAX_AGENDA: usize = 100;

/// An item as it is stored.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Item {
    pub subject: StoredSubject,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub notes: String,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum StoredSubject {
    Topic(String),
    /// With the time at which it opened, because a rollback can give its number to another.
    Proposal(ProposalId, u64),
}

impl Item {
    pub(super) const fn topic(title: String) -> Self {
        Self {
            subject: StoredSubject::Topic(title),
            notes: String::new(),
        }
    }

    /// Returns `None` for a proposal that the chain no longer has.
    pub(super) fn resolve<'g>(&self, group: &'g Group) -> Option<AgendaEntry<'g>> {
        let subject = match &self.subject {
            StoredSubject::Topic(title) => Subject::Topic(title.clone()),
            StoredSubject::Proposal(id, opened_at) => {
                let proposal = group.proposal(*id)?;
                let mut versions = proposal.versions.iter();
                let is_same = proposal.view.opened_at == *opened_at
                    || versions.any(|version| version.opened_at == *opened_at);
                Subject::Proposal(is_same.then_some(proposal)?)
            }
        };
        let notes = self.notes.clone();
        Some(AgendaEntry {
            subject,
            notes,
            room: None,
        })
    }
}

/// An item of an agenda, with the secretary's notes on it.
#[derive(Clone)]
pub struct AgendaEntry<'g> {
    pub subject: Subject<'g>,
    /// May be empty.
    pub notes: String,
    /// The question that has this topic's title, if the room votes on it.
    pub room: Option<RoomItem>,
}

#[derive(Clone)]
pub enum Subject<'g> {
    /// Something that has no vote on the site.
    Topic(String),
    Proposal(&'g Proposal),
}

impl<'g> AgendaEntry<'g> {
    pub(super) const fn new(subject: Subject<'g>) -> Self {
        Self {
            subject,
            notes: String::new(),
            room: None,
        }
    }

    pub const fn proposal(&self) -> Option<&'g Proposal> {
        match self.subject {
            Subject::Proposal(proposal) => Some(proposal),
            Subject::Topic(_) => None,
        }
    }

    /// Returns a short name that identifies the item wherever it moves, so that an outdated form can't hit another.
    pub fn key(&self) -> String {
        match &self.subject {
            Subject::Topic(title) => topic_key(title),
            Subject::Proposal(proposal) => format!("p{}", proposal.view.proposal),
        }
    }

    pub(super) fn stored(self) -> Item {
        let subject = match self.subject {
            Subject::Topic(title) => StoredSubject::Topic(title),
            Subject::Proposal(proposal) => {
                StoredSubject::Proposal(proposal.view.proposal, proposal.view.opened_at)
            }
        };
        Item {
            subject,
            notes: self.notes,
        }
    }
}

pub(super) fn topic_key(title: &str) -> String {
    format!("t{}", hex::encode(&Sha256::digest(title)[..6]))
}

pub(super) fn checked_topic(title: &str) -> Result<String, Error> {
    text::line("an item of the agenda", title, MAX_TITLE)
}

/// Leaves out repeated topics.
pub(super) fn checked_topics(titles: &[String]) -> Result<Vec<String>, Error> {
    check_count(titles.len())?;
    let mut topics = Vec::new();
    for title in titles {
        let title = checked_topic(title)?;
        if !topics.contains(&title) {
            topics.push(title);
        }
    }
    Ok(topics)
}

pub(super) fn check_count(count: usize) -> Result<(), Error> {
    if count > MAX_AGENDA {
        return Err(malformed(detail!(
            "meeting-agenda-size",
            limit = MAX_AGENDA,
            count
        )));
    }
    Ok(())
}
