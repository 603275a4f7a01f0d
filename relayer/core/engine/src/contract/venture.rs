//! Reads how and when a joint venture ends without a further decision.

use folkmoot_api::action::Action;
use folkmoot_api::joint_books::{JointBooks, PartnerShare, VentureStage};
use folkmoot_api::msg::{ExecuteMsg, LinkState, Origin, QueryMsg};
use folkmoot_chain::{ChainError, Client, Node};
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{Outcome, Status};
use serde::{Deserialize, Serialize};

use crate::links::proxy::ProxyReader;

/// How many of a partner's latest proposals are searched for a refusal. A missed one only delays the end to the deadline.
const SEARCHED_PROPOSALS: u32 = 30;
const PAYMENT_RECHECK_SECONDS: u64 = 3_600;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct VentureEnd {
    /// The time from which the contract accepts `message`, in Unix seconds.
    pub at: u64,
    pub message: ExecuteMsg,
    /// The groups whose proposals can bring that time forward, such as partners that may still refuse.
    pub undecided: Vec<String>,
    /// When to read again, because a proposal's deadline passes without an event.
    pub recheck_at: u64,
}

impl VentureEnd {
    const fn new(at: u64, message: ExecuteMsg) -> Self {
        Self {
            at,
            message,
            undecided: Vec::new(),
            recheck_at: u64::MAX,
        }
    }

    /// Returns `None` if the group has no joint books, or nothing but a decision ends it.
    pub(crate) async fn read(client: &Client, group: &str) -> Result<Option<Self>, ChainError> {
        let contract = GroupReader::new(client, group);
        let books = match contract.joint_books().await {
            Ok(Some(books)) => books,
            Err(error) if error.refusal().is_none() => return Err(error),
            // An older contract rejects the query.
            _ => return Ok(None),
        };
        match contract.accounts().await {
            Ok(Some(accounts))
                if accounts.oldest().ended_at.is_some()
                    && !accounts.oldest().payments.is_empty() =>
            {
                return Self::while_payment_waits(client, group).await;
            }
            // The books' next step covers everything else, including the end date.
            Ok(Some(_)) => return Ok(None),
            Err(error) if error.refusal().is_none() => return Err(error),
            _ => {}
        }
        let at = match books.stage {
            VentureStage::Forming { agree_by } => {
                return Self::while_forming(client, group, &books, agree_by)
                    .await
                    .map(Some);
            }
            VentureStage::Running {} => contract.charter().await?.charter.sunset,
            _ => {
                let sums = contract.treasury_view().await?.sums;
                let mut balances = sums.iter().map(|sum| &sum.balance);
                let has_money =
                    balances.any(|coin| coin.denom == books.denom && !coin.amount.is_zero());
                has_money.then_some(0)
            }
        };
        let denoms = vec![books.denom];
        Ok(at.map(|at| Self::new(at, ExecuteMsg::WindUp { denoms })))
    }

    /// A refund is due as soon as the payment is vetoed, rescinded or expires, none of which changes the group's structure.
    async fn while_payment_waits(client: &Client, group: &str) -> Result<Option<Self>, ChainError> {
        let step = GroupReader::new(client, group).next_books_step().await?;
        let now = client.status().await?.time;
        Ok(step.map(|step| Self {
            at: step.at,
            message: *step.message,
            undecided: vec![group.to_owned()],
            recheck_at: now.saturating_add(PAYMENT_RECHECK_SECONDS),
        }))
    }

    async fn while_forming(
        client: &Client,
        venture: &str,
        books: &JointBooks,
        agree_by: u64,
    ) -> Result<Self, ChainError> {
        let mut end = Self::new(agree_by, ExecuteMsg::CallOffVenture { refusal: None });
        for partner in &books.partners {
            let seat = GroupReader::new(client, venture).seat(partner.seat).await?;
            if seat.link == Some(LinkState::Linked) {
                continue;
            }
            end.undecided.push(partner.group.clone());
            // A partner that can't be read must not keep the others' money past the deadline.
            match end.find_refusal(client, venture, partner, seat.since).await {
                Ok(()) | Err(ChainError::Decode { .. }) => {}
                Err(error) if error.refusal().is_some() => {}
                Err(error) => return Err(error),
            }
        }
        Ok(end)
    }

    async fn find_refusal(
        &mut self,
        client: &Client,
        venture: &str,
        partner: &PartnerShare,
        invited_at: u64,
    ) -> Result<(), ChainError> {
        let contract = GroupReader::new(client, &partner.group);
        let latest = match contract.latest_proposals(SEARCHED_PROPOSALS).await {
            // A proxy has no list of proposals.
            Err(ChainError::Refused { .. } | ChainError::Decode { .. }) => {
                return self.find_remote_refusal(client, venture, partner).await;
            }
            latest => latest?,
        };
        let mut refusal = None;
        let mut may_still_join = false;
        for view in latest {
            if view.opened_at < invited_at || matches!(view.origin, Origin::Mirror { .. }) {
                continue;
            }
            let actions = contract.content(view.proposal).await?.actions;
            let joins =
                |action: &Action| matches!(action, Action::Join { group, .. } if group == venture);
            if partner.has_refused(venture, view.status, view.outcome, &actions) {
                refusal = Some((partner.seat, view.proposal));
            } else if actions.iter().any(joins) {
                may_still_join |= !view.status.is_final() && view.outcome != Outcome::Rejected;
                self.recheck_at = self.recheck_at.min(match view.status {
                    Status::Open => view.facts.deadline,
                    Status::Resolving { until } => until,
                    _ => u64::MAX,
                });
            }
        }
        if refusal.is_some() && !may_still_join {
            self.message = ExecuteMsg::CallOffVenture { refusal };
            self.at = 0;
        }
        Ok(())
    }

    /// A partner on another site reports its refusal, and its proxy answers for that one proposal.
    async fn find_remote_refusal(
        &mut self,
        client: &Client,
        venture: &str,
        partner: &PartnerShare,
    ) -> Result<(), ChainError> {
        #[derive(Deserialize)]
        struct Content {
            actions: Vec<Action>,
        }
        for declined in ProxyReader::new(client, &partner.group).declined().await? {
            let proposal = declined.proposal;
            let query = QueryMsg::Content { proposal };
            let Content { actions } = client.smart(&partner.group, &query).await?;
            if partner.has_refused(venture, declined.status, declined.outcome, &actions) {
                let refusal = Some((partner.seat, proposal));
                self.message = ExecuteMsg::CallOffVenture { refusal };
                self.at = 0;
            }
        }
        Ok(())
    }
}
