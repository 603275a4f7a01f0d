//! Ties each post to one seat and one proposal, although the chain reuses their numbers after a rollback.
//!
//! A seat is identified by the time of its admission. A group that is founded again at the same address has new seats, so
//! it inherits no posts either. Anchors come from contract state, so they survive a rebuilt journal and a pruned node.

use std::sync::Arc;

use folkmoot_journal::{Group, Model};
use folkmoot_rules::{ProposalId, SeatId};
use tokio::sync::watch;

use crate::base::database::Database;

/// `seat_since` of a row from before the column existed. It matches any seat.
pub const UNANCHORED: i64 = 0;
/// `seat_since` and `opening` where the chain has no such seat or proposal. They match nothing.
const NO_SEAT: i64 = -1;
pub const NO_PROPOSAL: &str = "none";
const PROPOSAL_THREAD: &str = "proposal-";

pub fn thread_of(proposal: ProposalId) -> String {
    format!("{PROPOSAL_THREAD}{proposal}")
}

pub fn proposal_of(thread: &str) -> Option<ProposalId> {
    thread.strip_prefix(PROPOSAL_THREAD)?.parse().ok()
}

pub fn seat_since(group: &Group, seat: SeatId) -> i64 {
    let seat = group.state.seats.get(seat);
    seat.map_or(NO_SEAT, |seat| seat.since.cast_signed())
}

/// Whether a stored number and admission time refer to a seat that the group has now, or has had.
pub fn is_same_seat(group: &Group, seat: SeatId, since: i64) -> bool {
    // A group on another site vouches for its own authors.
    since == UNANCHORED
        || group.remote().is_some()
        || (since != NO_SEAT && since == seat_since(group, seat))
}

/// Identifies the proposal of a thread, across amendments. Empty for any other thread, and for an unreadable proposal.
pub fn opening(group: &Group, thread: &str) -> String {
    let id = proposal_of(thread);
    let Some(id) = id.filter(|id| !group.state.unreadable.contains(id)) else {
        return String::new();
    };
    let Some(proposal) = group.proposal(id) else {
        return NO_PROPOSAL.to_owned();
    };
    let (at, hash) = match proposal.versions.first() {
        Some(first) => (first.opened_at, &first.content_hash),
        None => (proposal.view.opened_at, &proposal.view.content_hash),
    };
    format!("{at}/{}", hash.to_hex())
}

/// Anchors the rows that an earlier release wrote, as soon as the journal shows their group. Ends when none is left, or
/// when the journal stops.
pub async fn anchor_older_posts(db: Database, mut models: watch::Receiver<Arc<Model>>) {
    let anchoring = async {
        let waiting = sqlx::query_scalar(
            "SELECT DISTINCT grp FROM posts WHERE seat_since = 0 OR (opening = '' AND thread LIKE 'proposal-%')",
        );
        let mut waiting: Vec<String> = waiting.fetch_all(db.readers()).await?;
        loop {
            let model = Arc::clone(&models.borrow_and_update());
            for group in waiting.iter().filter_map(|address| model.group(address)) {
                anchor_group(&db, group).await?;
            }
            waiting.retain(|address| model.group(address).is_none());
            if waiting.is_empty() || models.changed().await.is_err() {
                return Ok::<_, sqlx::Error>(());
            }
        }
    };
    if let Err(error) = anchoring.await {
        tracing::warn!(%error, "older comments can't be tied to their proposals until the next start");
    }
}

async fn anchor_group(db: &Database, group: &Group) -> Result<(), sqlx::Error> {
    let mut db = db.begin_write().await?;
    let seats = sqlx::query_scalar(
        "SELECT seat FROM posts WHERE grp = $1 UNION SELECT answers.seat FROM answers JOIN posts ON id = poll WHERE grp = $1",
    );
    let seats: Vec<i64> = seats
        .bind(group.address())
        .fetch_all(db.connection())
        .await?;
    for seat in seats {
        for update in [
            "UPDATE posts SET seat_since = $3 WHERE grp = $1 AND seat = $2 AND seat_since = 0 AND NOT (kind = 'share' AND \
             thread IN (SELECT thread FROM posts WHERE grp = $1 AND seat = $2 AND seat_since = $3 AND kind = 'share'))",
            "UPDATE answers SET seat_since = $3 WHERE seat = $2 AND seat_since = 0 AND poll IN (SELECT id FROM posts WHERE grp = $1)",
        ] {
            let update = sqlx::query(update).bind(group.address()).bind(seat);
            update
                .bind(seat_since(
                    group,
                    SeatId(seat.try_into().unwrap_or_default()),
                ))
                .execute(db.connection())
                .await?;
        }
    }
    let threads = sqlx::query_scalar(
        "SELECT DISTINCT thread FROM posts WHERE grp = $1 AND opening = '' AND thread LIKE 'proposal-%'",
    );
    let threads: Vec<String> = threads
        .bind(group.address())
        .fetch_all(db.connection())
        .await?;
    for thread in threads {
        sqlx::query(
            "UPDATE posts SET opening = $1 WHERE grp = $2 AND thread = $3 AND opening = ''",
        )
        .bind(opening(group, &thread))
        .bind(group.address())
        .bind(&thread)
        .execute(db.connection())
        .await?;
    }
    db.commit().await
}
