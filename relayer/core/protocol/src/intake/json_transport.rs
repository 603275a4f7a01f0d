//! Adapts a client of the REST API to [`Service`].

use async_trait::async_trait;
use folkmoot_api::msg::Order;
use folkmoot_rules::ProposalId;
use serde_json::{Value, from_value, json};

use super::forms::{BallotForm, BallotRequest, GroupOrderRequest, OrderForm, OrderRequest};
use super::paths;
use super::problem::Problem;
use super::receipt::Receipt;
use super::service::Service;
use super::submission::{Submission, Submitted};

/// An untyped client of the REST API. Every such client is a [`Service`].
#[async_trait]
pub trait JsonTransport: Send + Sync {
    /// Calls a path below `/api/v1/`. Uses POST if there is a body.
    async fn request(&self, path: &str, body: Option<Value>) -> Result<Value, Problem>;
}

#[async_trait]
impl<T: JsonTransport> Service for T {
    async fn ballot_form(
        &self,
        group: &str,
        proposal: ProposalId,
        request: &BallotRequest,
    ) -> Result<BallotForm, Problem> {
        let path = paths::ballot_form(group, proposal);
        let response = self.request(&path, Some(json!(request))).await?;
        from_value(response).map_err(Problem::unreadable_response)
    }

    async fn order_form(&self, group: &str, request: &OrderRequest) -> Result<OrderForm, Problem> {
        self.group_order_form(group, &request.clone().into()).await
    }

    async fn group_order_form(
        &self,
        group: &str,
        request: &GroupOrderRequest,
    ) -> Result<OrderForm, Problem> {
        let path = paths::order_form(group);
        let response = self.request(&path, Some(json!(request))).await?;
        from_value(response).map_err(Problem::unreadable_response)
    }

    async fn submit(&self, group: &str, submission: Submission) -> Result<String, Problem> {
        let path = submission.path(group);
        let response = self.request(&path, Some(json!(submission))).await?;
        let Submitted { receipt } = from_value(response).map_err(Problem::unreadable_response)?;
        Ok(receipt)
    }

    async fn submit_order(&self, group: &str, order: Order) -> Result<String, Problem> {
        let path = paths::orders(group);
        let response = self.request(&path, Some(json!(order))).await?;
        let Submitted { receipt } = from_value(response).map_err(Problem::unreadable_response)?;
        Ok(receipt)
    }

    async fn receipt(&self, id: &str) -> Result<Receipt, Problem> {
        let response = self.request(&paths::receipt(id), None).await?;
        from_value(response).map_err(Problem::unreadable_response)
    }
}
