//! Answers and closes polls.

use folkmoot_detail::detail;
use folkmoot_journal::Group;
use serde_json::json;

use super::poll::{Details, Listed};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::forum::discussion::access::{participant, read_topics_and_polls, require_own};
use crate::forum::discussion::store::Posts;
use crate::forum::discussion::text::malformed;

/// Stores the caller's choice by its index, in place of any earlier one.
pub async fn answer(cx: Context<'_>, group: &Group, poll: i64, choice: usize) -> Result<(), Error> {
    answer_with(cx, group, poll, &[choice]).await
}

/// Like [`answer`], with any number of choices in a poll for a date, and with one in any other poll.
pub async fn answer_with(
    cx: Context<'_>,
    group: &Group,
    poll: i64,
    choices: &[usize],
) -> Result<(), Error> {
    cx.mail_hints.only_caller();
    let member = participant(cx, group, Operation::AskOrAnswerPoll)?;
    let details = Listed::read(cx, group, poll).await?.details;
    require_open(cx, &details)?;
    let count = details.choices.len();
    if let Some(choice) = choices.iter().find(|choice| **choice >= count) {
        return Err(malformed(detail!("poll-choice-unknown", count, choice)));
    }
    let stored = match choices {
        _ if details.is_for_date() => choices
            .iter()
            .fold(0_usize, |bits, index| bits | (1 << index)),
        [only] => *only,
        _ => {
            let given = choices.len();
            return Err(malformed(detail!("poll-takes-one-choice", count = given)));
        }
    };
    Posts(cx.db)
        .answer(&member, cx.wallet()?, poll, stored, cx.clock)
        .await
}

pub fn require_open(cx: Context<'_>, details: &Details) -> Result<(), Error> {
    if !details.is_open(cx.now()) {
        return Err(Error::conflict("poll-closed"));
    }
    Ok(())
}

/// Closes the caller's own poll now.
pub async fn close(cx: Context<'_>, group: &Group, poll: i64) -> Result<(), Error> {
    participant(cx, group, Operation::AskOrAnswerPoll)?;
    let Listed { post, mut details } = Listed::read(cx, group, poll).await?;
    require_own(cx, &post)?;
    details.close(cx.now());
    let details = json!(details).to_string();
    Posts(cx.db).set_details(poll, &details).await
}

/// Returns the open polls that the caller hasn't answered, oldest first.
pub async fn unanswered(cx: Context<'_>, group: &Group) -> Result<Vec<Listed>, Error> {
    let member = participant(cx, group, Operation::ReadDiscussion)?;
    let mut found = Vec::new();
    let (_, polls) = read_topics_and_polls(cx, group).await?;
    for poll in polls.into_iter().filter_map(Listed::of) {
        if poll.details.is_open(cx.now())
            && !Posts(cx.db).has_answered(&member, poll.post.id).await?
        {
            found.push(poll);
        }
    }
    Ok(found)
}
