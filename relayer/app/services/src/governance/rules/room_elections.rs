//! Switches the option "We elect in the room", and the early handover that goes with it.

use folkmoot_api::action::ActionKind;
use folkmoot_api::changes::quorum_of;
use folkmoot_api::charter::{Procedure, Round};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_presets::room_elections;
use folkmoot_rules::{Fallback, Ratio, Rule};

use super::matter::Matter;
use super::rulebook::Rulebook;

impl Rulebook {
    /// Without the option, appointments take the vote that followed an objection, and there is no early handover.
    pub fn set_room_elections(&mut self, is_on: bool) {
        if is_on == self.elects_in_room() {
            return;
        }
        let special = self
            .special
            .members_rule(&Topic::Elect)
            .map(|rule| &rule.round);
        let usual = self.round_for_members();
        let round = if is_on {
            special.or(usual).map(room_elections::round)
        } else {
            special
                .and_then(room_elections::fallback)
                .or_else(|| usual.cloned())
        };
        if let Some(round) = round {
            self.set_vote(&Matter::Topic(Topic::Elect), &round);
        }
        if !is_on {
            self.set_handover(false);
        }
        if is_on && let Some(bylaws) = &mut self.bylaws {
            bylaws.secret_elections = false;
        }
    }

    /// Whether the rule for elections can replace officers in the last fifth of their terms.
    pub fn has_handover(&self) -> bool {
        let rule = self.special.members_rule(&Topic::Elect);
        rule.is_some_and(|rule| rule.has(&Topic::Handover))
    }

    /// A group without a rule for elections needs no such topic, because its usual vote can already hand over.
    pub fn set_handover(&mut self, is_on: bool) {
        if is_on == self.has_handover() {
            return;
        }
        let Some(rule) = self.election_rule_mut() else {
            return;
        };
        if is_on {
            rule.topics.push(Topic::Handover);
        } else {
            rule.topics.retain(|topic| *topic != Topic::Handover);
        }
    }

    /// Returns the quorum that the vote after an objection would get if the option were switched on now.
    pub(super) fn usual_election_quorum(&self) -> Option<Ratio> {
        let round = room_elections::round(self.round_for_members()?);
        quorum_of(&room_elections::fallback(&round)?.rule)
    }

    /// Whether the usual quorum has changed since `before`, and a room's elections have kept a different one.
    pub fn leaves_election_quorum_behind(&self, before: &Self) -> bool {
        let usual = self.usual_election_quorum();
        let own = self.election_quorum();
        self.elects_in_room()
            && usual != before.usual_election_quorum()
            && own == before.election_quorum()
            && own != usual
    }

    /// Returns the quorum of the vote after an objection.
    fn election_quorum(&self) -> Option<Ratio> {
        let rule = self.special.members_rule(&Topic::Elect)?;
        quorum_of(&room_elections::fallback(&rule.round)?.rule)
    }

    /// Changes the quorum of the vote after an objection, unless it has been set to something other than `old`.
    pub(super) fn replace_election_quorum(&mut self, old: Ratio, new: Ratio) {
        if self.elects_in_room()
            && let Some(rule) = self.election_rule_mut()
            && let Some(resolving) = &mut rule.round.resolving
            && let Fallback::Rule {
                rule: Rule::Threshold(vote),
                ..
            } = &mut resolving.fallback
            && vote.quorum == old
        {
            vote.quorum = new;
        }
    }

    fn round_for_members(&self) -> Option<&Round> {
        self.procedure_for(ActionKind::Seats)
            .and_then(Procedure::round)
    }

    fn election_rule_mut(&mut self) -> Option<&mut SpecialRule> {
        let mut rules = self.special.rules.iter_mut();
        rules.find(|rule| rule.office.is_none() && rule.has(&Topic::Elect))
    }
}
