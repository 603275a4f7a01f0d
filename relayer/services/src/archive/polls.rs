//! Keeps a poll's totals where its members' answers can't be kept.

use folkmoot_journal::Group;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::context::Context;
use crate::discussion::{PollAnswer, Posts};
use crate::error::Error;
use crate::membership::with_partners_at;

/// A poll's stored details.
#[derive(Serialize, Deserialize)]
pub(crate) struct Totals {
    pub(crate) closes_at: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    imported_answers: Vec<u32>,
    #[serde(flatten)]
    rest: Map<String, Value>,
}

impl Totals {
    /// Returns `None` if the poll was deleted.
    pub(crate) fn parse(details: &str) -> Option<Self> {
        serde_json::from_str(details).ok()
    }

    /// Returns the details to store, with more choices that name no member.
    pub(crate) fn with_anonymous(mut self, choices: impl IntoIterator<Item = u32>) -> String {
        self.imported_answers.extend(choices);
        self.imported_answers.sort_unstable();
        json!(self).to_string()
    }
}

/// Returns a poll's answers, without those of members and partners that left before it closed.
pub(crate) async fn counted_answers(
    cx: Context<'_>,
    group: &Group,
    poll: i64,
    closes_at: u64,
) -> Result<Vec<PollAnswer>, Error> {
    let mut answers = Posts(cx.db).answers(cx.chain, group, poll).await?;
    let asked = with_partners_at(cx.chain, group, closes_at);
    answers.retain(|PollAnswer { author, .. }| {
        let mut homes = asked.iter();
        let home = homes.find(|home| author.is_direct() || home.address() == author.home);
        let seat = home.and_then(|home| home.state.seats.get(author.seat));
        seat.is_some_and(|seat| seat.left_at.is_none_or(|at| at >= closes_at))
    });
    Ok(answers)
}
