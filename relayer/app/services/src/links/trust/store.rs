//! The table `link_evidence`, which holds a JSON value for each link, kind, name and position.

use std::collections::BTreeMap;

use serde::Serialize;
use serde::de::DeserializeOwned;
use sqlx::AnyConnection;

use crate::base::database::Database;
use crate::base::error::Error;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// How far this site has read the partner's attachments.
    Cursor,
    /// How far this site has copied the proxy's evidence.
    Indexed,
    /// How far this site has searched its own statements for the partner's that the proxy doesn't list as evidence.
    Searched,
    /// This site's notice to an oversight group, by its hash.
    Notice,
    /// A partner's counted vote or veto, by proposal and the evidence's index.
    Vote,
    /// A partner's key change or farewell, by the evidence's index.
    Change,
    /// The result of checking a vote's record, by the question's hash.
    Finding,
    /// A part of a partner's record, by the question's hash.
    RecordPart,
    /// The record of this site's own vote, by mirror.
    OwnRecord,
    /// The account holder's consent to a transfer, by the address of the paying group's copy.
    Consent,
    /// An attachment that this release can't read, in order of arrival.
    Unread,
    /// The number and size of the [`Kind::Unread`] attachments.
    UnreadTotals,
}

impl Kind {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Cursor => "cursor",
            Self::Indexed => "indexed",
            Self::Searched => "searched",
            Self::Notice => "notice",
            Self::Vote => "vote",
            Self::Change => "change",
            Self::Finding => "finding",
            Self::RecordPart => "record-part",
            Self::OwnRecord => "own-record",
            Self::Consent => "consent",
            Self::Unread => "unread",
            Self::UnreadTotals => "unread-totals",
        }
    }
}

/// One link's rows.
#[derive(Clone, Copy)]
pub(crate) struct Store<'a> {
    pub db: &'a Database,
    pub proxy: &'a str,
}

struct Row {
    kind: Kind,
    name: String,
    position: u64,
    body: String,
}

/// Changes that are stored together, or not at all.
#[derive(Default)]
pub(crate) struct Changes {
    cleared: Vec<(Kind, String)>,
    rows: Vec<Row>,
}

impl Changes {
    /// Removes a name's rows at every position, before the other changes are made.
    pub fn clear(&mut self, kind: Kind, name: &str) {
        self.cleared.push((kind, name.to_owned()));
    }

    pub fn put(&mut self, kind: Kind, name: &str, value: &impl Serialize) -> Result<(), Error> {
        self.put_at(kind, name, 0, value)
    }

    pub(crate) fn put_at(
        &mut self,
        kind: Kind,
        name: &str,
        position: u64,
        value: &impl Serialize,
    ) -> Result<(), Error> {
        self.rows.push(Row {
            kind,
            name: name.to_owned(),
            position,
            body: serde_json::to_string(value).map_err(damaged)?,
        });
        Ok(())
    }
}

pub(crate) fn damaged(error: serde_json::Error) -> Error {
    Error::try_later().because(error)
}

fn parse<T: DeserializeOwned>(bodies: &[String]) -> Result<Vec<T>, Error> {
    let values = bodies
        .iter()
        .map(|body| serde_json::from_slice(body.as_bytes()));
    values.collect::<Result<_, _>>().map_err(damaged)
}

impl Store<'_> {
    /// Returns a name's values in order of position.
    pub async fn all<T: DeserializeOwned>(self, kind: Kind, name: &str) -> Result<Vec<T>, Error> {
        let query = sqlx::query_scalar(
            "SELECT body FROM link_evidence WHERE proxy = $1 AND kind = $2 AND name = $3 ORDER BY place",
        );
        let query = query.bind(self.proxy).bind(kind.as_str()).bind(name);
        let bodies: Vec<String> = query.fetch_all(self.db.readers()).await?;
        parse(&bodies)
    }

    pub async fn last<T: DeserializeOwned>(
        self,
        kind: Kind,
        name: &str,
    ) -> Result<Option<T>, Error> {
        Ok(self.all(kind, name).await?.pop())
    }

    /// `now` is the chain's time, in Unix seconds.
    pub async fn save(self, changes: Changes, now: u64) -> Result<(), Error> {
        let mut transaction = self.db.begin_write().await?;
        for (kind, name) in changes.cleared {
            sqlx::query("DELETE FROM link_evidence WHERE proxy = $1 AND kind = $2 AND name = $3")
                .bind(self.proxy)
                .bind(kind.as_str())
                .bind(name)
                .execute(transaction.connection())
                .await?;
        }
        for row in changes.rows {
            self.write(transaction.connection(), row, now).await?;
        }
        Ok(transaction.commit().await?)
    }

    async fn write(self, connection: &mut AnyConnection, row: Row, now: u64) -> sqlx::Result<()> {
        sqlx::query(
            "INSERT INTO link_evidence (proxy, kind, name, place, body, at) VALUES ($1, $2, $3, $4, $5, $6) \
             ON CONFLICT (proxy, kind, name, place) DO UPDATE SET body = excluded.body",
        )
        .bind(self.proxy)
        .bind(row.kind.as_str())
        .bind(row.name)
        .bind(row.position.cast_signed())
        .bind(row.body)
        .bind(now.cast_signed())
        .execute(connection)
        .await
        .map(drop)
    }
}

/// Returns the last value of each name that was stored at this time or later, on every link, each with its proxy.
pub(crate) async fn since<T: DeserializeOwned>(
    db: &Database,
    kind: Kind,
    from: u64,
) -> Result<Vec<(String, T)>, Error> {
    let query = sqlx::query_as(
        "SELECT proxy, name, body FROM link_evidence WHERE kind = $1 AND at >= $2 ORDER BY place",
    );
    let query = query.bind(kind.as_str()).bind(from.cast_signed());
    let rows: Vec<(String, String, String)> = query.fetch_all(db.readers()).await?;
    let by_name = rows
        .into_iter()
        .map(|(proxy, name, body)| ((proxy, name), body));
    let mut all = Vec::new();
    for ((proxy, _), body) in by_name.collect::<BTreeMap<_, _>>() {
        all.push((
            proxy,
            serde_json::from_slice(body.as_bytes()).map_err(damaged)?,
        ));
    }
    Ok(all)
}
