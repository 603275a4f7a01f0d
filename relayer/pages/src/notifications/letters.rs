//! One printable file, with a letter for each member whom a message can't reach by mail.

use std::collections::BTreeMap;

use askama::Template;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::Error;
use folkmoot_services::discussion::{files, threads};
use folkmoot_services::letters::{self, Written};
use folkmoot_services::meetings::{self, MeetingRecord};
use folkmoot_services::register::members::MemberList;
use folkmoot_services::subscriptions::contact::{self, Subject};
use folkmoot_services::subscriptions::listed::Progress;
use folkmoot_services::subscriptions::reach::{self, Unreached};
use folkmoot_words::say;

use crate::discussion::files::path_of;
use crate::meetings::notice;
use crate::request::{Reply, RequestContext};
use crate::ui::{Page, Prose, Text};

/// The most letters in one file.
const MAX_LETTERS: usize = 1_000;

#[derive(Template)]
#[template(path = "screens/letters.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    summary: String,
    links: Vec<Text>,
    today: String,
    letters: Vec<Letter<'a>>,
}

struct Letter<'a> {
    group: String,
    greeting: String,
    written: &'a Written,
    /// Replaces the plain text, if that is Markdown.
    formatted: Option<&'a Prose>,
    contact: &'a str,
}

struct Addressed<'a> {
    home: &'a Group,
    member: SeatId,
    progress: Progress,
    written: &'a Written,
}

/// Has the notice until the meeting begins, and the results once its minutes are signed.
pub(crate) async fn of_meeting(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let (meeting, record) = MeetingRecord::read(cx, group, req.id()?).await?;
    let unreached = if meeting.has_begun(cx) {
        meetings::unreached_by_results(cx, group, &meeting).await?
    } else {
        meetings::unreached_members(cx, group, &meeting, &record).await?
    };
    let unreached = unreached.ok_or_else(|| Error::forbidden("no-letters"))?;
    let written = match meetings::results(cx, group, &meeting).await? {
        Some(results) => letters::about_results(cx, group, &meeting, &results).await?,
        None => Written {
            heading: notice::heading(req, &meeting),
            text: notice::text(req, group, meeting.id).await?,
        },
    };
    let all = addressed(req, group, &unreached, &written);
    show(req, all, Subject::Other, None, Vec::new()).await
}

pub(crate) async fn of_announcement(req: &RequestContext) -> Reply {
    let cx = req.services();
    let group = req.group()?;
    let thread = threads::read(cx, group, req.id()?).await?;
    let unreached = reach::of_announcement(cx, group, &thread).await?;
    let unreached = unreached.ok_or_else(|| Error::forbidden("no-announcement-letters"))?;
    let file = files::of_announcement(cx, group, &thread).await?;
    let written =
        letters::about_announcement(cx, group, &thread, thread.text(), file.as_ref()).await?;
    let download = file.map(|file| {
        let name = req.words.foreign(&file.text);
        let label = say!(req.words, "letters-enclose", name = name);
        Text::link(label, path_of(&file))
    });
    let all = addressed(req, group, &unreached, &written);
    let links = Vec::from_iter(download);
    let formatted = Prose::formatted(&written.text, &|_| false);
    show(req, all, Subject::Other, Some(&formatted), links).await
}

fn addressed<'a>(
    req: &'a RequestContext,
    group: &'a Group,
    unreached: &'a Unreached,
    written: &'a Written,
) -> Vec<Addressed<'a>> {
    let mut all = Vec::new();
    for (home, found) in unreached.by_group(&req.model, group) {
        for (members, progress) in [
            (&found.without_mail, Progress::NeedsPaper),
            (&found.waiting, Progress::Waiting),
        ] {
            all.extend(members.iter().map(|&member| Addressed {
                home,
                member,
                progress,
                written,
            }));
        }
    }
    all
}

pub(crate) async fn of_dues(req: &RequestContext) -> Reply {
    let home = req.group()?;
    let debtors = letters::for_debtors(req.services(), home).await?;
    let all = debtors.iter().map(|(member, progress, written)| Addressed {
        home,
        member: *member,
        progress: *progress,
        written,
    });
    let all = all.collect();
    show(req, all, Subject::Dues, None, Vec::new()).await
}

/// Returns whom to ask, by the address of each group that has a member among `all`.
async fn contacts<'a>(
    req: &RequestContext,
    all: &[Addressed<'a>],
    subject: Subject,
) -> Result<BTreeMap<&'a str, String>, Error> {
    let cx = req.services();
    let mut contacts = BTreeMap::new();
    for &Addressed { home, .. } in all {
        if !contacts.contains_key(home.address()) {
            let address = contact::reply_address(cx.db, home.address()).await?;
            let text = contact::whom_to_ask(cx, home, subject, address.as_deref());
            contacts.insert(home.address(), text);
        }
    }
    Ok(contacts)
}

async fn show(
    req: &RequestContext,
    mut all: Vec<Addressed<'_>>,
    subject: Subject,
    formatted: Option<&Prose>,
    mut links: Vec<Text>,
) -> Reply {
    let contacts = contacts(req, &all, subject).await?;
    let words = &req.words;
    let path = req.uri.path();
    let mut page = Page::named(req, "letters");
    page.shows_section = false;
    let has_everybody = req.query_param("all") == "true" || !req.site.outbox.is_enabled();
    let total = all.len();
    all.retain(|letter| has_everybody || letter.progress == Progress::NeedsPaper);
    if all.len() < total {
        let label = say!(words, "letters-add-mailed", count = total - all.len());
        links.push(Text::link(label, format!("{path}?all=true")));
    }
    let first: usize = req.query_param("from").parse().unwrap_or_default();
    let end = first.saturating_add(MAX_LETTERS);
    if end < all.len() {
        let label = say!(words, "letters-next", count = all.len() - end);
        links.push(Text::link(
            label,
            format!("{path}?all={has_everybody}&from={end}"),
        ));
    }
    let mut letters: Vec<_> = all
        .iter()
        .take(end)
        .skip(first)
        .map(|letter| {
            let name = MemberList::of(req.services(), letter.home).label(words, letter.member);
            Letter {
                group: words.foreign(letter.home.name()),
                greeting: say!(words, "letter-greeting", name = name),
                written: letter.written,
                formatted,
                contact: &contacts[letter.home.address()],
            }
        })
        .collect();
    letters.sort_by(|first, second| first.greeting.cmp(&second.greeting));
    page.screen(&Screen {
        req,
        summary: say!(words, "letters-count", count = letters.len()),
        links,
        today: words.full_date(req.now()),
        letters,
    });
    page.finish()
}
