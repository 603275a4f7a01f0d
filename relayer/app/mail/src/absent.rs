//! Mails the news of a group's first officers to the invited people who haven't joined.

use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_services::founding::absent::{News, Stage, end_of_wait};
use folkmoot_services::founding::officers_for_invitee;
use folkmoot_services::register::members::MemberList;
use folkmoot_services::secret::id_of;
use folkmoot_services::subscriptions::contact::reply_address;
use folkmoot_services::subscriptions::listed::LinkKey;
use folkmoot_services::{Context, Error};
use folkmoot_words::{Words, say};

use crate::letter::Letter;
use crate::round::Round;
use crate::schedule::{Failure, Priority};
use crate::site::Site;
use crate::up_to_date::Visit;

/// A long list takes several rounds, so that other notices don't wait for it.
const MAX_PER_ROUND: usize = 200;

pub(crate) async fn send_news(
    site: &Arc<dyn Site>,
    group: &Group,
    now: u64,
    round: &mut Round<'_>,
) -> Result<Visit, Error> {
    if site.is_suspended(group.address()) {
        return Ok(Visit::Retry);
    }
    let db = site.db();
    let next_deadline = Some(end_of_wait(group)).filter(|at| now < *at);
    let Some(news) = News::due(db, group, now).await? else {
        return Ok(Visit::Done { next_deadline });
    };
    let words = Words {
        language: news.language,
        ..Words::default()
    };
    let view = Arc::clone(site).visitors_view(&words);
    let cx = view.reader().cx;
    let list = MemberList::load(cx.db, cx.registers, cx.chain, group).await?;
    let (subject, body) = write(cx, group, &list, news.stage).await?;
    let links = LinkKey::load_or_create(db, group).await?;
    let reply_to = reply_address(db, group.address()).await?;
    let keys = [news.key.clone()];
    let mut attempts = 0;
    let mut is_complete = true;
    for invitee in &news.invitees {
        if attempts == MAX_PER_ROUND {
            return Ok(Visit::Retry);
        }
        let entry = news.entry_of(&list, invitee);
        if entry.as_ref().is_some_and(|entry| entry.has_stopped_mail) {
            continue;
        }
        let Some(recipient) = news.recipient(db, invitee).await? else {
            continue;
        };
        // Like invitations, a long list leaves part of the server's limit for members' notices.
        match site.outbox().admit(&invitee.email, Priority::Invitation) {
            Ok(()) => {}
            Err(Failure::Paused(_)) => return Ok(Visit::Retry),
            Err(_) => {
                is_complete = false;
                continue;
            }
        }
        attempts += 1;
        let id = id_of(&format!("{} {}", invitee.token, news.key));
        let mut letter = Letter::new(&invitee.email, subject.clone(), body.clone());
        // After a change of address, the link belongs to the new one.
        if let Some(entry) = entry.filter(|entry| entry.email == invitee.email) {
            let link = format!("{}/mail/{}", site.outbox().origin, links.token(&entry));
            letter = letter.with_link_to_stop(&say!(words, "submit-stop-mail"), link);
        }
        let letter = letter.with_id(&id).with_reply_to(reply_to.clone());
        is_complete &= round
            .send_and_record(db, &letter, &recipient, &keys, now)
            .await?;
    }
    if !is_complete {
        return Ok(Visit::Retry);
    }
    news.finish(db, group).await?;
    Ok(Visit::Done { next_deadline })
}

/// Returns the subject and the body.
async fn write(
    cx: Context<'_>,
    group: &Group,
    list: &MemberList<'_>,
    stage: Stage,
) -> Result<(String, String), Error> {
    let words = cx.words;
    let name = words.foreign(group.name());
    let counts = list.counts();
    let has_listed = counts.members > counts.signed_in;
    let (subject, lead) = match stage {
        Stage::Confirming if has_listed => ("mail-officers-confirming", "mail-listed-confirming"),
        Stage::Confirming => ("mail-officers-confirming", "mail-absent-confirming"),
        Stage::Confirmed if has_listed => ("mail-officers-confirmed", "mail-listed-confirmed"),
        Stage::Confirmed => ("mail-officers-confirmed", "mail-absent-confirmed"),
    };
    let officers = officers_for_invitee(cx, group).await?.unwrap_or_default();
    let paragraphs = [
        say!(
            words,
            lead,
            group = name,
            joined = counts.signed_in,
            members = counts.members
        ),
        officers.join("\n"),
        say!(words, "mail-absent-join"),
    ];
    Ok((
        format!("{name}: {}", say!(words, subject)),
        paragraphs.join("\n\n"),
    ))
}
