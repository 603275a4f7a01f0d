//! The implementation of [`Service`], for the REST API, the web app and the commons.

use async_trait::async_trait;
use folkmoot_api::msg::Order;
use folkmoot_protocol::intake::{
    BallotForm, BallotRequest, GroupOrderRequest, OrderForm, OrderRequest, Problem, Receipt,
    Service, Submission,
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

    async fn order_form(&self, group: &str, request: &OrderRequest) -> Result<OrderForm, Problem> {
        self.group_order_form(group, &request.clone().into()).await
    }

    async fn group_order_form(
        &self,
        group: &str,
        request: &GroupOrderRequest,
    ) -> Result<OrderForm, Problem> {
        orders::fill(self, group, request).await
    }

    async fn submit(&self, group: &str, submission: Submission) -> Result<String, Problem> {
        let receipt = match submission {
            Submission::Ballot { proposal, ballot } => {
                ballots::submit_one(self, group, proposal, ballot).await?
            }
            Submission::Order(order) => orders::submit_one(self, group, order.into()).await?,
        };
        Ok(receipt.into())
    }

    async fn submit_order(&self, group: &str, order: Order) -> Result<String, Problem> {
        Ok(orders::submit_one(self, group, order).await?.into())
    }

    async fn receipt(&self, id: &str) -> Result<Receipt, Problem> {
        match self.find_receipt(id, &HeaderMap::new()).await? {
            Found::Local(receipt) => Ok(*receipt),
            Found::Peer(json) => serde_json::from_value(json).map_err(Problem::unreadable_response),
        }
    }
}
