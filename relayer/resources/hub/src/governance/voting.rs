//! Submits proposals and ballots through the relayer. Each needs a signature from the member's wallet.

use std::sync::Arc;

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_commons::wire::{NewProposal, NewVote, Results, Signature, Signing};
use folkmoot_commons::{Caller, Refusal, Rule, ensure};
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{
    BallotRequest, GroupOrderRequest, Message, Problem, Receipt, Submission,
};
use folkmoot_rules::ProposalId;
use uuid::Uuid;

use super::motions::Motions;
use super::proposals::Proposals;
use crate::event_store::EventStore;
use crate::relayer::{Relayer, to_refusal};

pub(crate) struct Voting {
    store: Arc<EventStore>,
    motions: Arc<Motions>,
    proposals: Arc<Proposals>,
    relayer: Arc<dyn Relayer>,
}

impl Voting {
    pub fn new(
        store: &Arc<EventStore>,
        motions: &Arc<Motions>,
        proposals: &Arc<Proposals>,
        relayer: &Arc<dyn Relayer>,
    ) -> Self {
        Self {
            store: Arc::clone(store),
            motions: Arc::clone(motions),
            proposals: Arc::clone(proposals),
            relayer: Arc::clone(relayer),
        }
    }

    /// Opens a proposal at the relayer's expense.
    ///
    /// Without a signature, it only returns the text to sign.
    pub async fn propose(&self, caller: &Caller, new: NewProposal) -> Result<Signing, Refusal> {
        let (group, mut proposal) = match new
            .aggregate_id
            .map(|id| self.store.aggregate(caller, id))
            .transpose()?
        {
            Some(about) => {
                let decider = if about.cooperative().is_some() {
                    about.head.id
                } else {
                    caller.acting()?.cooperative
                };
                (
                    self.store.group_of(decider)?,
                    self.motions.proposal_for(&about.head, decider)?,
                )
            }
            None => (
                self.proposals.own_group(caller)?,
                ProposalSpec {
                    title: String::new(),
                    text: Text::None,
                    actions: Vec::new(),
                    parties: Vec::new(),
                },
            ),
        };
        proposal.title = new.title.unwrap_or(proposal.title);
        if let Some(text) = new.description {
            ensure!(
                proposal.text == Text::None,
                Invalid,
                "payment-with-description"
            );
            proposal.text = Text::Stored(text);
        }
        ensure!(
            !proposal.title.is_empty(),
            Invalid,
            "proposal-without-title"
        );
        let act = self
            .relayer
            .seal(&group, &caller.wallet, ExecuteMsg::Propose { proposal });
        let mut request = GroupOrderRequest::new(&caller.wallet, act.await.map_err(to_refusal)?);
        request.expires = new.signed.as_ref().map(|signed| signed.expires);
        let service = self.relayer.service();
        let form = service.group_order_form(&group, &request).await;
        let form = form.map_err(to_refusal)?;
        let order = Submission::Order(form.unsigned_order(request));
        self.submit_if_signed(caller, &group, form.message, order, new.signed)
            .await
    }

    /// Casts a ballot at the relayer's expense.
    ///
    /// Without a signature, it only returns the text to sign.
    pub async fn vote(&self, caller: &Caller, id: Uuid, new: NewVote) -> Result<Signing, Refusal> {
        let Results {
            group, proposal, ..
        } = self.proposals.current_results(caller, id).await?;
        let proposal = ProposalId(proposal);
        let choice = serde_json::from_value(new.vote_type.into());
        let choice = choice.map_err(|error| to_refusal(Problem::unreadable_request(error)))?;
        let vote = ExecuteMsg::Vote {
            proposal,
            choice,
            reason: Some(new.reasoning),
        };
        let sealed = self.relayer.seal(&group, &caller.wallet, vote).await;
        let reason = match sealed.map_err(to_refusal)? {
            ExecuteMsg::Vote { reason, .. } => reason,
            _ => None,
        };
        let request = BallotRequest {
            choice,
            wallet: caller.wallet.clone(),
            reason: reason.unwrap_or_default(),
            expires: None,
        };
        let service = self.relayer.service();
        let form = service.ballot_form(&group, proposal, &request).await;
        let form = form.map_err(to_refusal)?;
        let ballot = form.unsigned(request);
        let ballot = Submission::Ballot { proposal, ballot };
        self.submit_if_signed(caller, &group, form.message, ballot, new.signed)
            .await
    }

    /// Returns the receipt of a proposal or vote. A hidden one counts as unknown, because its existence shows a choice.
    pub async fn receipt(&self, caller: &Caller, receipt: &str) -> Result<Receipt, Refusal> {
        ensure!(
            receipt.bytes().all(|byte| byte.is_ascii_alphanumeric()),
            Unknown,
            "no-receipt",
            id = format!("{receipt:?}")
        );
        let service = self.relayer.service();
        let unknown = || Rule::Unknown.because(detail!("no-receipt", id = format!("{receipt:?}")));
        match service.receipt(receipt).await {
            Ok(found) if self.proposals.may_read(caller, &found.group) => Ok(found),
            Err(problem) if problem.status >= 500 => Err(to_refusal(problem)),
            Ok(_) | Err(_) => Err(unknown()),
        }
    }

    /// Returns the message to sign, and submits `unsigned` if the caller has signed that message.
    async fn submit_if_signed(
        &self,
        caller: &Caller,
        group: &str,
        message: Message,
        unsigned: Submission,
        signed: Option<Signature>,
    ) -> Result<Signing, Refusal> {
        let mut signing = Signing {
            text: message.text,
            typed_data: message.typed_data,
            expires: unsigned.expires(),
            receipt: None,
        };
        if let Some(Signature { signature, .. }) = signed {
            let wallet = folkmoot_wallets::wallet_of(&caller.wallet)
                .map_err(|error| Rule::Invalid.because(error.detail()))?;
            let digest = hex::FromHex::from_hex(&message.digest)
                .map_err(|error| Rule::Unavailable.because(error))?;
            let signature =
                folkmoot_wallets::normalize_signature(&wallet, &signature, &digest, &signing.text)
                    .map_err(|error| Rule::Forbidden.because(error.detail()))?;
            let service = self.relayer.service();
            let receipt = match unsigned.with_signatures(vec![signature]) {
                Submission::Ballot { proposal, ballot } => {
                    service.submit_ballot(group, proposal, ballot).await
                }
                Submission::Order(order) => service.submit_order(group, order).await,
            };
            signing.receipt = Some(receipt.map_err(to_refusal)?);
        }
        Ok(signing)
    }
}
