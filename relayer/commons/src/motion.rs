//! What cooperatives are asked to decide, and the proof that they did.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{Money, Refusal, Rule, ensure};

/// A document that some cooperatives must adopt on chain. Only its name, title and hash go there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Motion {
    /// Its name: `icn:` and the id of the event that moved it. So no decision is good for another event.
    pub document: String,
    /// Its title.
    pub title: String,
    /// The terms, as JSON.
    pub text: String,
    /// Of the text, in hex.
    pub sha256: String,
    /// Since when it waits.
    pub moved_at: DateTime<Utc>,
    /// Who must adopt it.
    pub deciders: Vec<Uuid>,
    /// What each has still to pay. A payment adopts it by having it as its text.
    pub payments: Vec<Payment>,
}

/// Money from one treasury to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Payment {
    /// The cooperative that pays.
    pub from: Uuid,
    /// The one that is paid.
    pub to: Uuid,
    /// How much.
    pub amount: Money,
}

/// A decision on chain by which a cooperative adopted a document.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct Proof {
    /// The cooperative that it binds.
    pub cooperative: Uuid,
    /// Its own group, or the network's where it was a party.
    pub group: String,
    /// The proposal.
    pub proposal: u64,
    /// The proposal's version.
    pub version: u32,
    /// The proposal's content hash, in hex.
    pub content_hash: String,
    /// The document's name.
    pub document: String,
    /// The document's version; none for a payment, whose text it is.
    pub document_version: Option<u32>,
    /// The document's hash, in hex.
    pub sha256: String,
    /// The block in which it was adopted.
    pub height: u64,
}

impl Motion {
    /// What the names of all motions' documents begin with.
    pub const PREFIX: &str = "icn:";

    /// One proof for each decider.
    pub(crate) fn proven_by(&self, proofs: &[Proof]) -> Result<Vec<Proof>, Refusal> {
        self.deciders
            .iter()
            .map(|decider| self.proof_of(*decider, proofs))
            .collect()
    }

    /// Strikes off the first payment that has a proof.
    pub(crate) fn take_payment(&mut self, proofs: &[Proof]) -> Result<(Payment, Proof), Refusal> {
        let mut proven = self
            .payments
            .iter()
            .filter_map(|one| Some((*one, self.proof_of(one.from, proofs).ok()?)));
        let (paid, proof) = proven.next().ok_or_else(|| {
            Rule::Unproven.because(format!("no treasury has paid for {}", self.document))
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
            Rule::Unproven.because(format!(
                "cooperative {decider} has not adopted {}",
                self.document
            ))
        })?;
        ensure!(
            proof.sha256 == self.sha256,
            Unproven,
            "cooperative {decider} adopted the hash {}, and the terms have {}",
            proof.sha256,
            self.sha256
        );
        Ok(proof.clone())
    }
}
