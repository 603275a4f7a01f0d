//! Writes the subject and the body of a mail that is due.

use folkmoot_journal::Group;
use folkmoot_mail::Letter;
use folkmoot_services::discussion::{PartnerAuthors, threads};
use folkmoot_services::meetings::MeetingRecord;
use folkmoot_services::notices::FullText;
use folkmoot_services::notices::mailing::DueMail;
use folkmoot_services::subscriptions::mail::Subscription;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::meetings::notice;
use crate::request::RequestContext;

pub(super) async fn write(
    req: &RequestContext,
    to: &Subscription,
    mail: &DueMail<'_>,
) -> Result<Letter, Refusal> {
    let words = to.words();
    let mut lines = Vec::new();
    for notice in &mail.notices {
        lines.push((notice.headline.clone(), notice.path.clone()));
    }
    let subject = match (mail.full_text, lines.as_mut_slice()) {
        (Some(text), [(line, _)]) => {
            let (subject, body) = match text {
                FullText::Announcement { group, id } => {
                    announcement(req, req.group_at(group)?, *id).await?
                }
                FullText::Meeting { group, id, .. } => {
                    meeting(req, req.group_at(group)?, *id).await?
                }
            };
            *line = body;
            subject
        }
        _ if to.is_digest => say!(words, "table-needs"),
        (_, [(only, _)]) => only.clone(),
        (_, several) => say!(words, "mail-several", count = several.len()),
    };
    let letter = req.site.letter_to(to, &words, subject, &lines);
    Ok(letter.with_id(&mail.id))
}

/// Returns a subject and a body.
async fn announcement(
    req: &RequestContext,
    group: &Group,
    id: i64,
) -> Result<(String, String), Refusal> {
    let words = &req.words;
    let thread = threads::read(req.services(), group, id).await?;
    let authors = PartnerAuthors::of(req.services(), &[&thread.post]).await?;
    let name = authors.full_name(words, group, &thread.post.author());
    let group = words.foreign(group.name());
    let subject = format!("{group}: {}", words.foreign(thread.title()));
    let opening = say!(words, "mail-announcement", name = name, group = group);
    let reply = say!(words, "mail-announcement-reply");
    let body = format!("{opening}\n\n{}\n\n{reply}", thread.text());
    Ok((subject, body))
}

/// Returns a subject, and a body with the place and the agenda.
async fn meeting(
    req: &RequestContext,
    group: &Group,
    id: i64,
) -> Result<(String, String), Refusal> {
    let (meeting, _) = MeetingRecord::read(req.services(), group, id).await?;
    let heading = notice::heading(req, &meeting);
    let subject = format!("{}: {heading}", req.words.foreign(group.name()));
    let text = notice::text(req, group, id).await?;
    Ok((subject, format!("{heading}\n\n{text}\n")))
}
