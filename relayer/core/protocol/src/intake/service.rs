//! The interface through which every front end prepares and submits signed messages.

use async_trait::async_trait;
use folkmoot_api::msg::{SignedBallot, SignedOrder};
use folkmoot_rules::ProposalId;

use super::forms::{BallotForm, BallotRequest, GroupOrderRequest, OrderForm};
use super::problem::Problem;
use super::receipt::Receipt;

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
    async fn group_order_form(
        &self,
        group: &str,
        request: &GroupOrderRequest,
    ) -> Result<OrderForm, Problem>;

    /// Validates and stores a ballot, and returns its receipt's ID. A repeat gets the same ID.
    async fn submit_ballot(
        &self,
        group: &str,
        proposal: ProposalId,
        ballot: SignedBallot,
    ) -> Result<String, Problem>;

    /// Validates and stores an order, and returns its receipt's ID. A repeat gets the same ID.
    async fn submit_order(&self, group: &str, order: SignedOrder) -> Result<String, Problem>;

    /// Returns the status of a submission, asking the relayer's peers if necessary.
    async fn receipt(&self, id: &str) -> Result<Receipt, Problem>;
}
