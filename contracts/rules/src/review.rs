//! Reviews of a decision by an oversight group (a house) before execution. After a notice, the oversight group can veto
//! the decision within a window. If it must ratify, the decision goes ahead only with its Yes.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::moment::{Height, Moment};
use crate::time::Seconds;

/// After this many unanswered requests to ratify the same decision, an oversight group gets a notice instead.
pub const SILENCES: u32 = 2;
/// The length of such a notice, as a multiple of the normal window.
const ASLEEP_WINDOWS: u64 = 3;

/// How an oversight group (a house) reviews a decision.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ReviewMode {
    /// The decision goes ahead only if the oversight group votes Yes in time.
    Ratify,
    /// The decision goes ahead unless the oversight group vetoes it within the window.
    Optimistic,
    /// Applies only to a blocked proposal, which goes ahead if the oversight group votes Yes in time, and otherwise stays blocked.
    Escalate,
}

impl ReviewMode {
    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ratify => "ratify",
            Self::Optimistic => "optimistic",
            Self::Escalate => "escalate",
        }
    }
}

/// The final result of a review.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum HouseWord {
    /// The oversight group ratified the decision.
    Yes {
        /// When the ratification was recorded, in Unix seconds.
        at: u64,
    },
    /// The oversight group declined to ratify the decision.
    No,
    /// Too few members of the oversight group took part in the ratification vote.
    Silent,
    /// The oversight group vetoed the decision.
    Vetoed,
    /// The review was skipped, because the link had ended with the oversight group's consent.
    Released {
        /// When the end of the link was detected, in Unix seconds.
        at: u64,
    },
}

/// The recorded events of a review.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct ReviewFacts {
    /// When the oversight group accepted the notice or opened its ratification vote, if it has.
    pub asked: Option<Moment>,
    /// When a notice went unanswered for the second time, in a later block. The window starts one window length after that.
    pub unanswered: Option<Moment>,
    /// The time that concerns have added to the window, in seconds.
    pub extension: Seconds,
    /// When a veto's hold on the decision ends, in Unix seconds, or null if no veto has been opened.
    pub held_until: Option<u64>,
    /// The final result, or null if there is none.
    pub word: Option<HouseWord>,
    /// True if the ratification was replaced by a notice with three times the window, because earlier requests went unanswered.
    pub asleep: bool,
}

/// The settings and recorded events of one review stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Review {
    /// Whether the oversight group must approve the decision or can only veto it.
    pub mode: ReviewMode,
    /// The review's length in seconds, before any extension.
    pub window: Seconds,
    /// How many blocks must also pass, so that a chain halt can't use up the window.
    #[serde(alias = "least_blocks")]
    pub min_height_delta: u64,
    /// The time allowed for `refer`, in seconds from the start of the stage. After that, the decision lapses.
    pub ask_within: Seconds,
    /// The events of the review so far.
    pub facts: ReviewFacts,
}

/// The state of a review at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// The review runs until this time, in Unix seconds, or longer if too few blocks have passed.
    Waits { until: u64 },
    /// The review ended at `at`, in Unix seconds, and the decision goes ahead. If the window also counted blocks, the
    /// proposal can't expire before the height `open_until`.
    Ended { at: u64, open_until: Option<Height> },
    /// The oversight group vetoed the decision.
    Vetoed,
    /// The decision wasn't ratified, or wasn't referred in time.
    Lapsed,
}

impl Review {
    /// Returns true if the decision goes ahead unless the oversight group vetoes it.
    #[must_use]
    pub const fn by_notice(&self) -> bool {
        matches!(self.mode, ReviewMode::Optimistic) || self.facts.asleep
    }

    /// Returns the length of a notice's window, which is tripled if the notice replaces a ratification.
    #[must_use]
    pub const fn notice_window(&self) -> Seconds {
        if self.facts.asleep {
            Seconds(self.window.0.saturating_mul(ASLEEP_WINDOWS))
        } else {
            self.window
        }
    }

    /// Returns the end of a notice's window, ignoring any veto's hold, or `None` before the referral.
    ///
    /// An unanswered notice starts the window one window length later. An accepted notice starts it on acceptance.
    #[must_use]
    pub const fn window_end(&self) -> Option<Moment> {
        let window = self.notice_window();
        let (start, wait) = match (self.facts.asked, self.facts.unanswered) {
            (Some(asked), _) => (asked, Seconds::ZERO),
            (None, Some(unanswered)) => (unanswered, window),
            (None, None) => return None,
        };
        let length = wait
            .saturating_add(window)
            .saturating_add(self.facts.extension);
        Some(Moment {
            at: length.after(start.at),
            height: start.height.saturating_add(self.min_height_delta),
        })
    }

    /// Returns the later of `end` and the end of a veto's hold, in Unix seconds.
    #[must_use]
    pub fn held(&self, end: u64) -> u64 {
        self.facts.held_until.map_or(end, |until| until.max(end))
    }

    /// Returns the state at `now` of a review that began at `begun`, in Unix seconds.
    pub(crate) fn progress(&self, begun: u64, now: Moment) -> Progress {
        match self.facts.word {
            Some(HouseWord::Vetoed) => return Progress::Vetoed,
            Some(HouseWord::No | HouseWord::Silent) => return Progress::Lapsed,
            // An escalation needs a Yes, which an oversight group can't give once the link has ended.
            Some(HouseWord::Released { .. }) if self.mode == ReviewMode::Escalate => {
                return Progress::Lapsed;
            }
            Some(HouseWord::Yes { at } | HouseWord::Released { at }) => {
                return Progress::Ended {
                    at: at.max(begun),
                    open_until: None,
                };
            }
            None => {}
        }
        if self.by_notice() {
            match self.window_end() {
                Some(end) => self.until_window_ends(begun, end, now),
                None => self.until_asked(begun, now),
            }
        } else {
            match self.facts.asked {
                Some(asked) => self.until_ratified(begun, asked, now),
                None => self.until_asked(begun, now),
            }
        }
    }

    fn until_asked(&self, begun: u64, now: Moment) -> Progress {
        let until = self.ask_within.after(begun);
        if now.at < until {
            Progress::Waits { until }
        } else {
            Progress::Lapsed
        }
    }

    fn until_window_ends(&self, begun: u64, end: Moment, now: Moment) -> Progress {
        let until = self.held(end.at);
        if now.at < until || now.height < end.height {
            Progress::Waits { until }
        } else {
            Progress::Ended {
                at: until.max(begun),
                open_until: Some(end.height.saturating_add(self.min_height_delta)),
            }
        }
    }

    fn until_ratified(&self, begun: u64, asked: Moment, now: Moment) -> Progress {
        let until = self.window.after(begun);
        let height = asked.height.saturating_add(self.min_height_delta);
        if now.at < until || now.height < height {
            Progress::Waits { until }
        } else {
            Progress::Lapsed
        }
    }
}
