//! Mails invitations once the chain has their root. Their secrets are only in memory, so a restart loses the unsent ones.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::sync::Arc;

use cosmwasm_std::HexBinary;
use folkmoot_journal::Model;
use folkmoot_rules::Seconds;
use folkmoot_services::Context;
use folkmoot_services::invitations::{
    BatchView, Draft, Invitee, Outcome, Registration, SIGNING_TIMEOUT, Seed, is_usable,
    record_delivery,
};
use folkmoot_services::secret::random_token;
use folkmoot_services::subscriptions::contact::reply_address;
use folkmoot_words::{Words, say};

use crate::letter::Letter;
use crate::schedule::{Failure, Priority};
use crate::site::Site;

/// An invitation counts as failed once the server has put off its recipient for this long, unless it blames the sender.
const LONGEST_DEFERRAL: Seconds = Seconds::days(1);
/// The wait while the database can't be read.
const DATABASE_WAIT: Seconds = Seconds(10);

struct Mailing {
    words: Words,
    group_name: String,
    inviter: String,
    /// The paragraph about a new group's officers. It is empty for any other group.
    officers: String,
    /// A new address for the only recipient.
    corrected_email: Option<String>,
    seed: Seed,
    /// When the links expire, in Unix seconds.
    expires: u64,
    registration: Registration,
}

struct Recipient {
    invitee: Invitee,
    /// The readable name.
    name: String,
    is_delegate: bool,
    /// Whether she is a member even if she ignores the invitation.
    is_member: bool,
    message_id: String,
    /// When the server first put this recipient off, in Unix seconds.
    deferred_since: Option<u64>,
}

/// Sends the mails in the background, as soon as a batch of the group has the draft's root.
pub fn send_once_issued(
    site: Arc<dyn Site>,
    cx: Context<'_>,
    view: &BatchView<'_>,
    draft: &Draft,
    corrected_email: Option<String>,
    officers: &[String],
) {
    let resolver = cx.resolver();
    let mut recipients: Vec<_> = draft
        .people
        .iter()
        .map(|invitee| Recipient {
            invitee: invitee.clone(),
            name: resolver.shown(&invitee.name),
            is_delegate: invitee.is_delegate(view.group),
            is_member: view.listed_member(invitee.place).is_some(),
            message_id: random_token(),
            deferred_since: None,
        })
        .collect();
    // People tend to join in the order of their mails, and that order is public. Places are random.
    recipients.sort_by_key(|recipient| recipient.invitee.place);
    let inviter = view.group.state.seats.get(view.batch.spec.inviter);
    let mailing = Mailing {
        words: Words {
            names: None,
            isolates: false,
            ..cx.words.clone()
        },
        group_name: view.group.name().to_owned(),
        inviter: inviter.map(|seat| seat.name.clone()).unwrap_or_default(),
        officers: match officers {
            [] => String::new(),
            _ => format!(
                "{}\n{}",
                say!(cx.words, "mail-invitation-officers"),
                officers.join("\n")
            ),
        },
        corrected_email,
        seed: draft.seed.clone(),
        expires: draft.expires,
        registration: cx.invitations().mailings.register(&draft.seed),
    };
    let group = view.group.address().to_owned();
    let root = draft.root.clone();
    tokio::spawn(async move {
        let sending = async {
            if is_signed_in_time(&*site, &group, &root).await {
                mailing.send_all(&*site, recipients.into()).await;
            }
        };
        tokio::select! {
            () = sending => {}
            _ = mailing.announce_regularly(&*site) => {}
            () = site.outbox().stopped() => {}
        }
    });
}

/// Returns the heading of an invitation's mail, page and slip. `coop` is set for a delegate. Names must be ready for display.
pub fn heading(words: &Words, inviter: &str, group: &str, coop: Option<&str>) -> String {
    match coop {
        Some(coop) => say!(
            words,
            "invitation-heading-delegate",
            inviter = inviter,
            group = group,
            coop = coop
        ),
        None => say!(
            words,
            "invitation-heading",
            inviter = inviter,
            group = group
        ),
    }
}

async fn is_signed_in_time(site: &dyn Site, group: &str, root: &HexBinary) -> bool {
    let mut model = site.chain().clone();
    let is_issued = |model: &Arc<Model>| {
        (model.group(group))
            .is_some_and(|group| group.batches().iter().any(|batch| batch.root == *root))
    };
    let issued = async { model.wait_for(is_issued).await.is_ok() };
    tokio::time::timeout(SIGNING_TIMEOUT, issued).await == Ok(true)
}

impl Mailing {
    async fn announce_regularly(&self, site: &dyn Site) -> Infallible {
        loop {
            // The error has been logged.
            drop((self.registration.announce(site.db(), site.outbox().now())).await);
            tokio::time::sleep(Registration::ANNOUNCE_EVERY).await;
        }
    }

    /// Passes over the list until nobody is left. A recipient who must wait is left for the next pass.
    async fn send_all(&self, site: &dyn Site, mut queue: VecDeque<Recipient>) {
        let mut backlog = site.outbox().backlog(queue.len());
        while !queue.is_empty() {
            let mut deferred = VecDeque::new();
            let mut next_pass = u64::MAX;
            while let Some(mut recipient) = queue.pop_front() {
                match self.attempt(site, &mut recipient).await {
                    Err(Failure::Paused(pause)) => {
                        // Another recipient goes next, in case this one is the cause.
                        queue.push_back(recipient);
                        self.registration.set_pause(Some(pause));
                        backlog.wait_until(pause.until).await;
                        continue;
                    }
                    Err(Failure::Deferred { until }) => {
                        deferred.push_back(recipient);
                        next_pass = next_pass.min(until);
                    }
                    Ok(()) | Err(Failure::Rejected | Failure::NeedsUtf8) => backlog.remove_one(),
                }
                self.registration.set_pause(None);
            }
            queue = deferred;
            if !queue.is_empty() {
                backlog.wait_until(next_pass).await;
            }
        }
    }

    /// Tries one invitation, and records the outcome.
    async fn attempt(&self, site: &dyn Site, recipient: &mut Recipient) -> Result<(), Failure> {
        let corrected_email = self.corrected_email.as_deref();
        let invitee = &recipient.invitee;
        if site.is_suspended(&invitee.group) {
            // The mailing may be the abuse. The invitation will appear as not sent.
            return Ok(());
        }
        let address = corrected_email.unwrap_or(&invitee.email);
        let mut sent = site.outbox().admit(address, Priority::Invitation);
        let was_deferred = recipient.deferred_since.is_some();
        match sent {
            Err(Failure::Paused(_)) => return sent,
            Err(Failure::Deferred { .. }) if was_deferred => return sent,
            _ => {}
        }
        let key = self.seed.public_key(invitee.place);
        let chain = Arc::clone(&site.chain().borrow());
        let now = site.outbox().now();
        match is_usable(site.db(), site.invitations(), &chain, invitee, &key).await {
            Ok(true) => {}
            Ok(false) => return Ok(()),
            Err(_) => {
                let until = DATABASE_WAIT.after(now);
                return Err(Failure::Deferred { until });
            }
        }
        if sent.is_ok() {
            let reply_to = reply_address(site.db(), &invitee.group).await;
            let letter = self
                .letter(&site.outbox().origin, recipient, address)
                .with_reply_to(reply_to.unwrap_or_default());
            sent = site.outbox().send(&letter, Priority::Invitation).await;
        }
        let outcome = match sent {
            Ok(()) => Outcome::Sent,
            Err(Failure::Paused(_)) => return sent,
            Err(Failure::Deferred { .. }) => {
                let since = *recipient.deferred_since.get_or_insert(now);
                if now < LONGEST_DEFERRAL.after(since) || site.outbox().schedule().is_sender_blamed
                {
                    Outcome::Deferred
                } else {
                    sent = Err(Failure::Rejected);
                    Outcome::Failed
                }
            }
            Err(Failure::Rejected | Failure::NeedsUtf8) => Outcome::Failed,
        };
        if let Err(error) =
            record_delivery(site.db(), invitee, &key, outcome, corrected_email).await
        {
            // The invitation will appear as not sent.
            tracing::warn!(%error, "can't record that an invitation was mailed");
        }
        sent
    }

    fn letter(&self, origin: &str, recipient: &Recipient, address: &str) -> Letter {
        let words = &self.words;
        let inviter = words.foreign(&self.inviter);
        let group = words.foreign(&self.group_name);
        let name = words.foreign(&recipient.name);
        let subject = heading(
            words,
            &inviter,
            &group,
            recipient.is_delegate.then_some(name.as_str()),
        );
        let opening = if recipient.is_delegate {
            say!(
                words,
                "mail-invitation-delegate",
                inviter = inviter,
                group = group,
                coop = name
            )
        } else {
            say!(words, "mail-invitation", inviter = inviter, group = group)
        };
        let link = self.seed.link(origin, &recipient.invitee);
        // Some mail filters remove the fragment of a link.
        let code = link.rsplit('#').next().unwrap_or_default();
        let code = format!("{}\n{code}", say!(words, "mail-invitation-code"));
        let closing = if recipient.is_member {
            "mail-invitation-listed"
        } else {
            "mail-invitation-unknown"
        };
        let mut paragraphs = vec![
            say!(words, "mail-greeting", name = name),
            opening,
            link,
            code,
            self.officers.clone(),
            say!(
                words,
                "invitation-is-personal",
                day = words.full_date(self.expires)
            ),
            say!(words, closing),
        ];
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        Letter::new(address, subject, paragraphs.join("\n\n")).with_id(&recipient.message_id)
    }
}
