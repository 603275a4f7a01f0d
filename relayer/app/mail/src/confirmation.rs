//! Sends the links with which members confirm their addresses.

use folkmoot_services::Error;
use folkmoot_services::subscriptions::mail::{self, Subscription, reserve_confirmation};
use folkmoot_words::{Words, say};

use crate::schedule::Failure;
use crate::site::Site;
use crate::writing::letter_to;

/// Sends the confirmation link, and then stores the address. If sending fails, nothing changes.
pub async fn subscribe(site: &dyn Site, new: &Subscription) -> Result<(), Error> {
    let outbox = site.outbox();
    let now = site.chain().borrow().now.at;
    reserve_confirmation(site.db(), &new.wallet, outbox.now(), now).await?;
    let words = new.words();
    let request = (
        say!(words, "mail-please-confirm"),
        format!("/mail/{}/confirm", new.token),
    );
    let subject = say!(words, "submit-confirm-mail");
    let letter = letter_to(&outbox.origin, new, subject, &[request]);
    let sent = outbox.send_or_queue(letter).await;
    sent.map_err(|failure| match failure {
        Failure::Rejected => Error::conflict("mail-rejected"),
        Failure::NeedsUtf8 => Error::conflict("mail-needs-utf8"),
        Failure::Paused(_) | Failure::Deferred { .. } => Error::new(503, "mail-not-sent"),
    })?;
    new.store_unconfirmed(site.db()).await
}

/// Subscribes a founder to their new group, and returns whether they were sent a confirmation link. A typed address
/// needs confirming, because a typing error would send a private group's news to a stranger.
pub async fn subscribe_founder(
    site: &dyn Site,
    wallet: &str,
    address: &str,
    group: &str,
    words: &Words,
) -> Result<bool, Error> {
    if !site.outbox().is_enabled() {
        return Ok(false);
    }
    mail::extend(site.db(), wallet, group).await?;
    let mut subscription = Subscription::new(wallet, address, group.to_owned().into(), words);
    if let Some(earlier) = mail::of_wallet(site.db(), wallet).await? {
        if earlier.since.is_some() {
            return Ok(false);
        }
        subscription.groups = earlier.groups;
        subscription.has_details = earlier.has_details;
    }
    subscribe(site, &subscription).await.map(|()| true)
}
