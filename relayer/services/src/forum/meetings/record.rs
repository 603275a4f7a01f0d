//! A meeting's agenda, attendance, minutes and signatures, which are stored as posts in the meeting's thread.

use std::collections::BTreeSet;

use folkmoot_api::msg::WalletSignature;
use folkmoot_journal::Group;
use folkmoot_protocol::minutes::signed_text;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_words::say;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::agenda::{AgendaEntry, Item, StoredSubject, Subject};
use super::meeting::Meeting;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::posts::post::{Author, Kind, Post};
use crate::forum::discussion::{Posts, add_post};

/// The details of a post. Its JSON form is stored, and is part of a group's archive.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Entry {
    /// An agenda of an earlier release: each proposal with the time it opened.
    Agenda(Vec<(ProposalId, u64)>),
    Items(Vec<Item>),
    /// The post's author is present. The number keeps a later arrival from being taken for a repeated form.
    Arrival(usize),
    Attendance {
        present: Vec<SeatId>,
        absent: Vec<SeatId>,
        /// As the number in `Arrival`.
        sequence: usize,
        /// The group of those seats. See [`Author::home`].
        #[serde(default, skip_serializing_if = "String::is_empty")]
        home: String,
    },
    /// The post's text is the minutes.
    Minutes {
        chair: SeatId,
        secretary: SeatId,
        notes: String,
        /// See [`Author::home`].
        #[serde(default, skip_serializing_if = "String::is_empty")]
        chair_home: String,
        #[serde(default, skip_serializing_if = "String::is_empty")]
        secretary_home: String,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        decided_motions: Option<usize>,
    },
    Signature(Signature),
}

#[derive(Serialize, Deserialize)]
pub struct Signature {
    pub seat: SeatId,
    /// The exact text that was signed.
    pub message: String,
    pub signatures: Vec<WalletSignature>,
    /// Whether it came from an archive, so that this site never verified it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub imported: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Office {
    Chair,
    Secretary,
}

impl Office {
    /// Returns the name of the group's matching role. It is part of the signed text, so it can never change.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Chair => "chair",
            Self::Secretary => "secretary",
        }
    }
}

pub struct Minutes {
    /// Stored as it was written, and never generated again, because signatures cover its hash.
    pub text: String,
    /// The part of the text that a member wrote.
    pub notes: String,
    /// Each office, with the member who held it at the meeting.
    pub signers: [(Office, Author); 2],
    /// Unix seconds.
    pub written_at: u64,
    /// The number of motions and run-offs whose result is in the text. Earlier releases didn't store it.
    pub(super) decided_motions: Option<usize>,
}

#[derive(Default)]
pub struct MeetingRecord {
    meeting: i64,
    agenda: Vec<Item>,
    pub present: BTreeSet<Author>,
    /// When the first entry was written, in Unix seconds. Somebody who took over a seat later isn't named.
    pub(super) first_entry_at: u64,
    /// How often an editor has changed the attendance.
    pub(super) attendance_changes: usize,
    pub minutes: Option<Minutes>,
    signatures: Vec<Signature>,
    /// The posts that a new agenda or new minutes replace.
    agenda_posts: Vec<i64>,
    minutes_posts: Vec<i64>,
}

impl MeetingRecord {
    /// Returns a meeting and its record, if the caller may read them.
    pub async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<(Meeting, Self), Error> {
        let meeting = Meeting::read(cx, group, id).await?;
        Ok((meeting, Self::load(cx, group, id).await?))
    }

    /// Doesn't check who is asking.
    pub(super) async fn load(cx: Context<'_>, group: &Group, meeting: i64) -> Result<Self, Error> {
        let posts = Posts(cx.db).thread(group, &meeting.to_string()).await?;
        Ok(Self::of(meeting, posts))
    }

    /// `posts` are those of the meeting's thread, oldest first.
    pub(super) fn of(meeting: i64, posts: Vec<Post>) -> Self {
        let mut record = Self {
            meeting,
            first_entry_at: posts.first().map_or(0, |post| post.at),
            ..Self::default()
        };
        for post in posts {
            if post.kind == Kind::Meeting
                && let Ok(entry) = serde_json::from_str(&post.details)
            {
                record.apply(post, entry);
            }
        }
        record
    }

    fn apply(&mut self, post: Post, entry: Entry) {
        match entry {
            Entry::Agenda(agenda) => {
                let item = |(id, opened_at)| Item {
                    subject: StoredSubject::Proposal(id, opened_at),
                    notes: String::new(),
                };
                self.agenda = agenda.into_iter().map(item).collect();
                self.agenda_posts.push(post.id);
            }
            Entry::Items(items) => {
                self.agenda = items;
                self.agenda_posts.push(post.id);
            }
            Entry::Arrival(_) => {
                self.present.insert(post.author());
            }
            Entry::Attendance {
                present,
                absent,
                home,
                ..
            } => {
                let person = |seat| Author {
                    home: home.clone(),
                    seat,
                };
                self.present.extend(present.into_iter().map(person));
                for seat in absent {
                    self.present.remove(&person(seat));
                }
                self.attendance_changes += 1;
            }
            Entry::Minutes {
                chair,
                secretary,
                notes,
                chair_home,
                secretary_home,
                decided_motions,
            } => {
                let chair = Author {
                    home: chair_home,
                    seat: chair,
                };
                let secretary = Author {
                    home: secretary_home,
                    seat: secretary,
                };
                self.minutes = Some(Minutes {
                    text: post.text,
                    notes,
                    signers: [(Office::Chair, chair), (Office::Secretary, secretary)],
                    written_at: post.at,
                    decided_motions,
                });
                self.minutes_posts.push(post.id);
            }
            Entry::Signature(signature) => self.signatures.push(signature),
        }
    }

    /// Stores an entry, and erases the agenda or the minutes that it replaces.
    pub(super) async fn save(
        &self,
        cx: Context<'_>,
        group: &Group,
        text: String,
        entry: &Entry,
    ) -> Result<(), Error> {
        let thread = self.meeting.to_string();
        let details = json!(entry).to_string();
        let new = add_post(cx, group, &thread, Kind::Meeting, text, details).await?;
        let replaced = match entry {
            Entry::Agenda(_) | Entry::Items(_) => &self.agenda_posts,
            Entry::Minutes { .. } => &self.minutes_posts,
            Entry::Signature(_) | Entry::Arrival(_) | Entry::Attendance { .. } => return Ok(()),
        };
        for old in replaced {
            if *old != new {
                Posts(cx.db).erase(*old).await?;
            }
        }
        Ok(())
    }

    /// Returns a number that changes whenever the minutes do. It is 0 while there are none.
    pub fn revision(&self) -> i64 {
        self.minutes_posts.last().copied().unwrap_or_default()
    }

    pub(super) async fn save_agenda(
        &self,
        cx: Context<'_>,
        group: &Group,
        items: Vec<Item>,
    ) -> Result<(), Error> {
        let text = say!(cx.words, "meeting-agenda");
        self.save(cx, group, text, &Entry::Items(items)).await
    }

    /// Returns the items in order. Every motion for the meeting is among them, and comes last until an editor places it.
    pub fn agenda<'g>(&self, group: &'g Group, meeting: &Meeting) -> Vec<AgendaEntry<'g>> {
        let items = self.agenda.iter().chain(&meeting.plan.agenda);
        let mut agenda = Vec::from_iter(items.filter_map(|item| item.resolve(group)));
        for motion in meeting.motions(group) {
            let entry = AgendaEntry::new(Subject::Proposal(motion));
            if agenda.iter().all(|listed| listed.key() != entry.key()) {
                agenda.push(entry);
            }
        }
        agenda
    }

    /// Returns the text that a member signs, if they are the chair or the secretary.
    pub(super) fn message(&self, group: &Group, member: &Author) -> Option<String> {
        let minutes = self.minutes.as_ref()?;
        let (office, _) = minutes
            .signers
            .iter()
            .find(|(_, signer)| signer == member)?;
        let home = match member.is_direct() {
            true => group.address(),
            false => &member.home,
        };
        Some(signed_text(
            home,
            member.seat,
            office.as_str(),
            &minutes.text,
        ))
    }

    /// Returns a member's signature of the current minutes.
    pub fn signature(&self, group: &Group, member: &Author) -> Option<&Signature> {
        let message = self.message(group, member)?;
        self.signatures
            .iter()
            .find(|signature| signature.message == message)
    }

    /// Whether a member is the chair or the secretary, and hasn't signed the current minutes.
    pub fn awaits(&self, group: &Group, member: &Author) -> bool {
        self.message(group, member).is_some() && self.signature(group, member).is_none()
    }

    /// Whether both have signed, after which nothing can be edited.
    pub fn is_final(&self, group: &Group) -> bool {
        self.minutes.as_ref().is_some_and(|minutes| {
            minutes
                .signers
                .iter()
                .all(|(_, signer)| !self.awaits(group, signer))
        })
    }
}

/// Returns the details to store for a post from an archive. A signature is marked as imported.
pub fn imported_details(post: &Post) -> String {
    match serde_json::from_str(&post.details) {
        Ok(Entry::Signature(mut signature)) => {
            signature.imported = true;
            json!(Entry::Signature(signature)).to_string()
        }
        _ => post.details.clone(),
    }
}
