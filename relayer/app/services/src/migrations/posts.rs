//! Ties the posts from before anchors existed to their seats and proposals.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;

use crate::base::database::Database;
use crate::base::posts::anchors::{opening, seat_since};

pub(super) async fn unanchored_groups(db: &Database) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar(
        "SELECT DISTINCT grp FROM posts WHERE seat_since = 0 OR (opening = '' AND thread LIKE 'proposal-%')",
    );
    query.fetch_all(db.readers()).await
}

pub(super) async fn anchor(db: &Database, group: &Group) -> sqlx::Result<()> {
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
