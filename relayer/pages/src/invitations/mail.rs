//! Mails invitations once the chain has their root.

use std::sync::Arc;
use std::time::Duration;

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::Batch;
use folkmoot_journal::{Group, Model};
use folkmoot_words::{Words, say};

use super::Invitee;
use super::keys::Seed;
use crate::error::Refusal;
use crate::notifications::Failure;
use crate::request::RequestContext;
use crate::site::Site;

/// The values of the column `delivery`.
pub(super) const SENT: &str = "sent";
pub(super) const FAILED: &str = "failed";
/// How long the secrets are held in memory for the inviter to sign.
pub(super) const SIGNING_TIMEOUT: Duration = Duration::from_secs(60 * 60);
/// The waits before further attempts, if the mail server is down or busy.
const RETRIES: [Duration; 3] = [
    Duration::from_secs(5),
    Duration::from_secs(60),
    Duration::from_secs(600),
];

pub(super) struct Mailing {
    words: Words,
    group_name: String,
    inviter: String,
    /// Each invitee with their readable name.
    recipients: Vec<(Invitee, String)>,
    seed: Seed,
    /// When the links expire, in Unix seconds.
    expires: u64,
}

impl Mailing {
    pub(super) fn new(
        req: &RequestContext,
        group: &Group,
        batch: &Batch,
        invitees: &[&Invitee],
        seed: Seed,
        expires: u64,
    ) -> Self {
        let resolver = req.resolver();
        let inviter = group.state.seats.get(batch.spec.inviter);
        Self {
            words: Words {
                names: None,
                isolates: false,
                ..req.words.clone()
            },
            group_name: group.name().to_owned(),
            inviter: inviter.map(|seat| seat.name.clone()).unwrap_or_default(),
            recipients: Vec::from_iter(
                invitees
                    .iter()
                    .map(|&one| (one.clone(), resolver.shown(&one.name))),
            ),
            seed,
            expires,
        }
    }

    /// Sends the mails in the background, as soon as a batch of the group has this root. If the process stops before that,
    /// the secrets are lost, and the inviter's page offers to send new ones.
    pub(super) fn send_once_issued(self, site: &Arc<Site>, group: &Group, root: HexBinary) {
        let (mut model, site, group) = (
            site.model.clone(),
            Arc::downgrade(site),
            group.address().to_owned(),
        );
        let is_issued = move |model: &Arc<Model>| {
            (model.group(&group))
                .is_some_and(|group| group.batches().iter().any(|batch| batch.root == root))
        };
        tokio::spawn(async move {
            let issued = async { model.wait_for(is_issued).await.is_ok() };
            if tokio::time::timeout(SIGNING_TIMEOUT, issued).await == Ok(true)
                && let Some(site) = site.upgrade()
            {
                // A failure has been logged, and the invitations that it affects appear as not sent.
                drop(self.send(&site).await);
            }
        });
    }

    async fn send(&self, site: &Site) -> Result<(), Refusal> {
        let (mut waits, mut is_down) = (RETRIES.into_iter(), false);
        for (invitee, name) in &self.recipients {
            let mut delivery = FAILED;
            while !is_down {
                let (subject, body) = self.letter(&site.settings.origin, invitee, name);
                match (
                    site.send_letter(&invitee.email, subject, body).await,
                    waits.as_slice(),
                ) {
                    (Ok(()), _) => delivery = SENT,
                    (Err(Failure::Server), []) => is_down = true,
                    (Err(Failure::Server | Failure::Deferred), [wait, ..]) => {
                        tokio::time::sleep(*wait).await;
                        waits.next();
                        continue;
                    }
                    (Err(_), _) => {}
                }
                break;
            }
            let mark = sqlx::query(
                "UPDATE invitees SET delivery = $1, delivered_key = $2, email = $3 WHERE token = $4",
            );
            let mark = mark
                .bind(delivery)
                .bind(self.seed.public_key(invitee.place).to_hex());
            mark.bind(&invitee.email)
                .bind(&invitee.token)
                .execute(site.db.writer())
                .await?;
        }
        Ok(())
    }

    fn letter(&self, origin: &str, invitee: &Invitee, name: &str) -> (String, String) {
        let words = &self.words;
        let (inviter, group) = (
            words.foreign(&self.inviter),
            words.foreign(&self.group_name),
        );
        let subject = say!(
            words,
            "invitation-heading",
            inviter = inviter,
            group = group
        );
        let paragraphs = [
            say!(words, "mail-greeting", name = words.foreign(name)),
            say!(words, "mail-invitation", inviter = inviter, group = group),
            self.seed.link(origin, invitee),
            say!(
                words,
                "invitation-is-personal",
                day = words.full_date(self.expires)
            ),
            say!(words, "mail-invitation-unknown"),
        ];
        (subject, paragraphs.join("\n\n"))
    }
}

/// Tells the invited address that its invitation has been used, so that its owner notices if somebody else used it.
pub(super) fn confirm_claim(req: &RequestContext, invitee: &Invitee, group: &str, inviter: &str) {
    if invitee.email.is_empty() {
        return;
    }
    let (site, words, to) = (Arc::clone(&req.site), &req.words, invitee.email.clone());
    let subject = say!(words, "joined-group", group = words.foreign(group));
    let warning = say!(
        words,
        "invitation-used-by-another",
        inviter = words.foreign(inviter)
    );
    let body = format!("{subject}\n{}/\n\n{warning}\n", site.settings.origin);
    if site.settings.mail.is_some() {
        tokio::spawn(async move { site.send_letter(&to, subject, body).await });
    }
}
