//! Finds and verifies proofs that a group has made a decision. A proof always comes from a node, never from the journal.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::document::DocumentKind;
use folkmoot_api::msg::{ContentView, Origin};
use folkmoot_api::reserved::PAYMENT_LIMIT;
use folkmoot_commons::{Motion, Proof, Refusal};
use folkmoot_journal::{Group, GroupCache};
use folkmoot_rules::{Outcome, ProposalId, Status};
use uuid::Uuid;

use super::content::{linked_hash, sets_payment_limit};
use super::motions::Motions;
use super::settlement::{SettledCost, short_hash};
use crate::chain::ChainReader;
use crate::event_store::EventStore;

pub(crate) struct Proofs {
    adopted: GroupCache<HashSet<String>>,
    chain: Arc<ChainReader>,
    store: Arc<EventStore>,
    motions: Arc<Motions>,
}

impl Proofs {
    pub fn new(chain: &Arc<ChainReader>, store: &Arc<EventStore>, motions: &Arc<Motions>) -> Self {
        Self {
            adopted: GroupCache::default(),
            chain: Arc::clone(chain),
            store: Arc::clone(store),
            motions: Arc::clone(motions),
        }
    }

    /// Finds the decision by which a cooperative adopted a motion: its own, or one between parties in the network.
    pub async fn find(&self, motion: &Motion, cooperative: Uuid) -> Result<Option<Proof>, Refusal> {
        let own = self.store.group_of(cooperative)?;
        if let Some(height) = self.motions.paid_within_limit(motion, cooperative) {
            return self.limit_proof(motion, cooperative, height).await;
        }
        if !motion.payments.is_empty() {
            let Some(paid) = self
                .motions
                .deciding(motion, cooperative)
                .filter(|one| one.view.status == Status::Executed)
            else {
                return Ok(None);
            };
            let found = self
                .payment_proof(cooperative, paid.view.proposal, &motion.document)
                .await?;
            return Ok(found
                .filter(|(_, content)| self.motions.fulfils(motion, cooperative, content))
                .map(|(proof, content)| for_cost(proof, &content, &motion.sha256)));
        }
        for group in [Some(own.as_str()), self.chain.configured()]
            .into_iter()
            .flatten()
        {
            if let Some((proof, content)) = self
                .adoption_proof(cooperative, group, &motion.document, None)
                .await?
                && self.motions.fulfils(motion, cooperative, &content)
            {
                return Ok(Some(proof));
            }
        }
        Ok(None)
    }

    /// Returns the short hashes that each of the network's groups has adopted, according to the journal. This hint saves node
    /// queries.
    pub(crate) fn adopted_hashes(&self) -> HashMap<String, Arc<HashSet<String>>> {
        let hashes = |group: &Group| {
            let documents = group.state.about.documents.iter();
            let mut all: Vec<_> = documents.map(|one| one.sha256.to_hex()).collect();
            for proposal in group
                .proposals()
                .filter(|one| one.view.status == Status::Executed)
            {
                all.extend(linked_hash(&proposal.content).map(HexBinary::to_hex));
                let costs = SettledCost::all_in(&proposal.content).into_iter();
                all.extend(costs.map(|cost| cost.short_hash));
            }
            all.extend(group.paid_costs().iter().map(|cost| cost.reason.clone()));
            all.iter().map(|hash| short_hash(hash).to_owned()).collect()
        };
        let registered = self.store.groups();
        let model = self.chain.model();
        let groups = model.groups.values().filter(|group| {
            registered.contains(group.address()) || self.chain.is_in_network(group.address())
        });
        groups
            .map(|group| (group.address().to_owned(), self.adopted.get(group, hashes)))
            .collect()
    }

    /// Checks a proof against the chain and, given a motion, that the decision fulfils it.
    pub async fn verify(&self, proof: &Proof, motion: Option<&Motion>) -> Result<bool, Refusal> {
        let found = match proof.document_version {
            None => {
                self.payment_proof(
                    proof.cooperative,
                    ProposalId(proof.proposal),
                    &proof.document,
                )
                .await?
            }
            version => {
                self.adoption_proof(proof.cooperative, &proof.group, &proof.document, version)
                    .await?
            }
        };
        if let Some((decision, content)) = &found
            && proof.document_version.is_none()
            && sets_payment_limit(content)
            && under_limit(decision.clone(), &proof.sha256, proof.height) == *proof
            && self.is_paid_within_limit(proof, motion).await?
        {
            return Ok(true);
        }
        Ok(found.is_some_and(|(found, content)| {
            for_cost(found, &content, &proof.sha256) == *proof
                && motion
                    .is_none_or(|motion| self.motions.fulfils(motion, proof.cooperative, &content))
        }))
    }

    /// Returns the proof of a payment without a vote at `height`. It cites the decision that set the limit.
    async fn limit_proof(
        &self,
        motion: &Motion,
        payer: Uuid,
        height: u64,
    ) -> Result<Option<Proof>, Refusal> {
        let group = self.store.group_of(payer)?;
        let contract = self.chain.contract(&group);
        let kind = DocumentKind::Other(PAYMENT_LIMIT.to_owned());
        let limits = ChainReader::optional(contract.document_versions(&kind)).await?;
        let limits = limits.unwrap_or_default();
        let Some(limit) = limits.iter().rfind(|limit| limit.height.0 <= height) else {
            return Ok(None);
        };
        let Some((decision, _)) = self
            .payment_proof(payer, limit.proposal, &motion.document)
            .await?
        else {
            return Ok(None);
        };
        let proof = under_limit(decision, &motion.sha256, height);
        let is_paid = self.is_paid_within_limit(&proof, Some(motion)).await?;
        Ok(is_paid.then_some(proof))
    }

    /// Whether the chain has a payment with the proof's hash and, given a motion, with its payee and amount.
    async fn is_paid_within_limit(
        &self,
        proof: &Proof,
        motion: Option<&Motion>,
    ) -> Result<bool, Refusal> {
        let contract = self.chain.contract(&proof.group);
        let payments = ChainReader::optional(contract.allowance_spends(PAYMENT_LIMIT)).await?;
        let mut payments = payments.unwrap_or_default().into_iter();
        let Some(paid) = payments.find(|paid| paid.reason == proof.sha256) else {
            return Ok(false);
        };
        Ok(motion.is_none_or(|motion| {
            motion.sha256 == proof.sha256
                && self.motions.sole_payment(motion, proof.cooperative)
                    == Some((paid.to, paid.amount))
        }))
    }

    /// Returns the proof of an executed proposal in the cooperative's own group whose text is the document.
    async fn payment_proof(
        &self,
        cooperative: Uuid,
        proposal: ProposalId,
        document: &str,
    ) -> Result<Option<(Proof, ContentView)>, Refusal> {
        let group = self.store.group_of(cooperative)?;
        let view = ChainReader::optional(self.chain.contract(&group).proposal(proposal)).await?;
        match view.map(|view| (view.status, view.origin)) {
            Some((Status::Executed, Origin::Own { .. } | Origin::Outside { .. })) => {
                self.decision_proof(cooperative, &group, proposal, document)
                    .await
            }
            _ => Ok(None),
        }
    }

    /// Returns the proof of the decision that adopted a document in a group.
    async fn adoption_proof(
        &self,
        cooperative: Uuid,
        group: &str,
        document: &str,
        version: Option<u32>,
    ) -> Result<Option<(Proof, ContentView)>, Refusal> {
        if group != self.store.group_of(cooperative)? && group != self.chain.network {
            return Ok(None);
        }
        let kind = DocumentKind::Other(document.to_owned());
        let contract = self.chain.contract(group);
        let Some(adopted) = ChainReader::optional(contract.document(kind, version)).await? else {
            return Ok(None);
        };
        let found = self
            .decision_proof(cooperative, group, adopted.proposal, document)
            .await?;
        let (document_version, sha256, height) = (
            Some(adopted.version),
            adopted.sha256.to_hex(),
            adopted.height.0,
        );
        Ok(found.map(|(proof, content)| {
            (
                Proof {
                    document_version,
                    sha256,
                    height,
                    ..proof
                },
                content,
            )
        }))
    }

    /// Builds a proof from a decision's receipt, if the decision binds the cooperative.
    async fn decision_proof(
        &self,
        cooperative: Uuid,
        group: &str,
        proposal: ProposalId,
        document: &str,
    ) -> Result<Option<(Proof, ContentView)>, Refusal> {
        let own = self.store.group_of(cooperative)?;
        let contract = self.chain.contract(group);
        let (receipt, content) = tokio::try_join!(
            ChainReader::optional(contract.receipt(proposal)),
            ChainReader::optional(contract.content(proposal))
        )?;
        let Some((receipt, content)) = receipt.zip(content) else {
            return Ok(None);
        };
        // Paying is an office's only power in the commons, and the contract has checked its limits.
        let pays = |action: &Action| matches!(action, Action::Spend { .. });
        if !content.actions.iter().any(pays) {
            let applied = ChainReader::optional(contract.applied_rule(proposal)).await?;
            if applied.flatten().is_some_and(|rule| rule.office.is_some()) {
                return Ok(None);
            }
        }
        // A majority of the network binds nobody, and parties within a cooperative don't bind all of it.
        let mut binds = group == own && receipt.parties.is_empty();
        for seat in receipt.parties.iter().copied().filter(|_| group != own) {
            let seat = ChainReader::optional(contract.seat(seat)).await?;
            binds |= seat.is_some_and(|seat| seat.holder.keys() == [own.as_str()]);
        }
        let proof = Proof {
            cooperative,
            group: receipt.group,
            proposal: proposal.0,
            version: receipt.version,
            content_hash: receipt.content_hash.to_hex(),
            document: document.to_owned(),
            document_version: None,
            sha256: linked_hash(&content)
                .map(HexBinary::to_hex)
                .unwrap_or_default(),
            height: receipt.height.map_or(0, |height| height.0),
        };
        // A blocked proposal that was executed anyway was escalated, as its group's charter allows.
        Ok(
            (binds && matches!(receipt.outcome, Outcome::Passed | Outcome::Blocked))
                .then_some((proof, content)),
        )
    }
}

/// A proposal that pays several costs proves each one that it lists.
fn for_cost(mut proof: Proof, content: &ContentView, sha256: &str) -> Proof {
    let costs = SettledCost::all_in(content);
    if costs
        .iter()
        .any(|cost| cost.short_hash == short_hash(sha256))
    {
        sha256.clone_into(&mut proof.sha256);
    }
    proof
}

/// A payment within a limit has its own terms and height.
fn under_limit(decision: Proof, sha256: &str, height: u64) -> Proof {
    Proof {
        sha256: sha256.to_owned(),
        height,
        ..decision
    }
}
