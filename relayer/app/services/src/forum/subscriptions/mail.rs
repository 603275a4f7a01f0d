//! Mail subscriptions. A wallet has at most one, and it gets no mail until its address is confirmed.

use std::collections::BTreeSet;

use folkmoot_database::internal::from_row;
use folkmoot_detail::detail;
use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use folkmoot_words::{Language, TimeZone, Words};
use serde_json::json;
use sqlx::AssertSqlSafe;

use super::coverage::{self, Coverage, Table, subscriber};
use super::{address_change, mailed};
use crate::base::context::Context;
use crate::base::database::{Database, Flag};
use crate::base::error::Error;
use crate::base::membership::is_site_member;
use crate::base::secret::random_token;

/// The most confirmation mails that one wallet can request per day.
const MAX_CONFIRMATIONS: u32 = 3;

#[derive(PartialEq, Eq)]
pub struct Subscription {
    /// Confirms and ends the subscription. Only the mailed address may learn it, or the member could confirm somebody
    /// else's address.
    pub token: String,
    pub wallet: String,
    pub address: String,
    /// Replaces `address` once it is confirmed.
    pub new_address: Option<String>,
    language: String,
    zone: String,
    /// Whether a daily to-do list replaces the mails about each task, and the summary.
    pub is_digest: bool,
    /// Whether mail may name amounts and payees.
    pub has_details: bool,
    /// The block time at which it was confirmed, in Unix seconds.
    pub since: Option<i64>,
    pub groups: Coverage,
}

from_row!(Subscription {
    token,
    wallet,
    address,
    new_address,
    language,
    zone,
    is_digest as Flag,
    has_details as Flag,
    since,
    groups as String,
});

impl Subscription {
    /// Builds an unconfirmed subscription with the default choices, in the language and time zone of `words`.
    pub fn new(wallet: &str, address: &str, groups: Coverage, words: &Words) -> Self {
        Self {
            token: random_token(),
            wallet: wallet.to_owned(),
            address: address.to_owned(),
            new_address: None,
            language: words.language.code().to_owned(),
            zone: words.zone.iana_name().unwrap_or("UTC").to_owned(),
            is_digest: false,
            has_details: true,
            since: None,
            groups,
        }
    }

    /// Like [`Self::new`], for all of the caller's groups.
    pub fn of_caller(cx: Context<'_>, address: &str, is_digest: bool) -> Result<Self, Error> {
        let wallet = subscriber(cx)?;
        let groups = Coverage::of_wallet(cx.model, wallet);
        Ok(Self {
            is_digest,
            ..Self::new(wallet, address, groups, cx.words)
        })
    }

    pub fn words(&self) -> Words {
        Words {
            language: Language::among(&self.language).unwrap_or(Language::English),
            zone: TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC),
            ..Words::default()
        }
    }

    /// Whether the wallet is known to have left every group. A subscribed group that isn't in the model doesn't count
    /// as left.
    pub fn has_left(&self, chain: &Model) -> bool {
        if is_site_member(chain, &self.wallet) {
            return false;
        }
        self.groups.addresses().all(|address| {
            let group = chain.group(address);
            group.is_some_and(|group| group.state.seats.of(&self.wallet).is_none())
        })
    }

    /// Call this once the confirmation link was sent. A confirmed subscription keeps its address until that link is opened.
    pub async fn store_unconfirmed(&self, db: &Database) -> Result<(), Error> {
        if self.store_as_new_address(db).await? {
            return Ok(());
        }
        sqlx::query(
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, groups, has_details) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (wallet) DO UPDATE \
             SET token = $1, address = $3, language = $4, zone = $5, is_digest = $6, groups = $7, has_details = $8, since = NULL",
        )
        .bind(&self.token)
        .bind(&self.wallet)
        .bind(&self.address)
        .bind(&self.language)
        .bind(&self.zone)
        .bind(i64::from(self.is_digest))
        .bind(&self.groups.0)
        .bind(i64::from(self.has_details))
        .execute(db.writer())
        .await?;
        Ok(())
    }

    /// Returns false unless the wallet has a confirmed subscription.
    async fn store_as_new_address(&self, db: &Database) -> Result<bool, Error> {
        let updated = sqlx::query(
        "UPDATE subscriptions SET new_address = $1, new_token = $2, is_digest = $3, has_details = $4, needs_check = 1 \
             WHERE wallet = $5 AND since IS NOT NULL",
    )
    .bind(&self.address).bind(&self.token).bind(i64::from(self.is_digest)).bind(i64::from(self.has_details)).bind(&self.wallet)
    .execute(db.writer()).await?;
        Ok(updated.rows_affected() > 0)
    }

    /// Applies these choices to the wallet's confirmed subscription, and cancels any change of its address. Returns false
    /// unless it has one for this address.
    pub async fn update_choices(&self, db: &Database) -> Result<bool, Error> {
        let updated = sqlx::query(
            "UPDATE subscriptions SET language = $1, zone = $2, is_digest = $3, has_details = $4, \
             new_address = NULL, new_token = NULL, needs_check = 1 \
             WHERE wallet = $5 AND address = $6 AND since IS NOT NULL",
        )
        .bind(&self.language)
        .bind(&self.zone)
        .bind(i64::from(self.is_digest))
        .bind(i64::from(self.has_details))
        .bind(&self.wallet)
        .bind(&self.address)
        .execute(db.writer())
        .await?;
        Ok(updated.rows_affected() > 0)
    }

    /// Passes the subscription to another key of the same member, with the record of what was mailed. It does nothing if
    /// that key has a subscription.
    pub(crate) async fn move_to(&self, db: &Database, wallet: &str) -> Result<(), Error> {
        let mut transaction = db.begin_write().await?;
        let update = sqlx::query(
            "UPDATE subscriptions SET wallet = $1, needs_check = 1 WHERE wallet = $2 \
             AND NOT EXISTS (SELECT 1 FROM subscriptions WHERE wallet = $1)",
        );
        let update = update.bind(wallet).bind(&self.wallet);
        if update
            .execute(transaction.connection())
            .await?
            .rows_affected()
            > 0
        {
            let update = sqlx::query(
                "UPDATE mailed SET wallet = $1 WHERE wallet = $2 AND what NOT IN (SELECT what FROM mailed WHERE wallet = $1)",
            );
            let update = update.bind(wallet).bind(&self.wallet);
            update.execute(transaction.connection()).await?;
        }
        Ok(transaction.commit().await?)
    }

    /// Deletes the subscription, including its address.
    pub async fn delete(&self, db: &Database) -> Result<(), Error> {
        sqlx::query("DELETE FROM subscriptions WHERE token = $1")
            .bind(&self.token)
            .execute(db.writer())
            .await?;
        Ok(())
    }

    /// Stores the subscription for an address that is known to be the member's. It replaces only an unconfirmed one.
    async fn store_confirmed(&self, db: &Database, now: u64) -> Result<(), Error> {
        sqlx::query(
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, groups, since, has_details) \
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT (wallet) DO UPDATE \
             SET token = $1, address = $3, language = $4, zone = $5, is_digest = $6, groups = $7, since = $8, has_details = $9, \
             needs_check = 1 WHERE subscriptions.since IS NULL",
        )
        .bind(&self.token)
        .bind(&self.wallet)
        .bind(&self.address)
        .bind(&self.language)
        .bind(&self.zone)
        .bind(i64::from(self.is_digest))
        .bind(&self.groups.0)
        .bind(now.cast_signed())
        .bind(i64::from(self.has_details))
        .execute(db.writer())
        .await?;
        Ok(())
    }
}

/// Returns the subscription with this wallet as its key, whether or not it is confirmed.
pub async fn of_wallet(db: &Database, wallet: &str) -> Result<Option<Subscription>, Error> {
    let select = sqlx::query_as("SELECT * FROM subscriptions WHERE wallet = $1").bind(wallet);
    Ok(select.fetch_optional(db.readers()).await?)
}

/// Adds a group to a wallet's subscription, which keeps its address and settings.
pub async fn extend(db: &Database, wallet: &str, group: &str) -> Result<(), Error> {
    coverage::extend(db, Table::Subscriptions, wallet, group).await
}

/// Subscribes the caller to a group that they have joined. `address` needs no confirmation, because it has received
/// their invitation. A confirmed subscription keeps its own address, and mail that the caller has stopped stays off.
pub async fn subscribe_invitee(cx: Context<'_>, address: &str, group: &str) -> Result<(), Error> {
    let wallet = cx.wallet()?;
    let subscription = match of_wallet(cx.db, wallet).await? {
        Some(earlier) if earlier.address.eq_ignore_ascii_case(address) => Subscription {
            address: address.to_owned(),
            ..earlier
        },
        _ => Subscription::new(wallet, address, group.to_owned().into(), cx.words),
    };
    subscription.store_confirmed(cx.db, cx.now()).await?;
    extend(cx.db, wallet, group).await
}

/// Returns the wallets whose subscriptions have begun or changed since the last call. Read their rows afterwards, so that
/// no change is missed.
pub async fn take_changed(db: &Database) -> Result<Vec<String>, Error> {
    let select = sqlx::query_scalar("SELECT wallet FROM subscriptions WHERE needs_check = 1");
    let wallets: Vec<String> = select.fetch_all(db.readers()).await?;
    if !wallets.is_empty() {
        let update = format!(
            "UPDATE subscriptions SET needs_check = 0 WHERE wallet IN (SELECT value FROM {})",
            db.dialect().json_strings(1)
        );
        let update = sqlx::query(AssertSqlSafe(update)).bind(json!(wallets).to_string());
        update.execute(db.writer()).await?;
    }
    Ok(wallets)
}

/// Like [`confirmed`], for some wallets.
pub async fn confirmed_among(
    db: &Database,
    wallets: &BTreeSet<String>,
) -> Result<Vec<Subscription>, Error> {
    if wallets.is_empty() {
        return Ok(Vec::new());
    }
    let select = format!(
        "SELECT * FROM subscriptions WHERE since IS NOT NULL AND wallet IN (SELECT value FROM {}) ORDER BY {}",
        db.dialect().json_strings(1),
        db.dialect().pick("subscriptions.rowid", "since")
    );
    let select = sqlx::query_as(AssertSqlSafe(select)).bind(json!(wallets).to_string());
    Ok(select.fetch_all(db.readers()).await?)
}

pub async fn confirmed(db: &Database) -> Result<Vec<Subscription>, Error> {
    let select = sqlx::query_as("SELECT * FROM subscriptions WHERE since IS NOT NULL");
    Ok(select.fetch_all(db.readers()).await?)
}

/// Counts a confirmation mail against the wallet's daily limit. `clock` is the wall clock, and `now` the block time.
pub async fn reserve_confirmation(
    db: &Database,
    wallet: &str,
    clock: u64,
    now: u64,
) -> Result<(), Error> {
    let day = clock / Seconds::days(1).0;
    for nth in 1..=MAX_CONFIRMATIONS {
        if mailed::record_once(db, wallet, &format!("confirm/{day}/{nth}"), now).await? {
            return Ok(());
        }
    }
    Err(Error::new(429, "too-many-acts")
        .because(detail!("too-many-confirmations", limit = MAX_CONFIRMATIONS)))
}

/// Starts the mail of the subscription with this token. The caller needn't be signed in.
pub async fn confirm(cx: Context<'_>, token: &str) -> Result<(), Error> {
    if cx.now() == 0 {
        return Err(Error::try_later());
    }
    address_change::confirm(cx.db, token).await?;
    let updated = sqlx::query(
        "UPDATE subscriptions SET since = coalesce(since, $1), needs_check = 1 WHERE token = $2",
    )
    .bind(cx.now().cast_signed())
    .bind(token)
    .execute(cx.db.writer())
    .await?;
    match updated.rows_affected() {
        0 => Err(Error::missing("no-such-path")),
        _ => Ok(()),
    }
}

/// Deletes the subscription with this token at its member's request. Its groups aren't offered again.
pub async fn unsubscribe(db: &Database, token: &str) -> Result<(), Error> {
    let select = sqlx::query_as("SELECT * FROM subscriptions WHERE token = $1").bind(token);
    let found: Option<Subscription> = select.fetch_optional(db.writer()).await?;
    let Some(subscription) = found else {
        return address_change::decline(db, token).await;
    };
    // The link for an unconfirmed address may have gone to a stranger.
    if subscription.since.is_some() {
        for group in subscription.groups.addresses().collect::<Vec<_>>() {
            mailed::record_opt_out(db, &subscription.wallet, group).await?;
        }
    }
    subscription.delete(db).await
}
