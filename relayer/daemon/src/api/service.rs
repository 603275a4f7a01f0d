//! The relayer's implementation of [`Service`], for the REST API, the web app and the commons.
//!
//! The REST API also takes batches and requests from peers, so its handlers for submissions and receipts enter one
//! call further down, at the functions that these methods use.

use async_trait::async_trait;
use axum::http::HeaderMap;
use folkmoot_protocol::intake::{
    BallotForm, BallotRequest, OrderForm, OrderRequest, Problem, Receipt, Service, Submission,
};
use folkmoot_rules::ProposalId;

use super::receipts::{self, Found};
use super::{AppState, ballots, orders};

#[async_trait]
impl Service for AppState {
    async fn ballot_form(
        &self,
        group: &str,
        proposal: ProposalId,
        request: &BallotRequest,
    ) -> Result<BallotForm, Problem> {
        Ok(ballots::fill(self, group, proposal, request).await?)
    }

    async fn order_form(&self, group: &str, request: &OrderRequest) -> Result<OrderForm, Problem> {
        Ok(orders::fill(self, group, request).await?)
    }

    async fn submit(&self, group: &str, submission: Submission) -> Result<String, Problem> {
        let receipt = match submission {
            Submission::Ballot { proposal, ballot } => {
                ballots::submit_one(self, group, proposal, ballot).await?
            }
            Submission::Order(order) => orders::submit_one(self, group, order).await?,
        };
        Ok(receipt.into())
    }

    async fn receipt(&self, id: &str) -> Result<Receipt, Problem> {
        match receipts::find(self, id, &HeaderMap::new()).await? {
            Found::Local(receipt) => Ok(*receipt),
            Found::Peer(json) => serde_json::from_value(json).map_err(Problem::unreadable_response),
        }
    }
}
