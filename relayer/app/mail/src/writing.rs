//! Writes the subject and the body of a mail to a subscriber.

use std::sync::Arc;

use folkmoot_journal::Group;
use folkmoot_protocol::intake::Problem;
use folkmoot_services::discussion::files;
use folkmoot_services::discussion::threads::{self, Thread};
use folkmoot_services::letters::{self, Written};
use folkmoot_services::notices::mailing::{DueMail, Layout};
use folkmoot_services::notices::{FullText, Kind, Notice};
use folkmoot_services::subscriptions::contact::reply_address;
use folkmoot_services::subscriptions::mail::Subscription;
use folkmoot_services::{Context, Error};
use folkmoot_words::say;

use crate::letter::{Enclosure, Letter};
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
    let mut enclosure = None;
    let mut reply_to = None;
    let subject = match (mail.layout, &first.full_text) {
        (Layout::Summary, _) => say!(
            words,
            "mail-subject-summary",
            day = words.full_date(cx.now())
        ),
        (Layout::ToDoList, _) => say!(words, "table-needs"),
        (Layout::Urgent, None) => first.mail.subject.clone(),
        (Layout::Urgent, Some(FullText::Announcement { group, id })) => {
            let group = cx.group(group)?;
            let thread = threads::read(cx, group, *id).await?;
            let (written, file) = announcement(cx, group, &thread).await?;
            let reply = say!(words, "mail-announcement-reply");
            paragraphs[0].0 = format!("{}\n\n{reply}", written.text);
            enclosure = file;
            reply_to = reply_address(cx.db, group.address()).await?;
            format!("{}: {}", words.foreign(group.name()), written.heading)
        }
        (Layout::Urgent, Some(FullText::Meeting { group, id, .. })) => {
            let group = cx.group(group)?;
            let meeting = view.meeting(group, *id).await?;
            paragraphs[0].0 = format!("{}\n\n{}\n", meeting.heading, meeting.text);
            enclosure = Some(Enclosure::Calendar(meeting.calendar));
            reply_to = reply_address(cx.db, group.address()).await?;
            format!("{}: {}", words.foreign(group.name()), meeting.heading)
        }
    };
    let footer = match mail.layout {
        _ if !to.has_details => say!(words, "mail-footer-brief"),
        Layout::Urgent if !to.is_digest => say!(words, "mail-footer"),
        _ => say!(words, "mail-footer-daily"),
    };
    paragraphs.push((footer, "/notifications".to_owned()));
    Ok(letter_to(origin, to, subject, &paragraphs)
        .with_id(&mail.id)
        .with_reply_to(reply_to)
        .with_enclosure(enclosure))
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

/// Returns an announcement's text and its file, for subscribers and for the list alike.
pub(crate) async fn announcement(
    cx: Context<'_>,
    group: &Group,
    thread: &Thread,
) -> Result<(Written, Option<Enclosure>), Error> {
    let post = files::of_announcement(cx, group, thread).await?;
    let text = letters::without_markup(thread.text());
    let written = letters::about_announcement(cx, group, thread, &text, post.as_ref()).await?;
    let Some(post) = post else {
        return Ok((written, None));
    };
    let file = files::download(cx, post.id).await?;
    Ok((written, Some(Enclosure::File(Arc::new(file)))))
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
