//! The voting rules that a charter can use, and their presets.

use core::{fmt, str::FromStr};

use folkmoot_wire::{Coded, Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::ratio::Ratio;
use crate::vocabulary::BallotOptions;

/// The total against which the share of Yes votes is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Base {
    /// The Yes and No votes. Abstentions are excluded.
    Cast,
    /// The whole electorate, including members who abstain or don't vote.
    Eligible,
}

/// The unit in which a threshold rule counts votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Count {
    /// Each seat counts with its weight.
    Weight,
    /// Each seat counts as 1.
    Seats,
    /// The rule must be met both by weight and by seats. `base` applies to weight, and seats are measured against all seats.
    Both,
}

/// A rule that passes a proposal if turnout reaches the quorum and the share of Yes votes reaches the threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Threshold {
    /// The minimum share of the electorate that must vote Yes, No or Abstain.
    pub quorum: Ratio,
    /// The share of `base` that must vote Yes.
    pub threshold: Ratio,
    /// If true, Yes must exceed the threshold, so a tie at one half fails. If false, reaching it is enough.
    pub strict: bool,
    /// Whether the threshold is measured against the votes cast or the whole electorate.
    pub base: Base,
    /// Whether votes are counted by weight, by seats or both.
    pub count: Count,
}

/// Determines a vote's outcome from its ballots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Rule {
    /// The proposal needs a share of Yes votes.
    Threshold(Threshold),
    /// The proposal passes unless members block it.
    Consent(Consent),
}

/// The reason that a rule can't be used in a charter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Coded)]
pub enum RuleError {
    /// The threshold is strict and 100%, which no vote could exceed.
    #[code("rule.threshold_above_all")]
    #[error(
        "a strict threshold must be below 1, this one is {threshold}: more than all can't say yes"
    )]
    StrictAll {
        /// The threshold as submitted.
        threshold: Ratio,
    },
    /// The rule overrules blocks, but has no resolving period in which to hear them first.
    #[code("rule.needs_resolving_round")]
    #[error("a rule that passes over {blocks} blocks needs a resolving round first")]
    NeedsResolving {
        /// The number of blocks that the rule overrules.
        blocks: u32,
    },
    /// A threshold rule has a resolving period, although it can't end with blocks.
    #[code("rule.resolving_needs_consent")]
    #[error("only a consent rule has a resolving round")]
    NothingToResolve,
    /// The fallback is a consent rule, although it must decide what consent couldn't.
    #[code("rule.fallback_by_consent")]
    #[error("a fallback decides by a threshold, not by consent")]
    FallbackByConsent,
}

impl Rule {
    /// Requires more Yes than No, with half of the electorate taking part. A tie fails.
    #[must_use]
    pub const fn majority() -> Self {
        Self::of(Ratio::HALF, true, Base::Cast, Count::Weight)
    }

    /// Requires Yes from more than half of the whole electorate, so two equal partners must both agree.
    #[must_use]
    pub const fn majority_of_all() -> Self {
        Self::of(Ratio::HALF, true, Base::Eligible, Count::Weight)
    }

    /// Requires Yes from at least 66% of the Yes and No votes.
    #[must_use]
    pub const fn supermajority() -> Self {
        Self::of(Ratio::SIXTY_SIX_PERCENT, false, Base::Cast, Count::Weight)
    }

    /// Requires Yes from at least two thirds of the Yes and No votes, which is slightly more than 66%.
    #[must_use]
    pub const fn two_thirds() -> Self {
        Self::of(Ratio::TWO_THIRDS, false, Base::Cast, Count::Weight)
    }

    /// Requires a majority of the weight cast and of all seats, so that one large seat can't decide alone.
    #[must_use]
    pub const fn double_majority() -> Self {
        Self::of(Ratio::HALF, true, Base::Cast, Count::Both)
    }

    /// Requires at least 75% of the Yes and No votes. The ready-made charters use it by default for mirrors.
    #[must_use]
    pub const fn three_quarters() -> Self {
        Self::of(Ratio::THREE_QUARTERS, false, Base::Cast, Count::Weight)
    }

    /// Requires Yes from every seat, so that nobody is outvoted.
    #[must_use]
    pub const fn unanimity() -> Self {
        Self::Threshold(Threshold {
            quorum: Ratio::ONE,
            threshold: Ratio::ONE,
            strict: false,
            base: Base::Eligible,
            count: Count::Seats,
        })
    }

    const fn of(threshold: Ratio, strict: bool, base: Base, count: Count) -> Self {
        Self::Threshold(Threshold {
            quorum: Ratio::HALF,
            threshold,
            strict,
            base,
            count,
        })
    }

    /// Checks that the rule can be met.
    pub fn check(&self) -> Result<(), RuleError> {
        let strict = match self {
            Self::Threshold(rule) => rule.strict.then_some(rule.threshold),
            Self::Consent(rule) => rule.min_yes,
        };
        match strict {
            Some(threshold) if threshold.is_one() => Err(RuleError::StrictAll { threshold }),
            _ => Ok(()),
        }
    }

    /// Returns the choices that are valid under this rule.
    #[must_use]
    pub const fn ballot_options(&self) -> BallotOptions {
        match self {
            Self::Threshold(_) => BallotOptions::Vote,
            Self::Consent(Consent { abstain: true, .. }) => BallotOptions::Consensus,
            Self::Consent(_) => BallotOptions::Circle,
        }
    }

    /// Describes the rule in English, precisely enough for a member to check a result by counting.
    #[must_use]
    pub fn describe(&self) -> String {
        let rule = match self {
            Self::Threshold(rule) => rule,
            Self::Consent(rule) => return rule.describe(),
        };
        let share = |of| {
            if rule.strict {
                more_than(rule.threshold, of)
            } else {
                at_least(rule.threshold, of)
            }
        };
        let quorum = |of| at_least(rule.quorum, of);
        let yes = match (rule.count, rule.base) {
            (Count::Weight, Base::Cast) => share("the weight cast as yes or no"),
            (Count::Weight, Base::Eligible) => share("all weight"),
            (Count::Seats, Base::Cast) => share("the seats that vote yes or no"),
            (Count::Seats, Base::Eligible) => share("all seats"),
            (Count::Both, Base::Cast) => {
                format!(
                    "{} and of {}",
                    share("the weight cast as yes or no"),
                    share("all seats")
                )
            }
            (Count::Both, Base::Eligible) => {
                format!("{} and of {}", share("all weight"), share("all seats"))
            }
        };
        let present = match rule.count {
            Count::Weight => quorum("all weight"),
            Count::Seats => quorum("all seats"),
            Count::Both => format!("{} and {}", quorum("all weight"), quorum("all seats")),
        };
        format!("It passes with the yes of {yes}. Quorum: {present}, abstentions included.")
    }
}

pub(crate) fn more_than(ratio: Ratio, of: &str) -> String {
    format!("more than {} of {of}", words(ratio))
}

pub(crate) fn at_least(ratio: Ratio, of: &str) -> String {
    match (ratio.is_one(), of.starts_with("all ")) {
        (true, true) => of.to_owned(),
        (true, false) => format!("all of {of}"),
        (false, _) => format!("at least {} of {of}", words(ratio)),
    }
}

fn words(ratio: Ratio) -> String {
    match (ratio.numerator(), ratio.denominator()) {
        (1, 2) => "half".to_owned(),
        (1, 3) => "a third".to_owned(),
        (2, 3) => "two thirds".to_owned(),
        (1, 4) => "a quarter".to_owned(),
        (3, 4) => "three quarters".to_owned(),
        (percent, 100) => format!("{percent} %"),
        _ => ratio.to_string(),
    }
}

/// A named, ready-made rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Preset {
    /// [`Rule::majority`]
    Majority,
    /// [`Rule::majority_of_all`]
    EqualPartners,
    /// [`Rule::supermajority`]
    Supermajority,
    /// [`Rule::two_thirds`]
    TwoThirds,
    /// [`Rule::double_majority`]
    DoubleMajority,
    /// [`Rule::three_quarters`]
    ThreeQuarters,
    /// [`Rule::consensus`]
    Consensus,
    /// [`Rule::consensus_minus_one`]
    ConsensusMinusOne,
    /// [`Rule::sociocratic_circles`]
    SociocraticCircles,
}

/// The error returned when a string is not the name of a preset.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error(
    "preset {0:?} is not one of majority, equal_partners, supermajority, two_thirds, double_majority, three_quarters, consensus, consensus_minus_one, sociocratic_circles"
)]
pub struct PresetError(
    /// The string as submitted.
    pub String,
);

impl Preset {
    /// All presets, in display order.
    pub const ALL: [Self; 9] = [
        Self::Majority,
        Self::EqualPartners,
        Self::Supermajority,
        Self::TwoThirds,
        Self::DoubleMajority,
        Self::ThreeQuarters,
        Self::Consensus,
        Self::ConsensusMinusOne,
        Self::SociocraticCircles,
    ];

    /// Returns the rule that the preset names.
    #[must_use]
    pub const fn rule(self) -> Rule {
        match self {
            Self::Majority => Rule::majority(),
            Self::EqualPartners => Rule::majority_of_all(),
            Self::Supermajority => Rule::supermajority(),
            Self::TwoThirds => Rule::two_thirds(),
            Self::DoubleMajority => Rule::double_majority(),
            Self::ThreeQuarters => Rule::three_quarters(),
            Self::Consensus => Rule::consensus(),
            Self::ConsensusMinusOne => Rule::consensus_minus_one(),
            Self::SociocraticCircles => Rule::sociocratic_circles(),
        }
    }

    /// Returns the name used in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Majority => "majority",
            Self::EqualPartners => "equal_partners",
            Self::Supermajority => "supermajority",
            Self::TwoThirds => "two_thirds",
            Self::DoubleMajority => "double_majority",
            Self::ThreeQuarters => "three_quarters",
            Self::Consensus => "consensus",
            Self::ConsensusMinusOne => "consensus_minus_one",
            Self::SociocraticCircles => "sociocratic_circles",
        }
    }
}

impl fmt::Display for Preset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl FromStr for Preset {
    type Err = PresetError;

    fn from_str(word: &str) -> Result<Self, Self::Err> {
        Self::ALL
            .into_iter()
            .find(|preset| preset.as_str() == word)
            .ok_or_else(|| PresetError(word.to_owned()))
    }
}

/// A rule that passes a proposal if nobody blocks it, or only a few do. Blocks and stand-asides are counted in seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Consent {
    /// How many blocks can be overruled. With more, the proposal is blocked. A value above 0 requires a resolving period.
    #[serde(alias = "blocks_allowed")]
    pub max_objections: u32,
    /// How many seats can stand aside. With more, the proposal is rejected. Default: no limit.
    #[serde(default, alias = "stand_asides_allowed")]
    pub max_stand_asides: Option<u32>,
    /// The minimum share of the total weight that must cast a ballot of any choice. Default: one ballot is enough.
    #[serde(default)]
    pub quorum: Option<Ratio>,
    /// How many members must respond, and so whether silence counts as consent.
    pub silence: Silence,
    /// The share of the total weight that Yes must exceed. Default: one Yes is enough.
    #[serde(default, alias = "least_yes")]
    pub min_yes: Option<Ratio>,
    /// If the electorate has fewer seats than this, no block can be overruled. Default: 0.
    #[serde(default, alias = "least_seats")]
    pub min_seats: u32,
    /// If true, members can also abstain or stand aside. If false, they can only consent (`yes`) or object (`block`).
    pub abstain: bool,
}

/// How a consent rule treats members who don't vote. A vote that fails this condition ends as `no_quorum`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Encode, Deserialize, Decode, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Silence {
    /// Every seat must cast a ballot.
    AllMustAnswer,
    /// Silence counts as consent once a seat other than the proposer's votes Yes, if there is another seat. Until then, an
    /// objection doesn't start the resolving period.
    Lazy,
    /// At least this many seats must cast a ballot, or all seats if there are fewer.
    #[serde(alias = "at_least")]
    MinBallots(u32),
}

impl Rule {
    /// Requires no blocks, at least one Yes, and half of the total weight taking part.
    #[must_use]
    pub const fn consensus() -> Self {
        Self::Consent(Consent {
            max_objections: 0,
            max_stand_asides: None,
            quorum: Some(Ratio::HALF),
            silence: Silence::MinBallots(1),
            min_yes: None,
            min_seats: 0,
            abstain: true,
        })
    }

    /// Overrules one block that remains after resolving, if there are at least four seats and more than half of the
    /// total weight votes Yes.
    #[must_use]
    pub const fn consensus_minus_one() -> Self {
        Self::Consent(Consent {
            max_objections: 1,
            max_stand_asides: None,
            quorum: Some(Ratio::HALF),
            silence: Silence::MinBallots(1),
            min_yes: Some(Ratio::HALF),
            min_seats: 4,
            abstain: true,
        })
    }

    /// Requires no objections, consent from someone other than the proposer, and half of the total weight taking part.
    #[must_use]
    pub const fn sociocratic_circles() -> Self {
        Self::Consent(Consent {
            max_objections: 0,
            max_stand_asides: None,
            quorum: Some(Ratio::HALF),
            silence: Silence::Lazy,
            min_yes: None,
            min_seats: 0,
            abstain: false,
        })
    }
}

impl Consent {
    /// Describes the rule in English, precisely enough for a member to check a result by counting.
    pub(crate) fn describe(&self) -> String {
        let (block, blocks) = if self.abstain {
            ("blocks", "block")
        } else {
            ("objects", "objection")
        };
        let mut words = match self.max_objections {
            0 => format!("It passes if nobody {block}"),
            1 => format!("It passes with at most one {blocks}"),
            count => format!("It passes with at most {count} {blocks}s"),
        };
        if let Some(count) = self.max_stand_asides {
            words.push_str(&format!(", at most {count} stand aside"));
        }
        match self.min_yes {
            Some(share) => {
                words.push_str(&format!(
                    " and with the yes of {}.",
                    more_than(share, "all weight")
                ));
            }
            None => words.push_str(" and somebody says yes."),
        }
        if self.max_objections > 0 {
            if self.min_seats > 1 {
                words.push_str(&format!(
                    " With fewer than {} seats each {blocks} counts.",
                    self.min_seats
                ));
            }
            words.push_str(&format!(
                " The {blocks} of a seat that is to be removed or changed always counts."
            ));
        }
        words.push_str(match self.silence {
            Silence::AllMustAnswer => " Every seat must answer.",
            Silence::Lazy => " Silence consents if a seat other than the proposer's says yes.",
            Silence::MinBallots(_) => "",
        });
        if let Silence::MinBallots(count @ 2..) = self.silence {
            words.push_str(&format!(" At least {count} seats must answer."));
        }
        if let Some(quorum) = self.quorum {
            words.push_str(&format!(" Quorum: {}.", at_least(quorum, "all weight")));
        }
        words
    }
}
