//! The public data of a key ceremony, and its checks.

use folkmoot_api::ballot_box::{CeremonyView, SecretQuestion, ceremony_id};
use folkmoot_api::limits::{MAX_CANDIDATES, MAX_TELLERS, MIN_SECRET_BALLOTS};
use folkmoot_encryption::{Ceremony, JointKey, Question};
use folkmoot_rules::ProposalId;
use folkmoot_wire::{Decode, Encode};
use serde::{Deserialize, Serialize};

use crate::error::{BoothError, Result, ensure};
use crate::member::Member;
use crate::short_code::fingerprint;

pub(crate) const COMMIT: u8 = 1;
pub(crate) const DEAL: u8 = 2;
const CONFIRM: u8 = 3;

/// A key ceremony, complete or in progress.
#[derive(Serialize, Encode, Deserialize, Decode, Clone, Debug, PartialEq, Eq)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub struct CeremonyRecord {
    /// The ballot box's address.
    pub ballot_box: String,
    /// The group's address.
    pub group: String,
    /// For display only.
    pub group_name: String,
    /// The proposal that appointed the tellers.
    pub proposal: ProposalId,
    /// The tellers, and the steps that each has taken.
    pub view: CeremonyView,
    /// The group's members in seat order, for a teller to remember. Empty inside a ballot paper or a vote's record.
    pub members: Vec<Member>,
}

impl CeremonyRecord {
    /// Identifies the tellers' commitments, which fix their transport keys and the joint key. It is `None` until all
    /// have taken the first step, and never changes afterwards.
    #[must_use]
    pub fn fingerprint(&self) -> Option<String> {
        let commitments = self.view.data_of(COMMIT);
        (commitments.len() == self.view.tellers.seats.len()).then(|| {
            fingerprint(&[
                b"folkmoot ceremony fingerprint 1",
                &self.id(),
                &commitments.concat(),
            ])
        })
    }

    pub(crate) fn id(&self) -> [u8; 32] {
        ceremony_id(
            &self.ballot_box,
            &self.group,
            self.proposal,
            &self.view.tellers,
        )
    }

    /// Checks the list of tellers, and the commitments and dealings so far.
    pub(crate) fn checked(&self) -> Result<Ceremony> {
        let CeremonyView { tellers, steps } = &self.view;
        let (seats, count) = (&tellers.seats, tellers.seats.len());
        let are_distinct = || (0..count).all(|index| !seats[..index].contains(&seats[index]));
        ensure(
            (3..=MAX_TELLERS).contains(&count) && are_distinct(),
            "there must be 3 to 9 different tellers",
        )?;
        ensure(
            (count / 2 + 1..count).contains(&tellers.threshold.into()),
            "the threshold must be more than half of the tellers, but not all",
        )?;
        let current = usize::from(self.view.next_step().unwrap_or(CONFIRM));
        ensure(
            steps.len() == count && steps.iter().all(|taken| taken.len() <= current),
            "all tellers must finish one step before any takes the next",
        )?;
        let ceremony = Ceremony::new(self.id(), count as u8, tellers.threshold)?;
        for (teller, taken) in (0..).zip(steps) {
            match taken.as_slice() {
                [] => {}
                [commitment] => ceremony.check_commitment(commitment)?,
                [commitment, dealing, ..] => ceremony.check_dealing(teller, commitment, dealing)?,
            }
        }
        Ok(ceremony)
    }

    /// Recomputes the joint key from the dealings, and checks that the question uses it.
    pub(crate) fn check_question(&self, asked: &SecretQuestion) -> Result<(JointKey, Question)> {
        let ceremony = self.checked()?;
        if let Some(step) = self.view.next_step() {
            return Err(BoothError::Waiting { step });
        }
        let key = ceremony.joint_key(&self.view.data_of(DEAL))?;
        for (teller, confirmation) in (0..).zip(self.view.data_of(CONFIRM)) {
            ceremony.check_confirmation(&key, teller, confirmation)?;
        }
        if asked.group != self.group || asked.key.as_slice() != key.public_key() {
            return Err(BoothError::OtherKey);
        }
        ensure(
            asked.min_ballots >= MIN_SECRET_BALLOTS,
            "a secret vote must require at least 5 ballots",
        )?;
        ensure(
            asked.candidates.len() <= MAX_CANDIDATES
                && asked.candidates.is_sorted_by(|one, next| one < next),
            "a question must have at most 40 different candidates, in seat order",
        )?;
        let question = Question::new(asked.id(), &asked.key, asked.marks(), asked.max_marks)?;
        Ok((key, question))
    }
}
