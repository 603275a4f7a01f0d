//! Consent rules, under which a proposal passes if enough members respond and few enough object.

use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::rule::{Consent, Rule, RuleError, Silence};
use crate::tally::Tally;
use crate::time::Seconds;
use crate::vocabulary::{Electorate, Outcome};

/// The period after a blocked consent vote, and what happens if blocks remain at its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Resolving {
    /// How long the proposer can amend the proposal and objectors can end their objections, in seconds.
    pub period: Seconds,
    /// Applies if the proposal is still blocked when the period ends. Default: `drop`.
    #[serde(default)]
    pub fallback: Fallback,
}

/// What happens if a proposal is still blocked when resolving ends. It applies only once.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema,
)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Fallback {
    /// The proposal ends as blocked. This is the default.
    #[default]
    Drop,
    /// Everyone votes again under a threshold rule.
    Rule {
        /// Must be a `threshold` rule.
        rule: Rule,
        /// How long ballots are accepted, in seconds.
        period: Seconds,
    },
    /// A linked group decides, in a review with the mode [`Escalate`](crate::ReviewMode::Escalate) directly after the vote.
    /// Unless that group votes Yes in time, the proposal ends as blocked.
    Escalate,
}

impl Resolving {
    /// Returns the maximum duration of resolving, including any fallback vote.
    #[must_use]
    pub const fn longest(&self) -> Seconds {
        self.period.saturating_add(self.fallback.period())
    }

    /// Checks that these settings can follow a vote under `rule`, and that the fallback is valid.
    pub fn check(&self, rule: &Rule) -> Result<(), RuleError> {
        if matches!(rule, Rule::Threshold(_)) {
            return Err(RuleError::NothingToResolve);
        }
        match &self.fallback {
            Fallback::Rule {
                rule: Rule::Consent(_),
                ..
            } => Err(RuleError::FallbackByConsent),
            Fallback::Rule { rule, .. } => rule.check(),
            Fallback::Drop | Fallback::Escalate => Ok(()),
        }
    }
}

impl Fallback {
    /// Returns the length of the fallback vote, or zero if there is none.
    #[must_use]
    pub const fn period(&self) -> Seconds {
        match self {
            // An escalation is a separate review stage with its own window.
            Self::Drop | Self::Escalate => Seconds::ZERO,
            Self::Rule { period, .. } => *period,
        }
    }
}

impl Consent {
    /// Returns how many blocks can be overruled in an electorate with this many seats.
    #[must_use]
    pub const fn passes_over(&self, seats: u32) -> u32 {
        if seats < self.min_seats {
            return 0;
        }
        self.max_objections
    }

    pub(crate) fn outcome(&self, electorate: &Electorate, tally: &Tally) -> Outcome {
        if !self.is_heard(electorate, tally) {
            Outcome::NoQuorum
        } else if self.is_blocked(electorate, tally) {
            Outcome::Blocked
        } else if self.is_carried(electorate, tally) {
            Outcome::Passed
        } else {
            Outcome::Rejected
        }
    }

    /// Returns true if the quorum and the `silence` condition are met. Neither is met if nobody voted.
    fn is_heard(&self, electorate: &Electorate, tally: &Tally) -> bool {
        let present = tally.seats.present();
        let enough = match self.silence {
            Silence::AllMustAnswer => present >= u128::from(electorate.seats),
            Silence::MinBallots(seats) => present >= u128::from(seats.min(electorate.seats)),
            // The proposer's own Yes is enough only if there is no other seat.
            Silence::Lazy => {
                tally.seats.yes > u128::from(tally.proposer_yes && electorate.seats > 1)
            }
        };
        let quorum = self
            .quorum
            .is_none_or(|quorum| quorum.reached_by(tally.weight.present(), electorate.units()));
        present > 0 && enough && quorum
    }

    /// A block from a seat that the proposal removes or changes is never overruled.
    fn is_blocked(&self, electorate: &Electorate, tally: &Tally) -> bool {
        tally.concerned_objections > 0
            || tally.seats.block > u128::from(self.passes_over(electorate.seats))
    }

    fn is_carried(&self, electorate: &Electorate, tally: &Tally) -> bool {
        let aside = self
            .max_stand_asides
            .is_none_or(|allowed| tally.seats.stand_aside <= u128::from(allowed));
        let yes = self
            .min_yes
            .is_none_or(|share| share.exceeded_by(tally.weight.yes, electorate.units()));
        tally.seats.yes > 0 && aside && yes
    }
}
