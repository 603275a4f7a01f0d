//! Shares the answers that this site's members give to a joint group's polls.
//!
//! Each group's answers travel as one post, sorted, so that the other site can't tell who chose what. Only a poll for a
//! date has names, because it shows them to all partners.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use serde_json::json;

use super::authors::Authors;
use super::items::{POST_KEY, SharedAuthor, SharedPost, Thread};
use crate::base::posts::post::{Kind, Post};
use crate::base::secret::id_of;
use crate::forum::discussion::polls::{Details, SharedAnswer, SharedAnswers, local_answers};
use crate::links::json::to_json;

/// The most members of one group whose names are sent. The others are only counted.
const MAX_NAMED: usize = 500;
/// A post without a text would count as erased.
const TEXT: &str = "answers";

/// Returns a key and a post for each of this site's groups whose members have answered a poll.
pub(super) async fn to_send(
    authors: Authors<'_>,
    group: &Group,
    poll: &Post,
    poll_key: &str,
) -> sqlx::Result<Vec<(String, SharedPost)>> {
    let Authors { db, scope, .. } = authors;
    let Some(details) = Details::parse(&poll.details) else {
        return Ok(Vec::new());
    };
    let mut local = local_answers(db, scope.chain, group, poll.id, details.closes_at).await?;
    local.sort_by(|one, other| one.author.cmp(&other.author));
    let mut by_home = BTreeMap::<&str, Vec<SharedAnswer>>::new();
    for answer in &local {
        let home = if answer.author.is_direct() {
            group.address()
        } else {
            answer.author.home.as_str()
        };
        let answers = by_home.entry(home).or_default();
        let name = if details.is_for_date() && answers.len() < MAX_NAMED {
            authors.name(home, answer.author.seat, poll.at).await?
        } else {
            String::new()
        };
        let choice = answer.choice;
        answers.push(SharedAnswer { choice, name });
    }
    // A closed poll keeps the choices of members who have erased their data.
    for &choice in &details.imported_answers {
        let name = String::new();
        let answers = by_home.entry(scope.local.address()).or_default();
        answers.push(SharedAnswer { choice, name });
    }
    let mut all = Vec::new();
    for (home, mut answers) in by_home {
        answers.sort();
        let id = id_of(&to_json(&(poll_key, &scope.proxy.own().chain_id, home)));
        let post = SharedPost {
            group: scope.place(group),
            thread: Thread::Answers(poll_key.to_owned()),
            opening: String::new(),
            founded_at: poll.joint_since,
            kind: Kind::Poll,
            at: poll.at,
            text: TEXT.to_owned(),
            is_announcement: false,
            reply_to: None,
            author: SharedAuthor {
                group: home.to_owned(),
                number: 0,
                name: String::new(),
            },
            details: json!(SharedAnswers { answers }),
            content: None,
        };
        all.push((format!("{POST_KEY}answers-{id}"), post));
    }
    Ok(all)
}
