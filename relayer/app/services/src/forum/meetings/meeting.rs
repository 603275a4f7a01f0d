//! A meeting's time, place and motions.
//!
//! The chain has the last word on a meeting with motions. It counts as postponed or cancelled once their votes are, so
//! members are never told one time while voting opens at another.

use folkmoot_api::meetings::{MAX_AHEAD, MAX_MOTIONS, MeetingSpec, Motion};
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{ProposalId, Status};
use serde::{Deserialize, Serialize};

use super::agenda::Item;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::posts::post::{Author, Post};
use crate::forum::discussion::{
    Posts, SHARED_MEETINGS, attendee, is_readable, participant, read_post,
};

/// The thread that holds a group's meetings.
pub(super) const MEETINGS: &str = "meetings";
/// The meetings that oversight groups may attend, and the others.
const THREADS: [&str; 2] = [SHARED_MEETINGS, MEETINGS];
/// How long a meeting lasts unless its organiser says otherwise.
pub const USUAL_MINUTES: u32 = 120;

/// The details of a meeting's post. Its JSON form is stored, and is part of a group's archive.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Plan {
    /// The start as it was last entered, in Unix seconds. Postponed motions override it.
    pub at: u64,
    /// The start that the first notice gave.
    pub first_at: u64,
    pub link: String,
    pub place: String,
    pub minutes: u32,
    pub voting_after_minutes: u32,
    /// The number by which motions name this meeting.
    pub key: u64,
    /// The group's latest proposal when `at` was entered. Earlier motions no longer affect the time.
    pub after_proposal: ProposalId,
    /// How often the notice has been sent again.
    pub notices: u32,
    /// The number for calendars after the last edit, if there has been one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<u32>,
    pub is_cancelled: bool,
    /// Shown only once the meeting is cancelled.
    pub reason: String,
    pub is_entered_afterwards: bool,
    /// When the members' demand for this meeting was started. Unlike the demand's ID, this survives an archive's import.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub demanded_at: Option<u64>,
    /// Set by another site if the organiser of a demanded meeting holds a role there, or has lost their vote.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub leaves_demand_open: bool,
    /// Set only for a meeting that was called on another site. Otherwise the agenda has a post of its own.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub agenda: Vec<Item>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_in_room: bool,
    /// The role whose holders meet, unless all members do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub office: Option<String>,
    /// The start and the key of the sitting that this one continues. Unlike its ID, they survive an archive's import.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub adjourned_from: Option<(u64, u64)>,
    /// The start that was set for the next sitting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub adjourned_to: Option<u64>,
}

impl Plan {
    pub(super) fn voting_delay(&self) -> u64 {
        u64::from(self.voting_after_minutes) * 60
    }
}

/// A meeting that a member has announced.
pub struct Meeting {
    pub id: i64,
    pub title: String,
    /// The current start, in Unix seconds.
    pub at: u64,
    /// Empty for a meeting in person.
    pub link: String,
    /// May be empty.
    pub place: String,
    pub announced_at: u64,
    pub organiser: Author,
    /// Whether the oversight groups are invited.
    pub is_shared: bool,
    pub is_cancelled: bool,
    /// Whether it was called on another site, which edits it and keeps its attendance and minutes.
    pub is_elsewhere: bool,
    pub(super) plan: Plan,
}

impl Meeting {
    /// Returns a number that rises with every edit, postponement and cancellation, as calendars require.
    pub fn revision(&self) -> u32 {
        let postponed_minutes = self.at.saturating_sub(self.plan.at) / 60;
        let edits = self.plan.revision.unwrap_or_default();
        edits
            .saturating_add(postponed_minutes.try_into().unwrap_or_default())
            .saturating_add(self.is_cancelled.into())
    }

    /// Returns `None` if the post isn't an announcement, or was deleted.
    pub(super) fn of(group: &Group, post: Post) -> Option<Self> {
        let is_shared = post.thread == SHARED_MEETINGS;
        let plan: Option<Plan> = serde_json::from_slice(post.details.as_bytes()).ok();
        let plan = plan.filter(|_| is_shared || post.thread == MEETINGS)?;
        let mut meeting = Self {
            is_shared,
            is_elsewhere: post.remote_author().is_some(),
            id: post.id,
            announced_at: post.at,
            organiser: post.author(),
            title: post.text,
            at: plan.at,
            link: plan.link.clone(),
            place: plan.place.clone(),
            is_cancelled: plan.is_cancelled,
            plan,
        };
        for (proposal, motion) in meeting.named_by(group) {
            meeting.is_cancelled |= motion.is_cancelled;
            if motion.is_postponed && proposal.view.proposal > meeting.plan.after_proposal {
                let start = motion
                    .meeting
                    .opens_at
                    .saturating_sub(meeting.plan.voting_delay());
                meeting.at = meeting.at.max(start);
            }
        }
        Some(meeting)
    }

    pub async fn read(cx: Context<'_>, group: &Group, id: i64) -> Result<Self, Error> {
        let post = read_post(cx, group, id).await?;
        Self::of(group, post).ok_or_else(|| Error::missing("no-such-path"))
    }

    pub fn has_begun(&self, cx: Context<'_>) -> bool {
        self.at <= cx.current_time()
    }

    /// Whether it is still to be held.
    pub fn is_upcoming(&self, cx: Context<'_>) -> bool {
        !self.is_cancelled && !self.has_begun(cx)
    }

    pub fn has_ended(&self, cx: Context<'_>) -> bool {
        self.ends_at() <= cx.current_time()
    }

    /// Whether it was recorded after it had been held, without notice.
    pub const fn is_entered_afterwards(&self) -> bool {
        self.plan.is_entered_afterwards
    }

    /// Whether its votes are taken in the room, and not on the site.
    pub const fn is_in_room(&self) -> bool {
        self.plan.is_in_room
    }

    /// Returns the role whose holders meet, such as the board, unless all members do.
    pub fn office(&self) -> Option<&str> {
        self.plan.office.as_deref()
    }

    /// False for an office's meeting, unless the caller holds that office.
    pub fn invites_caller(&self, cx: Context<'_>, group: &Group) -> bool {
        self.office().is_none_or(|role| {
            let own = cx.member_of(group);
            own.is_ok_and(|own| group.holders_of(role, cx.now()).contains(&own.seat))
        })
    }

    /// Returns the start of the previous sitting, in Unix seconds.
    pub fn adjourned_from(&self) -> Option<u64> {
        self.plan.adjourned_from.map(|(at, _)| at)
    }

    /// Returns the start that was set for the next sitting, in Unix seconds.
    pub const fn adjourned_to(&self) -> Option<u64> {
        self.plan.adjourned_to
    }

    pub(super) fn continues(&self, earlier: &Self) -> bool {
        let key = self.plan.adjourned_from.map(|(_, key)| key);
        key == Some(earlier.plan.key) && self.title == earlier.title
    }

    pub const fn minutes(&self) -> u32 {
        self.plan.minutes
    }

    pub const fn voting_after_minutes(&self) -> u32 {
        self.plan.voting_after_minutes
    }

    /// In Unix seconds.
    pub fn ends_at(&self) -> u64 {
        self.at.saturating_add(u64::from(self.plan.minutes) * 60)
    }

    /// Returns the start that the first notice gave, if it has changed.
    pub fn moved_from(&self) -> Option<u64> {
        Some(self.plan.first_at).filter(|first| *first != self.at && !self.is_entered_afterwards())
    }

    /// Returns why it was cancelled, if it was and the organiser said so.
    pub fn cancellation_reason(&self) -> Option<&str> {
        Some(self.plan.reason.as_str()).filter(|reason| self.is_cancelled && !reason.is_empty())
    }

    /// Returns the start of the keys under which this meeting's notices are recorded as mailed.
    pub(crate) fn notice_prefix(&self) -> String {
        format!("meeting/{}/", self.id)
    }

    /// Returns a key that changes whenever members need a new notice.
    pub fn notice_key(&self) -> String {
        let prefix = self.notice_prefix();
        match self.plan.notices {
            _ if self.is_cancelled => format!("{prefix}cancelled"),
            0 => format!("{prefix}{}", self.at),
            count => format!("{prefix}{}/{count}", self.at),
        }
    }

    /// Returns the meeting as its motions name it.
    pub fn spec(&self) -> MeetingSpec {
        let opens_at = self.at.saturating_add(self.plan.voting_delay());
        MeetingSpec::new(self.plan.key, self.organiser.seat, opens_at, self.ends_at())
    }

    /// Returns the motions that name this meeting and its organiser, whatever their times.
    pub(super) fn named_by<'g>(&self, group: &'g Group) -> Vec<(&'g Proposal, &'g Motion)> {
        // Any proposer can name any meeting, and must not hold up the minutes of a room that way.
        if self.is_in_room() {
            return Vec::new();
        }
        let motions = group.motions_for(self.plan.key);
        let motions = motions.filter_map(|proposal| Some((proposal, proposal.motion()?)));
        let is_own = |motion: &Motion| self.organiser == Author::direct(motion.meeting.organiser);
        motions.filter(|(_, motion)| is_own(motion)).collect()
    }

    /// Returns the motions that are voted on at this meeting, oldest first. Withdrawn ones are included.
    pub fn motions<'g>(&self, group: &'g Group) -> Vec<&'g Proposal> {
        let named = self.named_by(group).into_iter();
        let held = named.filter(|(_, motion)| motion.meeting == self.spec());
        held.map(|(proposal, _)| proposal).collect()
    }

    /// Returns the votes whose results belong in the minutes.
    pub(super) fn motions_and_runoffs<'g>(&self, group: &'g Group) -> Vec<&'g Proposal> {
        let mut all = Vec::new();
        for motion in self.motions(group) {
            all.push(motion);
            all.extend(group.runoff_of(motion.view.proposal));
        }
        all
    }

    /// Whether a motion or its run-off has yet to be voted on or counted.
    pub(crate) fn has_open_motions(&self, group: &Group) -> bool {
        let mut votes = self.motions_and_runoffs(group).into_iter();
        votes.any(|vote| vote.is_undecided() || awaits_runoff(vote))
    }

    /// Returns the motions whose votes a change of time would affect.
    pub fn standing_motions(&self, group: &Group) -> Vec<ProposalId> {
        let motions = self.motions(group).into_iter();
        let standing = motions.filter(|motion| motion.view.status != Status::Withdrawn);
        standing.map(|motion| motion.view.proposal).collect()
    }

    /// Refuses unless a motion can be proposed for this meeting now.
    pub fn require_open_to_motions(&self, cx: Context<'_>, group: &Group) -> Result<(), Error> {
        let organiser = group.state.seats.get(self.organiser.seat);
        let has_organiser =
            self.organiser.is_direct() && organiser.is_some_and(|seat| seat.left_at.is_none());
        let code = if self.is_in_room() {
            "meeting-in-room"
        } else if self.is_cancelled
            || self.is_entered_afterwards()
            || self.spec().opens_at <= cx.now()
        {
            "motion-voting-open"
        } else if !has_organiser || group.state.about.group.group_electorate.seats > 0 {
            "motion-not-possible"
        } else if self.ends_at().saturating_sub(cx.now()) > MAX_AHEAD {
            "motion-too-early"
        } else if self.standing_motions(group).len() >= MAX_MOTIONS {
            "motion-agenda-full"
        } else {
            return Ok(());
        };
        Err(Error::conflict(code))
    }
}

/// Returns a group's meetings in chronological order. An oversight group's member gets those that they are invited to.
pub async fn list(cx: Context<'_>, group: &Group) -> Result<Vec<Meeting>, Error> {
    attendee(cx, group, Operation::ReadDiscussion)?;
    let (mut posts, own) = Posts(cx.db).two_threads(group, THREADS).await?;
    if participant(cx, group, Operation::ReadDiscussion).is_ok() {
        posts.extend(own);
    }
    posts.retain(|post| is_readable(cx, group, post));
    Ok(in_order(group, posts))
}

/// Like [`list`], without checking who is asking.
pub async fn all(cx: Context<'_>, group: &Group) -> Result<Vec<Meeting>, Error> {
    let (mut posts, own) = Posts(cx.db).two_threads(group, THREADS).await?;
    posts.extend(own);
    Ok(in_order(group, posts))
}

fn in_order(group: &Group, posts: Vec<Post>) -> Vec<Meeting> {
    let mut meetings: Vec<_> = posts
        .into_iter()
        .filter_map(|post| Meeting::of(group, post))
        .collect();
    meetings.sort_by_key(|meeting| meeting.at);
    meetings
}

/// A run-off opens only when its election is executed, which can follow a review or a waiting period.
fn awaits_runoff(vote: &Proposal) -> bool {
    let is_waiting = matches!(
        vote.view.status,
        Status::Passed | Status::Delayed { .. } | Status::Referred { .. }
    );
    let has_tie = vote
        .election_result()
        .is_some_and(|result| !result.tied.is_empty());
    is_waiting && has_tie && vote.motion().is_some()
}
