//! Tells a member who hasn't signed in that officers have changed her entry.

use std::sync::Arc;

use folkmoot_services::Error;
use folkmoot_services::members::mail::ChangeMail;
use folkmoot_words::{Language, Words, say};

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
        let letter = letter(group.name(), &mail);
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

/// The list doesn't know the member's language, so the mail is in all of them.
fn letter(group: &str, mail: &ChangeMail) -> Letter {
    let all = Language::ALL.map(|language| Words {
        language,
        ..Words::default()
    });
    let subject = |words: &Words| say!(words, "mail-entry-subject", group = words.foreign(group));
    let parts = all.iter().map(|words| {
        let change = say!(
            words,
            format!("mail-entry-{}", mail.topic),
            name = words.foreign(&mail.name)
        );
        format!(
            "{}\n\n{change} {}\n",
            subject(words),
            say!(words, "mail-entry-mistake")
        )
    });
    let body = parts.collect::<Vec<_>>().join("\n");
    Letter::new(&mail.email, subject(&all[0]), body).with_id(&mail.id)
}
