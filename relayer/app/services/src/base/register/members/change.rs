//! A change to one entry, and its row in the log.

use folkmoot_api::msg::Standing;
use folkmoot_database::internal::from_row;
use folkmoot_rules::SeatId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use sqlx::AnyConnection;

use crate::base::database::{ROWS_PER_INSERT, insert_rows};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ListChange {
    /// Any number that the person has had.
    pub member: SeatId,
    pub change: EntryChange,
}

/// Only `end`, `restore` and `detach` apply to somebody who has signed in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum EntryChange {
    /// Replaces the details that are given. An empty address means that notices are printed.
    Edit {
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        email: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        standing: Option<Standing>,
    },
    /// Makes an invited or unconfirmed person a member.
    Confirm {
        /// Required if the account's name was lost.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        name: Option<String>,
    },
    /// Says that an unconfirmed person was only invited.
    Dismiss,
    /// Stops dues and notices. Any debt stays. Somebody who has signed in keeps her vote, and undoes this by using it.
    End,
    /// A member who has signed in needs no second member to restore her own membership.
    Restore,
    /// Keeps the entry and its account when the group removes the wrong person who used its invitation.
    Detach,
    /// Moves the account into another account of the same person, who keeps the memberships of both.
    Join { account: SeatId },
    /// Ends the membership, and deletes the name and address. The number and the amounts stay.
    Erase,
}

impl EntryChange {
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Edit { .. } => "edit",
            Self::Confirm { .. } => "confirm",
            Self::Dismiss => "dismiss",
            Self::End => "end",
            Self::Restore => "restore",
            Self::Detach => "detach",
            Self::Join { .. } => "join",
            Self::Erase => "erase",
        }
    }

    /// Empties any name and address. The result still shows which details changed.
    #[must_use]
    pub fn without_details(mut self) -> Self {
        match &mut self {
            Self::Edit { name, email, .. } => name.iter_mut().chain(email).for_each(String::clear),
            Self::Confirm { name: Some(name) } => name.clear(),
            _ => {}
        }
        self
    }
}

/// A row of `member_changes`, as an archive also has it. Times are in Unix seconds.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct ChangeRow {
    /// Identifies the changes that are confirmed together.
    pub(crate) request: String,
    /// The entry's number, or its seat if it had one.
    pub(crate) number: u32,
    /// An [`EntryChange`] as JSON.
    pub(crate) change: String,
    pub(crate) author: u32,
    /// 0 if the author's word was enough.
    pub(crate) seconder: u32,
    /// Counts the applied requests from 1. It is 0 while the request waits.
    pub(crate) sequence: u32,
    pub(crate) at: u64,
}

from_row!(ChangeRow { request, number as i64, change, author as i64, seconder as i64, sequence as i64, at as i64 });

impl ChangeRow {
    pub(crate) const fn is_waiting(&self) -> bool {
        self.sequence == 0
    }

    pub(crate) fn parsed(&self) -> Option<ListChange> {
        Some(ListChange {
            member: SeatId(self.number),
            change: serde_json::from_slice(self.change.as_bytes()).ok()?,
        })
    }

    pub(crate) async fn insert_all(
        db: &mut AnyConnection,
        group: &str,
        rows: &[Self],
    ) -> sqlx::Result<()> {
        let columns = [
            "grp", "request", "number", "change", "author", "seconder", "sequence", "at",
        ];
        for chunk in rows.chunks(ROWS_PER_INSERT) {
            let mut insert = sqlx::query(insert_rows("member_changes", &columns, chunk.len()));
            for row in chunk {
                insert = insert
                    .bind(group)
                    .bind(&row.request)
                    .bind(i64::from(row.number))
                    .bind(&row.change)
                    .bind(i64::from(row.author))
                    .bind(i64::from(row.seconder))
                    .bind(i64::from(row.sequence))
                    .bind(row.at.cast_signed().max(0));
            }
            insert.execute(&mut *db).await?;
        }
        Ok(())
    }
}
