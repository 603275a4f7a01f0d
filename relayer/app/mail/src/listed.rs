//! Mails announcements, notices, results and debts to the members who haven't signed in.

use std::collections::HashSet;
use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::Error;
use folkmoot_services::letters::{self, Content, Message, Written};
use folkmoot_services::register::members::{Entry, MemberList};
use folkmoot_services::secret::id_of;
use folkmoot_services::subscriptions::contact::{self, Subject};
use folkmoot_services::subscriptions::listed::{LinkKey, ListMail, Progress};
use folkmoot_words::{Words, say};

use crate::letter::{Enclosure, Letter};
use crate::round::Round;
use crate::schedule::{Failure, Priority};
use crate::site::{Site, View};
use crate::up_to_date::Visit;
use crate::writing;

/// A long list takes several rounds, so that other notices don't wait for it.
const MAX_PER_ROUND: usize = 200;

pub(crate) async fn send_due(
    site: &Arc<dyn Site>,
    group: &Group,
    round: &mut Round<'_>,
) -> Result<Visit, Problem> {
    let nothing_due = Visit::Done {
        next_deadline: None,
    };
    if site.is_suspended(group.address()) {
        return Ok(Visit::Retry);
    }
    if group.batches().is_empty() {
        return Ok(nothing_due);
    }
    let visitor = Arc::clone(site).visitors_view(&Words::default());
    let cx = visitor.reader().cx;
    let list = MemberList::load(cx.db, cx.registers, cx.chain, group)
        .await
        .map_err(Error::from)?;
    let mail = ListMail::load(cx.db, group).await?;
    if list.without_seats().next().is_none() {
        mail.prune(cx.db, &HashSet::new(), cx.now()).await?;
        return Ok(nothing_due);
    }
    let Some((wallet, words)) = letters::writer(cx.db, group, cx.now()).await? else {
        return Ok(nothing_due);
    };
    let view = Arc::clone(site)
        .members_view(&wallet, &words, site.db())
        .await?;
    let cx = view.reader().cx;
    let group = cx.group(group.address())?;
    let mut sender = Sender {
        site: &**site,
        view: &*view,
        group,
        mail,
        attempts: 0,
    };
    let mut current = HashSet::new();
    let mut is_complete = true;
    for message in Box::pin(letters::current(cx, group)).await? {
        let mut entries = match message.account {
            Some(account) => list.get(account).into_iter().collect::<Vec<_>>(),
            None => list.without_seats().collect::<Vec<_>>(),
        };
        current.extend(
            entries
                .iter()
                .map(|entry| ListMail::key(&message.key, entry)),
        );
        entries.retain(|entry| sender.mail.progress(&message.key, entry) == Progress::Waiting);
        if !entries.is_empty() {
            is_complete &= sender.send(message, &entries, round).await?;
        }
    }
    if !is_complete {
        return Ok(Visit::Retry);
    }
    sender.mail.prune(cx.db, &current, cx.now()).await?;
    Ok(Visit::Done {
        next_deadline: cx.mail_hints.next_deadline(),
    })
}

struct Sender<'a> {
    site: &'a dyn Site,
    view: &'a dyn View,
    group: &'a Group,
    mail: ListMail,
    attempts: usize,
}

impl Sender<'_> {
    /// Returns false if some of the mail has to wait for the next round.
    async fn send(
        &mut self,
        message: Message<'_>,
        entries: &[Entry<'_>],
        round: &mut Round<'_>,
    ) -> Result<bool, Problem> {
        if self.attempts == MAX_PER_ROUND {
            return Ok(false);
        }
        let cx = self.view.reader().cx;
        let subject = match message.content {
            Content::Bill(_) => Subject::Dues,
            _ => Subject::Other,
        };
        let (mut written, enclosure) = self.write(message.content).await?;
        let reply_to = contact::reply_address(cx.db, self.group.address()).await?;
        let mut closing = contact::whom_to_ask(cx, self.group, subject, reply_to.as_deref());
        if reply_to.is_none() {
            closing = format!("{closing} {}", say!(cx.words, "letter-no-reply"));
        }
        written.text = format!("{}\n\n{}", written.text, closing.trim_start());
        let links = LinkKey::load_or_create(cx.db, self.group).await?;
        let mut is_complete = true;
        for entry in entries {
            // Like invitations, a long list leaves part of the server's limit for subscribers' notices.
            let admitted = self.site.outbox().admit(entry.email, Priority::Invitation);
            if self.attempts == MAX_PER_ROUND || matches!(admitted, Err(Failure::Paused(_))) {
                self.attempts = MAX_PER_ROUND;
                return Ok(false);
            }
            if admitted.is_err() {
                is_complete = false;
                continue;
            }
            self.attempts += 1;
            let token = links.token(entry);
            let letter = self
                .letter(entry, &written, &token)
                .with_id(&id_of(&format!("{token} {}", message.key)))
                .with_reply_to(reply_to.clone())
                .with_enclosure(enclosure.clone());
            let keys = [ListMail::key(&message.key, entry)];
            is_complete &= round
                .send_and_record(cx.db, &letter, &self.mail.recipient, &keys, cx.now())
                .await?;
        }
        Ok(is_complete)
    }

    async fn write(&self, content: Content<'_>) -> Result<(Written, Option<Enclosure>), Problem> {
        let cx = self.view.reader().cx;
        Ok(match content {
            Content::Written(written) => (written, None),
            Content::Bill(bill) => (letters::about_dues(cx, self.group, &bill), None),
            Content::Announcement { group, thread } => {
                writing::announcement(cx, group, &thread).await?
            }
            Content::Notice { group, id } => {
                let notice = self.view.meeting(group, id).await?;
                let written = Written {
                    heading: notice.heading,
                    text: notice.text,
                };
                (written, Some(Enclosure::Calendar(notice.calendar)))
            }
        })
    }

    fn letter(&self, entry: &Entry<'_>, written: &Written, token: &str) -> Letter {
        let words = self.view.reader().cx.words;
        let group = words.foreign(self.group.name());
        let link = format!("{}/mail/{token}", self.site.outbox().origin);
        let greeting = say!(words, "letter-greeting", name = words.foreign(entry.name));
        let footer = say!(words, "letter-mail-footer", group = group);
        let body = format!("{greeting}\n\n{}", written.text);
        Letter::new(entry.email, format!("{group}: {}", written.heading), body)
            .with_link_to_stop(&footer, link)
    }
}
