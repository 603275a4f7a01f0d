//! The implementation of [`Service`], for the REST API, the web app and the commons.

use async_trait::async_trait;
use folkmoot_api::msg::{SignedBallot, SignedOrder};
use folkmoot_protocol::intake::{
    BallotForm, BallotRequest, GroupOrderRequest, OrderForm, Problem, Receipt, Service,
};
use folkmoot_rules::ProposalId;
use reqwest::header::HeaderMap;

use super::{Found, Intake, ballots, orders};

#[async_trait]
impl Service for Intake {
    async fn ballot_form(
        &self,
        group: &str,
        proposal: ProposalId,
        request: &BallotRequest,
    ) -> Result<BallotForm, Problem> {
        ballots::fill(self, group, proposal, request).await
    }

    async fn group_order_form(
        &self,
        group: &str,
        request: &GroupOrderRequest,
    ) -> Result<OrderForm, Problem> {
        orders::fill(self, group, request).await
    }

    async fn submit_ballot(
        &self,
        group: &str,
        proposal: ProposalId,
        ballot: SignedBallot,
    ) -> Result<String, Problem> {
        let receipt = ballots::submit_one(self, group, proposal, ballot).await?;
        Ok(receipt.into())
    }

    async fn submit_order(&self, group: &str, order: SignedOrder) -> Result<String, Problem> {
        Ok(orders::submit_one(self, group, order).await?.into())
    }

    async fn receipt(&self, id: &str) -> Result<Receipt, Problem> {
        match self.find_receipt(id, &HeaderMap::new()).await? {
            Found::Local(receipt) => Ok(*receipt),
            Found::Peer(json) => serde_json::from_value(json).map_err(Problem::unreadable_response),
        }
    }
}
