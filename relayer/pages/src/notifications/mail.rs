//! Mail subscriptions: subscribing with a confirmation link, unsubscribing, and composing a message to a subscriber.

use axum::http::StatusCode;
use folkmoot_database::internal::from_row;
use folkmoot_rules::Seconds;
use folkmoot_services::founding::extend_subscription;
use folkmoot_words::{Language, TimeZone, Words, say};
use lettre::Message;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{MessageBuilder, SinglePart};
use sqlx::AssertSqlSafe;

use super::smtp::{Failure, public_address};
use crate::database::Flag;
use crate::error::Refusal;
use crate::site::Site;
use crate::token::random_token;

pub(super) const DAY: u64 = Seconds::days(1).0;
/// The most confirmation mails that one wallet can request per day.
const MAX_CONFIRMATIONS: u32 = 3;

pub(super) struct Subscription {
    pub(super) token: String,
    pub(super) wallet: String,
    pub(super) address: String,
    pub(super) language: String,
    pub(super) zone: String,
    pub(super) is_digest: bool,
    pub(super) since: Option<i64>,
    /// See [`groups_of`](super::groups_of).
    pub(super) groups: String,
}

from_row!(Subscription {
    token,
    wallet,
    address,
    language,
    zone,
    is_digest as Flag,
    since,
    groups,
});

impl Subscription {
    pub(super) fn words(&self) -> Words {
        let language = Language::among(&self.language).unwrap_or(Language::English);
        Words {
            language,
            zone: TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC),
            ..Words::default()
        }
    }
}

impl Site {
    /// Records keys as mailed to a wallet, and returns how many of them were new.
    pub(crate) async fn record_mailed(
        &self,
        wallet: &str,
        keys: &[String],
    ) -> Result<u64, Refusal> {
        let now = self.model.borrow().now.at.cast_signed();
        let note = sqlx::query(AssertSqlSafe(format!(
            "INSERT INTO mailed (wallet, what, at) SELECT $1, value, $2 FROM {} WHERE true ON CONFLICT DO NOTHING",
            self.db.dialect().json_strings(3)
        )));
        Ok(note
            .bind(wallet)
            .bind(now)
            .bind(serde_json::json!(keys).to_string())
            .execute(self.db.writer())
            .await?
            .rows_affected())
    }

    /// Sends the confirmation link, and then replaces the wallet's earlier subscription. If sending fails, that one stays.
    pub(super) async fn subscribe(&self, new: &Subscription) -> Result<(), Refusal> {
        let (day, mut nth) = (self.intake.now() / DAY, 1);
        while self
            .record_mailed(&new.wallet, &[format!("confirm/{day}/{nth}")])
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
            &random_token(),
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
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, groups) \
             VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT (wallet) DO UPDATE \
             SET token = $1, address = $3, language = $4, zone = $5, is_digest = $6, groups = $7, since = NULL",
        );
        keep.bind(&new.token)
            .bind(&new.wallet)
            .bind(&new.address)
            .bind(&new.language)
            .bind(&new.zone)
            .bind(i64::from(new.is_digest))
            .bind(&new.groups)
            .execute(self.db.writer())
            .await?;
        Ok(())
    }

    /// Subscribes a wallet to one group without asking for confirmation, because the address has just received its
    /// invitation. An existing subscription stays as it is.
    pub(crate) async fn subscribe_invitee(
        &self,
        wallet: &str,
        address: &str,
        group: &str,
        words: &Words,
    ) -> Result<(), Refusal> {
        let (now, zone) = (
            self.model.borrow().now.at,
            words.zone.iana_name().unwrap_or("UTC"),
        );
        let insert = sqlx::query(
            "INSERT INTO subscriptions (token, wallet, address, language, zone, is_digest, groups, since) \
             VALUES ($1, $2, $3, $4, $5, 0, $6, $7) ON CONFLICT DO NOTHING",
        );
        let insert = insert
            .bind(random_token())
            .bind(wallet)
            .bind(address)
            .bind(words.language.code());
        let insert = insert.bind(zone).bind(group).bind(now.cast_signed());
        insert.execute(self.db.writer()).await?;
        Ok(())
    }

    /// Subscribes a founder to their new group, and returns whether they were sent a confirmation link. A typed address
    /// needs confirming, because a typing error would send a private group's news to a stranger.
    pub(crate) async fn subscribe_founder(
        &self,
        wallet: &str,
        address: &str,
        group: &str,
        words: &Words,
    ) -> Result<bool, Refusal> {
        if self.settings.mail.is_none() || extend_subscription(&self.db, wallet, group).await? {
            return Ok(false);
        }
        let subscription = Subscription {
            token: random_token(),
            wallet: wallet.to_owned(),
            address: address.to_owned(),
            language: words.language.code().to_owned(),
            zone: words.zone.iana_name().unwrap_or("UTC").to_owned(),
            is_digest: false,
            since: None,
            groups: group.to_owned(),
        };
        self.subscribe(&subscription).await.map(|()| true)
    }

    /// Sends a single mail that belongs to no subscription.
    pub(crate) async fn send_letter(
        &self,
        to: &str,
        subject: String,
        body: String,
    ) -> Result<(), Failure> {
        self.post(
            to,
            &random_token(),
            Message::builder().subject(subject),
            body,
        )
        .await
    }

    /// Deletes the subscription, including its address.
    pub(super) async fn unsubscribe(&self, token: &str) -> Result<(), Refusal> {
        sqlx::query("DELETE FROM subscriptions WHERE token = $1")
            .bind(token)
            .execute(self.db.writer())
            .await?;
        Ok(())
    }

    pub(super) async fn send(
        &self,
        to: &Subscription,
        words: &Words,
        id: &str,
        subject: String,
        lines: &[(String, String)],
    ) -> Result<(), Failure> {
        let origin = &self.settings.origin;
        let stop = (
            say!(words, "submit-stop-mail"),
            format!("/mail/{}/stop", to.token),
        );
        let paragraphs = lines.iter().chain([&stop]);
        let paragraphs = paragraphs.map(|(said, path)| format!("{said}\n{origin}{path}\n\n"));
        let header = |name, value| HeaderValue::new(HeaderName::new_from_ascii_str(name), value);
        let message = Message::builder()
            .subject(subject)
            .raw_header(header(
                "List-Unsubscribe",
                format!("<{origin}/mail/{}>", to.token),
            ))
            .raw_header(header(
                "List-Unsubscribe-Post",
                "List-Unsubscribe=One-Click".to_owned(),
            ));
        self.post(&to.address, id, message, paragraphs.collect())
            .await
    }

    async fn post(
        &self,
        to: &str,
        id: &str,
        message: MessageBuilder,
        body: String,
    ) -> Result<(), Failure> {
        let (origin, mail) = (self.settings.origin.clone(), self.settings.mail.clone());
        let mail = mail.ok_or(Failure::Rejected)?;
        let message = message
            .message_id(Some(format!("<{id}@{}>", mail.from.email.domain())))
            .from(mail.from.clone())
            .to(public_address(to).ok_or(Failure::Rejected)?.into())
            .singlepart(SinglePart::plain(body))
            .map_err(|_| Failure::Rejected)?;
        let sending = tokio::task::spawn_blocking(move || mail.send(&origin, &message));
        sending.await.unwrap_or(Err(Failure::Deferred))
    }
}
