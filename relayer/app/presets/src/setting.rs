//! The circumstances that a preset adapts to, and the building blocks that presets share.

use cosmwasm_std::Coin;
use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{CharterSpec, Covers, Procedure, Refer, Round, Stage};
use folkmoot_rules::{Fallback, Ratio, Resolving, ReviewMode, Rule, Seconds};

/// The name of the procedure for payments above the budget threshold.
pub const BUDGET: &str = "budget";

/// The minimum length of a review window in blocks, so that a chain halt can't use it up. This is a few hours on a busy
/// chain.
const MIN_HEIGHT_DELTA: u64 = 1_000;

/// The circumstances of a group that its charter must fit.
#[derive(Debug, Clone)]
pub struct Setting {
    /// The longest lead time among the group's member groups, if it has any.
    pub max_lead_time: Option<Seconds>,
    /// The time reserved for asking member groups and rolling up their votes.
    pub relay_buffer: Seconds,
    /// Payments above these amounts need the budget procedure. If this is empty, all payments do.
    pub budget_above: Vec<Coin>,
    /// The oversight group that has agreed to review this group's decisions, if any.
    pub house: Option<House>,
}

/// An oversight group, which reviews another group's decisions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct House {
    /// The oversight group's contract address.
    pub address: String,
    /// The longest time that it has agreed to take for a review.
    pub response_time: Seconds,
}

impl Default for Setting {
    fn default() -> Self {
        Self {
            max_lead_time: None,
            relay_buffer: Seconds::days(4),
            budget_above: vec![],
            house: None,
        }
    }
}

impl Setting {
    /// Returns one week, or longer if the member groups need it.
    pub fn week(&self) -> Seconds {
        self.period(Seconds::days(7))
    }

    /// Returns two weeks, or longer if the member groups need it. It is for fundamental decisions, which shouldn't be
    /// rushed.
    pub fn fortnight(&self) -> Seconds {
        self.period(Seconds::days(14))
    }

    /// Returns `wanted`, or the member groups' lead time plus the relay buffer if that is longer.
    pub fn period(&self, wanted: Seconds) -> Seconds {
        let needed = self
            .max_lead_time
            .map_or(Seconds::ZERO, |lead| lead.saturating_add(self.relay_buffer));
        wanted.max(needed)
    }

    /// Builds a charter in which `rule` decides everything within a week. The group's vote in a joint decision needs
    /// three quarters, within three days.
    pub fn plain(&self, rule: Rule) -> CharterSpec {
        let mut charter = CharterSpec::simple(rule, self.week());
        for procedure in &mut charter.procedures {
            decide_by(procedure, rule);
        }
        charter.upstream.round = Round::new(Rule::three_quarters(), self.period(Seconds::days(3)));
        charter.relay_buffer = self.relay_buffer;
        charter
    }

    /// Builds the procedure for payments above the budget threshold, or for all payments if there is no threshold.
    pub fn budget(&self, round: Round) -> Procedure {
        let covers = if self.budget_above.is_empty() {
            Covers::Kinds(vec![ActionKind::Spend])
        } else {
            Covers::SpendsAbove(self.budget_above.clone())
        };
        Procedure::new(BUDGET, covers, round)
    }

    /// Builds a stage in which the oversight group can veto, for two weeks or its response time if that is longer.
    /// Returns `None` if there is no oversight group.
    pub fn house_may_stop(&self) -> Option<Stage> {
        let window = |house: &House| Seconds::days(14).max(house.response_time);
        self.refer(ReviewMode::Optimistic, window)
    }

    /// Builds a stage in which the oversight group must ratify, within its response time plus the relay buffer. Returns
    /// `None` if there is no oversight group.
    pub fn house_must_agree(&self) -> Option<Stage> {
        let window = |house: &House| house.response_time.saturating_add(self.relay_buffer);
        self.refer(ReviewMode::Ratify, window)
    }

    fn refer(&self, mode: ReviewMode, window: impl Fn(&House) -> Seconds) -> Option<Stage> {
        let house = self.house.as_ref()?;
        Some(Stage::Refer(Refer {
            house: house.address.clone(),
            mode,
            window: window(house),
            min_height_delta: MIN_HEIGHT_DELTA,
        }))
    }

    /// Builds the procedure for charter amendments and code upgrades. The vote runs for the full two weeks, and members
    /// can change their ballots.
    pub fn foundations(&self, rule: Rule) -> Procedure {
        let round = Round {
            early_finish: false,
            revoting: true,
            ..round(rule, self.fortnight())
        };
        let kinds = vec![ActionKind::AmendCharter, ActionKind::Upgrade];
        Procedure::new("foundations", Covers::Kinds(kinds), round)
    }

    /// Builds the procedure for changes to the group's seats and to its links with other groups.
    pub fn membership(&self, rule: Rule) -> Procedure {
        let kinds = vec![ActionKind::Seats, ActionKind::Links];
        Procedure::new("membership", Covers::Kinds(kinds), round(rule, self.week()))
    }
}

/// Builds a round with this rule. Under a consent rule, the group has a week to resolve objections before the proposal
/// is dropped.
pub fn round(rule: Rule, period: Seconds) -> Round {
    Round {
        resolving: resolving(rule),
        ..Round::new(rule, period)
    }
}

fn resolving(rule: Rule) -> Option<Resolving> {
    matches!(rule, Rule::Consent(_)).then_some(Resolving {
        period: Seconds::days(7),
        fallback: Fallback::Drop,
    })
}

/// Sets the rule of a procedure's deciding rounds, and keeps their voting periods.
pub fn decide_by(procedure: &mut Procedure, rule: Rule) {
    for stage in &mut procedure.stages {
        if let Stage::Decide(round) = stage {
            round.rule = rule;
            round.resolving = resolving(rule);
        }
    }
}

/// Inserts procedures before the charter's existing ones, so that they take precedence.
pub fn with<const N: usize>(mut charter: CharterSpec, first: [Procedure; N]) -> CharterSpec {
    charter.procedures.splice(0..0, first);
    charter
}

/// Changes to a round that users can make without writing a charter. `None` leaves a setting as it is.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Adjustment {
    /// A new rule. It keeps the previous rule's quorum unless `quorum` is set.
    pub rule: Option<Rule>,
    /// The share of the electorate that must take part.
    pub quorum: Option<Ratio>,
    /// The voting period.
    pub period: Option<Seconds>,
}

impl Adjustment {
    /// Applies the changes to a round.
    pub fn apply(self, round: &mut Round) {
        let quorum = self.quorum.or(match round.rule {
            Rule::Threshold(rule) => Some(rule.quorum),
            Rule::Consent(rule) => rule.quorum,
        });
        if let Some(rule) = self.rule {
            round.rule = rule;
            round.resolving = resolving(rule).map(|usual| round.resolving.unwrap_or(usual));
        }
        match &mut round.rule {
            Rule::Threshold(rule) => rule.quorum = quorum.unwrap_or(rule.quorum),
            Rule::Consent(rule) => rule.quorum = quorum,
        }
        round.period = self.period.unwrap_or(round.period);
    }
}

/// Returns a procedure's first deciding round.
pub fn deciding(procedure: &mut Procedure) -> Option<&mut Round> {
    procedure.stages.iter_mut().find_map(|stage| match stage {
        Stage::Decide(round) => Some(round),
        Stage::Delay { .. } | Stage::Refer(_) => None,
    })
}
