//! Stores a group's account and its waiting change, and works out which of them applies.

use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use serde::{Deserialize, Serialize};
use serde_json::json;
use sqlx::AnyConnection;

use crate::base::context::Context;
use crate::base::database::{Database, insert_rows};
use crate::base::error::Error;
use crate::base::restores;
use crate::base::secret::random_token;
use crate::books::common::second_member::Endorsements;
use crate::books::common::store::setting;
use crate::books::common::unreadable;

/// The name of its row in `books_settings`.
pub(crate) const SETTING: &str = "account";
const MIN_NOTICE: Seconds = Seconds::days(7);

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Account {
    /// Signatures and votes name it, so they never carry over to other details.
    pub(crate) id: String,
    pub(crate) details: String,
    /// `None` if it came from an archive.
    pub(crate) entered_by: Option<SeatId>,
    /// Whether that member counts as the first of the two, without a signature.
    pub(crate) is_vouched_for: bool,
    /// In Unix seconds, or 0 if it needs no announcement.
    pub(crate) entered_at: u64,
    /// When it took effect as a change, in Unix seconds.
    pub(crate) changed_at: Option<u64>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Change {
    pub(super) account: Account,
    /// Fixed by the request, so that later rules can't shorten it.
    pub(super) notice: Seconds,
    /// Who objected, and at which Unix time.
    pub(super) objection: Option<(SeatId, u64)>,
    /// When a member applied the decision that overrules the objection.
    pub(super) decided_at: Option<u64>,
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct State {
    pub(super) current: Option<Account>,
    pub(super) change: Option<Change>,
    /// When the change takes effect if nobody objects, in Unix seconds.
    #[serde(skip)]
    pub(super) changes_at: Option<u64>,
    /// The row as it was read.
    #[serde(skip)]
    stored: Option<String>,
}

impl Account {
    pub(crate) fn new(details: String, entered_by: Option<SeatId>, entered_at: u64) -> Self {
        Self {
            id: random_token(),
            details,
            entered_by,
            is_vouched_for: false,
            entered_at,
            changed_at: None,
        }
    }

    pub(super) fn subject(&self) -> String {
        format!("account/{}", self.id)
    }

    pub(super) async fn signatures<'g>(
        &self,
        cx: Context<'_>,
        group: &'g Group,
    ) -> sqlx::Result<Endorsements<'g>> {
        let mut signatures = Endorsements::read(cx, group, &self.subject()).await?;
        if let Some(seat) = self.entered_by.filter(|_| self.is_vouched_for) {
            signatures.count_as_first(seat);
        }
        Ok(signatures)
    }

    pub(super) async fn is_confirmed(&self, cx: Context<'_>, group: &Group) -> sqlx::Result<bool> {
        Ok(self.changed_at.is_some() || self.signatures(cx, group).await?.is_agreed())
    }
}

pub(super) fn notice_period(group: &Group) -> Seconds {
    MIN_NOTICE.max(group.state.about.charter.charter.key_notice)
}

impl Change {
    pub(super) fn new(group: &Group, account: Account) -> Self {
        Self {
            account,
            notice: notice_period(group),
            objection: None,
            decided_at: None,
        }
    }

    /// A restore can lose an objection, so a wait that was running at the backup starts again.
    async fn end_of_wait(&self, cx: Context<'_>, group: &Group, start: u64) -> sqlx::Result<u64> {
        let wait = start..self.notice.after(start);
        let mut end = cx
            .registers
            .restrictions
            .end_of_wait(group.address(), &wait);
        for restore in restores::all(cx.db).await?.iter().rev() {
            if restore.backup_at < end {
                end = end.max(self.notice.after(restore.restored_at));
            }
        }
        Ok(end)
    }

    pub(super) const fn needs_vote(&self) -> bool {
        self.objection.is_some() && self.decided_at.is_none()
    }
}

impl State {
    pub(super) async fn load(cx: Context<'_>, group: &Group) -> sqlx::Result<Self> {
        let state = Self::read(cx, group).await?;
        cx.note_deadline(state.changes_at);
        Ok(state)
    }

    /// Like [`Self::load`], but notes no deadline.
    pub(super) async fn read(cx: Context<'_>, group: &Group) -> sqlx::Result<Self> {
        let db = cx.db;
        let Some(stored) = setting(db, group.address(), SETTING).await? else {
            return Ok(Self::default());
        };
        let place = format!("books_settings/{SETTING}");
        let parsed = unreadable::parse::<Self>(db, group.address(), &place, &stored).await;
        let mut state = parsed.unwrap_or_default();
        state.stored = Some(stored);
        if let Some(change) = &state.change {
            let agreed_at = match change.objection {
                Some(_) => change.decided_at,
                None => change.account.signatures(cx, group).await?.agreed_at(),
            };
            if let Some(start) = agreed_at {
                state.changes_at = Some(change.end_of_wait(cx, group, start).await?);
            }
        }
        if let Some(at) = state.changes_at.take_if(|at| *at <= cx.now()) {
            state.current = state.change.take().map(|change| Account {
                changed_at: Some(at),
                ..change.account
            });
        }
        Ok(state)
    }

    /// Whether the group has never had an account. One that was objected to still counts.
    pub(super) const fn is_new(&self) -> bool {
        self.stored.is_none() && self.current.is_none()
    }

    /// Fails if somebody else has saved since it was read, so that no objection is overwritten.
    pub(super) async fn save(self, db: &Database, group: &Group) -> Result<(), Error> {
        let value = json!(self).to_string();
        let upsert = sqlx::query(
            "INSERT INTO books_settings (grp, name, value) VALUES ($1, $2, $3) \
             ON CONFLICT (grp, name) DO UPDATE SET value = $3 WHERE books_settings.value = $4",
        );
        let upsert = upsert.bind(group.address()).bind(SETTING).bind(value);
        let upsert = upsert.bind(self.stored.unwrap_or_default());
        match upsert.execute(db.writer()).await?.rows_affected() {
            0 => Err(Error::missing("not-waiting")),
            _ => Ok(()),
        }
    }
}

/// Keeps a form that is saved again from looking like a change.
pub(crate) fn normalise(details: &str) -> String {
    details.trim().replace("\r\n", "\n")
}

pub(super) async fn write_setting(
    db: &mut AnyConnection,
    group: &str,
    name: &str,
    value: String,
) -> sqlx::Result<()> {
    let upsert = sqlx::query(
        "INSERT INTO books_settings (grp, name, value) VALUES ($1, $2, $3) \
         ON CONFLICT (grp, name) DO UPDATE SET value = $3",
    );
    upsert
        .bind(group)
        .bind(name)
        .bind(value)
        .execute(db)
        .await
        .map(drop)
}

/// Returns the current details for an archive. They are empty if the account was objected to.
pub(crate) async fn export(cx: Context<'_>, group: &Group) -> sqlx::Result<Option<String>> {
    let state = State::load(cx, group).await?;
    if state.is_new() {
        return Ok(None);
    }
    Ok(Some(
        state
            .current
            .map(|account| account.details)
            .unwrap_or_default(),
    ))
}

/// Stores an archive's account as unconfirmed, because the member who carries the file could have changed it.
pub(crate) async fn import(
    db: &mut AnyConnection,
    group: &str,
    details: Option<String>,
    now: u64,
) -> sqlx::Result<()> {
    let Some(details) = details else {
        return Ok(());
    };
    let state = State {
        current: (!details.is_empty()).then(|| Account::new(details, None, now)),
        ..State::default()
    };
    let value = json!(state).to_string();
    write_setting(db, group, SETTING, value).await
}

/// Does nothing if the group has ever had an account.
pub(crate) async fn store_first(
    db: &mut AnyConnection,
    group: &str,
    account: Account,
) -> sqlx::Result<()> {
    let state = State {
        current: Some(account),
        ..State::default()
    };
    let insert = sqlx::query(insert_rows("books_settings", &["grp", "name", "value"], 1));
    let insert = insert
        .bind(group)
        .bind(SETTING)
        .bind(json!(state).to_string());
    insert.execute(db).await.map(drop)
}
