//! Stores the people who are to be invited, and the founder's email address.

use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::limits::BATCH_SECONDS;
use folkmoot_api::msg::Standing;
use folkmoot_rules::SeatId;
use sqlx::AnyConnection;

use crate::database::{Database, ROWS_PER_INSERT, insert_rows};
use crate::register::{Privacy, PrivateText, Reference, TextKind, add_texts};
use crate::secret::random_token;

/// Takes the place of a list's hash in the row with the founder's email address. That row's place is the founder's seat, and
/// it has no name. It is exported, archived and erased like an invited member's row.
pub const FOUNDER_LIST: &str = "founder";

/// How long the details of somebody who doesn't join are kept, in seconds. It allows for the vote and for the batch.
const RETENTION: u64 = 2 * BATCH_SECONDS;

pub struct Person {
    pub name: String,
    pub email: String,
    pub standing: Standing,
}

/// A list that hasn't been stored yet.
pub struct NewList {
    /// Each has the name that its seat will have on the chain.
    people: Vec<Person>,
    /// The private names, and last the record of the list.
    texts: Vec<PrivateText>,
    reference: Reference,
}

impl NewList {
    /// The same people and `secret` give the same list.
    pub fn new(mut people: Vec<Person>, privacy: Privacy, secret: &str) -> Self {
        let mut texts = Vec::new();
        for (place, person) in people
            .iter_mut()
            .enumerate()
            .filter(|_| privacy.hides_names())
        {
            let name = PrivateText::new(TextKind::Name, std::mem::take(&mut person.name));
            let name = name.salted_by(&format!("{secret} invitee {place} {}", person.email));
            person.name = name.reference().to_string();
            texts.push(name);
        }
        let names: Vec<_> = people.iter().map(|person| &person.name).collect();
        let record = PrivateText::record(&names).salted_by(secret);
        let reference = record.reference();
        texts.push(record);
        Self {
            people,
            texts,
            reference,
        }
    }

    pub fn spec(&self, inviter: SeatId) -> BatchSpec {
        BatchSpec {
            count: self.people.len().try_into().unwrap_or(u32::MAX),
            inviter,
            voting: self.people.iter().any(|one| one.standing.is_core()),
            list: self.reference.0.into(),
        }
    }

    pub async fn store(
        &self,
        db: &mut AnyConnection,
        group: &str,
        now: u64,
    ) -> Result<(), sqlx::Error> {
        add_texts(db, group, &self.texts, now).await?;
        let columns = [
            "grp",
            "list",
            "place",
            "token",
            "name",
            "standing",
            "email",
            "keep_until",
        ];
        let people = Vec::from_iter((0_i64..).zip(&self.people));
        for chunk in people.chunks(ROWS_PER_INSERT) {
            let mut insert = sqlx::query(insert_rows("invitees", &columns, chunk.len()));
            for (place, person) in chunk {
                insert = insert
                    .bind(group)
                    .bind(self.reference.hex())
                    .bind(place)
                    .bind(random_token())
                    .bind(&person.name)
                    .bind(person.standing.as_str())
                    .bind(&person.email)
                    .bind((now + RETENTION).cast_signed());
            }
            insert.execute(&mut *db).await?;
        }
        Ok(())
    }
}

pub(super) async fn store_founder_email(
    db: &mut AnyConnection,
    group: &str,
    seat: SeatId,
    email: &str,
) -> Result<(), sqlx::Error> {
    sqlx::query(
        "INSERT INTO invitees (grp, list, place, token, name, standing, email, keep_until) \
         VALUES ($1, $2, $3, $4, '', 'core', $5, 0) ON CONFLICT DO NOTHING",
    )
    .bind(group)
    .bind(FOUNDER_LIST)
    .bind(i64::from(seat.0))
    .bind(random_token())
    .bind(email)
    .execute(db)
    .await
    .map(drop)
}

/// Returns the founder's seat and email address, if the founder gave an address.
pub async fn founder_email(
    db: &Database,
    group: &str,
) -> Result<Option<(SeatId, String)>, sqlx::Error> {
    let row: Option<(i64, String)> =
        sqlx::query_as("SELECT place, email FROM invitees WHERE grp = $1 AND list = $2")
            .bind(group)
            .bind(FOUNDER_LIST)
            .fetch_optional(db.readers())
            .await?;
    Ok(row.and_then(|(seat, email)| Some((SeatId(seat.try_into().ok()?), email))))
}
