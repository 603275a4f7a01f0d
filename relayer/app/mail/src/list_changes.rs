//! Tells a member who hasn't signed in that officers have changed her entry.

use std::sync::Arc;

use folkmoot_services::members::mail::ChangeMail;
use folkmoot_services::subscriptions::contact::reply_address;
use folkmoot_services::{Error, letters};
use folkmoot_words::{Words, say};

use crate::letter::Letter;
use crate::round::Round;
use crate::site::Site;

pub(crate) async fn report(site: &dyn Site, round: &mut Round<'_>) -> Result<(), Error> {
    let chain = Arc::clone(&site.chain().borrow());
    for mail in ChangeMail::unsent(site.db()).await? {
        let Some(group) = chain
            .group(&mail.group)
            .filter(|_| round.admits(&mail.email))
        else {
            continue;
        };
        // The list doesn't know the member's language, so this mail is in that of her other letters.
        let writer = letters::writer(site.db(), group, chain.now.at).await?;
        let words = writer.map(|(_, words)| words).unwrap_or_default();
        let reply_to = reply_address(site.db(), group.address()).await?;
        let letter = letter(&words, group.name(), &mail).with_reply_to(reply_to);
        let recipient = format!("{}/list", mail.group);
        let keys = [format!("change/{}", mail.id)];
        if round
            .send_and_record(site.db(), &letter, &recipient, &keys, chain.now.at)
            .await?
        {
            mail.finish(site.db()).await?;
        }
    }
    Ok(())
}

fn letter(words: &Words, group: &str, mail: &ChangeMail) -> Letter {
    let subject = say!(words, "mail-entry-subject", group = words.foreign(group));
    let change = say!(
        words,
        format!("mail-entry-{}", mail.topic),
        name = words.foreign(&mail.name)
    );
    let body = format!("{change} {}\n", say!(words, "mail-entry-mistake"));
    Letter::new(&mail.email, subject, body).with_id(&mail.id)
}
