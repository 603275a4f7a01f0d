//! Stores the people who are to be invited, and the founder's email address.

use std::collections::HashSet;

use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::limits::{BATCH_SECONDS, MAX_INVITATIONS, MAX_NAME};
use folkmoot_api::msg::Standing;
use folkmoot_detail::{Detail, detail};
use folkmoot_input::members::has_email;
use folkmoot_rules::{SeatId, Seconds, check_line};
use sha2::{Digest, Sha256};
use sqlx::AnyConnection;

use crate::base::context::Context;
use crate::base::database::{ROWS_PER_INSERT, insert_rows};
use crate::base::error::Error;
use crate::base::register::members::{
    FOUNDER_LIST, ListKind, ListRecord, ListedFigures, note_change,
};
use crate::base::register::{Privacy, PrivateText, Reference, TextKind, add_texts, unsigned};
use crate::base::secret::random_token;

/// How long the details of somebody who is only invited are kept, in seconds. It allows for the vote and for the batch.
const RETENTION: u64 = 2 * BATCH_SECONDS;

/// When to look first whether a list has been signed. An unsigned list stays for as long as its order could be valid.
const SIGNING_PERIOD: Seconds = Seconds::days(2);

/// Starts the salt of a shuffled list's record. Lists of earlier releases have their rows' order, and a wholly random salt.
pub(crate) const SHUFFLED_SALT_PREFIX: &str = "5affa1ed";

pub struct Person {
    pub name: String,
    pub email: String,
    pub standing: Standing,
}

fn invalid(detail: impl Into<Detail>) -> Error {
    Error::invalid("refused").because(detail)
}

/// The contract can't check a private name, because it sees only the reference.
pub(crate) fn check_name(name: &str) -> Result<(), Error> {
    if name.trim().is_empty() || name.len() > MAX_NAME {
        return Err(invalid(detail!(
            "member-name-length",
            limit = MAX_NAME,
            bytes = name.len()
        )));
    }
    if has_email(name) {
        return Err(invalid(detail!(
            "name-with-email",
            name = format!("{name:?}")
        )));
    }
    check_line("member's name", name).map_err(|error| invalid(Detail::of_contract(&error)))
}

pub(crate) fn check_length(count: usize) -> Result<(), Error> {
    if count > MAX_INVITATIONS as usize {
        return Err(invalid(detail!(
            "too-many-invitees",
            limit = MAX_INVITATIONS,
            count
        )));
    }
    Ok(())
}

/// Checks a list that no form has validated.
pub fn check_people(people: &[Person]) -> Result<(), Error> {
    check_length(people.len())?;
    let mut seen = HashSet::new();
    for Person { name, email, .. } in people {
        check_name(name)?;
        if !seen.insert((name.to_lowercase(), email.to_lowercase())) {
            return Err(invalid(detail!(
                "name-listed-twice",
                name = format!("{name:?}")
            )));
        }
    }
    Ok(())
}

/// Puts people in an order that can't be guessed without the secret. A place becomes public when its invitation is
/// claimed, so the order of the rows would tell a stranger who each member is. Also returns the place of each row.
fn shuffle(people: Vec<Person>, secret: &str) -> (Vec<Person>, Vec<u32>) {
    let mut rows: Vec<_> = people.into_iter().enumerate().collect();
    rows.sort_by_cached_key(|(row, person)| {
        let Person { name, email, .. } = person;
        Sha256::digest(format!("{secret} order {row} {name} {email}"))
    });
    let mut places = vec![0; rows.len()];
    for (place, (row, _)) in (0..).zip(&rows) {
        places[*row] = place;
    }
    (rows.into_iter().map(|(_, person)| person).collect(), places)
}

/// A list's details besides names and addresses. Each slice is empty, or has an item for each person.
#[derive(Clone, Copy, Default)]
pub(crate) struct ListTerms<'a> {
    pub kind: ListKind,
    /// The entry that the person has already.
    pub continued: &'a [Option<SeatId>],
    pub figures: &'a [ListedFigures],
}

/// A list that hasn't been stored yet.
pub(crate) struct NewList {
    /// In the order of their places. Each has the name that its seat will have on the chain.
    people: Vec<Person>,
    /// The place of each person, in the order in which they were given.
    pub(super) places: Vec<u32>,
    /// The private names, and last the record of the list.
    texts: Vec<PrivateText>,
    reference: Reference,
}

impl NewList {
    /// The same arguments give the same list.
    pub fn new(people: Vec<Person>, terms: ListTerms<'_>, privacy: Privacy, secret: &str) -> Self {
        let (mut people, places) = shuffle(people, secret);
        let mut texts = Vec::new();
        for (place, person) in people.iter_mut().enumerate() {
            // A public name is stored apart from the list too, so that it can be erased until the chain has it.
            let name = if privacy.hides_names() {
                PrivateText::new(TextKind::Name, person.name.clone())
            } else {
                PrivateText::record(&person.name)
            };
            let name = name.salted_by(&format!("{secret} invitee {place} {}", person.email));
            if privacy.hides_names() {
                person.name = name.reference().to_string();
            }
            texts.push(name);
        }
        let entries = places.iter().zip(terms.continued);
        let mut figures: Vec<_> = places
            .iter()
            .copied()
            .zip(terms.figures.iter().cloned())
            .collect();
        figures.retain(|(_, figures)| *figures != ListedFigures::default());
        figures.sort_by_key(|(place, _)| *place);
        let record = ListRecord {
            names: texts
                .iter()
                .map(|name| name.reference().to_string())
                .collect(),
            kind: Some(terms.kind),
            figures,
            entries: entries
                .filter_map(|(place, entry)| Some((*place, (*entry)?)))
                .collect(),
        };
        let record = PrivateText::record(&record).salted_by(secret);
        let record = record.marked(SHUFFLED_SALT_PREFIX);
        let reference = record.reference();
        texts.push(record);
        Self {
            people,
            places,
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
        self.store_people(db, group, now).await
    }

    /// Stores a list that the caller has yet to sign for. Its names stay hidden until then.
    pub(crate) async fn store_unsigned(
        &self,
        cx: Context<'_>,
        db: &mut AnyConnection,
        group: &str,
    ) -> Result<(), Error> {
        unsigned::keep(cx, db, group, &self.texts).await?;
        Ok(self.store_people(db, group, cx.now()).await?)
    }

    async fn store_people(
        &self,
        db: &mut AnyConnection,
        group: &str,
        now: u64,
    ) -> Result<(), sqlx::Error> {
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
        let people: Vec<_> = (0_i64..).zip(&self.people).collect();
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
        note_change(db, group).await
    }

    /// Makes the stored list expire soon, unless a proposal or a batch refers to it by then.
    pub(crate) async fn await_signature(
        &self,
        db: &mut AnyConnection,
        group: &str,
        author: SeatId,
        now: u64,
    ) -> Result<(), sqlx::Error> {
        sqlx::query(
            "INSERT INTO invitation_lists (grp, list, author, sign_by) VALUES ($1, $2, $3, $4)",
        )
        .bind(group)
        .bind(self.reference.hex())
        .bind(i64::from(author.0))
        .bind(SIGNING_PERIOD.after(now).cast_signed())
        .execute(db)
        .await
        .map(drop)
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
    .execute(&mut *db)
    .await?;
    note_change(db, group).await
}
