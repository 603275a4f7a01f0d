//! Mails reminders, news and daily digests to confirmed subscribers.
//!
//! A mail is retried until a server accepts it, always with the same Message-ID so that mail clients can detect duplicates.

use std::collections::HashMap;
use std::sync::Arc;

use folkmoot_journal::{Model, NewsKind};
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};

use super::Retries;
use super::mail::{DAY, Subscription};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::{Pages, Site};
use crate::token::random_token;
use crate::views::inbox::{self, Item, Kind};

/// Older news is not mailed.
const MAX_NEWS_AGE: Seconds = Seconds::days(14);

impl Subscription {
    /// Whether the wallet is known to have left all its subscribed groups. A group that isn't in the model doesn't
    /// count as left.
    fn has_left(&self, model: &Model) -> bool {
        self.groups.split(' ').all(|address| {
            let group = model.group(address);
            group.is_some_and(|group| group.state.seats.of(&self.wallet).is_none())
        })
    }

    /// Returns the key, sentence and path of each notification that is due. `is_new` receives the key and the time of
    /// the event.
    fn due(
        &self,
        site: &Site,
        words: &Words,
        model: &Model,
        inbox: &[Item],
        is_new: impl Fn(&str, u64) -> bool,
    ) -> Vec<(String, (String, String))> {
        let now = model.now.at;
        let inbox = inbox.iter().filter(|item| item.kind != Kind::Booking);
        let inbox = inbox.filter(|item| super::covers(&self.groups, item));
        let line = |item: &Item| (item.headline.clone(), item.card.title.href.clone());
        if self.is_digest {
            let key = format!("digest/{}", now / DAY);
            // A member can't clear a meeting or an update, which would otherwise cause a mail every day.
            let is_near = |at: u64| (at / DAY).abs_diff(now / DAY) <= 1;
            let is_timely = |item: &Item| {
                !matches!(item.kind, Kind::Meeting | Kind::Update)
                    || item.since.is_some_and(is_near)
                    || is_near(item.until)
            };
            let lines = inbox.filter(|item| is_timely(item) && is_new(&key, 0));
            return lines.map(|item| (key.clone(), line(item))).collect();
        }
        // The news reports when a vote opens, and again before it closes.
        let tasks = inbox.filter(|item| item.kind != Kind::Vote && is_new(&item.key, 0));
        let since = self
            .since
            .map_or(now, i64::cast_unsigned)
            .max(now.saturating_sub(MAX_NEWS_AGE.0));
        let tasks = tasks.filter(|item| item.kind != Kind::Update || item.since >= Some(since));
        let news = super::news_for(model, &self.wallet, |_| since).into_iter();
        let fresh = news.filter(|one| {
            one.at > since || matches!(one.what, NewsKind::Closing(_) | NewsKind::OfficeEnding(..))
        });
        fresh
            .filter(|one| is_new(&one.key(), one.at) && super::is_among(&self.groups, one.group))
            .map(|one| {
                (
                    one.key(),
                    super::headline(site.hub.as_deref(), model, words, &one),
                )
            })
            .chain(tasks.map(|item| (item.key.clone(), line(item))))
            .collect()
    }
}

impl Pages {
    /// Sends all mail that is due. Mail that fails is tried again by a later call, after a wait that doubles each time.
    pub async fn send_mail(&self) {
        if self.0.settings.mail.is_some() {
            // Errors have already been logged.
            drop(self.0.send_all().await);
        }
    }
}

impl Site {
    async fn send_all(self: &Arc<Self>) -> Result<(), Refusal> {
        let retries = &mut *self.mail_retries.lock().await;
        let (db, model) = (self.db.writer(), Arc::clone(&self.model.borrow()));
        // Until the journal is loaded nothing appears to be due, so a pending mail would be marked as sent.
        if model.now.at == 0 || model.groups.is_empty() {
            return Ok(());
        }
        crate::recovery::warn_by_mail(self, &model).await?;
        let all: Vec<Subscription> =
            sqlx::query_as("SELECT * FROM subscriptions WHERE since IS NOT NULL")
                .fetch_all(db)
                .await?;
        for to in all {
            if to.has_left(&model) {
                self.unsubscribe(&to.token).await?;
                continue;
            }
            if !retries.is_due(&to.wallet, self.intake.now()) {
                continue;
            }
            let reader = RequestContext::on_behalf_of(self, &to.wallet, &to.words()).await?;
            let (model, inbox) = (&reader.model, inbox::all(&reader).await?);
            let noted = sqlx::query_as("SELECT what, at, under_way FROM mailed WHERE wallet = $1");
            let noted: Vec<(String, i64, Option<String>)> =
                noted.bind(&to.wallet).fetch_all(db).await?;
            let noted: HashMap<_, _> = noted
                .into_iter()
                .map(|(key, at, id)| (key, (at.cast_unsigned(), id)))
                .collect();
            // Finish a pending mail before sending news, because a retry must not add content under the same
            // Message-ID.
            if let Some(id) = noted.values().find_map(|(_, id)| id.as_ref()) {
                let is_included = |key: &str, _| {
                    noted
                        .get(key)
                        .is_some_and(|(_, one)| one.as_ref() == Some(id))
                };
                if !self
                    .deliver(&to, model, &inbox, id, is_included, retries)
                    .await?
                {
                    continue;
                }
                self.mark_sent(&to, id).await?;
            }
            // A record that is older than its news was about a proposal with the same number that was lost in a
            // rollback.
            let is_new = |key: &str, since| noted.get(key).is_none_or(|(at, _)| *at < since);
            self.deliver(&to, model, &inbox, &random_token(), is_new, retries)
                .await?;
        }
        sqlx::query("DELETE FROM mailed WHERE at < $1")
            .bind(
                model
                    .now
                    .at
                    .saturating_sub(2 * MAX_NEWS_AGE.0)
                    .cast_signed(),
            )
            .execute(db)
            .await?;
        // An unconfirmed address expires together with the record of its confirmation mail.
        sqlx::query("DELETE FROM subscriptions WHERE since IS NULL AND wallet NOT IN (SELECT wallet FROM mailed)")
            .execute(db)
            .await?;
        Ok(())
    }

    /// Sends one mail with the due notifications that `is_included` selects, if any. Returns false if it must be retried.
    async fn deliver(
        &self,
        to: &Subscription,
        model: &Model,
        inbox: &[Item],
        id: &str,
        is_included: impl Fn(&str, u64) -> bool,
        retries: &mut Retries,
    ) -> Result<bool, Refusal> {
        let words = to.words();
        let (keys, lines): (Vec<_>, Vec<_>) = to
            .due(self, &words, model, inbox, is_included)
            .into_iter()
            .unzip();
        let subject = match lines.as_slice() {
            [] => return Ok(true),
            _ if to.is_digest => say!(words, "table-needs"),
            [(only, _)] => only.clone(),
            several => say!(words, "mail-several", count = several.len()),
        };
        // Record the mail before each attempt. Otherwise a database that can't be written would cause a duplicate every
        // minute.
        let note = sqlx::query(sqlx::AssertSqlSafe(format!(
            "INSERT INTO mailed (wallet, what, at, under_way) SELECT DISTINCT $1, value, $2, $3 FROM {} WHERE true \
             ON CONFLICT (wallet, what) DO UPDATE SET at = $2, under_way = $3",
            self.db.dialect().json_strings(4)
        )));
        let note = note
            .bind(&to.wallet)
            .bind(model.now.at.cast_signed())
            .bind(id);
        note.bind(serde_json::json!(keys).to_string())
            .execute(self.db.writer())
            .await?;
        let sent = self.send(to, &words, id, subject, &lines).await;
        if retries.record(&to.wallet, sent, self.intake.now()) {
            return Ok(false);
        }
        self.mark_sent(to, id).await.map(|()| true)
    }

    /// Marks a mail as no longer pending.
    async fn mark_sent(&self, to: &Subscription, id: &str) -> Result<(), Refusal> {
        let settle =
            sqlx::query("UPDATE mailed SET under_way = NULL WHERE wallet = $1 AND under_way = $2");
        settle
            .bind(&to.wallet)
            .bind(id)
            .execute(self.db.writer())
            .await?;
        Ok(())
    }
}
