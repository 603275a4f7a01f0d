//! Replaces the voters and the vote of a proposal's procedure, as the special rules require.

use cosmwasm_std::{Env, Storage};
use folkmoot_api::special_rules::rounds::{allow_lead_time, of_office, overturning, probation};
use folkmoot_api::special_rules::{
    APPEAL_WAIT, AppliedRule, SpecialRule, SpecialRules, Usage, can_choose_rule,
};
use folkmoot_rules::{Rule, Seconds};

use crate::action::Action;
use crate::charter::{ElectorateKind, Proposers};
use crate::error::{ContractError, SpecialRuleError};
use crate::msg::{Height, ProposalId, ProposalSpec, SeatId, Standing};
use crate::proposals::procedure::SelectedProcedure;
use crate::roles::handover;
use crate::state::permission::Caller;
use crate::state::proposals::proposal_store;
use crate::state::proposals::special::appeals;
use crate::state::proposals::status::block_moment;
use crate::state::roles::roster::Roster;
use crate::state::seats::registry;
use crate::state::special_rules::{history, powers};

/// A proposal that is being opened or amended.
pub(crate) struct RuleSelection<'a> {
    pub storage: &'a dyn Storage,
    pub env: &'a Env,
    pub caller: &'a Caller,
    pub spec: &'a ProposalSpec,
    /// The special rule that the proposer names.
    pub chosen: Option<&'a str>,
    /// The block whose start fixes the electorate.
    pub height: Height,
    /// Set for an amendment.
    pub id: Option<ProposalId>,
    /// False for a new version of a proposal that didn't open as a handover, which keeps the vote for a recall.
    pub may_be_handover: bool,
}

impl RuleSelection<'_> {
    /// Adapts the procedure that the charter gives the proposal. Its reviews and delays stay. This takes the special rules out
    /// of `selected`.
    #[inline(never)]
    pub(crate) fn adapt_procedure_to_special_rules(
        &self,
        selected: &mut SelectedProcedure,
    ) -> Result<(), ContractError> {
        // An agreement between parties has a rule of its own.
        let has_parties = !self.spec.parties.is_empty();
        let rules = std::mem::take(&mut selected.special_rules);
        let mut chosen = None;
        if let Some(name) = self.chosen {
            let rule = name.into();
            chosen = rules.rule(name);
            if chosen.is_none() {
                return Err(SpecialRuleError::Unknown { rule }.into());
            }
            if has_parties || !can_choose_rule(&self.spec.actions) {
                return Err(SpecialRuleError::NotCovered { rule }.into());
            }
        }
        if has_parties {
            return Ok(());
        }
        let applied = match chosen {
            Some(rule) if rule.office.is_some() => self.hand_vote_to_office(selected, rule)?,
            // A members' rule must not weaken the vote of the role that the charter names.
            _ if selected.procedure.electorate.is_office() => {
                self.select_members_vote(selected, &SpecialRules::default(), chosen)?
            }
            _ => self.select_members_vote(selected, &rules, chosen)?,
        };
        if applied.round != selected.round
            || !applied.rules.is_empty()
            || applied.appeal_of.is_some()
        {
            selected.round = applied.round.clone();
            selected.applied = Some(Box::new(applied));
        }
        Ok(())
    }

    fn now(&self) -> u64 {
        self.env.block.time.seconds()
    }

    const fn proposer_seat(&self) -> Option<SeatId> {
        match self.caller {
            Caller::Seat(seat, _) => Some(*seat),
            Caller::Anybody => None,
        }
    }

    fn hand_vote_to_office(
        &self,
        selected: &mut SelectedProcedure,
        rule: &SpecialRule,
    ) -> Result<AppliedRule, ContractError> {
        let actions = &self.spec.actions;
        let places =
            powers::check_office_may_decide(self.storage, self.env, self.id, rule, actions)?;
        let office = rule.office.clone().unwrap_or_default();
        let roster = Roster::load(self.storage, Some(&office));
        if let Some(seat) = self.proposer_seat()
            && roster.is_held_by(seat, self.now())
        {
            selected.procedure.proposers = Proposers::Standing(Standing::Observer);
        }
        let holders = roster.holders_at_block_start(block_moment(self.env)).len();
        let mut applied = of_office(rule, rule.round.clone(), places, holders);
        applied.chosen = Some(rule.name.clone());
        applied.waits = Usage::of(actions).waits();
        if applied.waits {
            selected.wait = APPEAL_WAIT;
        }
        // An expelled member can't vote any more, so the members first finish their vote on the office's holders.
        if actions
            .iter()
            .any(|action| history::seat_taken_from_holder(action).is_some())
        {
            let (_, until) =
                history::unfinished_history_and_last_deadline(self.storage, self.env, &office)?;
            selected.wait = Seconds(until.saturating_sub(self.now())).max(APPEAL_WAIT);
        }
        selected.procedure.electorate = ElectorateKind::Role(office);
        Ok(applied)
    }

    #[inline(never)]
    fn select_members_vote(
        &self,
        selected: &mut SelectedProcedure,
        rules: &SpecialRules,
        chosen: Option<&SpecialRule>,
    ) -> Result<AppliedRule, ContractError> {
        let has_rules = !rules.is_empty();
        let mut actions = self.spec.actions.as_slice();
        // Without special rules, a recall and an election already have the same vote.
        if has_rules
            && self.may_be_handover
            && let Some(appointments) =
                handover::appointments_if_handover(self.storage, self.now(), self.height, actions)
        {
            selected.is_handover = true;
            actions = appointments;
        }
        let mut holders = Vec::new();
        for seat in actions.iter().filter_map(history::seat_taken_from_holder) {
            if has_rules && !history::roles_held_by(self.storage, self.now(), seat).is_empty() {
                holders.push(seat);
            }
        }
        let mut applied = rules.for_members(&selected.round, actions, &holders, chosen);
        if chosen.is_some() && matches!(applied.round.rule, Rule::Consent(_)) {
            let usual = rules.for_members(&selected.round, actions, &holders, None);
            selected.is_consent_chosen = matches!(usual.round.rule, Rule::Threshold(_));
        }
        if let [Action::Rescind { proposal }] = actions {
            self.select_vote_on_rescission(selected, rules, &mut applied, *proposal)?;
        } else if chosen.is_none() && self.only_recalls_officers_on_probation() {
            applied = AppliedRule::new(probation(&applied.round));
        } else if !has_rules {
            return Ok(applied);
        }
        let totals = registry::totals_at(self.storage, self.height);
        let voters = totals.electorate(&selected.procedure.electorate);
        rules.cap_quorum(&mut applied.round, &voters);
        if totals.groups.seats > 0 && applied.round != selected.round {
            allow_lead_time(&mut applied.round, selected.round.period);
        }
        Ok(applied)
    }

    /// The members rescind their own decision by the vote that made it, and an office's decision by a simple majority.
    fn select_vote_on_rescission(
        &self,
        selected: &mut SelectedProcedure,
        rules: &SpecialRules,
        applied: &mut AppliedRule,
        id: ProposalId,
    ) -> Result<(), ContractError> {
        let decision = proposal_store::load(self.storage, id)?;
        if decision.deciding_office().is_none() {
            if let Some(original) = &decision.special
                && !decision.is_in_notice(self.now())
            {
                applied.round = original.round.clone();
            }
            return Ok(());
        }
        let is_appeal = appeals::is_appealable(self.storage, self.env, &decision)?;
        applied.round = overturning(rules, &selected.round, is_appeal);
        applied.appeal_of = is_appeal.then_some(id);
        selected.procedure.proposers = Proposers::CoreSeats;
        selected.is_immediate = true;
        // A member who has already been suspended can still appeal against an expulsion.
        if let Some(seat) = self.proposer_seat()
            && history::load_seat_history(self.storage, seat).removal == Some(id)
        {
            selected.procedure.proposers = Proposers::Standing(Standing::Observer);
        }
        Ok(())
    }

    fn only_recalls_officers_on_probation(&self) -> bool {
        for action in &self.spec.actions {
            let Action::Release { seat, role } = action else {
                return false;
            };
            if !Roster::load(self.storage, role.as_deref()).is_on_probation(*seat, self.now()) {
                return false;
            }
        }
        !self.spec.actions.is_empty()
    }
}
