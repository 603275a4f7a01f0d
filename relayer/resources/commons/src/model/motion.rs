//! Motions that cooperatives vote on, and proofs of their decisions.

use chrono::{DateTime, Utc};
use folkmoot_detail::detail;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{Money, Refusal, Rule, ensure};

/// A document that cooperatives must adopt on chain. Only its name, title and hash are stored there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Motion {
    /// The document's name: `icn:` and the id of the event that proposed it. A decision can't be reused for another
    /// event.
    pub document: String,
    /// The title shown on chain.
    pub title: String,
    /// The terms, as JSON.
    pub text: String,
    /// The hash of `text`, in hex.
    pub sha256: String,
    /// When the motion was proposed.
    pub moved_at: DateTime<Utc>,
    /// The cooperatives that must adopt it.
    pub deciders: Vec<Uuid>,
    /// The outstanding payments. A paying proposal adopts the motion by having it as its text.
    pub payments: Vec<Payment>,
}

/// A transfer from one treasury to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Payment {
    /// The cooperative that pays.
    pub from: Uuid,
    /// The cooperative that is paid.
    pub to: Uuid,
    /// In the recipient's currency.
    pub amount: Money,
}

/// An on-chain decision by which a cooperative adopted a document.
#[derive(
    Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema,
)]
pub struct Proof {
    /// The cooperative that the decision binds.
    pub cooperative: Uuid,
    /// The deciding group: the cooperative's own, or the network's if the cooperative was a party to the proposal.
    pub group: String,
    /// The proposal's number in that group.
    pub proposal: u64,
    /// The proposal's version.
    pub version: u32,
    /// The proposal's content hash, in hex.
    pub content_hash: String,
    /// The document's name.
    pub document: String,
    /// The document's version. Absent for a payment, where the document is the proposal's text.
    pub document_version: Option<u32>,
    /// The document's hash, in hex.
    pub sha256: String,
    /// The height of the block in which it was adopted.
    pub height: u64,
}

impl Motion {
    /// The prefix of every motion's document name.
    pub const PREFIX: &str = "icn:";

    /// Returns one proof for each decider, or an error if any is missing.
    pub(crate) fn proven_by(&self, proofs: &[Proof]) -> Result<Vec<Proof>, Refusal> {
        self.deciders
            .iter()
            .map(|decider| self.proof_of(*decider, proofs))
            .collect()
    }

    /// Removes and returns the first outstanding payment that has a proof.
    pub(crate) fn take_payment(&mut self, proofs: &[Proof]) -> Result<(Payment, Proof), Refusal> {
        let mut proven = self
            .payments
            .iter()
            .filter_map(|one| Some((*one, self.proof_of(one.from, proofs).ok()?)));
        let (paid, proof) = proven.next().ok_or_else(|| {
            Rule::Unproven.because(detail!("nobody-paid", document = self.document))
        })?;
        self.payments.retain(|one| one.from != paid.from);
        self.deciders.retain(|one| *one != paid.from);
        Ok((paid, proof))
    }

    fn proof_of(&self, decider: Uuid, proofs: &[Proof]) -> Result<Proof, Refusal> {
        let proof = proofs
            .iter()
            .find(|proof| proof.cooperative == decider && proof.document == self.document);
        let proof = proof.ok_or_else(|| {
            Rule::Unproven.because(detail!("not-adopted", decider, document = self.document))
        })?;
        ensure!(
            proof.sha256 == self.sha256,
            Unproven,
            "other-terms-adopted",
            decider,
            adopted = proof.sha256,
            expected = self.sha256
        );
        Ok(proof.clone())
    }
}
