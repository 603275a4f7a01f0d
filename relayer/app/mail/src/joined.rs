//! Tells an invited address that its invitation has been used, so that its owner notices if somebody else used it.

use std::sync::Arc;

use folkmoot_rules::Seconds;
use folkmoot_services::invitations::{self, Opened};
use folkmoot_services::secret::{id_of, random_token};
use folkmoot_services::sessions::{Expiring, TokenStore};
use folkmoot_services::{Context, Error};
use folkmoot_words::{Language, Words, say};
use serde::{Deserialize, Serialize};

use crate::letter::Letter;
use crate::round::Round;
use crate::site::Site;

/// The request makes the first attempt. Rounds of notices leave it this much time.
const FIRST_ATTEMPT: Seconds = Seconds::minutes(2);

/// A notice that no server has accepted yet. It has no name or address, so erasing the invitee also cancels it.
#[derive(Serialize, Deserialize)]
struct Unsent {
    /// The token of the invitation, without its secret.
    invitation: String,
    language: String,
    /// In Unix seconds.
    retry_from: u64,
}

impl Expiring for Unsent {
    const KIND: &'static str = "joined-notice";
    const LIFETIME: Seconds = Seconds::days(14);
}

/// Stores the notice, and tries to send it in the background.
pub async fn notify(site: Arc<dyn Site>, cx: Context<'_>, opened: &Opened<'_>) {
    if opened.invitee.email.is_empty() || !site.outbox().is_enabled() {
        return;
    }
    let token = random_token();
    let unsent = Unsent {
        invitation: opened.invitee.token.clone(),
        language: cx.words.language.code().to_owned(),
        retry_from: FIRST_ATTEMPT.after(cx.clock),
    };
    let tokens = TokenStore::new(site.db().clone());
    // The error has been logged, and the first attempt is still made.
    drop(tokens.put(&token, &unsent, None, cx.clock).await);
    let id = id_of(&token);
    let letter = letter(&*site, cx.words, opened).with_id(&id);
    tokio::spawn(async move {
        if Round::new(site.outbox()).send(&letter).await {
            drop(tokens.remove(&id).await);
        }
    });
}

/// Sends the notices whose first attempt failed.
pub(crate) async fn send_unsent(site: &Arc<dyn Site>, round: &mut Round<'_>) -> Result<(), Error> {
    let now = site.outbox().now();
    let tokens = TokenStore::new(site.db().clone());
    for (id, unsent) in tokens.all::<Unsent>(now).await? {
        if now < unsent.retry_from {
            continue;
        }
        let words = Words {
            language: Language::among(&unsent.language).unwrap_or(Language::English),
            ..Words::default()
        };
        let view = Arc::clone(site).visitors_view(&words);
        let cx = view.reader().cx;
        // If the invitation is gone, the notice expires.
        let Ok(opened) = invitations::open(cx, &unsent.invitation).await else {
            continue;
        };
        if round.admits(&opened.invitee.email)
            && round
                .send(&letter(&**site, cx.words, &opened).with_id(&id))
                .await
        {
            tokens.remove(&id).await?;
        }
    }
    Ok(())
}

fn letter(site: &dyn Site, words: &Words, opened: &Opened<'_>) -> Letter {
    let group = words.foreign(opened.group.name());
    let subject = say!(words, "joined-group", group = group);
    let inviter = words.foreign(&opened.inviter);
    let warning = say!(words, "invitation-used-by-another", inviter = inviter);
    let body = format!("{subject}\n{}/\n\n{warning}\n", site.outbox().origin);
    Letter::new(&opened.invitee.email, subject, body)
}
