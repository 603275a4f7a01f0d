//! Disputes and corrections. Both append events: the log is never edited.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::state::unknown;
use crate::step::{Step, check_name};
use crate::{Aggregate, Body, Fact, Head, Money, Refusal, Status, ensure};

/// The grounds for a dispute.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Complaint {
    /// The disputed aggregate.
    pub about: Uuid,
    /// A one-line reason.
    pub reason: String,
    /// The other parties. For a member's complaint, the server fills in all participants of the aggregate.
    #[serde(default)]
    pub against: Vec<Uuid>,
    /// Whether all cooperatives can read it. The server sets this for mutual aid, so that all can verify an annulment.
    #[serde(default)]
    pub public: bool,
    /// Supporting texts. When a server raises the dispute, it quotes each log verbatim.
    #[serde(default)]
    pub evidence: Vec<String>,
}

/// Proposed terms for ending a dispute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Resolution {
    /// The text that the parties agree to.
    pub agreement: String,
    /// Whether to end the disputed agreement and cancel everything still owed. Otherwise it continues.
    #[serde(default)]
    pub annul: bool,
}

/// The grounds for annulling an agreement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Annulment {
    /// The dispute whose resolution annuls it.
    pub dispute: Uuid,
}

/// Notes a mistake in an earlier event. It is one side's statement, and doesn't change what is owed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// The version of the mistaken event.
    pub version: u32,
    /// A one-line statement of what is correct.
    pub reason: String,
    /// The adjustment to an amount: positive if it was too low, negative if too high.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// The corrected duration of labour, which must then be confirmed again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
}

/// A disagreement. The complainant's server writes it, so the other side can't keep it off the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Dispute {
    /// The subject, parties and evidence.
    pub complaint: Complaint,
    /// The resolution that is proposed or was adopted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resolution: Option<Resolution>,
}

impl Dispute {
    pub(crate) fn open(step: &mut Step<'_>, complaint: &Complaint) -> Result<Self, Refusal> {
        step.titled("reason", &complaint.reason)?;
        // The aggregate isn't looked up, because other servers may lack it or have another version.
        step.between(step.side(), complaint.against.iter().copied())?;
        step.head.public = complaint.public;
        step.becomes(Status::Open);
        Ok(Self {
            complaint: complaint.clone(),
            resolution: None,
        })
    }

    pub(crate) fn advance(&mut self, step: &mut Step<'_>) -> Result<(), Refusal> {
        match (&step.command.fact, step.head.status) {
            (Fact::ResolutionProposed(resolution), Status::Open) => {
                ensure!(
                    !resolution.agreement.trim().is_empty(),
                    Invalid,
                    "agreement is empty"
                );
                step.propose(
                    "resolution",
                    serde_json::json!({ "about": self.complaint.about, "terms": resolution }),
                );
                self.resolution = Some(resolution.clone());
            }
            (Fact::DisputeResolved(_), _) => step.approve(Status::Resolved)?,
            (Fact::Withdrawn(_) | Fact::Lapsed(_), Status::Proposed) => {
                self.resolution = None;
                step.becomes(Status::Open);
            }
            (Fact::Withdrawn(_), Status::Open) => {
                step.by(&[step.head.home])?;
                ensure!(
                    step.head.initiator.member.is_some(),
                    OutOfTurn,
                    "a difference that a server has found ends only by a decision"
                );
                step.becomes(Status::Withdrawn);
            }
            _ => return Err(step.out_of_turn()),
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

pub(crate) fn annul(step: &mut Step<'_>, Annulment { dispute }: &Annulment) -> Result<(), Refusal> {
    let resolved = step
        .state
        .get(*dispute)
        .filter(|one| one.head.status == Status::Resolved);
    let resolved = resolved.ok_or_else(|| unknown("resolved dispute", *dispute))?;
    let both = resolved.dispute().zip(step.state.get(step.head.id));
    ensure!(
        both.is_some_and(|(one, subject)| one.annuls(&resolved.head, subject)),
        Unproven,
        "dispute {dispute} does not annul {}",
        step.head.id
    );
    step.head.proofs.extend_from_slice(&resolved.head.proofs);
    step.becomes(Status::Annulled);
    Ok(())
}

impl Correction {
    pub(crate) fn record(&self, step: &mut Step<'_>, body: &mut Body) -> Result<(), Refusal> {
        check_name("reason", &self.reason)?;
        ensure!(
            (1..=step.head.version).contains(&self.version),
            Invalid,
            "version is {}, and the events are 1 to {}",
            self.version,
            step.head.version
        );
        self.amount
            .map(|amount| amount.check_size("amount"))
            .transpose()?;
        match (self.minutes, body) {
            (None, _) => Ok(()),
            (Some(minutes), Body::Labour(labour)) => {
                step.only_while(&[Status::Recorded, Status::Confirmed])?;
                labour.takes(step, minutes)
            }
            (Some(_), _) => Err(crate::Rule::Invalid.because("only labour has minutes")),
        }
    }
}
