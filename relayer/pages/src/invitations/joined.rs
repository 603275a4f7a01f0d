//! Tells an invited address that its invitation has been used, so that its owner notices if somebody else used it.

use std::sync::Arc;

use folkmoot_mail::{Letter, Round};
use folkmoot_rules::Seconds;
use folkmoot_services::invitations::{self, Opened};
use folkmoot_words::{Language, Words, say};
use serde::{Deserialize, Serialize};

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::site::Site;
use crate::site::client_addr::ClientAddr;
use crate::site::token::{Expiring, id_of, random_token};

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
pub(super) async fn notify(req: &RequestContext, opened: &Opened<'_>) {
    if opened.invitee.email.is_empty() || !req.site.outbox.is_enabled() {
        return;
    }
    let token = random_token();
    let unsent = Unsent {
        invitation: opened.invitee.token.clone(),
        language: req.words.language.code().to_owned(),
        retry_from: FIRST_ATTEMPT.after(req.clock()),
    };
    let site = Arc::clone(&req.site);
    // The error has been logged, and the first attempt is still made.
    drop(
        (site
            .tokens
            .put_as(&token, &unsent, ClientAddr(None), req.clock()))
        .await,
    );
    let id = id_of(&token);
    let letter = letter(req, opened).with_id(&id);
    tokio::spawn(async move {
        if Round::new(&site.outbox).send(&letter).await {
            drop(site.tokens.remove(&id).await);
        }
    });
}

/// Sends the notices whose first attempt failed.
pub(crate) async fn send_unsent(site: &Arc<Site>, round: &mut Round<'_>) -> Result<(), Refusal> {
    let now = site.intake.now();
    for (id, unsent) in site.tokens.all::<Unsent>(now).await? {
        if now < unsent.retry_from {
            continue;
        }
        let words = Words {
            language: Language::among(&unsent.language).unwrap_or(Language::English),
            ..Words::default()
        };
        let reader = RequestContext::about_wallet(site, "", &words);
        // If the invitation is gone, the notice expires.
        let Ok(opened) = invitations::open(reader.services(), &unsent.invitation).await else {
            continue;
        };
        if round.admits(&opened.invitee.email)
            && round.send(&letter(&reader, &opened).with_id(&id)).await
        {
            site.tokens.remove(&id).await?;
        }
    }
    Ok(())
}

fn letter(req: &RequestContext, opened: &Opened<'_>) -> Letter {
    let words = &req.words;
    let group = words.foreign(opened.group.name());
    let subject = say!(words, "joined-group", group = group);
    let inviter = words.foreign(&opened.inviter);
    let warning = say!(words, "invitation-used-by-another", inviter = inviter);
    let body = format!("{subject}\n{}/\n\n{warning}\n", req.site.settings.origin);
    Letter::new(&opened.invitee.email, subject, body)
}
