//! Motions, which are proposals that are voted on at a meeting, and their amendments.

use folkmoot_rules::{ProposalId, SeatId, Seconds};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The shortest voting window at a meeting, in seconds.
pub const MIN_VOTING: u64 = 30 * 60;
/// The most seconds from a motion's notice to the end of its meeting. A motion keeps the rules that it opened under.
pub const MAX_AHEAD: u64 = 120 * 24 * 60 * 60;
/// The least notice of a postponed meeting's new time, in seconds, so that its organiser can't surprise the members.
pub const MIN_NOTICE_OF_MOVE: u64 = 3 * 24 * 60 * 60;
/// The most motions that one message postpones or cancels.
pub const MAX_MOTIONS: usize = 30;
/// The most amendments to one motion. They are all read when another is suggested.
pub const MAX_AMENDMENTS: usize = 20;

/// The conditions under which voting closes with a meeting. Quorums and thresholds stay the same.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct MeetingRules {
    /// The least time from proposing a motion to the start of voting, in seconds: 3 to 90 days.
    pub notice: Seconds,
    /// The least time for which the meeting takes votes, in seconds: 30 minutes to 90 days.
    pub voting: Seconds,
}

impl MeetingRules {
    /// Builds the rules without validating them.
    #[must_use]
    pub const fn new(notice: Seconds, voting: Seconds) -> Self {
        Self { notice, voting }
    }

    /// Whether a motion that is proposed at `now` meets both conditions.
    #[must_use]
    pub const fn are_met_by(&self, meeting: &MeetingSpec, now: u64) -> bool {
        meeting.opens_at.saturating_sub(now) >= self.notice.0
            && meeting.closes_at.saturating_sub(meeting.opens_at) >= self.voting.0
    }
}

/// A group's rules for meetings.
#[derive(
    Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, Default, PartialEq, Eq,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct MeetingsView {
    /// Null if every motion stays open for its procedure's period after the meeting.
    pub rules: Option<MeetingRules>,
    /// Whether any proposal has been a motion. If none has, the `motion` query always returns null.
    pub has_motions: bool,
}

/// The meeting at which a motion is voted on.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Copy, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct MeetingSpec {
    /// The number by which clients recognise the meeting. The contract only stores it.
    pub key: u64,
    /// The member who can postpone or cancel the motion until voting opens.
    pub organiser: SeatId,
    /// When voting opens, in Unix seconds. It must be in the future.
    pub opens_at: u64,
    /// When the meeting ends, in Unix seconds: at least 30 minutes after voting opens, and within 120 days.
    pub closes_at: u64,
}

impl MeetingSpec {
    /// Builds the description without validating it.
    #[must_use]
    pub const fn new(key: u64, organiser: SeatId, opens_at: u64, closes_at: u64) -> Self {
        Self {
            key,
            organiser,
            opens_at,
            closes_at,
        }
    }

    /// Returns when a motion with amendments opens, in Unix seconds. They get the first quarter of the meeting.
    #[must_use]
    pub const fn after_amendments(&self) -> u64 {
        let quarter = self.closes_at.saturating_sub(self.opens_at) / 4;
        self.opens_at.saturating_add(quarter)
    }
}

/// What a motion has that other proposals don't. The `formalities` query returns its own voting times.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct Motion {
    /// The meeting, with its current times.
    pub meeting: MeetingSpec,
    /// If false, voting continues for the procedure's period after the meeting ends.
    pub closes_with_meeting: bool,
    /// The proposals that suggest amendments, oldest first.
    pub amendments: Vec<ProposalId>,
    /// The amendment whose wording the motion has now.
    pub adopted: Option<ProposalId>,
    /// Whether the organiser has postponed the meeting since the motion was proposed.
    pub is_postponed: bool,
    /// Whether the organiser has cancelled the meeting, which withdrew the motion.
    pub is_cancelled: bool,
}

impl Motion {
    /// Builds a motion that has no amendments yet.
    #[must_use]
    pub const fn new(meeting: MeetingSpec, closes_with_meeting: bool) -> Self {
        Self {
            meeting,
            closes_with_meeting,
            amendments: Vec::new(),
            adopted: None,
            is_postponed: false,
            is_cancelled: false,
        }
    }
}
