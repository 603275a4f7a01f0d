//! The messages for members who haven't signed in: announcements, meetings' notices and results, and what they owe.
//!
//! The same message is mailed, or printed for those whom mail can't reach. Only the keys of mailed ones are stored.

use std::collections::BTreeMap;

use folkmoot_journal::Group;
use folkmoot_rules::{SeatId, Seconds};
use folkmoot_words::{Language, Words, say};
use pulldown_cmark::{Event, Parser, Tag};

use crate::base::context::Context;
use crate::base::database::Database;
use crate::base::error::Error;
use crate::base::membership::all_memberships;
use crate::base::notices::notice::RECENT;
use crate::base::permissions::{Office, Operation};
use crate::base::register::members::MemberList;
use crate::books::accounts::{Bill, bills};
use crate::forum::discussion::threads::{self, Thread};
use crate::forum::discussion::{PartnerAuthors, Post, read_post};
use crate::forum::meetings::{self, Meeting, Results};
use crate::forum::subscriptions::listed::{ListMail, Progress};
use crate::forum::subscriptions::mail;
use crate::governance::founding::founders_language;
use crate::governance::groups::state;

/// Some groups sign a meeting's minutes only at the next year's.
const SIGNED_WITHIN: Seconds = Seconds::days(400);
/// How many members are searched for a language and a time zone.
const MAX_CONSULTED: usize = 20;

pub struct Message<'a> {
    pub key: String,
    /// `None` if it is for the whole list.
    pub account: Option<SeatId>,
    pub content: Content<'a>,
}

pub enum Content<'a> {
    /// The pages word a meeting's notice.
    Notice {
        group: &'a Group,
        id: i64,
    },
    Written(Written),
    /// [`about_dues`] words it.
    Bill(Bill),
    /// [`about_announcement`] words it.
    Announcement {
        group: &'a Group,
        thread: Box<Thread>,
    },
}

#[derive(Clone)]
pub struct Written {
    pub heading: String,
    pub text: String,
}

/// Returns the wallet of a member as whom the group's texts are read, and the language and time zone to write in. They
/// are an officer's, if one gets mail.
pub async fn writer(
    db: &Database,
    group: &Group,
    now: u64,
) -> Result<Option<(String, Words)>, Error> {
    let seats = &group.state.seats;
    let officers = Office::Any.holders(group, now);
    let people = officers
        .iter()
        .filter_map(|seat| seats.get(*seat))
        .chain(seats.held());
    let people = people.filter(|seat| !seat.holder.is_group());
    let wallets: Vec<_> = people
        .flat_map(|seat| seat.holder.keys())
        .take(MAX_CONSULTED)
        .collect();
    for wallet in &wallets {
        if let Some(subscription) = mail::of_wallet(db, wallet).await? {
            return Ok(Some(((*wallet).to_owned(), subscription.words())));
        }
    }
    let language = founders_language(db, group)
        .await?
        .unwrap_or(Language::English);
    let words = Words {
        language,
        ..Words::default()
    };
    Ok(wallets.first().map(|wallet| ((*wallet).to_owned(), words)))
}

/// Returns what the list of `home` should have been sent by now, including the news of its joint groups. The caller
/// is its [`writer`], who must not be shown the result, because it has members' debts.
pub async fn current<'a>(cx: Context<'a>, home: &Group) -> Result<Vec<Message<'a>>, Error> {
    let mut memberships = all_memberships(cx.model, cx.wallet()?);
    memberships.retain(|membership| membership.home.address() == home.address());
    let mut all: Vec<Message<'a>> = Vec::new();
    for membership in memberships {
        let group = membership.group();
        for meeting in meetings::list(cx, group).await? {
            let Some(message) = of_meeting(cx, group, &meeting).await? else {
                continue;
            };
            // The writer may also have a seat in the joint group, and read more there than its partners.
            let is_shared =
                membership.is_direct() || read_post(cx, group, meeting.id).await?.joint_since != 0;
            if is_shared && all.iter().all(|other| other.key != message.key) {
                all.push(message);
            }
        }
        for thread in threads::current(cx, group).await? {
            let key = thread.notice_key();
            let is_shared = membership.is_direct() || thread.post.joint_since != 0;
            if thread.is_for_list() && is_shared && all.iter().all(|other| other.key != key) {
                let thread = Box::new(thread);
                all.push(Message {
                    key,
                    account: None,
                    content: Content::Announcement { group, thread },
                });
            }
        }
    }
    for bill in bills(cx, home).await? {
        all.push(Message {
            key: bill.key.clone(),
            account: Some(bill.account),
            content: Content::Bill(bill),
        });
    }
    Ok(all)
}

async fn of_meeting<'a>(
    cx: Context<'a>,
    group: &'a Group,
    meeting: &Meeting,
) -> Result<Option<Message<'a>>, Error> {
    if meeting.office().is_some() || SIGNED_WITHIN.after(meeting.at) < cx.now() {
        return Ok(None);
    }
    if !meeting.has_begun(cx) {
        let content = Content::Notice {
            group,
            id: meeting.id,
        };
        return Ok(Some(Message {
            key: meeting.notice_key(),
            account: None,
            content,
        }));
    }
    let results = meetings::results(cx, group, meeting).await?;
    let Some(results) = results.filter(|results| cx.now() < RECENT.after(results.signed_at)) else {
        return Ok(None);
    };
    let written = about_results(cx, group, meeting, &results).await?;
    Ok(Some(Message {
        content: Content::Written(written),
        key: results.key,
        account: None,
    }))
}

/// Returns a line for each vote. A motion gets its current state, because it may since have been vetoed, or await its
/// transfer.
pub(crate) async fn result_lines(
    cx: Context<'_>,
    group: &Group,
    results: &Results,
) -> Result<Vec<String>, Error> {
    let words = cx.words;
    let ids = results.on_site.iter();
    let motions: Vec<_> = ids.filter_map(|id| group.proposal(*id)).collect();
    state::load_in(cx, group, &motions).await?;
    let mut lines = results.in_room.clone();
    for motion in &motions {
        let title = words.foreign(&motion.view.title);
        let outcome = words.capitalised(&state::of(cx, group, motion).in_full);
        lines.push(format!("{title}: {outcome}."));
    }
    if lines.is_empty() {
        lines.push(say!(words, "room-no-votes"));
    }
    Ok(lines)
}

pub async fn about_results(
    cx: Context<'_>,
    group: &Group,
    meeting: &Meeting,
    results: &Results,
) -> Result<Written, Error> {
    let words = cx.words;
    let day = words.full_date(meeting.at);
    let mut paragraphs = vec![say!(words, "letter-results", day = day)];
    paragraphs.extend(result_lines(cx, group, results).await?);
    let title = words.foreign(&meeting.title);
    Ok(Written {
        heading: say!(words, "letter-results-heading", title = title),
        text: paragraphs.join("\n\n"),
    })
}

/// `text` is the thread's text, with or without its markup. `file` is the post of the file that goes with it.
pub async fn about_announcement(
    cx: Context<'_>,
    group: &Group,
    thread: &Thread,
    text: &str,
    file: Option<&Post>,
) -> Result<Written, Error> {
    let words = cx.words;
    let authors = PartnerAuthors::of(cx, &[&thread.post]).await?;
    let name = authors.full_name(words, group, &thread.post.author());
    let group = words.foreign(group.name());
    let mut paragraphs = vec![say!(words, "mail-announcement", name = name, group = group)];
    if !text.is_empty() {
        paragraphs.push(text.to_owned());
    }
    if let Some(file) = file {
        let name = words.foreign(&file.text);
        paragraphs.push(say!(words, "letter-enclosed", name = name));
    }
    Ok(Written {
        heading: words.foreign(thread.title()),
        text: paragraphs.join("\n\n"),
    })
}

/// Removes the marks of Markdown's emphasis and links, because mail is plain text.
pub fn without_markup(text: &str) -> String {
    let mut marks = BTreeMap::new();
    for (event, range) in Parser::new(text).into_offset_iter() {
        let width = match event {
            Event::Start(Tag::Strong) => 2,
            Event::Start(Tag::Emphasis) => 1,
            Event::Start(Tag::Link { .. }) => {
                if let Some(end) = text[range.clone()].rfind("](http") {
                    marks.extend([(range.start, None), (range.start + end, Some(' '))]);
                }
                continue;
            }
            _ => continue,
        };
        let ends = (range.start..range.start + width).chain(range.end - width..range.end);
        marks.extend(ends.map(|at| (at, None)));
    }
    let kept = text
        .char_indices()
        .filter_map(|(at, character)| marks.get(&at).copied().unwrap_or(Some(character)));
    kept.collect()
}

pub fn about_dues(cx: Context<'_>, group: &Group, bill: &Bill) -> Written {
    Written {
        heading: say!(cx.words, "letter-dues-heading"),
        text: bill.text(cx, group),
    }
}

/// Returns a letter for each account without a seat that owes dues, with the progress of its mail.
pub async fn for_debtors(
    cx: Context<'_>,
    group: &Group,
) -> Result<Vec<(SeatId, Progress, Written)>, Error> {
    cx.require(group, Operation::ReadArrears)?;
    let list = MemberList::of(cx, group);
    let mail = ListMail::load(cx.db, group).await?;
    let letters = bills(cx, group).await?.into_iter().filter_map(|bill| {
        let entry = list
            .get(bill.account)
            .filter(|entry| !entry.name.is_empty())?;
        Some((
            bill.account,
            mail.progress(&bill.key, &entry),
            about_dues(cx, group, &bill),
        ))
    });
    Ok(letters.collect())
}
