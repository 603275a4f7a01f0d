//! A meeting's agenda, minutes and signatures, which are stored as posts in the meeting's thread.

use axum::http::StatusCode;
use folkmoot_api::msg::WalletSignature;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::minutes::signed_text;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_services::discussion::{Author, Kind, Post};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::posts::add_post;
use crate::error::Refusal;
use crate::request::RequestContext;

/// The details of a post. Its JSON form is stored, and is part of a group's archive.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Entry {
    /// Each proposal with the time it opened, because a rollback can give its number to another.
    Agenda(Vec<(ProposalId, u64)>),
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
    },
    Signature(Signature),
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Signature {
    pub(crate) seat: SeatId,
    /// The exact text that was signed.
    pub(crate) message: String,
    pub(crate) signatures: Vec<WalletSignature>,
    /// Whether it came from an archive, so that this site never verified it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) imported: bool,
}

pub(super) struct Minutes {
    pub(super) text: String,
    /// The part of the text that a member wrote.
    pub(super) notes: String,
    /// Each office, with the member who held it at the meeting.
    pub(super) signers: [(&'static str, Author); 2],
    /// Unix seconds.
    pub(super) written_at: u64,
}

#[derive(Default)]
pub(super) struct MeetingRecord {
    meeting: i64,
    agenda: Vec<(ProposalId, u64)>,
    pub(super) minutes: Option<Minutes>,
    signatures: Vec<Signature>,
    /// The posts that a new agenda or new minutes replace.
    agenda_posts: Vec<i64>,
    minutes_posts: Vec<i64>,
}

impl MeetingRecord {
    pub(super) async fn load(
        req: &RequestContext,
        group: &Group,
        meeting: i64,
    ) -> Result<Self, Refusal> {
        let mut record = Self {
            meeting,
            ..Self::default()
        };
        for post in req
            .site
            .db
            .posts()
            .thread(group, &meeting.to_string())
            .await?
        {
            match serde_json::from_str(&post.details)
                .ok()
                .filter(|_| post.kind == Kind::Meeting)
            {
                Some(Entry::Agenda(agenda)) => {
                    record.agenda = agenda;
                    record.agenda_posts.push(post.id);
                }
                Some(Entry::Minutes {
                    chair,
                    secretary,
                    notes,
                    chair_home,
                    secretary_home,
                }) => {
                    let chair = Author {
                        home: chair_home,
                        seat: chair,
                    };
                    let secretary = Author {
                        home: secretary_home,
                        seat: secretary,
                    };
                    let signers = [("chair", chair), ("secretary", secretary)];
                    record.minutes = Some(Minutes {
                        text: post.text,
                        notes,
                        signers,
                        written_at: post.at,
                    });
                    record.minutes_posts.push(post.id);
                }
                Some(Entry::Signature(signature)) => record.signatures.push(signature),
                None => {}
            }
        }
        Ok(record)
    }

    pub(super) async fn save(
        &self,
        req: &RequestContext,
        group: &Group,
        text: String,
        entry: &Entry,
    ) -> Result<(), Refusal> {
        let (thread, details) = (self.meeting.to_string(), json!(entry).to_string());
        let new = add_post(req, group, &thread, Kind::Meeting, text, details).await?;
        let replaced = match entry {
            Entry::Agenda(_) => &self.agenda_posts,
            Entry::Minutes { .. } => &self.minutes_posts,
            Entry::Signature(_) => return Ok(()),
        };
        for old in replaced {
            if *old != new {
                req.site.db.posts().erase(*old).await?;
            }
        }
        Ok(())
    }

    /// Returns a number that changes whenever the minutes do.
    pub(super) fn revision(&self) -> i64 {
        self.minutes_posts.last().copied().unwrap_or_default()
    }

    pub(super) fn agenda<'g>(&self, group: &'g Group) -> Vec<&'g Proposal> {
        let all = self.agenda.iter();
        all.filter_map(|(id, at)| group.proposal(*id).filter(|one| one.view.opened_at == *at))
            .collect()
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
        Some(signed_text(home, member.seat, office, &minutes.text))
    }

    /// Returns a member's signature of the current minutes.
    pub(super) fn signature(&self, group: &Group, member: &Author) -> Option<&Signature> {
        let message = self.message(group, member)?;
        self.signatures.iter().find(|one| one.message == message)
    }

    pub(super) fn awaits(&self, group: &Group, member: &Author) -> bool {
        self.message(group, member).is_some() && self.signature(group, member).is_none()
    }

    /// Whether both have signed, after which nothing can be edited.
    pub(super) fn is_final(&self, group: &Group) -> bool {
        (self.minutes.as_ref()).is_some_and(|minutes| {
            minutes
                .signers
                .iter()
                .all(|(_, signer)| !self.awaits(group, signer))
        })
    }
}

/// Erases one entry, or a meeting with all its entries. Refuses once the minutes are final.
pub(super) async fn erase(req: &RequestContext, post: &Post) -> Result<(), Refusal> {
    let (db, meeting) = (&req.site.db, post.thread.parse().unwrap_or(post.id));
    // A former member's `req.model` lacks a private group.
    if let Some(group) = req.chain.group(&post.group) {
        if MeetingRecord::load(req, group, meeting)
            .await?
            .is_final(group)
        {
            return Err(Refusal::conflict("minutes-are-final"));
        }
        for entry in db.posts().thread(group, &post.id.to_string()).await? {
            db.posts().erase(entry.id).await?;
        }
    } else if req.chain.position == 0 || req.chain.unread.contains_key(&post.group) {
        return Err(Refusal::new(StatusCode::SERVICE_UNAVAILABLE, "try-later"));
    }
    Ok(db.posts().erase(post.id).await?)
}
