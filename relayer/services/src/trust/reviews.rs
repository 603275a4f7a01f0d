//! Checks that a joint group's oversight groups have let a decision through.

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::charter::{CharterSpec, Procedure};
use folkmoot_rules::{ReviewMode, Signal, UpstreamBallot};

use super::items::{Decision, DecisionReview};
use super::roster::{Established, Overseer};
use super::signed::{VoteKind, vote_of};

pub(super) struct Reviews<'a> {
    pub known: &'a Established,
    pub decision: &'a Decision,
    pub content_hash: &'a HexBinary,
    pub opened_at: u64,
}

impl Reviews<'_> {
    /// Checks the Yes of the group that decides on the procedure's blocked proposals.
    pub fn check_escalation(&self, procedure: &Procedure) -> Result<(), String> {
        let mut stages = procedure.refers();
        let stage = stages.find(|stage| stage.mode == ReviewMode::Escalate);
        let is_overruled = stage.is_some_and(|stage| match self.known.overseer(&stage.house) {
            Some(overseer) => self.approval(&stage.house, overseer) == Some(VoteKind::Ratification),
            None => self.reported(&stage.house).is_some(),
        });
        match is_overruled {
            true => Ok(()),
            false => Err("it was blocked, and no review has overruled the block".to_owned()),
        }
    }

    /// Checks that each oversight group on a third site has signed its approval. They all review a change of the rules.
    pub fn check(&self, charter: &CharterSpec, procedure: &Procedure) -> Result<(), String> {
        let actions = &self.decision.content.actions;
        let procedures = match actions.iter().any(Action::touches_rules) {
            true => charter.procedures.as_slice(),
            false => std::slice::from_ref(procedure),
        };
        for stage in procedures.iter().flat_map(Procedure::refers) {
            let dismissal = Action::DismissHouse {
                group: stage.house.clone(),
            };
            if let Some(overseer) = self.known.overseer(&stage.house)
                && stage.mode != ReviewMode::Escalate
                && !overseer.has_left
                && !actions.contains(&dismissal)
                && self.approval(&stage.house, overseer).is_none()
            {
                return Err("its oversight group hasn't signed the end of its review".to_owned());
            }
        }
        Ok(())
    }

    fn reported(&self, group: &str) -> Option<&DecisionReview> {
        let mut reviews = self.decision.reviews.iter();
        reviews.find(|review| review.group == group)
    }

    fn approval(&self, group: &str, overseer: &Overseer) -> Option<VoteKind> {
        let evidence = self.reported(group)?.signed.as_ref()?;
        let vote = vote_of(evidence)?;
        let is_valid = matches!(vote.kind, VoteKind::Ratification | VoteKind::NoVeto)
            && vote.ballot == UpstreamBallot::Signal(Signal::Yes)
            && vote.proposal == self.decision.proposal
            && vote.content_hash == *self.content_hash
            && overseer.link.has_signed(&evidence.signed, self.opened_at);
        is_valid.then_some(vote.kind)
    }
}
