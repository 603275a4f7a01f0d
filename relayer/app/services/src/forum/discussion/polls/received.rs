//! The answers of partners' members on other sites.
//!
//! Each group's answers arrive together, without member numbers, and are stored as one post in a thread beside the poll.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use serde::{Deserialize, Serialize};

use crate::base::database::Database;
use crate::base::posts::post::Author;
use crate::forum::discussion::store::PollAnswer;

const ANSWERS_THREAD: &str = "answers-";

/// The details of a post with one group's answers. Its JSON form is stored, and sent to other sites.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct SharedAnswers {
    pub(crate) answers: Vec<SharedAnswer>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct SharedAnswer {
    /// See [`PollAnswer::choice`].
    pub(crate) choice: u32,
    /// Set only in a poll for a date, which shows all partners who can come.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) name: String,
}

pub(crate) fn answers_thread(poll: i64) -> String {
    format!("{ANSWERS_THREAD}{poll}")
}

/// The inverse of [`answers_thread`].
pub(crate) fn answered_poll(thread: &str) -> Option<i64> {
    thread.strip_prefix(ANSWERS_THREAD)?.parse().ok()
}

/// Returns the latest answers that have arrived from each group.
pub(super) async fn load(db: &Database, group: &Group, poll: i64) -> sqlx::Result<Vec<PollAnswer>> {
    let query = sqlx::query_as(
        "SELECT home, details FROM posts WHERE grp = $1 AND thread = $2 AND text != '' ORDER BY id",
    );
    let query = query.bind(group.address()).bind(answers_thread(poll));
    let rows: Vec<(String, String)> = query.fetch_all(db.readers()).await?;
    let mut all = Vec::new();
    for (home, details) in BTreeMap::from_iter(rows) {
        let shared: SharedAnswers = serde_json::from_slice(details.as_bytes()).unwrap_or_default();
        let author = Author {
            home,
            ..Author::default()
        };
        all.extend(shared.answers.into_iter().map(|answer| PollAnswer {
            author: author.clone(),
            choice: answer.choice,
            wallet: String::new(),
            remote_name: answer.name,
        }));
    }
    Ok(all)
}
