//! The parts of a shared post that depend on its kind: a poll's choices and answers, a meeting's plan, and a file.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_journal::{Group, Model};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::bounds::MAX_TIME;
use super::items::{Item, SharedPost, Thread};
use crate::base::database::Database;
use crate::base::file_store;
use crate::base::posts::post::{Kind, Post};
use crate::forum::discussion::files::{FileDetails, MAX_FILE};
use crate::forum::discussion::polls::{Choice, Details, MAX_CHOICES, SharedAnswers, answered_poll};
use crate::forum::meetings;
use crate::forum::meetings::demands;
use crate::links::json::{from_json, to_json};

/// In hexadecimal digits.
const HASH_LENGTH: usize = 64;

/// A received post's details and file, once they have been checked.
pub(super) struct Checked {
    /// An object.
    pub(super) details: Value,
    pub(super) file: Option<Vec<u8>>,
}

/// Returns `None` for a post that stays on this site. `entries` are the posts of a meeting's thread.
pub(super) fn to_send(
    chain: &Model,
    group: &Group,
    post: &Post,
    entries: Vec<Post>,
) -> Option<Value> {
    match post.kind {
        Kind::Comment | Kind::Round | Kind::Share => Some(Value::Null),
        Kind::File => Some(json!(FileDetails::of(post)?)),
        Kind::Poll if answered_poll(&post.thread).is_some() => {
            Some(json!(from_json::<SharedAnswers>(&post.details)?))
        }
        Kind::Poll => Some(json!(Details::parse(&post.details)?.for_other_sites()?)),
        Kind::Meeting if post.thread == demands::THREAD => {
            demands::shared_details(&post.text, from_json(&post.details)?)
        }
        Kind::Meeting if is_support(post) => {
            demands::has_vote(chain, group, &post.author()).then_some(Value::Null)
        }
        Kind::Meeting => meetings::details_to_share(chain, group, post, entries),
        Kind::Draft => None,
    }
}

/// Whether a shared post supports a demand for a meeting. The entries of a meeting's own thread are never shared.
fn is_support(post: &Post) -> bool {
    post.kind == Kind::Meeting && post.thread.parse::<i64>().is_ok()
}

/// Whether a shared post goes without its author's name. No page names the members who demand a meeting.
pub(super) fn is_anonymous(post: &Post) -> bool {
    post.thread == demands::THREAD || is_support(post)
}

/// Adds a file's bytes to its item, which is given in JSON.
pub(super) async fn with_file(db: &Database, json: &str, id: i64) -> sqlx::Result<Option<String>> {
    let Some(Item::Post(mut post)) = from_json(json) else {
        return Ok(None);
    };
    let content = file_store::of_post(db.readers(), id).await?;
    post.content = content.map(|bytes| BASE64_STANDARD.encode(bytes));
    Ok(Some(to_json(&Item::Post(post))))
}

/// Returns `None` if no member could have written the post. `stored` has the details of its earlier version, if any.
pub(super) fn check(post: &SharedPost, stored: &str) -> Option<Checked> {
    let sent = post.details.clone();
    let details = match (post.kind, &post.thread) {
        (Kind::File, _) => return check_file(post, stored),
        (Kind::Poll, Thread::Answers(_)) => check_answers(sent)?,
        (Kind::Poll, _) => check_poll(sent, stored)?,
        (Kind::Meeting, Thread::Named(name)) if name == demands::THREAD => {
            demands::shared_details(&post.text, sent)?
        }
        (Kind::Meeting, Thread::Named(_)) => meetings::received_details(sent, MAX_TIME)?,
        (Kind::Comment | Kind::Round | Kind::Share | Kind::Meeting, _) => json!({}),
        (Kind::Draft, _) => return None,
    };
    Some(Checked {
        details,
        file: None,
    })
}

/// A file can't be replaced, because the group may have adopted it by its hash.
fn check_file(post: &SharedPost, stored: &str) -> Option<Checked> {
    let details: FileDetails = serde_json::from_value(post.details.clone()).ok()?;
    let file = post
        .content
        .as_ref()
        .map(|data| BASE64_STANDARD.decode(data));
    let file = file.transpose().ok()?;
    let is_described = |bytes: &Vec<u8>| {
        bytes.len() as u64 == details.bytes && hex::encode(Sha256::digest(bytes)) == details.sha256
    };
    let earlier = from_json::<FileDetails>(stored);
    let is_valid = (1..=MAX_FILE).contains(&details.bytes)
        && details.sha256.len() == HASH_LENGTH
        && details.sha256.bytes().all(|byte| byte.is_ascii_hexdigit())
        && file.as_ref().is_none_or(is_described)
        && earlier.is_none_or(|earlier| earlier.sha256 == details.sha256);
    is_valid.then(|| Checked {
        details: json!(details),
        file,
    })
}

fn check_answers(sent: Value) -> Option<Value> {
    let shared: SharedAnswers = serde_json::from_value(sent).ok()?;
    let mut names = shared.answers.iter().map(|answer| &answer.name);
    let is_valid = names.all(|name| name.chars().count() <= MAX_NAME);
    is_valid.then(|| json!(shared))
}

/// A poll's choices can't change, because answers refer to them by their places.
fn check_poll(sent: Value, stored: &str) -> Option<Value> {
    let mut poll = serde_json::from_value::<Details>(sent)
        .ok()?
        .for_other_sites()?;
    if let Some(earlier) = Details::parse(stored) {
        if earlier.choices != poll.choices {
            return None;
        }
        poll.imported_answers = earlier.imported_answers;
    }
    let is_valid_choice = |choice: &Choice| {
        choice.label.len() <= MAX_NAME
            && choice.at.is_some() == poll.is_for_date()
            && choice.at.is_none_or(|at| at <= MAX_TIME)
    };
    let is_valid = (2..=MAX_CHOICES).contains(&poll.choices.len())
        && poll.choices.iter().all(is_valid_choice)
        && poll.closes_at <= MAX_TIME;
    is_valid.then(|| json!(poll))
}
