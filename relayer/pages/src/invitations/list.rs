//! The lists of people who are to be invited.

use std::collections::{HashMap, HashSet};

use folkmoot_api::action::Action;
use folkmoot_api::invitation::Batch;
use folkmoot_api::limits::BATCH_SECONDS;
use folkmoot_api::msg::Standing;
use folkmoot_database::internal::from_row;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::SeatId;
use folkmoot_services::founding::FOUNDER_LIST;
pub(crate) use folkmoot_services::founding::{NewList, Person};
use sqlx::AnyConnection;

use crate::database::Database;
use crate::register::{Reference, add_texts};

/// A person on a stored list.
#[derive(Clone)]
pub(crate) struct Invitee {
    pub(super) group: String,
    pub(super) list: String,
    /// The index of their invitation in its batch.
    pub(super) place: u32,
    pub(crate) token: String,
    /// As the chain has it, or will.
    pub(crate) name: String,
    standing: String,
    /// Empty if the person has none, or once it has been erased.
    pub(crate) email: String,
    pub(super) delivery: String,
    pub(super) delivered_key: String,
}

from_row!(Invitee {
    group = "grp",
    list,
    place as i64,
    token,
    name,
    standing,
    email,
    delivery,
    delivered_key,
});

impl Invitee {
    pub(super) fn standing(&self) -> Standing {
        let mut others = [Standing::Contributor, Standing::Observer].into_iter();
        others
            .find(|one| one.as_str() == self.standing)
            .unwrap_or_default()
    }

    pub(super) async fn of_token(db: &Database, token: &str) -> Result<Option<Self>, sqlx::Error> {
        let found = sqlx::query_as("SELECT * FROM invitees WHERE token = $1").bind(token);
        found.fetch_optional(db.readers()).await
    }

    pub(super) async fn of_batch(
        db: &Database,
        group: &Group,
        batch: &Batch,
    ) -> Result<Vec<Self>, sqlx::Error> {
        let all =
            sqlx::query_as("SELECT * FROM invitees WHERE grp = $1 AND list = $2 ORDER BY place");
        let all = all.bind(group.address()).bind(batch.spec.list.to_hex());
        all.fetch_all(db.readers()).await
    }

    /// Returns the invitation with which a member joined, or the founder's row, unless the seat has passed to somebody else.
    pub(crate) async fn of_seat(
        db: &Database,
        group: &Group,
        seat: SeatId,
    ) -> Result<Option<Self>, sqlx::Error> {
        if group.successions().contains_key(&seat) {
            return Ok(None);
        }
        let (list, place) = match group.invitation_of(seat) {
            Some((batch, place)) => (batch.spec.list.to_hex(), place),
            None => (FOUNDER_LIST.to_owned(), seat.0),
        };
        let found =
            sqlx::query_as("SELECT * FROM invitees WHERE grp = $1 AND list = $2 AND place = $3");
        let found = found.bind(group.address()).bind(list);
        found
            .bind(i64::from(place))
            .fetch_optional(db.readers())
            .await
    }

    /// Returns the first batch that names this person's list. A later one can't admit them again.
    pub(super) fn batch<'g>(&self, group: &'g Group) -> Option<&'g Batch> {
        let mut batches = group.batches().iter();
        batches.find(|batch| batch.spec.list.to_hex() == self.list)
    }
}

/// Returns the invitees who are members, can still join, or are the subject of a vote.
pub(super) async fn invited(
    db: &Database,
    group: &Group,
    now: u64,
) -> Result<Vec<Invitee>, sqlx::Error> {
    let proposals = group.unfinished();
    let proposed =
        proposals
            .flat_map(|one| &one.content.actions)
            .filter_map(|action| match action {
                Action::Invite(spec) => Some(spec.list.to_hex()),
                _ => None,
            });
    let proposed: HashSet<String> = proposed.collect();
    let batches = group.batches().iter();
    let batches: HashMap<_, _> = batches
        .map(|one| (one.spec.list.to_hex(), (one, group.claims(one.batch))))
        .collect();
    let all = sqlx::query_as("SELECT * FROM invitees WHERE grp = $1").bind(group.address());
    let mut all: Vec<Invitee> = all.fetch_all(db.readers()).await?;
    all.retain(|one| match batches.get(&one.list) {
        Some((batch, claims)) => match claims.get(&one.place) {
            Some(seat) => (group.state.seats.get(*seat)).is_some_and(|seat| seat.left_at.is_none()),
            None => group.is_open(batch, now),
        },
        None => proposed.contains(&one.list),
    });
    Ok(all)
}

/// Deletes the names and addresses of people who never joined, and old requests to join.
pub(crate) async fn forget_unclaimed(db: &Database, model: &Model) -> Result<(), sqlx::Error> {
    let now = model.now.at;
    let due = sqlx::query_as(
        "SELECT * FROM invitees WHERE keep_until > 0 AND keep_until < $1 LIMIT 1000",
    );
    let due: Vec<Invitee> = due.bind(now.cast_signed()).fetch_all(db.readers()).await?;
    let mut claims = HashMap::new();
    for one in due {
        let group = model.group(&one.group);
        // Without the group's whole history, a member could be mistaken for somebody who never joined.
        let is_uncertain = model.position == 0
            || model.unread.contains_key(&one.group)
            || group.is_some_and(|group| group.history.missing_to.is_some());
        let batch = group.and_then(|group| Some((group, one.batch(group)?)));
        let has_joined = batch.is_some_and(|(group, batch)| {
            let key = (one.group.clone(), batch.batch);
            let claims = claims
                .entry(key)
                .or_insert_with(|| group.claims(batch.batch));
            claims.contains_key(&one.place)
        });
        let mut transaction = db.begin_write().await?;
        let open_until = batch
            .map(|(_, batch)| batch.until)
            .filter(|until| *until > now);
        let ask_again = is_uncertain.then_some(now + BATCH_SECONDS);
        if let Some(until) = has_joined.then_some(0).or(open_until).or(ask_again) {
            let keep = sqlx::query("UPDATE invitees SET keep_until = $1 WHERE token = $2");
            keep.bind(until.cast_signed())
                .bind(&one.token)
                .execute(transaction.connection())
                .await?;
        } else {
            one.delete(transaction.connection(), now).await?;
        }
        transaction.commit().await?;
    }
    let requests = sqlx::query("DELETE FROM join_requests WHERE at < $1");
    let before = now.saturating_sub(BATCH_SECONDS).cast_signed();
    requests.bind(before).execute(db.writer()).await.map(drop)
}

impl Invitee {
    /// Deletes the request to join, if any, that led to this invitation.
    pub(crate) async fn delete_request(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        let delete =
            sqlx::query("DELETE FROM join_requests WHERE grp = $1 AND lower(email) = lower($2)");
        delete
            .bind(&self.group)
            .bind(&self.email)
            .execute(db)
            .await
            .map(drop)
    }

    async fn delete(&self, db: &mut AnyConnection, now: u64) -> Result<(), sqlx::Error> {
        let row = sqlx::query("DELETE FROM invitees WHERE token = $1");
        row.bind(&self.token).execute(&mut *db).await?;
        let hash = Reference::parse(&self.name)
            .map(Reference::hex)
            .unwrap_or_default();
        let name = sqlx::query("DELETE FROM private_texts WHERE grp = $1 AND hash = $2");
        name.bind(&self.group).bind(hash).execute(&mut *db).await?;
        add_texts(db, &self.group, &[], now).await
    }
}
