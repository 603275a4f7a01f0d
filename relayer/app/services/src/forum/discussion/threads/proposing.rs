//! Links a thread to the proposals that came from it.
//!
//! A proposal has no number until it is signed, and in a joint group until a partner has voted to pass it on. So a note
//! records the title and the content hash that were prepared, and its author's next such proposal is the thread's.
//! Anybody can propose a shared draft. A request for payment has no hash yet, and neither has a note of release 0.1.2.

use cosmwasm_std::HexBinary;
use folkmoot_api::msg::Origin;
use folkmoot_journal::{Group, Proposal};
use serde_json::json;

use super::thread::{Thread, read};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::posts::anchors;
use crate::base::posts::post::{Kind, Post};
use crate::base::proposal_content::was_prepared;
use crate::forum::discussion::access::{
    is_readable, may_read_thread, new_post, participant_in, read_thread,
};
use crate::forum::discussion::store::Posts;

/// The thread that holds the notes. Each replies to its thread's opening post, so the link survives an import.
const PROPOSED: &str = "proposed";

/// Records that the caller is preparing a proposal from a thread.
pub async fn note_proposal(
    cx: Context<'_>,
    group: &Group,
    thread: i64,
    title: &str,
    hash: Option<HexBinary>,
    is_draft: bool,
) -> Result<(), Error> {
    read(cx, group, thread).await?;
    let details = json!({ "reply_to": thread, "by_author": !is_draft, "hash": hash }).to_string();
    let mut note = new_post(
        cx,
        group,
        PROPOSED,
        Kind::Comment,
        title.to_owned(),
        details,
    )?;
    // It is compared with the block time at which a proposal opened.
    note.at = cx.now();
    Posts(cx.db).add(&note).await.map(drop)
}

fn proposal_of<'g>(group: &'g Group, note: &Post) -> Option<&'g Proposal> {
    let details: serde_json::Value = serde_json::from_slice(note.details.as_bytes()).ok()?;
    let hash = details["hash"]
        .as_str()
        .and_then(|hex| HexBinary::from_hex(hex).ok());
    let newest_first = group.latest_opened();
    let later = newest_first.take_while(|proposal| proposal.view.opened_at >= note.at);
    later
        .filter(|proposal| {
            was_prepared(proposal, &note.text, hash.as_ref()) && has_proposer(group, note, proposal)
        })
        .last()
}

/// Whether a proposal is from the member or partner that a note expects, if it expects any.
fn has_proposer(group: &Group, note: &Post, proposal: &Proposal) -> bool {
    if !note.expects_own_proposal() {
        return true;
    }
    let Origin::Own { seat } = proposal.view.origin else {
        return false;
    };
    let author = note.author();
    if author.is_direct() {
        return seat == author.seat;
    }
    // In a federation, the author's group may have no seat of its own.
    let seats = group.state.seats.with_key(&author.home);
    seats.is_empty() || seats.iter().any(|partner| partner.seat == seat)
}

/// Returns the proposals that came from a thread, oldest first.
pub async fn proposals_from<'g>(
    cx: Context<'_>,
    group: &'g Group,
    thread: &Thread,
) -> Result<Vec<&'g Proposal>, Error> {
    let mut notes = read_thread(cx, group, PROPOSED).await?;
    notes.retain(|note| note.reply_to() == Some(thread.post.id));
    let mut found: Vec<_> = notes
        .iter()
        .filter_map(|note| proposal_of(group, note))
        .collect();
    found.sort_by_key(|proposal| proposal.view.proposal);
    found.dedup_by_key(|proposal| proposal.view.proposal);
    Ok(found)
}

/// Returns the thread that a proposal came from, if the caller may read it.
pub async fn origin_of(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<Option<Thread>, Error> {
    let notes = Posts(cx.db).thread(group, PROPOSED).await?;
    origin_among(cx, group, proposal, &notes).await
}

/// Returns the posts under a proposal, oldest first, and its [`origin_of`]. Most proposals need one statement.
pub async fn discussion_of(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<(Vec<Post>, Option<Thread>), Error> {
    let thread = anchors::thread_of(proposal.view.proposal);
    participant_in(cx, group, &thread, Operation::ReadDiscussion)?;
    let threads = [thread.as_str(), PROPOSED];
    let (mut posts, notes) = Posts(cx.db).two_threads(group, threads).await?;
    posts.retain(|post| is_readable(cx, group, post));
    let origin = origin_among(cx, group, proposal, &notes).await?;
    Ok((posts, origin))
}

async fn origin_among(
    cx: Context<'_>,
    group: &Group,
    proposal: &Proposal,
    notes: &[Post],
) -> Result<Option<Thread>, Error> {
    // An oversight group reads a proposal's own discussion, but not the team's threads.
    if !may_read_thread(cx, group, PROPOSED) {
        return Ok(None);
    }
    let is_its_note = |note: &&Post| {
        was_prepared(proposal, &note.text, None)
            && is_readable(cx, group, note)
            && proposal_of(group, note)
                .is_some_and(|found| found.view.proposal == proposal.view.proposal)
    };
    let Some(id) = notes.iter().rfind(is_its_note).and_then(Post::reply_to) else {
        return Ok(None);
    };
    match read(cx, group, id).await {
        Err(error) if matches!(error.status, 403 | 404) => Ok(None),
        found => found.map(Some),
    }
}
