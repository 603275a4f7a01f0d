//! Writes the subject and the body of a mail to a subscriber.

use folkmoot_journal::Group;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::discussion::{PartnerAuthors, threads};
use folkmoot_services::notices::mailing::{DueMail, Layout};
use folkmoot_services::notices::{FullText, Kind, Notice};
use folkmoot_services::subscriptions::mail::Subscription;
use folkmoot_services::{Context, Error};
use folkmoot_words::say;

use crate::letter::Letter;
use crate::site::View;

pub(crate) async fn write(
    view: &dyn View,
    origin: &str,
    to: &Subscription,
    mail: &DueMail<'_>,
) -> Result<Letter, Problem> {
    let cx = view.reader().cx;
    let words = cx.words;
    let first = mail.notices[0];
    let mut paragraphs = Vec::new();
    for notice in &mail.notices {
        paragraphs.push((
            paragraph(view, to, mail.layout, notice),
            notice.path.clone(),
        ));
    }
    let mut calendar = None;
    let subject = match (mail.layout, &first.full_text) {
        (Layout::Summary, _) => say!(
            words,
            "mail-subject-summary",
            day = words.full_date(cx.now())
        ),
        (Layout::ToDoList, _) => say!(words, "table-needs"),
        (Layout::Urgent, None) => first.mail.subject.clone(),
        (Layout::Urgent, Some(FullText::Announcement { group, id })) => {
            let (subject, text) = announcement(cx, cx.group(group)?, *id).await?;
            paragraphs[0].0 = text;
            subject
        }
        (Layout::Urgent, Some(FullText::Meeting { group, id, .. })) => {
            let group = cx.group(group)?;
            let meeting = view.meeting(group, *id).await?;
            paragraphs[0].0 = format!("{}\n\n{}\n", meeting.heading, meeting.text);
            calendar = Some(meeting.calendar);
            format!("{}: {}", words.foreign(group.name()), meeting.heading)
        }
    };
    let footer = match mail.layout {
        _ if !to.has_details => say!(words, "mail-footer-brief"),
        Layout::Urgent if !to.is_digest => say!(words, "mail-footer"),
        _ => say!(words, "mail-footer-daily"),
    };
    paragraphs.push((footer, "/notifications".to_owned()));
    let letter = letter_to(origin, to, subject, &paragraphs);
    Ok(letter.with_id(&mail.id).with_calendar(calendar))
}

fn paragraph(view: &dyn View, to: &Subscription, layout: Layout, notice: &Notice) -> String {
    let cx = view.reader().cx;
    let brief = notice.mail.brief.as_ref().filter(|_| !to.has_details);
    let headline = brief.unwrap_or(&notice.headline);
    if layout == Layout::Summary && notice.kind == Kind::Task {
        return say!(cx.words, "mail-overdue", task = headline);
    }
    let mut lines = vec![headline.clone()];
    if to.has_details && layout != Layout::Summary {
        if let Some((address, id)) = &notice.mail.proposal
            && let Some(group) = cx.model.group(address)
            && let Some(proposal) = group.proposal(*id)
        {
            lines.extend(view.effects(group, proposal));
        }
        lines.extend_from_slice(&notice.mail.facts);
    }
    lines.join("\n")
}

/// Returns a subject and a body.
async fn announcement(cx: Context<'_>, group: &Group, id: i64) -> Result<(String, String), Error> {
    let words = cx.words;
    let thread = threads::read(cx, group, id).await?;
    let authors = PartnerAuthors::of(cx, &[&thread.post]).await?;
    let name = authors.full_name(words, group, &thread.post.author());
    let group = words.foreign(group.name());
    let subject = format!("{group}: {}", words.foreign(thread.title()));
    let opening = say!(words, "mail-announcement", name = name, group = group);
    let reply = say!(words, "mail-announcement-reply");
    let body = format!("{opening}\n\n{}\n\n{reply}", thread.text());
    Ok((subject, body))
}

/// Each paragraph is a text and the path of its page. The link to unsubscribe follows them.
pub(crate) fn letter_to(
    origin: &str,
    to: &Subscription,
    subject: String,
    paragraphs: &[(String, String)],
) -> Letter {
    let stop = (
        say!(to.words(), "submit-stop-mail"),
        format!("/mail/{}/stop", to.token),
    );
    let paragraphs = paragraphs.iter().chain([&stop]);
    let paragraphs = paragraphs.map(|(text, path)| format!("{text}\n{origin}{path}\n\n"));
    Letter::new(&to.address, subject, paragraphs.collect())
        .with_unsubscribe_url(format!("{origin}/mail/{}", to.token))
}
