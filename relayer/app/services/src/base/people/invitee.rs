//! Reads and updates the people on stored lists.

use folkmoot_api::invitation::Batch;
use folkmoot_api::msg::Standing;
use folkmoot_database::internal::from_row;
use folkmoot_journal::Group;
use sqlx::AnyConnection;

use crate::base::database::Database;
use crate::base::register::members::note_change;

/// A person on a stored list.
#[derive(Clone)]
pub struct Invitee {
    pub group: String,
    pub(crate) list: String,
    /// The index of their invitation in its batch.
    pub place: u32,
    pub token: String,
    /// As the chain has it, or will.
    pub name: String,
    standing: String,
    /// Empty if the person has none, or once it has been erased.
    pub email: String,
    delivery: String,
    delivered_key: String,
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

/// The value of the column `delivery` from a change of address until the next link is sent. The column `delivered_key`
/// then names the link that went to the former address, if any.
const READDRESSED: &str = "readdressed";

/// How a link reached its invitee, or failed to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Sent,
    /// The mail server asked to try again later.
    Deferred,
    Failed,
    Printed,
}

impl Outcome {
    const ALL: [Self; 4] = [Self::Sent, Self::Deferred, Self::Failed, Self::Printed];

    /// Returns the value of the column `delivery`.
    const fn as_str(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::Deferred => "deferred",
            Self::Failed => "failed",
            Self::Printed => "printed",
        }
    }
}

/// The part of an invitee's row that says how their link was sent.
pub(crate) struct Dispatch<'a> {
    pub(crate) place: u32,
    pub(crate) has_email: bool,
    delivery: &'a str,
    delivered_key: &'a str,
}

impl<'a> Dispatch<'a> {
    /// Returns a whole list as one text, with a line for each invitee. The driver's cost per row would otherwise dominate.
    pub(crate) async fn lines(
        db: &Database,
        group: &str,
        list: &str,
    ) -> Result<String, sqlx::Error> {
        sqlx::query_scalar(
            "SELECT coalesce(string_agg(place || ' ' || length(email) || ' ' || delivery || ' ' || delivered_key, '\n'), '') \
             FROM invitees WHERE grp = $1 AND list = $2",
        )
        .bind(group)
        .bind(list)
        .fetch_one(db.readers())
        .await
    }

    pub(crate) fn from_line(line: &'a str) -> Option<Self> {
        let mut columns = line.split(' ');
        Some(Self {
            place: columns.next()?.parse().ok()?,
            has_email: columns.next()? != "0",
            delivery: columns.next()?,
            delivered_key: columns.next()?,
        })
    }

    /// Returns what became of the link with this public key.
    pub(crate) fn outcome_of(&self, key: &[u8]) -> Option<Outcome> {
        let mut all = Outcome::ALL.into_iter();
        all.find(|outcome| outcome.as_str() == self.delivery)
            .filter(|_| self.delivered_key == hex::encode(key))
    }
}

impl Invitee {
    /// Whether the person will vote for a co-op in a federation. The invitation then has the co-op's name.
    pub fn is_delegate(&self, group: &Group) -> bool {
        group.is_federation() && self.standing().is_core()
    }

    pub(crate) fn standing(&self) -> Standing {
        let mut others = [Standing::Contributor, Standing::Observer].into_iter();
        others
            .find(|standing| standing.as_str() == self.standing)
            .unwrap_or_default()
    }

    /// Returns what became of the link with this public key.
    pub(crate) fn outcome_of(&self, key: &[u8]) -> Option<Outcome> {
        self.dispatch().outcome_of(key)
    }

    /// Whether the link with this public key was mailed before the group changed this person's address.
    pub(crate) fn went_to_former_address(&self, key: &[u8]) -> bool {
        self.delivery == READDRESSED && self.delivered_key == hex::encode(key)
    }

    /// Whether the group has changed this person's address since `earlier` was read, and nothing has been sent since.
    pub(crate) fn was_readdressed_since(&self, earlier: &Self) -> bool {
        self.delivery == READDRESSED && self.email != earlier.email
    }

    pub(crate) fn dispatch(&self) -> Dispatch<'_> {
        Dispatch {
            place: self.place,
            has_email: !self.email.is_empty(),
            delivery: &self.delivery,
            delivered_key: &self.delivered_key,
        }
    }

    pub(crate) async fn of_token(db: &Database, token: &str) -> Result<Option<Self>, sqlx::Error> {
        sqlx::query_as("SELECT * FROM invitees WHERE token = $1")
            .bind(token)
            .fetch_optional(db.readers())
            .await
    }

    /// Returns a whole list, in the order of its places.
    pub(crate) async fn of_list(
        db: &Database,
        group: &str,
        list: &str,
    ) -> Result<Vec<Self>, sqlx::Error> {
        sqlx::query_as("SELECT * FROM invitees WHERE grp = $1 AND list = $2 ORDER BY place")
            .bind(group)
            .bind(list)
            .fetch_all(db.readers())
            .await
    }

    /// Returns the people at some places of a list, in any order.
    pub(crate) async fn at_places(
        db: &Database,
        group: &str,
        list: &str,
        places: &[u32],
    ) -> Result<Vec<Self>, sqlx::Error> {
        if places.is_empty() {
            return Ok(Vec::new());
        }
        let places = places
            .iter()
            .map(u32::to_string)
            .collect::<Vec<_>>()
            .join(", ");
        let select =
            format!("SELECT * FROM invitees WHERE grp = $1 AND list = $2 AND place IN ({places})");
        sqlx::query_as(sqlx::AssertSqlSafe(select))
            .bind(group)
            .bind(list)
            .fetch_all(db.readers())
            .await
    }

    /// Returns the first batch that names this person's list. A later one can't admit them again.
    pub(crate) fn batch<'g>(&self, group: &'g Group) -> Option<&'g Batch> {
        let mut batches = group.batches().iter();
        batches.find(|batch| batch.spec.list.to_hex() == self.list)
    }

    /// Deletes the request to join, if any, that led to this invitation.
    pub(crate) async fn delete_request(&self, db: &mut AnyConnection) -> Result<(), sqlx::Error> {
        sqlx::query("DELETE FROM join_requests WHERE grp = $1 AND lower(email) = lower($2)")
            .bind(&self.group)
            .bind(&self.email)
            .execute(db)
            .await
            .map(drop)
    }

    /// Stores what became of the link with this public key. If the group has changed the address since this row was read,
    /// a mailed link ends instead.
    pub(crate) async fn store_outcome(
        &self,
        db: &mut AnyConnection,
        key: &[u8],
        outcome: Outcome,
    ) -> Result<(), sqlx::Error> {
        sqlx::query(
            "UPDATE invitees SET delivered_key = $2, \
             delivery = CASE WHEN delivery = $4 AND email <> $5 AND $1 <> $6 THEN delivery ELSE $1 END \
             WHERE token = $3",
        )
            .bind(outcome.as_str())
            .bind(hex::encode(key))
            .bind(&self.token)
            .bind(READDRESSED)
            .bind(&self.email)
            .bind(Outcome::Printed.as_str())
            .execute(db)
            .await
            .map(drop)
    }
}

/// Records whether the link with a public key was mailed. A corrected address is stored only now, because the inviter
/// has signed. It must not belong to a member, whose address needs a second member.
pub async fn record_delivery(
    db: &Database,
    invitee: &Invitee,
    key: &[u8],
    outcome: Outcome,
    corrected_email: Option<&str>,
) -> Result<(), sqlx::Error> {
    let mut transaction = db.begin_write().await?;
    let connection = transaction.connection();
    invitee.store_outcome(connection, key, outcome).await?;
    if let Some(email) = corrected_email {
        // The group's own change of address takes precedence.
        sqlx::query("UPDATE invitees SET email = $1 WHERE token = $2 AND delivery <> $3")
            .bind(email)
            .bind(&invitee.token)
            .bind(READDRESSED)
            .execute(&mut *connection)
            .await?;
        note_change(connection, &invitee.group).await?;
    }
    raise_version(connection, &invitee.group, &invitee.list).await?;
    transaction.commit().await
}

/// Sends later links for a place to a new address, and ends a link that was mailed to the old one.
pub(crate) async fn readdress(
    db: &mut AnyConnection,
    group: &str,
    list: &str,
    place: u32,
    email: &str,
) -> Result<(), sqlx::Error> {
    sqlx::query(
        "UPDATE invitees SET email = $1, delivery = $2, \
         delivered_key = CASE WHEN delivery = $3 THEN '' ELSE delivered_key END \
         WHERE grp = $4 AND list = $5 AND place = $6",
    )
    .bind(email)
    .bind(READDRESSED)
    .bind(Outcome::Printed.as_str())
    .bind(group)
    .bind(list)
    .bind(i64::from(place))
    .execute(&mut *db)
    .await?;
    raise_version(db, group, list).await
}

/// Returns a number that changes whenever a list's rows or keys do.
pub(crate) async fn version(db: &Database, group: &str, list: &str) -> Result<i64, sqlx::Error> {
    let version =
        sqlx::query_scalar("SELECT version FROM invitation_lists WHERE grp = $1 AND list = $2")
            .bind(group)
            .bind(list)
            .fetch_optional(db.readers())
            .await?;
    Ok(version.unwrap_or_default())
}

/// Makes every process reload its cached copy of a list.
pub(crate) async fn raise_version(
    db: &mut AnyConnection,
    group: &str,
    list: &str,
) -> Result<(), sqlx::Error> {
    sqlx::query(
        "INSERT INTO invitation_lists (grp, list) VALUES ($1, $2) \
         ON CONFLICT (grp, list) DO UPDATE SET version = invitation_lists.version + 1",
    )
    .bind(group)
    .bind(list)
    .execute(db)
    .await
    .map(drop)
}
