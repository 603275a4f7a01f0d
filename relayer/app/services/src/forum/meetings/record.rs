//! A meeting's agenda, attendance, minutes and signatures, which are stored as posts in the meeting's thread.

use std::collections::BTreeSet;

use folkmoot_journal::Group;
use folkmoot_protocol::minutes::signed_text;
use folkmoot_rules::SeatId;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use super::agenda::{AgendaEntry, Item, Subject, topic_key};
use super::meeting::Meeting;
use super::minutes::{Minutes, Office, Signature};
use super::room::types::{Decision, Invitee, Proxy, Question, RoomItem, RoomMinutes, RoomResult};
use super::sheet::Sheet;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::posts::post::{Author, Kind, Post};
use crate::base::register::members::serving;
use crate::forum::discussion::Posts;

/// The details of a post. Its JSON form is stored, and is part of a group's archive.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Entry {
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
        #[serde(default, skip_serializing_if = "Option::is_none")]
        room: Option<RoomMinutes>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        codes_start: Option<usize>,
    },
    Signature(Signature),
    Question {
        question: Question,
        proposer: SeatId,
    },
    Sheet(Box<Sheet>),
}

pub(super) struct StoredQuestion {
    pub post: i64,
    pub key: String,
    question: Question,
    proposer: SeatId,
}

#[derive(Default)]
pub struct MeetingRecord {
    pub(super) meeting: i64,
    /// The highest ID among the posts from which it was read.
    pub(super) latest_post: i64,
    agenda: Vec<Item>,
    pub present: BTreeSet<Author>,
    /// When the first entry was written, in Unix seconds. Somebody who took over a seat later isn't named.
    pub(super) first_entry_at: u64,
    /// How often an editor has changed the attendance.
    pub(super) attendance_changes: usize,
    pub minutes: Option<Minutes>,
    signatures: Vec<Signature>,
    /// The posts that a new agenda or new minutes replace.
    pub(super) agenda_posts: Vec<i64>,
    pub(super) minutes_posts: Vec<i64>,
    /// When the latest signature was stored, in Unix seconds.
    pub(super) signed_at: u64,
    pub(super) questions: Vec<StoredQuestion>,
    pub(super) sheet: Sheet,
    pub(super) sheet_post: Option<i64>,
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
            latest_post: posts.last().map_or(0, |post| post.id),
            ..Self::default()
        };
        for post in posts {
            if post.kind == Kind::Meeting
                && let Ok(entry) = serde_json::from_slice(post.details.as_bytes())
            {
                record.apply(post, entry);
            }
        }
        record
            .present
            .extend(record.sheet.present.iter().copied().map(Author::direct));
        for seat in &record.sheet.absent {
            record.present.remove(&Author::direct(*seat));
        }
        record
    }

    fn apply(&mut self, post: Post, entry: Entry) {
        match entry {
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
            } => self.apply_attendance(&home, present, absent),
            Entry::Minutes {
                chair,
                secretary,
                notes,
                chair_home,
                secretary_home,
                decided_motions,
                room,
                codes_start,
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
                    room,
                    codes_start,
                });
                self.minutes_posts.push(post.id);
            }
            Entry::Signature(signature) => {
                self.signatures.push(signature);
                self.signed_at = post.at;
            }
            Entry::Question { question, proposer } => self.questions.push(StoredQuestion {
                post: post.id,
                key: topic_key(&question.title),
                question,
                proposer,
            }),
            // Two editors may each have started a sheet at the same moment. Both then use the first.
            Entry::Sheet(_) if self.sheet_post.is_some() => {}
            Entry::Sheet(sheet) => {
                self.sheet = *sheet;
                self.sheet_post = Some(post.id);
            }
        }
    }

    fn apply_attendance(&mut self, home: &str, present: Vec<SeatId>, absent: Vec<SeatId>) {
        let person = |seat| Author {
            home: home.to_owned(),
            seat,
        };
        self.present.extend(present.into_iter().map(person));
        for seat in absent {
            self.present.remove(&person(seat));
        }
        self.attendance_changes += 1;
    }

    pub(super) fn room_item(&self, key: &str) -> Option<RoomItem> {
        let stored = self.questions.iter().find(|stored| stored.key == key)?;
        let candidates = self
            .sheet
            .candidates
            .get(key)
            .filter(|_| stored.question.is_election());
        let stands = |invitee: &&Invitee| {
            let mut all = self.sheet.candidates.values().flatten();
            stored.question.is_election() && all.any(|number| *number == invitee.number)
        };
        Some(RoomItem {
            invitees: self.sheet.invitees.iter().filter(stands).cloned().collect(),
            key: key.to_owned(),
            question: stored.question.clone(),
            proposer: stored.proposer,
            candidates: candidates.cloned().unwrap_or_default(),
            held_at: None,
            outgoing: self.sheet.outgoing.get(key).cloned(),
            result: self.sheet.results.get(key).cloned().unwrap_or_default(),
            is_adjourned: self.sheet.adjourned.contains(key),
        })
    }

    pub fn has_results(&self) -> bool {
        self.sheet
            .results
            .values()
            .any(|result| *result != RoomResult::default())
    }

    /// Returns the proxies that the secretary has entered.
    pub fn proxies(&self) -> &[Proxy] {
        &self.sheet.proxies
    }

    /// Returns the notes that belong to no item.
    pub fn closing_notes(&self) -> &str {
        let in_minutes = self.minutes.as_ref().map(|minutes| &minutes.notes);
        self.sheet
            .closing_notes
            .as_ref()
            .or(in_minutes)
            .map_or("", String::as_str)
    }

    /// Returns a hash of all that members have entered, apart from the closing notes.
    pub(super) fn digest(&self, group: &Group, meeting: &Meeting) -> String {
        let agenda = self.agenda(group, meeting).into_iter();
        let items: Vec<_> = agenda
            .map(|entry| (entry.key(), entry.notes, entry.room))
            .collect();
        let present: Vec<_> = self.present.iter().map(|person| person.seat).collect();
        let mut entered = json!([items, present, self.sheet.proxies, meeting.adjourned_to()]);
        // Stored minutes keep their digest, so only a record that has these includes them.
        let groups = group.state.seats.of_groups().map(|seat| seat.seat);
        let absent: Vec<_> = groups
            .filter(|seat| self.sheet.absent.contains(seat))
            .collect();
        if !absent.is_empty() || !self.sheet.speakers.is_empty() {
            entered = json!([entered, absent, self.sheet.speakers]);
        }
        hex::encode(Sha256::digest(entered.to_string()))
    }

    /// Whether a room's minutes lack something that was entered after they were prepared.
    pub(crate) fn has_outdated_minutes(&self, group: &Group, meeting: &Meeting) -> bool {
        self.minutes.as_ref().is_some_and(|minutes| {
            minutes.room.as_ref().is_some_and(|room| {
                minutes.notes != self.closing_notes() || room.digest != self.digest(group, meeting)
            })
        })
    }

    /// Returns `None` until both have signed.
    pub fn signed_decisions(&self, group: &Group) -> Option<&[Decision]> {
        let minutes = self.minutes.as_ref().filter(|_| self.is_final(group))?;
        Some(minutes.room.as_ref().map_or(&[], |room| &room.decisions))
    }

    /// Whether the caller signs the minutes, or is the group's chair or secretary today.
    pub fn is_responsible(&self, cx: Context<'_>, group: &Group) -> bool {
        let Ok(member) = cx.membership_in(group) else {
            return false;
        };
        let caller = Author::of(&member);
        let mut signers = self.minutes.iter().flat_map(|minutes| &minutes.signers);
        signers.any(|(office, signer)| {
            let holders = serving(cx, group, office.as_str());
            *signer == caller || (caller.is_direct() && holders.contains(&caller.seat))
        })
    }

    /// Returns a number that changes whenever the minutes do. It is 0 while there are none.
    pub fn revision(&self) -> i64 {
        self.minutes_posts.last().copied().unwrap_or_default()
    }

    /// Returns the items in order. Every motion for the meeting is among them, and comes last until an editor places it.
    pub fn agenda<'g>(&self, group: &'g Group, meeting: &Meeting) -> Vec<AgendaEntry<'g>> {
        let items = self.agenda.iter().chain(&meeting.plan.agenda);
        let mut agenda: Vec<_> = items.filter_map(|item| item.resolve(group)).collect();
        let motions = meeting.motions(group);
        if meeting.adjourned_from().is_some() {
            // A motion that is proposed again replaces the topic that stood for it.
            let repeated: Vec<_> = motions
                .iter()
                .map(|motion| topic_key(&motion.view.title))
                .collect();
            agenda.retain(|entry| !repeated.contains(&entry.key()));
        }
        let questions = self
            .questions
            .iter()
            .map(|stored| Subject::Topic(stored.question.title.clone()));
        let mut listed: BTreeSet<_> = agenda.iter().map(AgendaEntry::key).collect();
        let votes = motions.into_iter().map(Subject::Proposal).chain(questions);
        agenda.extend(
            votes
                .map(AgendaEntry::new)
                .filter(|entry| listed.insert(entry.key())),
        );
        for entry in &mut agenda {
            let key = entry.key();
            entry.room = self.room_item(&key);
            if let Some(notes) = self.sheet.notes.get(&key) {
                entry.notes.clone_from(notes);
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
        let home = if member.is_direct() {
            group.address()
        } else {
            &member.home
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
pub(crate) fn imported_details(post: &Post) -> String {
    match serde_json::from_slice(post.details.as_bytes()) {
        Ok(Entry::Signature(mut signature)) => {
            signature.imported = true;
            json!(Entry::Signature(signature)).to_string()
        }
        _ => post.details.clone(),
    }
}
