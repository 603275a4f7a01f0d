//! Gives a matter its own rule. Members needn't know whether that takes a procedure or a special rule.

use cosmwasm_std::Coin;
use folkmoot_api::action::{ActionKind, Bill};
use folkmoot_api::charter::{Covers, ElectorateKind, Procedure, Proposers, Round};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_presets::deciding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::rulebook::Rulebook;

/// Something that the members can decide by a rule of its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[schemars(rename = "RuleMatter")]
pub enum Matter {
    Topic(Topic),
    /// `amend_charter` includes `upgrade`, because new code can replace any rule.
    Kind(ActionKind),
    PaymentsAbove(Coin),
}

impl Rulebook {
    pub(super) fn set_vote(&mut self, matter: &Matter, round: &Round) {
        match matter {
            Matter::Topic(topic) => self.set_topic(topic, round),
            Matter::Kind(ActionKind::AmendCharter) => {
                let kinds = vec![ActionKind::AmendCharter, ActionKind::Upgrade];
                self.set_procedure(Covers::Kinds(kinds), ActionKind::AmendCharter, round);
            }
            Matter::Kind(kind) => self.set_procedure(Covers::Kinds(vec![*kind]), *kind, round),
            Matter::PaymentsAbove(limit) => {
                let covers = Covers::SpendsAbove(vec![limit.clone()]);
                self.set_procedure(covers, ActionKind::Spend, round);
                self.sort_payment_rules();
            }
        }
    }

    /// Returns the procedure that decides a kind of action. For payments, that is the one for the smallest.
    pub fn procedure_for(&self, kind: ActionKind) -> Option<&Procedure> {
        let (_, procedure) = self.charter.procedure_for(Some(kind), &Bill::default())?;
        Some(procedure)
    }

    fn set_topic(&mut self, topic: &Topic, round: &Round) {
        // The early handover has no vote of its own, and stays with the rule for elections. A suspension takes a vote
        // away as an expulsion does, so it follows that rule until the members give it another.
        let belongs = |own: &Topic| {
            own == topic
                || matches!(
                    (topic, own),
                    (Topic::Elect, Topic::Handover) | (Topic::Expel, Topic::Suspend)
                )
        };
        let mut topics = vec![topic.clone()];
        let is_uncovered = self.special.members_rule(&Topic::Suspend).is_none();
        let suspension = (*topic == Topic::Expel && is_uncovered).then_some(Topic::Suspend);
        for rule in &mut self.special.rules {
            if rule.office.is_some() || !rule.has(topic) {
                continue;
            }
            if rule.topics.iter().all(belongs) {
                rule.round = round.clone();
                rule.topics.extend(suspension);
                return;
            }
            (topics, rule.topics) = rule.topics.drain(..).partition(belongs);
        }
        topics.extend(suspension);
        let name = self.free_name(match topic {
            Topic::Admit => "admission",
            Topic::Suspend => "suspension",
            Topic::Expel => "expulsion",
            Topic::Elect => "election",
            Topic::Recall => "recall",
            _ => "general decisions",
        });
        let rule = SpecialRule::for_members(name, topics, round.clone());
        self.special.rules.push(rule);
    }

    fn set_procedure(&mut self, covers: Covers, kind: ActionKind, round: &Round) {
        if self
            .charter
            .procedures
            .iter()
            .all(|procedure| procedure.covers != covers)
        {
            self.split_off(&covers, kind);
        }
        let mut procedures = self.charter.procedures.iter_mut();
        let found = procedures.find(|procedure| procedure.covers == covers);
        if let Some(own) = found.and_then(deciding) {
            *own = round.clone();
        }
    }

    /// Copies the procedure that has decided these actions so far, so that they keep their reviews and waiting period.
    fn split_off(&mut self, covers: &Covers, kind: ActionKind) {
        let limit = payment_limit(covers);
        let is_lower = |procedure: &&Procedure| {
            let own = payment_limit(&procedure.covers);
            own.zip(limit)
                .is_some_and(|(own, limit)| own.amount <= limit.amount)
        };
        let lower = self.charter.procedures.iter().find(is_lower);
        let Some(mut new) = lower.or(self.procedure_for(kind)).cloned() else {
            return;
        };
        let name = self.free_name(match kind {
            _ if limit.is_some() => "large payments",
            ActionKind::Spend => "payments",
            ActionKind::AmendCharter => "foundations",
            ActionKind::Seats => "membership",
            ActionKind::Links => "partnerships",
            ActionKind::Subgroups => "committees",
            ActionKind::Statement => "general decisions",
            other => other.as_str(),
        });
        let procedures = &mut self.charter.procedures;
        if let Covers::Kinds(taken) = covers {
            for procedure in procedures.iter_mut() {
                if let Covers::Kinds(kinds) = &mut procedure.covers {
                    kinds.retain(|kind| !taken.contains(kind));
                }
            }
        }
        if new.electorate.is_office() {
            new.electorate = ElectorateKind::CoreSeats;
            new.proposers = Proposers::CoreSeats;
        }
        let place = procedures
            .iter()
            .position(|procedure| procedure.name == new.name);
        new.name = name;
        new.covers = covers.clone();
        procedures.insert(place.unwrap_or_default(), new);
        procedures.retain(|procedure| procedure.covers != Covers::Kinds(Vec::new()));
    }

    /// The first procedure that covers a payment decides it, so higher limits must come first.
    pub(super) fn sort_payment_rules(&mut self) {
        let limit =
            |procedure: &Procedure| payment_limit(&procedure.covers).map(|coin| coin.amount);
        let procedures = &mut self.charter.procedures;
        let mut sorted = procedures.clone();
        sorted.retain(|procedure| limit(procedure).is_some());
        sorted.sort_by_key(|procedure| std::cmp::Reverse(limit(procedure)));
        let places = procedures
            .iter_mut()
            .filter(|procedure| limit(procedure).is_some());
        for (place, procedure) in places.zip(sorted) {
            *place = procedure;
        }
    }
}

fn payment_limit(covers: &Covers) -> Option<&Coin> {
    match covers {
        Covers::SpendsAbove(limits) => limits.first(),
        Covers::Kinds(_) | Covers::Everything {} => None,
    }
}
