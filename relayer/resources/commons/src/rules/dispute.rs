//! Raises and resolves disputes, annuls agreements and records corrections.

use folkmoot_detail::detail;

use super::context::Context;
use crate::limits::check_name;
use crate::{
    Aggregate, Annulment, Body, Complaint, Correction, Dispute, Fact, Head, Refusal, Rule, Status,
    ensure,
};

impl Dispute {
    pub(crate) fn create(ctx: &mut Context<'_>, complaint: &Complaint) -> Result<Self, Refusal> {
        ctx.set_title("reason", &complaint.reason)?;
        // The aggregate isn't looked up, because other servers may lack it or have another version.
        ctx.set_participants(ctx.acting_cooperative(), complaint.against.iter().copied())?;
        ctx.head.public = complaint.public;
        ctx.transition_to(Status::Open);
        Ok(Self {
            complaint: complaint.clone(),
            resolution: None,
        })
    }

    pub(crate) fn apply(&mut self, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        match (&ctx.command.fact, ctx.head.status) {
            (Fact::ResolutionProposed(resolution), Status::Open) => {
                ensure!(
                    !resolution.agreement.trim().is_empty(),
                    Invalid,
                    "agreement-empty"
                );
                ctx.propose(
                    "resolution",
                    serde_json::json!({ "about": self.complaint.about, "terms": resolution }),
                );
                self.resolution = Some(resolution.clone());
            }
            (Fact::DisputeResolved(_), _) => ctx.approve(Status::Resolved)?,
            (Fact::Withdrawn(_) | Fact::Lapsed(_), Status::Proposed) => {
                self.resolution = None;
                ctx.transition_to(Status::Open);
            }
            (Fact::Withdrawn(_), Status::Open) => {
                ctx.require_actor_in(&[ctx.head.home])?;
                ensure!(
                    ctx.head.initiator.member.is_some(),
                    OutOfTurn,
                    "dispute-raised-by-server"
                );
                ctx.transition_to(Status::Withdrawn);
            }
            _ => return Err(ctx.out_of_turn()),
        }
        Ok(())
    }

    /// Whether this dispute's resolution annuls `subject`. Every participant of the agreement must be a party to the
    /// dispute.
    pub(crate) fn annuls(&self, head: &Head, subject: &Aggregate) -> bool {
        head.status == Status::Resolved
            && self.complaint.about == subject.head.id
            && self
                .resolution
                .as_ref()
                .is_some_and(|resolution| resolution.annul)
            && subject.kind().is_dealing()
            && (head.public || !subject.head.public)
            && subject.head.status != Status::Annulled
            && subject
                .head
                .participants
                .iter()
                .all(|one| head.participants.contains(one))
    }
}

pub(crate) fn annul(
    ctx: &mut Context<'_>,
    Annulment { dispute }: &Annulment,
) -> Result<(), Refusal> {
    let resolved = ctx
        .state
        .get(*dispute)
        .filter(|one| one.head.status == Status::Resolved);
    let resolved = resolved
        .ok_or_else(|| Rule::Unknown.because(detail!("no-resolved-dispute", id = dispute)))?;
    let both = resolved.dispute().zip(ctx.state.get(ctx.head.id));
    ensure!(
        both.is_some_and(|(one, subject)| one.annuls(&resolved.head, subject)),
        Unproven,
        "dispute-does-not-annul",
        dispute,
        id = ctx.head.id
    );
    ctx.head.proofs.extend_from_slice(&resolved.head.proofs);
    ctx.transition_to(Status::Annulled);
    Ok(())
}

impl Correction {
    pub(crate) fn record(&self, ctx: &mut Context<'_>, body: &mut Body) -> Result<(), Refusal> {
        check_name("reason", &self.reason)?;
        ensure!(
            (1..=ctx.head.version).contains(&self.version),
            Invalid,
            "version-out-of-range",
            version = self.version,
            last = ctx.head.version
        );
        self.amount
            .map(|amount| amount.check_size("amount"))
            .transpose()?;
        match (self.minutes, body) {
            (None, _) => Ok(()),
            (Some(minutes), Body::Labour(labour)) => {
                ctx.require_status(&[Status::Recorded, Status::Confirmed])?;
                labour.set_minutes(ctx, minutes)
            }
            (Some(_), _) => Err(Rule::Invalid.because(detail!("minutes-need-labour"))),
        }
    }
}
