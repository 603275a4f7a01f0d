//! When the record is wrong or people disagree, something is added. Nothing is ever edited.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::state::unknown;
use crate::step::{Step, check_name};
use crate::{Aggregate, Body, Fact, Head, Money, Refusal, Status, ensure};

/// What somebody disagrees with.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Complaint {
    /// The aggregate.
    pub about: Uuid,
    /// Why, in a line.
    pub reason: String,
    /// The cooperatives that it is with. For a member, the server puts in all that the aggregate affects.
    #[serde(default)]
    pub against: Vec<Uuid>,
    /// Whether all cooperatives read it. The server says so for mutual aid, whose annulment all must be able to check.
    #[serde(default)]
    pub public: bool,
    /// What shows it. A server puts here what each log says, word for word.
    #[serde(default)]
    pub evidence: Vec<String>,
}

/// A way out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Resolution {
    /// What is agreed.
    pub agreement: String,
    /// Whether the dealing ends, with all that is still owed. Otherwise it goes on.
    #[serde(default)]
    pub annul: bool,
}

/// Why a dealing has ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Annulment {
    /// The dispute whose resolution says so.
    pub dispute: Uuid,
}

/// What was wrong in an earlier event. It is one side's word, and changes nothing that is owed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Correction {
    /// That event's number in its stream.
    pub version: u32,
    /// What is right, in a line.
    pub reason: String,
    /// By how much an amount was too low; negative if it was too high.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// How long labour really took. It is confirmed anew.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minutes: Option<u32>,
}

/// A disagreement. The server of whoever raises it writes it, so the other side can't keep it off the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Dispute {
    /// What it is about.
    pub complaint: Complaint,
    /// What is proposed, or was decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resolution: Option<Resolution>,
}

impl Dispute {
    pub(crate) fn open(step: &mut Step<'_>, complaint: &Complaint) -> Result<Self, Refusal> {
        step.titled("reason", &complaint.reason)?;
        // not looked up here: the others may lack the aggregate, or have another version of it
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

    /// Whether all that a dealing affects have decided, in this dispute, to end it.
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
