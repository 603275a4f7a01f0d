//! Sends confirmation links, and composes the mail to a subscriber.

use axum::http::StatusCode;
use folkmoot_mail::{Failure, Letter};
use folkmoot_services::subscriptions::mail::{self, Subscription, reserve_confirmation};
use folkmoot_words::{Words, say};

use crate::error::Refusal;
use crate::site::Site;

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
        let subject = say!(words, "submit-confirm-mail");
        let letter = self.letter_to(new, &words, subject, &[line]);
        let sent = self.outbox.send_or_queue(letter).await;
        sent.map_err(|failure| match failure {
            Failure::Rejected => Refusal::new(StatusCode::CONFLICT, "mail-rejected"),
            Failure::NeedsUtf8 => Refusal::new(StatusCode::CONFLICT, "mail-needs-utf8"),
            Failure::Paused(_) | Failure::Deferred { .. } => {
                Refusal::new(StatusCode::SERVICE_UNAVAILABLE, "mail-not-sent")
            }
        })?;
        Ok(new.store_unconfirmed(&self.db).await?)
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
        if !self.outbox.is_enabled() {
            return Ok(false);
        }
        mail::extend(&self.db, wallet, group).await?;
        let groups = match mail::of_wallet(&self.db, wallet).await? {
            Some(earlier) if earlier.since.is_some() => return Ok(false),
            Some(unconfirmed) => unconfirmed.groups,
            None => group.to_owned().into(),
        };
        let subscription = Subscription::new(wallet, address, groups, words);
        self.subscribe(&subscription).await.map(|()| true)
    }

    /// Composes a mail to a subscriber. Each line is a sentence and the path of its page.
    pub(super) fn letter_to(
        &self,
        to: &Subscription,
        words: &Words,
        subject: String,
        lines: &[(String, String)],
    ) -> Letter {
        let origin = &self.settings.origin;
        let stop = (
            say!(words, "submit-stop-mail"),
            format!("/mail/{}/stop", to.token),
        );
        let paragraphs = lines.iter().chain([&stop]);
        let paragraphs = paragraphs.map(|(said, path)| format!("{said}\n{origin}{path}\n\n"));
        Letter::new(&to.address, subject, paragraphs.collect())
            .with_unsubscribe_url(format!("{origin}/mail/{}", to.token))
    }
}
