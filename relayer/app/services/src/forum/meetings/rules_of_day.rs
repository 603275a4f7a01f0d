//! The rules and officers that a group had when a meeting began.

use std::borrow::Cow;

use folkmoot_api::action::{Action, Bill};
use folkmoot_api::changes::RuleChange;
use folkmoot_api::charter::{CharterSpec, Delegating};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_journal::{Group, Proposal};
use folkmoot_presets::room_elections::fallback;
use folkmoot_rules::{Rule, SeatId, Status};

use super::meeting::Meeting;
use crate::signing::deciding::any_two;

pub(super) struct RulesOfDay<'a> {
    group: &'a Group,
    meeting: &'a Meeting,
    charter: &'a CharterSpec,
    special: Cow<'a, SpecialRules>,
    /// The height of the first decision that was executed after the meeting began, or `u64::MAX`.
    next_height: u64,
}

/// Returns the proposals that were executed after a Unix time, in the order of their execution.
pub(super) fn executed_after(group: &Group, at: u64) -> impl DoubleEndedIterator<Item = &Proposal> {
    let changed = group.changed_since(at.saturating_add(1));
    let mut executed: Vec<_> = changed
        .filter(|proposal| proposal.view.status == Status::Executed && proposal.mirrors().is_none())
        .collect();
    executed.sort_by_key(|proposal| last_height(group, proposal));
    executed.into_iter()
}

fn last_height(group: &Group, proposal: &Proposal) -> Option<u64> {
    let steps = group.timeline(proposal.view.proposal)?.steps.iter();
    let of_transactions = steps.filter(|step| step.place.is_some());
    of_transactions.map(|step| step.height).max()
}

/// Reverses the differences between `from` and `to`, in the parts that a room's count uses.
fn undo(rules: &mut SpecialRules, from: &SpecialRules, to: &SpecialRules) {
    if from.quorum_cap != to.quorum_cap {
        rules.quorum_cap = from.quorum_cap;
    }
    let is_changed = |name: &str| from.rule(name) != to.rule(name);
    rules.rules.retain(|rule| !is_changed(&rule.name));
    let earlier = from.rules.iter().filter(|rule| is_changed(&rule.name));
    rules.rules.extend(earlier.cloned());
}

impl<'a> RulesOfDay<'a> {
    pub(super) fn of(group: &'a Group, meeting: &'a Meeting) -> Self {
        let mut special = Cow::Borrowed(group.special_rules());
        let mut next_height = u64::MAX;
        for proposal in executed_after(group, meeting.at).rev() {
            next_height = last_height(group, proposal).unwrap_or(next_height);
            for action in proposal.content.actions.iter().rev() {
                let Action::ChangeRules { changes, .. } = action else {
                    continue;
                };
                for change in changes.iter().rev() {
                    if let RuleChange::SpecialRules { from, to } = change {
                        undo(special.to_mut(), from, to);
                    }
                }
            }
        }
        let about = &group.state.about;
        let mut versions = about.earlier_charters.iter().chain([&about.charter]);
        let in_force = versions.rfind(|version| version.since_height.0 < next_height);
        Self {
            group,
            meeting,
            charter: &in_force.unwrap_or(&about.charter).charter,
            special,
            next_height,
        }
    }

    /// Returns the holders of the office that meets, unless all members do.
    pub(super) fn officers(&self) -> Option<Vec<SeatId>> {
        let role = self.meeting.office()?;
        let at = self.meeting.at;
        Some(self.group.holders_at(role, at, self.next_height))
    }

    pub(super) fn quorum_cap(&self) -> Option<u32> {
        self.special.quorum_cap
    }

    /// Returns the rule by which a count on these actions is judged. Its quorum isn't capped yet.
    pub(super) fn rule_for(&self, actions: &[Action]) -> Rule {
        let office = self.meeting.office();
        if office.is_some() {
            // Two directors can approve a bill on the site, but they don't outvote the others in the room.
            let all = self.special.rules.iter();
            let mut rules = all.filter(|rule| !any_two::is_used(self.charter, rule));
            let own =
                rules.find(|rule| rule.office.as_deref() == office && rule.has_topics_of(actions));
            return own.map_or_else(Rule::majority, |rule| rule.round.rule);
        }
        let bill = Bill::of(actions).unwrap_or_default();
        let kind = actions.first().and_then(Action::kind);
        let procedure = self.charter.procedure_for(kind, &bill);
        let Some(usual) = procedure.and_then(|(_, procedure)| procedure.round()) else {
            return Rule::majority();
        };
        let round = self.special.for_members(usual, actions, &[], None).round;
        fallback(&round).unwrap_or(round).rule
    }

    /// The chain keeps no earlier bylaws, so there is no limit if they have changed since.
    pub(super) fn max_proxies(&self) -> usize {
        if self.charter.delegation == Delegating::Nowhere {
            return 0;
        }
        let later = executed_after(self.group, self.meeting.at);
        let mut actions = later.flat_map(|proposal| &proposal.content.actions);
        let has_changed = actions.any(Action::changes_bylaws);
        let bylaws = self.group.bylaws().and_then(|view| view.bylaws.as_ref());
        let unchanged = bylaws.filter(|_| !has_changed);
        unchanged.map_or(usize::MAX, |bylaws| bylaws.max_proxies as usize)
    }
}
