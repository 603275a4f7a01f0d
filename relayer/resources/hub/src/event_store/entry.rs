//! Log entries, and the hash chain that links them.

use folkmoot_commons::Event;
use folkmoot_commons::wire::Logged;
use serde::{Deserialize, Serialize};
use sqlx::FromRow;
use sqlx::any::AnyRow;

use crate::database::{DatabaseError, readers};
use crate::hash::digest;

/// An event as it is stored in the log.
#[derive(Clone, Debug)]
pub struct Entry {
    /// The position in this server's log. Positions start at 1 and have no gaps.
    pub position: u64,
    /// The event's UUID.
    pub id: String,
    /// The name of the event's type, such as `resource_registered`.
    pub event_type: String,
    /// The [`Event`] as JSON, exactly as it was hashed.
    pub body: String,
    /// The log's hash up to and including this event, in hex.
    pub hash: String,
}

impl FromRow<'_, AnyRow> for Entry {
    fn from_row(row: &AnyRow) -> Result<Self, sqlx::Error> {
        let (position, id, event_type, body, hash) = FromRow::from_row(row)?;
        Ok(Self {
            position: i64::cast_unsigned(position),
            id,
            event_type,
            body,
            hash,
        })
    }
}

impl Entry {
    pub(super) fn from_line(line: &str) -> Result<Self, DatabaseError> {
        let mut words = line.splitn(5, ' ');
        let mut next = || words.next().unwrap_or_default().to_owned();
        Ok(Self {
            position: serde_json::from_slice(next().as_bytes())?,
            id: next(),
            event_type: next(),
            hash: next(),
            body: next(),
        })
    }

    /// Parses the body.
    ///
    /// # Errors
    /// The body is not a valid event.
    pub fn event(&self) -> Result<Event, DatabaseError> {
        Ok(serde_json::from_slice(self.body.as_bytes())?)
    }

    pub(crate) fn logged(self) -> Result<Logged, DatabaseError> {
        Ok(Logged {
            event: self.event()?,
            position: self.position,
            hash: self.hash,
        })
    }

    pub(crate) fn tip(&self) -> Tip {
        Tip {
            position: self.position,
            hash: self.hash.clone(),
        }
    }
}

/// The position and hash at the end of a log, or of a prefix of it. The empty log has an empty hash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Tip {
    pub position: u64,
    pub hash: String,
}

impl Tip {
    /// Returns the tip after one more event, given the digest of its body.
    pub fn next(&self, digest_of_body: &str) -> Self {
        Self {
            position: self.position + 1,
            hash: digest(&[&self.hash, digest_of_body].concat()),
        }
    }
}

/// The unhashed columns used to look up an event and control access: id, aggregate, version, type and readers.
pub(super) type Metadata = (String, String, i64, String, String);

pub(super) fn metadata(event: &Event) -> Metadata {
    (
        event.event_id.to_string(),
        event.aggregate_id.to_string(),
        event.version.into(),
        event.fact.name().to_owned(),
        readers(event.public, &event.participants),
    )
}
