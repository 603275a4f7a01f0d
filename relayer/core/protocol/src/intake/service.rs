//! The interface through which every front end prepares and submits signed messages.

use async_trait::async_trait;
use folkmoot_api::msg::Order;
use folkmoot_rules::ProposalId;

use super::forms::{BallotForm, BallotRequest, GroupOrderRequest, OrderForm, OrderRequest};
use super::problem::Problem;
use super::receipt::Receipt;
use super::submission::Submission;

/// A relayer that accepts signed ballots and orders. `group` is the address of a group's contract.
///
/// The relayer applies its checks, its limits for each seat and its budgets. The caller limits requests by client address.
#[async_trait]
pub trait Service: Send + Sync {
    /// Returns the message to sign for a vote.
    async fn ballot_form(
        &self,
        group: &str,
        proposal: ProposalId,
        request: &BallotRequest,
    ) -> Result<BallotForm, Problem>;

    /// Returns the message to sign for an action.
    async fn order_form(&self, group: &str, request: &OrderRequest) -> Result<OrderForm, Problem>;

    /// Validates and stores a ballot or an order, and returns its receipt's ID. A repeat gets the same ID.
    async fn submit(&self, group: &str, submission: Submission) -> Result<String, Problem>;

    /// Like [`Self::order_form`], for any message. The form's `order.act` is `None` unless the message is an `ExecuteMsg`.
    async fn group_order_form(
        &self,
        group: &str,
        request: &GroupOrderRequest,
    ) -> Result<OrderForm, Problem>;

    /// Like [`Self::submit`], for an order with any message.
    async fn submit_order(&self, group: &str, order: Order) -> Result<String, Problem>;

    /// Returns the status of a submission, asking the relayer's peers if necessary.
    async fn receipt(&self, id: &str) -> Result<Receipt, Problem>;
}
