//! Review stages in a charter, and the checks that stop a group from removing its own oversight.

use cosmwasm_std::Coin;
use folkmoot_rules::{ReviewMode, Seconds};
use folkmoot_wire::{Decode, Encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{AgreedFigures, CharterError, CharterSpec, Procedure, Stage};
use crate::action::{Action, ActionKind, Bill};
use crate::changes::apply_rules;

/// A stage in which an oversight group (a house) reviews a decision.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct Refer {
    /// The oversight group's address. It must already have agreed to review this group.
    pub house: String,
    /// Whether the decision needs approval or can only be vetoed. `escalate` requires the vote's fallback to be `escalate`, and
    /// must directly follow the vote.
    pub mode: ReviewMode,
    /// The review's length in seconds: at least the agreed response time, plus the relay buffer unless the mode is `optimistic`.
    pub window: Seconds,
    /// How many blocks must also pass, so that a chain halt can't use up the window. At most 1,000,000. Default: 0.
    #[serde(default, alias = "least_blocks")]
    pub min_height_delta: u64,
}

/// A stage after the vote, as recorded on a proposal.
#[derive(Serialize, Encode, Deserialize, Decode, JsonSchema, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LaterStage {
    /// A waiting period before the decision can be executed.
    Delay {
        /// In seconds.
        duration: Seconds,
    },
    /// A review by an oversight group.
    Refer(Refer),
}

impl Refer {
    /// Returns true if this stage names the same oversight group as `other` and is at least as strict.
    pub fn keeps(&self, other: &Self) -> bool {
        self.house == other.house
            && self.window >= other.window
            && self.min_height_delta >= other.min_height_delta
            && (self.mode == other.mode || self.mode == ReviewMode::Ratify)
    }

    /// Adopts each setting that is stricter in `other`, a stage of the same oversight group.
    pub fn strengthen(&mut self, other: &Self) {
        self.window = self.window.max(other.window);
        self.min_height_delta = self.min_height_delta.max(other.min_height_delta);
        // An escalation only sees blocked proposals, so any review of passed proposals is stricter.
        if other.mode == ReviewMode::Ratify || self.mode == ReviewMode::Escalate {
            self.mode = other.mode;
        }
    }
}

impl Procedure {
    /// Returns the stages after the vote, in order.
    #[must_use]
    pub fn later(&self) -> Vec<LaterStage> {
        let later = self.stages.iter().filter_map(|stage| match stage {
            Stage::Decide(_) => None,
            Stage::Delay { duration } => Some(LaterStage::Delay {
                duration: *duration,
            }),
            Stage::Refer(refer) => Some(LaterStage::Refer(refer.clone())),
        });
        later.collect()
    }

    /// Returns the review stages, in order.
    pub fn refers(&self) -> impl Iterator<Item = &Refer> {
        self.stages.iter().filter_map(|stage| match stage {
            Stage::Refer(refer) => Some(refer),
            Stage::Decide(_) | Stage::Delay { .. } => None,
        })
    }

    /// Returns the longest time before a proposal with one version can be executed, excluding reviews.
    #[must_use]
    pub fn whole_time(&self) -> Seconds {
        let round = self.round().map_or(Seconds::ZERO, |round| round.longest(1));
        round.saturating_add(self.delay())
    }
}

impl CharterSpec {
    /// Checks that every oversight group named in a stage has agreed to review this group.
    pub(super) fn check_houses(&self, agreed: &AgreedFigures) -> Result<(), CharterError> {
        for procedure in &self.procedures {
            for refer in procedure.refers() {
                if agreed.response_of(&refer.house).is_none() {
                    return Err(CharterError::NoHouse {
                        name: procedure.name.clone(),
                        house: refer.house.clone(),
                    });
                }
            }
        }
        Ok(())
    }
}

impl AgreedFigures {
    /// Returns the response time agreed with an oversight group, or `None` if it isn't linked.
    #[must_use]
    pub fn response_of(&self, house: &str) -> Option<Seconds> {
        let mut houses = self.houses.iter();
        let found = houses.find(|(address, _)| address == house);
        found.map(|(_, response_time)| *response_time)
    }
}

impl CharterSpec {
    /// Returns the procedure that decides `veto` actions.
    #[must_use]
    pub fn veto_procedure(&self) -> Option<&Procedure> {
        self.procedure_for(Some(ActionKind::Veto), &Bill::default())
            .map(|(_, procedure)| procedure)
    }

    /// Checks that each window allows the agreed response time, and that this group can meet the times it has promised.
    pub(super) fn fits_houses(&self, agreed: &AgreedFigures) -> Result<(), CharterError> {
        for procedure in &self.procedures {
            for refer in procedure.refers() {
                let Some(response_time) = agreed.response_of(&refer.house) else {
                    continue;
                };
                let least = min_window(refer.mode, response_time, self.relay_buffer);
                if refer.window < least {
                    return Err(CharterError::Window {
                        name: procedure.name.clone(),
                        window: refer.window,
                        least,
                    });
                }
            }
        }
        match agreed.shortest_response {
            Some(promised) => self.answers_within(promised),
            None => Ok(()),
        }
    }

    /// Checks that this group can decide both a veto and a ratification within the promised time.
    fn answers_within(&self, promised: Seconds) -> Result<(), CharterError> {
        let refused = |what, own| CharterError::ResponseTime {
            what,
            own,
            promised,
        };
        if let Some(veto) = self.veto_procedure() {
            if veto.refers().next().is_some() {
                return Err(CharterError::VetoReferred {
                    name: veto.name.clone(),
                });
            }
            if veto.whole_time() > promised {
                return Err(refused("a veto", veto.whole_time()));
            }
        }
        if self.lead_time() > promised {
            return Err(refused("a ratification", self.lead_time()));
        }
        Ok(())
    }
}

impl CharterSpec {
    /// Returns true if any procedure has a review stage.
    pub fn has_houses(&self) -> bool {
        let mut procedures = self.procedures.iter();
        procedures.any(|procedure| procedure.refers().next().is_some())
    }

    /// Returns the stages after the vote for a charter amendment or upgrade, which each oversight group in the charter reviews
    /// once, or for an action that is reviewed like a payment. Returns `None` if the procedure's own stages apply.
    #[must_use]
    pub fn guarded_path(
        &self,
        procedure: &Procedure,
        actions: &[Action],
        agreed: &AgreedFigures,
    ) -> Option<Vec<LaterStage>> {
        let guards = if actions.iter().any(Action::releases_money) {
            self.reviews_of(actions, &Bill::of(actions).ok()?, agreed)
        } else {
            self.guards_of(actions, agreed)
        };
        (!guards.is_empty()).then(|| reviewed_by(procedure.later(), guards))
    }

    /// Returns a review by each oversight group in the charter if the actions amend the charter or upgrade the code.
    ///
    /// A group whose link has ended is omitted. If the actions could weaken oversight, every review is a ratification.
    #[must_use]
    pub fn guards_of(&self, actions: &[Action], agreed: &AgreedFigures) -> Vec<Refer> {
        if !actions.iter().any(Action::touches_rules) {
            return Vec::new();
        }
        let must_ratify = actions.iter().any(|action| self.is_weakened_by(action));
        let mut guards = Vec::new();
        for mut guard in self.guards() {
            let Some(response_time) = agreed.response_of(&guard.house) else {
                continue;
            };
            if must_ratify {
                guard.mode = ReviewMode::Ratify;
            }
            let least = min_window(guard.mode, response_time, self.relay_buffer);
            guard.window = guard.window.max(least);
            guards.push(guard);
        }
        guards
    }

    /// Returns the strictest review by each oversight group that these actions need, either under their procedures or because
    /// they change the charter or code.
    #[must_use]
    pub fn reviews_of(
        &self,
        actions: &[Action],
        bill: &Bill,
        agreed: &AgreedFigures,
    ) -> Vec<Refer> {
        let mut found = self.guards_of(actions, agreed);
        let implied = if actions.iter().any(Action::releases_money) {
            Some(Some(ActionKind::Spend))
        } else {
            actions.is_empty().then_some(None)
        };
        for kind in actions.iter().map(Action::kind).chain(implied) {
            let covering = self.procedure_for(kind, bill);
            let refers = covering.into_iter().flat_map(|(_, one)| one.refers());
            let linked = refers.filter(|refer| agreed.response_of(&refer.house).is_some());
            gather(&mut found, linked);
        }
        found
    }

    /// Internal. Whether a stake counts only by a decision, because it gives votes, or because taking it back would
    /// bypass the review of such a payment. An oversight group can't rely on contesting it, which takes a seat.
    #[doc(hidden)]
    #[must_use]
    pub fn stake_needs_decision(&self, amount: &Coin) -> bool {
        let payments = self.procedure_for(Some(ActionKind::Spend), &Bill::of_coin(amount));
        let is_reviewed = payments.is_some_and(|(_, procedure)| {
            procedure
                .refers()
                .any(|refer| refer.mode != ReviewMode::Escalate)
        });
        is_reviewed || self.weighs_by() == Some(amount.denom.as_str())
    }

    /// Returns the strictest stage of each oversight group that reviews passed proposals.
    fn guards(&self) -> Vec<Refer> {
        let mut guards = Vec::new();
        let refers = self.procedures.iter().flat_map(Procedure::refers);
        gather(&mut guards, refers);
        guards
    }

    /// Returns true if the action could remove, shorten or bypass a review. An upgrade always could.
    fn is_weakened_by(&self, action: &Action) -> bool {
        match action {
            Action::Upgrade { .. }
            | Action::AdoptBylaws(_)
            | Action::ChangeBylaws(_)
            | Action::SetMeetingRules(_) => true,
            Action::ChangeRules { changes, .. } => {
                changes
                    .iter()
                    .any(|change| change.special_rules().is_some())
                    || !apply_rules(self, changes).is_ok_and(|changed| self.is_kept_by(&changed))
            }
            Action::AmendCharter { charter, .. } => !self.is_kept_by(charter),
            _ => false,
        }
    }

    /// Returns true if `next` keeps every review for the same actions and voters in the same order, and changes only settings
    /// that can't be used to bypass one.
    fn is_kept_by(&self, next: &CharterSpec) -> bool {
        let kept = |(old, new): (&Procedure, &Procedure)| {
            old.covers == new.covers
                && old.electorate == new.electorate
                && old
                    .refers()
                    .all(|stage| new.refers().any(|other| other.keeps(stage)))
        };
        let same_list = self.procedures.len() == next.procedures.len();
        // List every field, so that each new one must be classified. Only those known to be harmless may change.
        let CharterSpec {
            procedures,
            weighting: _,
            upstream: _,
            execution_window: _,
            group_accounts: _,
            key_notice: _,
            weight_notice: _,
            admission: _,
            contribution_denom: _,
            concerns_to_extend: _,
            relay_buffer,
            trusted_code,
            sunset,
            heir,
            roles,
            core_limit,
            delegation,
        } = next;
        let rest = *trusted_code == self.trusted_code
            && *sunset == self.sunset
            && *heir == self.heir
            && *roles == self.roles
            && *core_limit == self.core_limit
            && *delegation == self.delegation
            // A veto must be delivered within the buffer, so the buffer can't shrink.
            && *relay_buffer >= self.relay_buffer;
        same_list && self.procedures.iter().zip(procedures).all(kept) && rest
    }
}

/// Adds reviews other than escalations to `found`, keeping the strictest stage for each oversight group.
pub(super) fn gather<'a>(found: &mut Vec<Refer>, refers: impl Iterator<Item = &'a Refer>) {
    for refer in refers.filter(|refer| refer.mode != ReviewMode::Escalate) {
        match found.iter_mut().find(|known| known.house == refer.house) {
            Some(known) => known.strengthen(refer),
            None => found.push(refer.clone()),
        }
    }
}

/// Adds `reviews` to `path`. An oversight group that is already in the path keeps one stage, with the stricter settings.
#[must_use]
pub fn reviewed_by(mut path: Vec<LaterStage>, reviews: Vec<Refer>) -> Vec<LaterStage> {
    for review in reviews {
        let own = path.iter_mut().find_map(|stage| match stage {
            LaterStage::Refer(own) if own.house == review.house => Some(own),
            _ => None,
        });
        match own {
            Some(own) => own.strengthen(&review),
            None => path.push(LaterStage::Refer(review)),
        }
    }
    path
}

/// Returns the shortest valid window: the response time, plus the relay buffer if the oversight group must vote Yes.
fn min_window(mode: ReviewMode, response_time: Seconds, relay_buffer: Seconds) -> Seconds {
    match mode {
        ReviewMode::Ratify | ReviewMode::Escalate => response_time.saturating_add(relay_buffer),
        ReviewMode::Optimistic => response_time,
    }
}
