//! Sends confirmation links, and composes the mail to a subscriber.

use axum::http::StatusCode;
use folkmoot_services::founding::extend_subscription;
use folkmoot_services::subscriptions::mail::{Subscription, reserve_confirmation};
use folkmoot_words::{Words, say};
use lettre::Message;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{MessageBuilder, SinglePart};

use super::smtp::{Failure, public_address};
use crate::error::Refusal;
use crate::site::Site;
use crate::token::random_token;

impl Site {
    /// Sends the confirmation link, and then replaces the wallet's earlier subscription. If sending fails, that one stays.
    pub(super) async fn subscribe(&self, new: &Subscription) -> Result<(), Refusal> {
        let now = self.model.borrow().now.at;
        reserve_confirmation(&self.db, &new.wallet, self.intake.now(), now).await?;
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
        Ok(new.store_unconfirmed(&self.db).await?)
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
        let now = self.model.borrow().now.at;
        let subscription = Subscription::new(wallet, address, group.to_owned().into(), words);
        Ok(subscription.store_confirmed(&self.db, now).await?)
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
        let subscription = Subscription::new(wallet, address, group.to_owned().into(), words);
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
        let origin = self.settings.origin.clone();
        let mail = self.settings.mail.clone().ok_or(Failure::Rejected)?;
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
