//! The queries for receipts, bank statements and settings.

use folkmoot_rules::SeatId;
use serde::de::DeserializeOwned;
use serde_json::Value;
use sqlx::{AnyConnection, AnyExecutor};

use super::unreadable;
use crate::base::database::Database;
use crate::base::file_store::receipts::Body;
use crate::base::register::Reference;

/// Every member's notices need these small settings, so one statement reads them all.
const FOR_NOTICES: [&str; 2] = ["account", "founding"];

/// Returns a receipt. Until it is signed, only the `wallet` that uploaded it gets it.
pub(crate) async fn receipt(
    db: &Database,
    group: &str,
    hash: &str,
    wallet: &str,
) -> sqlx::Result<Option<Vec<u8>>> {
    let query = sqlx::query(
        "SELECT hash FROM private_texts WHERE grp = $1 AND hash = $2 AND kind = 'file' AND (hidden = 0 OR author = $3)",
    );
    let query = query.bind(group).bind(hash).bind(wallet);
    if query.fetch_optional(db.readers()).await?.is_none() {
        return Ok(None);
    }
    let body = Body::load(db, group, hash).await?;
    Ok(body.and_then(Body::into_bytes))
}

/// Returns the group and the JSON of each record since a Unix time that contains an address.
pub(crate) async fn records_naming(
    db: &mut AnyConnection,
    address: &str,
    since: i64,
) -> sqlx::Result<Vec<(String, String)>> {
    let query = sqlx::query_as(
        "SELECT grp, body FROM private_texts WHERE kind = 'record' AND at >= $1 AND body LIKE $2",
    );
    query
        .bind(since)
        .bind(format!("%{address}%"))
        .fetch_all(db)
        .await
}

/// Returns the hashes of the requests to pay one of a group's own members.
pub(crate) async fn requests_for(
    db: &Database,
    group: &str,
    seat: SeatId,
) -> sqlx::Result<Vec<String>> {
    let query = sqlx::query_scalar(
        "SELECT hash FROM private_texts WHERE grp = $1 AND kind = 'record' AND body LIKE $2",
    );
    query
        .bind(group)
        .bind(format!("%\"payee\":{{\"member\":{seat}}}%"))
        .fetch_all(db.readers())
        .await
}

pub(crate) async fn delete_name(
    db: &mut AnyConnection,
    group: &str,
    name: Reference,
) -> sqlx::Result<()> {
    let query =
        sqlx::query("DELETE FROM private_texts WHERE grp = $1 AND hash = $2 AND kind = 'record'");
    query
        .bind(group)
        .bind(name.hex())
        .execute(db)
        .await
        .map(drop)
}

/// Returns the rows of the last statement and how it was read, both as JSON.
pub(crate) async fn statement(
    db: &Database,
    group: &str,
) -> sqlx::Result<Option<(String, String)>> {
    let query = sqlx::query_as("SELECT lines, reading FROM bank_statements WHERE grp = $1");
    query.bind(group).fetch_optional(db.readers()).await
}

/// Returns the last statement's file in base64.
pub(crate) async fn statement_file(db: &Database, group: &str) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar("SELECT file FROM bank_statements WHERE grp = $1");
    query.bind(group).fetch_optional(db.readers()).await
}

pub(crate) async fn replace_statement(
    db: &Database,
    group: &str,
    (rows, reading): (String, String),
    file: String,
) -> sqlx::Result<()> {
    let query = sqlx::query(
        "INSERT INTO bank_statements (grp, lines, reading, file) VALUES ($1, $2, $3, $4) \
         ON CONFLICT (grp) DO UPDATE SET lines = $2, reading = $3, file = $4",
    );
    let query = query.bind(group).bind(rows).bind(reading).bind(file);
    query.execute(db.writer()).await.map(drop)
}

/// Returns false if the rows are no longer `before`, because somebody else has changed them meanwhile.
pub(crate) async fn update_rows(
    db: &Database,
    group: &str,
    before: &str,
    after: String,
) -> sqlx::Result<bool> {
    let query = sqlx::query("UPDATE bank_statements SET lines = $3 WHERE grp = $1 AND lines = $2");
    let query = query.bind(group).bind(before).bind(after);
    Ok(query.execute(db.writer()).await?.rows_affected() > 0)
}

pub(crate) async fn read_setting(
    db: impl AnyExecutor<'_>,
    group: &str,
    name: &str,
) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar("SELECT value FROM books_settings WHERE grp = $1 AND name = $2");
    query.bind(group).bind(name).fetch_optional(db).await
}

/// Like [`read_setting`], outside a transaction.
pub(crate) async fn setting(
    db: &Database,
    group: &str,
    name: &str,
) -> sqlx::Result<Option<String>> {
    if FOR_NOTICES.contains(&name) {
        let query = sqlx::query_as::<_, (String, String)>(
            "SELECT name, value FROM books_settings WHERE grp = $1 AND name IN ($2, $3)",
        );
        let [first, second] = FOR_NOTICES;
        let query = query.bind(group).bind(first).bind(second);
        let read = Box::pin(query.fetch_all(db.readers()));
        let rows = db.cached(format!("settings/{group}"), read).await?;
        let found = rows.into_iter().find(|(stored, _)| stored == name);
        return Ok(found.map(|(_, value)| value));
    }
    let read = Box::pin(read_setting(db.readers(), group, name));
    db.cached(format!("setting/{group}/{name}"), read).await
}

#[derive(Clone, Copy)]
pub(crate) enum Setting {
    FirstMonth,
    BankBalances,
    BankDates,
    /// The IANA name of the zone in which the books' days begin.
    TimeZone,
    Stakes,
    Layouts,
    /// The accounts that a group on another site keeps for this site's group.
    ReceivedDues,
    /// When the members were first notified that an upgrade had changed their refund, by joint group.
    ChangedRefunds,
    /// When the site was upgraded from a release without partners' balances.
    BalancesSince,
    /// The founder's drafts of the books.
    Opening,
    /// The treasurer's choice of the opening entry.
    OpeningEntry,
    Founding,
    /// The secret behind the links in mail to members who haven't signed in. It stays on this site.
    LinkKey,
    JoiningDates,
    /// The votes that a federation's founder listed for its co-ops.
    ListedVotes,
    /// Where replies to the group's mail go.
    ReplyAddress,
}

impl Setting {
    const fn name(self) -> &'static str {
        match self {
            Self::FirstMonth => "first-month",
            Self::BankBalances => "bank-balances",
            Self::BankDates => "bank-dates",
            Self::TimeZone => "time-zone",
            Self::Stakes => "stakes",
            Self::Layouts => "layouts",
            Self::ReceivedDues => "received-dues",
            Self::ChangedRefunds => "changed-refunds",
            Self::BalancesSince => "balances-since",
            Self::Opening => "opening",
            Self::OpeningEntry => "opening-entry",
            Self::Founding => "founding",
            Self::LinkKey => "link-key",
            Self::JoiningDates => "joining-dates",
            Self::ListedVotes => "listed-votes",
            Self::ReplyAddress => "reply-address",
        }
    }

    pub(crate) async fn load<T: DeserializeOwned>(
        self,
        db: &Database,
        group: &str,
    ) -> sqlx::Result<Option<T>> {
        let Some(json) = setting(db, group, self.name()).await? else {
            return Ok(None);
        };
        let place = format!("books_settings/{}", self.name());
        Ok(unreadable::parse(db, group, &place, &json).await)
    }

    pub(crate) async fn save(self, db: &Database, group: &str, value: Value) -> sqlx::Result<()> {
        self.save_in(db.writer(), group, value).await
    }

    pub(crate) async fn delete(self, db: impl AnyExecutor<'_>, group: &str) -> sqlx::Result<()> {
        let query = sqlx::query("DELETE FROM books_settings WHERE grp = $1 AND name = $2");
        let query = query.bind(group).bind(self.name());
        query.execute(db).await.map(drop)
    }

    pub(crate) async fn save_in(
        self,
        db: impl AnyExecutor<'_>,
        group: &str,
        value: Value,
    ) -> sqlx::Result<()> {
        let query = sqlx::query(
            "INSERT INTO books_settings (grp, name, value) VALUES ($1, $2, $3) \
             ON CONFLICT (grp, name) DO UPDATE SET value = $3",
        );
        let query = query.bind(group).bind(self.name()).bind(value.to_string());
        query.execute(db).await.map(drop)
    }
}
