//! Sharing rounds and draft proposals. Each has a thread of its own, which is named after its ID.

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use super::access::{
    TOPICS, add_post, is_own, participant, read_post, read_thread, read_topics_and_polls,
};
use super::text;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::proposer;
use crate::base::permissions::Operation;
use crate::base::posts::post::{Kind, Post};
use crate::base::register::unsigned::Prepared;

/// The largest draft in bytes, including its saved form.
const MAX_DRAFT: usize = 64_000;

/// A proposal that a member has shared, with the form in which they wrote it.
pub struct Draft<Form> {
    pub spec: ProposalSpec,
    pub form: Form,
}

impl<Form: DeserializeOwned> Draft<Form> {
    /// Returns `None` for a sharing round, and for a draft that was deleted.
    pub fn of(topic: &Post) -> Option<Self> {
        let (spec, form) = serde_json::from_slice(topic.details.as_bytes()).ok()?;
        Some(Self { spec, form })
    }
}

/// Why a member may turn a draft into a proposal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Submitter {
    Author,
    /// A partner's representative in a joint group.
    Representative,
}

/// Returns the drafts or the sharing rounds, newest first. A deleted round stays listed, because of its contributions.
pub async fn list(cx: Context<'_>, group: &Group, kind: Kind) -> Result<Vec<Post>, Error> {
    let mut topics = read_thread(cx, group, TOPICS).await?;
    topics.retain(|topic| topic.kind == kind && (kind == Kind::Round || !topic.text.is_empty()));
    topics.reverse();
    Ok(topics)
}

/// Returns the drafts and sharing rounds that others have started since a Unix time, oldest first.
pub(crate) async fn started_by_others(
    cx: Context<'_>,
    group: &Group,
    since: u64,
) -> Result<Vec<Post>, Error> {
    let (mut topics, _) = read_topics_and_polls(cx, group).await?;
    topics.retain(|topic| topic.at >= since && !topic.text.is_empty() && !is_own(cx, topic));
    Ok(topics)
}

pub async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<Post, Error> {
    let topic = read_post(cx, group, id).await?;
    if topic.thread != TOPICS {
        return Err(Error::missing("no-such-path"));
    }
    Ok(topic)
}

/// Returns the new round's ID.
pub async fn open_round(cx: Context<'_>, group: &Group, question: &str) -> Result<i64, Error> {
    participant(cx, group, Operation::Comment)?;
    let question = text::line("the question", question, MAX_TITLE)?;
    add_post(cx, group, TOPICS, Kind::Round, question, String::new()).await
}

/// Returns the new draft's ID.
pub async fn share_draft<Form: Serialize + Send>(
    cx: Context<'_>,
    group: &Group,
    draft: Draft<Form>,
) -> Result<i64, Error> {
    let details = json!([draft.spec, draft.form]).to_string();
    let bytes = details.len();
    if bytes > MAX_DRAFT {
        let detail = detail!("draft-too-large", max_draft = MAX_DRAFT, bytes);
        return Err(Error::forbidden("refused").because(detail));
    }
    // A payment's details were stored as if for a signature.
    let texts = Prepared::of(cx, &draft.spec).await?;
    let id = add_post(cx, group, TOPICS, Kind::Draft, draft.spec.title, details).await?;
    texts.publish(cx.db).await?;
    Ok(id)
}

/// Refuses a caller who may not turn a draft into a proposal.
pub fn submitter(cx: Context<'_>, group: &Group, draft: &Post) -> Result<Submitter, Error> {
    if is_own(cx, draft) {
        return Ok(Submitter::Author);
    }
    match proposer(cx.model, cx.wallet()?, group.address()) {
        Some(member) if !member.is_direct() && member.is_representative() => {
            Ok(Submitter::Representative)
        }
        _ => Err(Error::forbidden("not-yours")),
    }
}

/// Returns a round's speaking order, starting with the member who opened it. It isn't enforced, so absent members delay
/// nobody.
pub fn speaking_order(group: &Group, first: SeatId) -> impl Iterator<Item = SeatId> + Clone {
    let seats = &group.state.seats;
    let earlier = seats.iter().take_while(move |seat| seat.seat < first);
    let circle = seats.starting_at(first).chain(earlier);
    circle
        .filter(|seat| seat.left_at.is_none() && matches!(seat.holder, Holder::Keys { .. }))
        .map(|seat| seat.seat)
}
