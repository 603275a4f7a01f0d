//! Mails invitations once the chain has their root.

use std::sync::Arc;
use std::time::Duration;

use cosmwasm_std::HexBinary;
use folkmoot_journal::Model;
use folkmoot_services::invitations::{
    BatchView, Draft, Invitee, Outcome, SIGNING_TIMEOUT, Seed, record_delivery,
};
use folkmoot_words::{Words, say};

use crate::error::Refusal;
use crate::notifications::Failure;
use crate::request::RequestContext;
use crate::site::Site;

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
    /// A new address for the only recipient.
    corrected_email: Option<String>,
    seed: Seed,
    /// When the links expire, in Unix seconds.
    expires: u64,
}

impl Mailing {
    pub(super) fn new(
        req: &RequestContext,
        view: &BatchView<'_>,
        draft: &Draft,
        corrected_email: Option<String>,
    ) -> Self {
        let resolver = req.resolver();
        let inviter = view.group.state.seats.get(view.batch.spec.inviter);
        let named = |invitee: &Invitee| (invitee.clone(), resolver.shown(&invitee.name));
        let mut recipients = Vec::from_iter(draft.people.iter().map(named));
        // People tend to join in the order of their mails, and that order is public. Places are random.
        recipients.sort_by_key(|(invitee, _)| invitee.place);
        Self {
            words: Words {
                names: None,
                isolates: false,
                ..req.words.clone()
            },
            group_name: view.group.name().to_owned(),
            inviter: inviter.map(|seat| seat.name.clone()).unwrap_or_default(),
            recipients,
            corrected_email,
            seed: draft.seed.clone(),
            expires: draft.expires,
        }
    }

    /// Sends the mails in the background, as soon as a batch of the group has this root. If the process stops before that,
    /// the secrets are lost, and the inviter's page offers to send new ones.
    pub(super) fn send_once_issued(self, site: &Arc<Site>, view: &BatchView<'_>, root: HexBinary) {
        let mut model = site.model.clone();
        let site = Arc::downgrade(site);
        let group = view.group.address().to_owned();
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
        let mut waits = RETRIES.into_iter();
        let mut is_down = false;
        let corrected_email = self.corrected_email.as_deref();
        for (invitee, name) in &self.recipients {
            let address = corrected_email.unwrap_or(&invitee.email);
            let mut outcome = Outcome::Failed;
            while !is_down {
                let (subject, body) = self.letter(&site.settings.origin, invitee, name);
                match (
                    site.send_letter(address, subject, body).await,
                    waits.as_slice(),
                ) {
                    (Ok(()), _) => outcome = Outcome::Sent,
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
            let key = self.seed.public_key(invitee.place);
            record_delivery(&site.db, invitee, &key, outcome, corrected_email).await?;
        }
        Ok(())
    }

    fn letter(&self, origin: &str, invitee: &Invitee, name: &str) -> (String, String) {
        let words = &self.words;
        let inviter = words.foreign(&self.inviter);
        let group = words.foreign(&self.group_name);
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
    let site = Arc::clone(&req.site);
    let words = &req.words;
    let to = invitee.email.clone();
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
