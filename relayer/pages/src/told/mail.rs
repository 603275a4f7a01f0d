//! Mail subscriptions: subscribing with a confirmation link, unsubscribing, and composing a message to a subscriber.

use std::collections::HashMap;
use std::sync::Arc;

use axum::http::StatusCode;
use folkmoot_journal::{Happening, Model};
use folkmoot_rules::Seconds;
use folkmoot_words::{Language, TimeZone, Words, say};
use lettre::Message;
use lettre::message::SinglePart;
use lettre::message::header::{HeaderName, HeaderValue};
use sqlx::FromRow;

use super::Retries;
use super::smtp::{Failure, public_address};
use crate::intake::Refusal;
use crate::locker::token;
use crate::site::{Pages, Site};
use crate::views::home::subject;

/// Older news is not mailed.
const FRESH: Seconds = Seconds::days(14);
const DAY: u64 = Seconds::days(1).0;
/// The most confirmation mails that one wallet can request per day.
const MAX_CONFIRMATIONS: u32 = 3;

#[derive(FromRow)]
pub(super) struct Subscription {
    pub(super) token: String,
    pub(super) wallet: String,
    pub(super) address: String,
    pub(super) language: String,
    pub(super) zone: String,
    pub(super) is_digest: bool,
    pub(super) since: Option<u64>,
    /// See [`groups_of`](super::groups_of).
    pub(super) groups: String,
}

impl Subscription {
    fn words(&self) -> Words {
        let language = Language::among(&self.language).unwrap_or(Language::English);
        Words {
            language,
            zone: TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC),
            ..Words::default()
        }
    }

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
        words: &Words,
        model: &Model,
        is_new: impl Fn(&str, u64) -> bool,
    ) -> Vec<(String, (String, String))> {
        let now = model.now.at;
        if self.is_digest {
            let key = format!("digest/{}", now / DAY);
            let lines = model
                .inbox(&self.wallet)
                .into_iter()
                .filter(|need| is_new(&key, 0) && super::is_among(&self.groups, need.group))
                .map(|need| {
                    let (what, about) = (
                        words.term("need", need.topic.as_str()),
                        subject(words, &need),
                    );
                    let (group, text) = (words.foreign(need.group.name()), about.text);
                    let said = match need.deadline(model.now.at).map(|at| words.instant(at)) {
                        Some(at) => say!(
                            words,
                            "digest-line",
                            group = group,
                            what = what,
                            about = text,
                            at = at
                        ),
                        None => say!(
                            words,
                            "digest-line-open",
                            group = group,
                            what = what,
                            about = text
                        ),
                    };
                    (key.clone(), (said, about.href))
                });
            return lines.collect();
        }
        let since = self.since.unwrap_or(now).max(now.saturating_sub(FRESH.0));
        let news = super::news_for(model, &self.wallet).into_iter();
        let fresh = news.filter(|one| {
            one.at > since
                || matches!(
                    one.what,
                    Happening::Closing(_) | Happening::OfficeEnding(..)
                )
        });
        fresh
            .filter(|one| is_new(&one.key(), one.at) && super::is_among(&self.groups, one.group))
            .map(|one| (one.key(), super::headline(words, &one)))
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
    async fn send_all(&self) -> Result<(), Refusal> {
        let retries = &mut *self.mail_retries.lock().await;
        let (db, model) = (&self.talk.0, Arc::clone(&self.model.borrow()));
        // Until the journal is loaded nothing appears to be due, so a pending mail would be marked as sent.
        if model.now.at == 0 || model.groups.is_empty() {
            return Ok(());
        }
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
            let noted = sqlx::query_as("SELECT what, at, under_way FROM mailed WHERE wallet = ?");
            let noted: Vec<(String, u64, Option<String>)> =
                noted.bind(&to.wallet).fetch_all(db).await?;
            let noted: HashMap<_, _> = noted
                .into_iter()
                .map(|(key, at, id)| (key, (at, id)))
                .collect();
            // Finish a pending mail before sending news, because a retry must not add content under the same
            // Message-ID.
            if let Some(id) = noted.values().find_map(|(_, id)| id.as_ref()) {
                let is_in_it = |key: &str, _| {
                    noted
                        .get(key)
                        .is_some_and(|(_, one)| one.as_ref() == Some(id))
                };
                if !self.deliver(&to, &model, id, is_in_it, retries).await? {
                    continue;
                }
                self.settle(&to, id).await?;
            }
            // A record that is older than its news was about a proposal with the same number that was lost in a
            // rollback.
            let is_new = |key: &str, since| noted.get(key).is_none_or(|(at, _)| *at < since);
            self.deliver(&to, &model, &token(), is_new, retries).await?;
        }
        sqlx::query("DELETE FROM mailed WHERE at < ?")
            .bind(model.now.at.saturating_sub(2 * FRESH.0).cast_signed())
            .execute(db)
            .await?;
        // An unconfirmed address expires together with the record of its confirmation mail.
        sqlx::query("DELETE FROM subscriptions WHERE since IS NULL AND wallet NOT IN (SELECT wallet FROM mailed)")
            .execute(db)
            .await?;
        Ok(())
    }

    /// Sends one mail with the due notifications that `is_in_it` selects, if any. Returns false if it must be retried.
    async fn deliver(
        &self,
        to: &Subscription,
        model: &Model,
        id: &str,
        is_in_it: impl Fn(&str, u64) -> bool,
        retries: &mut Retries,
    ) -> Result<bool, Refusal> {
        let words = to.words();
        let (keys, lines): (Vec<_>, Vec<_>) = to.due(&words, model, is_in_it).into_iter().unzip();
        let subject = match lines.as_slice() {
            [] => return Ok(true),
            _ if to.is_digest => say!(words, "table-needs"),
            [(only, _)] => only.clone(),
            several => say!(words, "mail-several", count = several.len()),
        };
        // Record the mail before each attempt. Otherwise a database that can't be written would cause a duplicate every
        // minute.
        let note = sqlx::query(
            "REPLACE INTO mailed (wallet, what, at, under_way) SELECT ?, value, ?, ? FROM json_each(?)",
        );
        let note = note
            .bind(&to.wallet)
            .bind(model.now.at.cast_signed())
            .bind(id);
        note.bind(serde_json::json!(keys).to_string())
            .execute(&self.talk.0)
            .await?;
        let sent = self.send(to, &words, id, subject, &lines).await;
        if retries.record(&to.wallet, sent, self.intake.now()) {
            return Ok(false);
        }
        self.settle(to, id).await.map(|()| true)
    }

    /// Marks a mail as no longer pending.
    async fn settle(&self, to: &Subscription, id: &str) -> Result<(), Refusal> {
        let settle =
            sqlx::query("UPDATE mailed SET under_way = NULL WHERE wallet = ? AND under_way = ?");
        settle
            .bind(&to.wallet)
            .bind(id)
            .execute(&self.talk.0)
            .await?;
        Ok(())
    }

    /// Records keys as mailed to a wallet, and returns how many of them were new.
    async fn note(&self, wallet: &str, keys: &[String]) -> Result<u64, Refusal> {
        let now = self.model.borrow().now.at.cast_signed();
        let note = sqlx::query(
            "INSERT OR IGNORE INTO mailed (wallet, what, at) SELECT ?, value, ? FROM json_each(?)",
        );
        Ok(note
            .bind(wallet)
            .bind(now)
            .bind(serde_json::json!(keys).to_string())
            .execute(&self.talk.0)
            .await?
            .rows_affected())
    }

    /// Sends the confirmation link, and then replaces the wallet's earlier subscription. If sending fails, that one stays.
    pub(super) async fn subscribe(&self, new: &Subscription) -> Result<(), Refusal> {
        let (day, mut nth) = (self.intake.now() / DAY, 1);
        while self
            .note(&new.wallet, &[format!("confirm/{day}/{nth}")])
            .await?
            == 0
        {
            if nth == MAX_CONFIRMATIONS {
                return Err(Refusal::new(StatusCode::TOO_MANY_REQUESTS, "too-many-acts")
                    .because(format!("{nth} confirmations a day")));
            }
            nth += 1;
        }
        let words = new.words();
        let line = (
            say!(words, "mail-please-confirm"),
            format!("/mail/{}/confirm", new.token),
        );
        self.send(
            new,
            &words,
            &token(),
            say!(words, "submit-confirm-mail"),
            &[line],
        )
        .await
        .map_err(|failure| match failure {
            Failure::Rejected => Refusal::new(StatusCode::CONFLICT, "mail-rejected"),
            Failure::NeedsUtf8 => Refusal::new(StatusCode::CONFLICT, "mail-needs-utf8"),
            Failure::Server | Failure::Deferred => {
                Refusal::new(StatusCode::SERVICE_UNAVAILABLE, "mail-not-sent")
            }
        })?;
        let keep = sqlx::query(
            "REPLACE INTO subscriptions (token, wallet, address, language, zone, is_digest, groups) VALUES (?, ?, ?, ?, ?, ?, ?)",
        );
        keep.bind(&new.token)
            .bind(&new.wallet)
            .bind(&new.address)
            .bind(&new.language)
            .bind(&new.zone)
            .bind(new.is_digest)
            .bind(&new.groups)
            .execute(&self.talk.0)
            .await?;
        Ok(())
    }

    /// Deletes the subscription, including its address.
    pub(super) async fn unsubscribe(&self, token: &str) -> Result<(), Refusal> {
        sqlx::query("DELETE FROM subscriptions WHERE token = ?")
            .bind(token)
            .execute(&self.talk.0)
            .await?;
        Ok(())
    }

    async fn send(
        &self,
        to: &Subscription,
        words: &Words,
        id: &str,
        subject: String,
        lines: &[(String, String)],
    ) -> Result<(), Failure> {
        let (origin, mail) = (self.settings.origin.clone(), self.settings.mail.clone());
        let mail = mail.ok_or(Failure::Rejected)?;
        let recipient = public_address(&to.address).ok_or(Failure::Rejected)?;
        let stop = (
            say!(words, "submit-stop-mail"),
            format!("/mail/{}/stop", to.token),
        );
        let paragraphs = lines.iter().chain([&stop]);
        let paragraphs = paragraphs.map(|(said, path)| format!("{said}\n{origin}{path}\n\n"));
        let header = |name, value| HeaderValue::new(HeaderName::new_from_ascii_str(name), value);
        let message = Message::builder()
            .message_id(Some(format!("<{id}@{}>", mail.from.email.domain())))
            .from(mail.from.clone())
            .to(recipient.into())
            .subject(subject)
            .raw_header(header(
                "List-Unsubscribe",
                format!("<{origin}/mail/{}>", to.token),
            ))
            .raw_header(header(
                "List-Unsubscribe-Post",
                "List-Unsubscribe=One-Click".to_owned(),
            ))
            .singlepart(SinglePart::plain(paragraphs.collect::<String>()))
            .map_err(|_| Failure::Rejected)?;
        let sending = tokio::task::spawn_blocking(move || mail.send(&origin, &message));
        sending.await.unwrap_or(Err(Failure::Deferred))
    }
}
