//! Works out the vote by which the members decide a proposal.

use folkmoot_rules::{Electorate, Fallback, ProposalId, Ratio, Rule, SeatId};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{SpecialRule, SpecialRules, Topic};
use crate::action::Action;
use crate::changes::{quorum_of, with_quorum};
use crate::charter::{GUARDIAN_ROLE, Round, both_rounds};
use crate::invitation::MEMBERSHIP_ROLE;

/// How the special rules apply to one proposal.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub struct AppliedRule {
    /// The vote, in place of the procedure's.
    pub round: Round,
    /// The names of the special rules that the vote satisfies. Empty for an appeal, or if only the quorum is capped.
    pub rules: Vec<String>,
    /// The rule that the proposer named.
    pub chosen: Option<String>,
    /// The role whose holders vote. Null if the members vote.
    pub office: Option<String>,
    /// Whether the decision waits for an appeal once it has passed. Its status is then `delayed`.
    pub waits: bool,
    /// The appeal against this decision. There can be only one.
    pub appeal: Option<ProposalId>,
    /// The decision that this proposal appeals against, and holds until its own deadline.
    pub appeal_of: Option<ProposalId>,
    /// Whether the members have changed the office or the rules, so that its unexecuted decision can no longer take effect.
    pub is_outdated: bool,
}

impl AppliedRule {
    /// Describes a members' vote that names no rule.
    #[must_use]
    #[inline(never)]
    pub const fn new(round: Round) -> Self {
        Self {
            round,
            rules: Vec::new(),
            chosen: None,
            office: None,
            waits: false,
            appeal: None,
            appeal_of: None,
            is_outdated: false,
        }
    }
}

/// Whether a proposer can name a rule for these actions. Elections, vetoes, rescissions and amendments have fixed rules.
#[must_use]
pub const fn can_choose_rule(actions: &[Action]) -> bool {
    !matches!(
        actions,
        [Action::Elect(_)
            | Action::Veto { .. }
            | Action::Rescind { .. }
            | Action::AmendMotion { .. }]
    )
}

/// Returns a vote that needs more Yes than No, with the quorum and the period of another. Appeals are decided this way.
#[must_use]
pub fn simple_majority(like: &Round) -> Round {
    Round {
        rule: with_quorum(Rule::majority(), quorum_of(&like.rule)),
        resolving: None,
        ..*like
    }
}

impl SpecialRules {
    /// Returns the members' vote on these actions, before [`Self::cap_quorum`].
    ///
    /// `usual` is the round of the charter's procedure, which applies to each action that has no special rule. `holders` are
    /// the seats that hold any role. `chosen` is a members' rule that the proposer adds, which can only make the vote stricter.
    #[must_use]
    pub fn for_members(
        &self,
        usual: &Round,
        actions: &[Action],
        holders: &[SeatId],
        chosen: Option<&SpecialRule>,
    ) -> AppliedRule {
        let mut needs = Needs {
            rules: self,
            applied: AppliedRule::new(usual.clone()),
            has_usual: false,
        };
        if actions.is_empty() {
            needs.topic(Some(&Topic::Statement));
        }
        for action in actions {
            needs.action(action, holders);
        }
        if let Some(rule) = chosen {
            needs.rule(rule);
            needs.applied.chosen = Some(rule.name.clone());
        }
        let mut applied = needs.applied;
        if needs.has_usual && !applied.rules.is_empty() {
            tighten(&mut applied.round, usual);
        }
        applied
    }

    /// Lowers the quorums of a members' vote to `quorum_cap` voters, if that is fewer.
    pub fn cap_quorum(&self, round: &mut Round, voters: &Electorate) {
        let cap = self.quorum_cap.unwrap_or_default();
        let Ok(capped) = Ratio::new(cap.into(), voters.seats.into()) else {
            return;
        };
        lower_quorum(&mut round.rule, capped);
        if let Some(resolving) = &mut round.resolving
            && let Fallback::Rule { rule, .. } = &mut resolving.fallback
        {
            lower_quorum(rule, capped);
        }
    }
}

#[inline(never)]
fn lower_quorum(rule: &mut Rule, limit: Ratio) {
    if quorum_of(rule).is_some_and(|quorum| is_above(quorum, limit)) {
        *rule = with_quorum(*rule, Some(limit));
    }
}

#[inline(never)]
pub(super) fn is_above(share: Ratio, limit: Ratio) -> bool {
    limit.exceeded_by(share.numerator().into(), share.denominator().into())
}

/// Makes a round satisfy another too. If no lesser vote can stand for both, everybody must agree.
#[inline(never)]
fn tighten(round: &mut Round, other: &Round) {
    let period = round.period.max(other.period);
    *round = both_rounds(round, other).unwrap_or(Round::new(Rule::unanimity(), period));
}

/// Collects the rules that a proposal must satisfy.
struct Needs<'a> {
    rules: &'a SpecialRules,
    applied: AppliedRule,
    /// Whether the procedure's own round is among them.
    has_usual: bool,
}

impl Needs<'_> {
    /// Adds the action's own topic, and each topic whose rule the action could otherwise avoid.
    fn action(&mut self, action: &Action, holders: &[SeatId]) {
        self.topic(Topic::of(action));
        match action {
            Action::RemoveSeat { seat } => self.unseating(*seat, holders),
            Action::ChangeSeat {
                seat,
                holder,
                name,
                weight,
                ..
            } => {
                self.has_usual |= name.is_some() || weight.is_some();
                if holder.is_some() {
                    self.topic(Some(&Topic::Admit));
                    self.unseating(*seat, holders);
                }
            }
            // This gives the seat to another wallet, against its holder's objection.
            Action::SettleRecovery {
                seat,
                wallet: Some(_),
            } => self.unseating(*seat, holders),
            Action::Appoint {
                role: Some(role), ..
            }
            | Action::AppointInvited { role, .. } => self.filling(role),
            Action::Elect(election) => self.filling(&election.role),
            _ => {}
        }
    }

    fn unseating(&mut self, seat: SeatId, holders: &[SeatId]) {
        self.topic(Some(&Topic::Expel));
        if holders.contains(&seat) {
            self.topic(Some(&Topic::Recall));
        }
    }

    /// The holders of these two roles can bring in voters without a decision.
    fn filling(&mut self, role: &str) {
        if role == MEMBERSHIP_ROLE || role == GUARDIAN_ROLE {
            self.topic(Some(&Topic::Admit));
        }
    }

    #[inline(never)]
    fn topic(&mut self, topic: Option<&Topic>) {
        match topic.and_then(|topic| self.rules.members_rule(topic)) {
            Some(rule) => self.rule(rule),
            None => self.has_usual = true,
        }
    }

    fn rule(&mut self, rule: &SpecialRule) {
        let applied = &mut self.applied;
        if applied.rules.contains(&rule.name) {
            return;
        }
        if applied.rules.is_empty() {
            applied.round = rule.round.clone();
        } else {
            tighten(&mut applied.round, &rule.round);
        }
        applied.rules.push(rule.name.clone());
    }
}
