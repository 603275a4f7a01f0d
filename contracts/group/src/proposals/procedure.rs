//! The procedure that decides a proposal, as the charter and the special rules give it.

use cosmwasm_std::{Env, MessageInfo, Storage};
use folkmoot_api::special_rules::{AppliedRule, SpecialRules};
use folkmoot_rules::Seconds;

use crate::action::Action;
use crate::charter::{LaterStage, Procedure, Round};
use crate::error::ContractError;
use crate::proposals::proposer::{Proposer, authorise_proposer};
use crate::state::charter::Charter;
use crate::state::charter::charter_store::Version;
use crate::state::permission::Caller;
use crate::state::proposals::status::drop_unused_escalation;
use crate::state::special_rules;

/// A procedure, with the charter that contains it.
pub(crate) struct SelectedProcedure {
    /// The charter's version.
    pub version: u32,
    pub charter: Charter,
    /// The procedure's index in the charter.
    pub index: u32,
    /// The indexes of the other procedures of a combined decision, which `procedure` includes.
    pub combined_with: Vec<u32>,
    pub procedure: Procedure,
    /// The procedure's deciding round.
    pub round: Round,
    /// The special rules that go with the charter.
    pub special_rules: SpecialRules,
    /// Set once those have changed `round`, or the procedure's voters.
    pub applied: Option<Box<AppliedRule>>,
    /// How long an office's decision waits for an appeal.
    pub wait: Seconds,
    /// Whether the proposal skips all later stages, because it rescinds an office's decision.
    pub is_immediate: bool,
    /// Whether the members decide by consent only because of the rule that the proposer chose.
    pub is_consent_chosen: bool,
    /// Whether the actions are a [handover](crate::roles::handover).
    pub is_handover: bool,
}

impl SelectedProcedure {
    pub(crate) fn load(
        storage: &dyn Storage,
        version: Version,
        index: u32,
        combined_with: Vec<u32>,
    ) -> Result<Self, ContractError> {
        let (procedure, round) = version.charter.combined_procedure(index, &combined_with)?;
        Ok(Self {
            procedure,
            round,
            combined_with,
            special_rules: special_rules::rules_store::load_for_charter_version(storage, &version),
            version: version.number,
            charter: version.charter,
            index,
            applied: None,
            wait: Seconds::ZERO,
            is_immediate: false,
            is_consent_chosen: false,
            is_handover: false,
        })
    }

    /// Completes the stages after the deciding round. `None` stands for the procedure's own. A recall has no delay, during
    /// which the officers would keep their powers.
    #[inline(never)]
    pub(crate) fn stages_with_adjusted_delays(
        &self,
        path: Option<Vec<LaterStage>>,
        actions: &[Action],
    ) -> Option<Vec<LaterStage>> {
        if self.is_immediate {
            return Some(Vec::new());
        }
        if only_releases_officers(actions) && !self.procedure.delay().is_zero() {
            let mut path = path.unwrap_or_else(|| self.procedure.later());
            path.retain(|stage| matches!(stage, LaterStage::Refer(_)));
            return Some(path);
        }
        if self.wait.is_zero() {
            return path;
        }
        let mut path = path.unwrap_or_else(|| self.procedure.later());
        drop_unused_escalation(&mut path, &self.round);
        path.push(LaterStage::Delay {
            duration: self.wait,
        });
        Some(path)
    }

    /// Checks that the sender may propose under every procedure that applies, and returns in what capacity.
    pub(crate) fn authorise_proposer(
        &self,
        storage: &dyn Storage,
        env: &Env,
        info: &MessageInfo,
        caller: &Caller,
        actions: &[Action],
    ) -> Result<Proposer, ContractError> {
        for index in &self.combined_with {
            let (other, _) = self.charter.procedure(*index)?;
            authorise_proposer(storage, env, info, caller, other, actions)?;
        }
        authorise_proposer(storage, env, info, caller, &self.procedure, actions)
    }
}

fn only_releases_officers(actions: &[Action]) -> bool {
    let is_release = |action: &Action| matches!(action, Action::Release { role: Some(_), .. });
    !actions.is_empty() && actions.iter().all(is_release)
}
