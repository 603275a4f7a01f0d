//! Motions, proposals and votes.

use std::sync::Arc;

use folkmoot_api::msg::{ContentView, ExecuteMsg, ProposalSpec};
use folkmoot_commons::wire::{
    Decision, EventQuery, GovernanceEvents, LoggedGovernanceEvent, NewProposal, NewVote, Results,
    Signing, ToSign,
};
use folkmoot_commons::{Caller, Head, Motion, Proof, Refusal};
use folkmoot_journal::Proposal;
use folkmoot_protocol::intake::Receipt;
use serde_json::{Value, json};
use uuid::Uuid;

use super::Hub;
use crate::downloads::Download;
use crate::governance::Settlement;

impl Hub {
    /// Builds the proposal by which a cooperative adopts an aggregate's motion or pays its share.
    ///
    /// A proposal without payments may instead be opened in the network's group, between the parties.
    ///
    /// # Errors
    /// The cooperative has nothing to decide, or is already deciding it.
    pub fn proposal_for(&self, head: &Head, cooperative: Uuid) -> Result<ProposalSpec, Refusal> {
        self.governance.motions.proposal_for(head, cooperative)
    }

    /// Finds the proposal or mirror in a cooperative's group that fulfils a motion, according to the journal.
    ///
    /// Prefers an executed proposal, then one that can still be executed, then the latest.
    pub fn deciding(&self, motion: &Motion, cooperative: Uuid) -> Option<Arc<Proposal>> {
        self.governance.motions.deciding(motion, cooperative)
    }

    /// Returns a proposal to sign for each decider that hasn't put the aggregate's motion to a vote yet.
    pub fn to_sign(&self, head: &Head) -> Vec<ToSign> {
        self.governance.motions.to_sign(head)
    }

    /// Returns true if a proposal does everything that a motion requires of a cooperative.
    ///
    /// One decision proves only one event, so the proposal must not adopt any other motion.
    pub fn fulfils(&self, motion: &Motion, cooperative: Uuid, content: &ContentView) -> bool {
        self.governance
            .motions
            .fulfils(motion, cooperative, content)
    }

    /// Returns each decider's progress with the aggregate's current motion, or nothing if it has none.
    pub fn decisions(&self, head: &Head) -> Vec<Decision> {
        self.governance.motions.decisions(head)
    }

    /// Checks a proof against the chain and, given a motion, that the decision fulfils it.
    ///
    /// # Errors
    /// The node is unreachable.
    pub async fn holds(&self, proof: &Proof, motion: Option<&Motion>) -> Result<bool, Refusal> {
        self.governance.proofs.verify(proof, motion).await
    }

    /// Returns a proposal's status, rule and votes. It waits for the journal if only the chain has the proposal yet.
    ///
    /// # Errors
    /// The caller may not read, or no followed group has the proposal.
    pub async fn results(&self, caller: &Caller, id: Uuid) -> Result<Results, Refusal> {
        self.governance.proposals.current_results(caller, id).await
    }

    /// Returns the proposals with which a cooperative can pay several costs at once, one for each payee.
    pub fn settlements(&self, payer: Uuid) -> Vec<Settlement> {
        self.governance.motions.settlements(payer)
    }

    /// Returns the message with which a treasurer pays a cost without a vote, if the payer's limit covers it.
    pub fn payment_within_limit(&self, head: &Head, payer: Uuid) -> Option<ExecuteMsg> {
        self.governance.motions.payment_within_limit(head, payer)
    }

    /// Returns a key for each cost that a message in a group would pay. Two messages conflict if they share a key.
    ///
    /// # Errors
    /// The group has paid one of those costs, or is voting on it.
    pub fn check_payment(&self, group: &str, act: &ExecuteMsg) -> Result<Vec<String>, Refusal> {
        self.governance.motions.check_payment(group, act)
    }

    /// Lists the proposals of the caller's group after a proposal number, oldest first.
    ///
    /// # Errors
    /// The caller has no seat.
    pub fn proposals(
        &self,
        caller: &Caller,
        after: u64,
        limit: usize,
    ) -> Result<Vec<Results>, Refusal> {
        self.governance.proposals.list(caller, after, limit)
    }

    /// Lists the proposals that cite an aggregate, in its parties' groups and the network's, oldest first.
    ///
    /// # Errors
    /// The caller may not read the aggregate.
    pub fn proposals_about(&self, caller: &Caller, id: Uuid) -> Result<Vec<Results>, Refusal> {
        self.governance.proposals.about(caller, id)
    }

    /// Returns a proposal's results, signed by its group if this server has that group's account.
    ///
    /// # Errors
    /// See [`Hub::results`].
    pub async fn signed_results(&self, caller: &Caller, id: Uuid) -> Result<Value, Refusal> {
        let results = self.results(caller, id).await?;
        // Nobody signs results from which its ballots are left out.
        if !self.governance.proposals.may_read(caller, &results.group) {
            return Ok(json!(results));
        }
        let (file, group) = (json!(results), Some(results.group));
        Ok(self
            .downloads
            .sign(Download::Results, file, group, caller)
            .await)
    }

    /// Opens a proposal at the relayer's expense.
    ///
    /// Without a signature, it only returns the text to sign.
    ///
    /// # Errors
    /// The caller's cooperative has nothing to decide, the signature is invalid, or the relayer refuses.
    pub async fn propose(&self, caller: &Caller, new: NewProposal) -> Result<Signing, Refusal> {
        self.governance.voting.propose(caller, new).await
    }

    /// Casts a ballot at the relayer's expense.
    ///
    /// Without a signature, it only returns the text to sign.
    ///
    /// # Errors
    /// There is no such proposal, the signature is invalid, or the relayer refuses.
    pub async fn vote(&self, caller: &Caller, id: Uuid, new: NewVote) -> Result<Signing, Refusal> {
        self.governance.voting.vote(caller, id, new).await
    }

    /// Returns the receipt of a proposal or vote.
    ///
    /// # Errors
    /// There is no such receipt in a group that the caller may read.
    pub async fn receipt(&self, caller: &Caller, receipt: &str) -> Result<Receipt, Refusal> {
        self.governance.voting.receipt(caller, receipt).await
    }

    /// Returns a page of the governance events of the network's groups.
    ///
    /// `aggregate_id` selects a proposal, or all proposals about an aggregate. Of a group that the caller may not
    /// read, they get only the outcomes of the proposals about the aggregate that they name.
    ///
    /// # Errors
    /// The caller may not read, there is no such type, or the server is not ready.
    pub async fn governance_events(
        &self,
        caller: &Caller,
        query: &EventQuery,
    ) -> Result<GovernanceEvents, Refusal> {
        self.governance.log.events(caller, query).await
    }

    /// Returns the next governance events to publish, and the position up to which the journal was searched.
    ///
    /// A publisher never goes back, so this fails rather than omit the events of a group that the journal doesn't know
    /// as a member yet.
    ///
    /// # Errors
    /// The journal is behind the chain, or the journal or the node is unreachable.
    pub async fn governance_after(
        &self,
        position: u64,
    ) -> Result<(Vec<LoggedGovernanceEvent>, u64), Refusal> {
        self.governance.log.after(position).await
    }
}
