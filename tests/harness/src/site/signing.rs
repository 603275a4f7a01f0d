//! Members sign orders and ballots with their passkeys.

use folkmoot_api::msg::{ExecuteMsg, SignedOrder, WalletSignature};
use folkmoot_chain::execute;
use folkmoot_protocol::intake::{BallotRequest, GroupOrderRequest, Problem, ReceiptState, Service};
use folkmoot_rules::{Choice, ProposalId, Status};
use folkmoot_services::preflight::{self, Mode, Relayer};
use folkmoot_services::seal::seal;
use folkmoot_wallets::normalize_text_signature;

use super::DefaultSite;
use crate::keys::Passkey;

impl DefaultSite {
    /// Seals, checks, signs and submits a message, and waits for its effects.
    pub async fn sign(&self, name: &str, group: &str, message: impl Into<ExecuteMsg>) {
        self.try_to_sign(name, group, message).await.unwrap();
    }

    /// Like [`Self::sign`], for a message that may be refused.
    pub async fn try_to_sign(
        &self,
        name: &str,
        group: &str,
        message: impl Into<ExecuteMsg>,
    ) -> Result<(), Problem> {
        let (group, order) = Box::pin(self.signed_order(name, group, message.into())).await?;
        let receipt = self.service().submit_order(&group, order).await?;
        self.expect_carried(&receipt).await
    }

    /// Like [`Self::sign`], but the order goes straight to the chain, so the site can't refuse it as a duplicate.
    pub async fn sign_unchecked(&self, name: &str, group: &str, message: ExecuteMsg) {
        let (group, order) = Box::pin(self.signed_order(name, group, message))
            .await
            .unwrap();
        let intake = &self.host().intake;
        let writer = intake.sponsor_of(&group).unwrap();
        let carry = ExecuteMsg::CarryOrders {
            orders: vec![order],
        };
        let call = execute(writer.address(), &group, &carry, Vec::new()).unwrap();
        intake.sponsor(&writer, &group, vec![call]).await.unwrap();
        self.relay.settle().await.unwrap();
    }

    /// Also returns the group that gets the order.
    async fn signed_order(
        &self,
        name: &str,
        group: &str,
        message: ExecuteMsg,
    ) -> Result<(String, SignedOrder), Problem> {
        let wallet = Passkey::of(name).wallet();
        let visit = self.visit(name).await;
        let cx = visit.context();
        let relayer = Relayer {
            service: self.service(),
            node: &self.world.client,
        };
        let group = cx.group(group)?;
        let prepared = preflight::prepare(cx, &relayer, group, &wallet, message, Mode::Store);
        let prepared = Box::pin(prepared).await?;
        let request = GroupOrderRequest::new(wallet.key(), prepared.act);
        let form = self
            .service()
            .group_order_form(&prepared.group, &request)
            .await?;
        let mut order = form.unsigned_order(request);
        order.signatures = vec![self.signature(name, &form.message.text)];
        Ok((prepared.group, order))
    }

    pub async fn vote(
        &self,
        name: &str,
        group: &str,
        proposal: ProposalId,
        choice: Choice,
    ) -> Result<(), Problem> {
        let request = BallotRequest {
            choice,
            wallet: Passkey::of(name).key(),
            reason: match choice {
                Choice::Block => Box::pin(self.objection(name, group, proposal)).await,
                _ => String::new(),
            },
            expires: None,
        };
        let form = self
            .service()
            .ballot_form(group, proposal, &request)
            .await?;
        let mut ballot = form.unsigned(request);
        ballot.signatures = vec![self.signature(name, &form.message.text)];
        let receipt = self
            .service()
            .submit_ballot(group, proposal, ballot)
            .await?;
        self.expect_carried(&receipt).await
    }

    /// Has these members vote on their group's newest proposal while it is open. Returns its status afterwards.
    pub async fn decide(&self, group: &str, voters: &[&str], choice: Choice) -> Status {
        self.wait(1).await;
        let view = self.world.contract(group).group().await.unwrap();
        let proposal = ProposalId(view.proposals);
        for name in voters {
            if self.world.proposal(group, proposal).await.status == Status::Open {
                self.vote(name, group, proposal, choice).await.unwrap();
            }
        }
        self.wait(1).await;
        self.world.proposal(group, proposal).await.status
    }

    fn service(&self) -> &dyn Service {
        self.host().service()
    }

    async fn expect_carried(&self, id: &str) -> Result<(), Problem> {
        self.relay.settle().await.unwrap();
        let receipt = self.service().receipt(id).await?;
        assert_eq!(receipt.state, ReceiptState::Carried, "{:?}", receipt.reason);
        Ok(())
    }

    /// Returns a reason for a block, sealed as the group's privacy requires.
    async fn objection(&self, name: &str, group: &str, proposal: ProposalId) -> String {
        let mut vote = ExecuteMsg::Vote {
            proposal,
            choice: Choice::Block,
            reason: Some("I object.".to_owned()),
        };
        let visit = self.visit(name).await;
        let (cx, group) = visit.in_group(group);
        seal(cx, group, &mut vote).await.unwrap();
        let ExecuteMsg::Vote { reason, .. } = vote else {
            unreachable!();
        };
        reason.unwrap()
    }

    fn signature(&self, name: &str, text: &str) -> WalletSignature {
        let passkey = Passkey::of(name);
        let assertion = passkey.assertion(text, self.host().url());
        normalize_text_signature(&passkey.wallet(), &assertion, text).unwrap()
    }
}
