//! The service `icn.Outcomes`.

use folkmoot_commons::wire::Decision;
use folkmoot_commons::{Refusal, Rule};
use tonic::Request;

use super::icn::outcomes_server::Outcomes;
use super::icn::{AggregateRef, Decisions, PartyDecision, ReceiptRef, ReceiptStatus};
use super::{RpcResult, Services, id};

#[tonic::async_trait]
impl Outcomes for Services {
    async fn get_receipt(&self, request: Request<ReceiptRef>) -> RpcResult<ReceiptStatus> {
        let read = |caller, message: ReceiptRef| async move {
            let receipt = self.0.receipt(&caller, &message.receipt).await?;
            Ok::<_, Refusal>(ReceiptStatus {
                state: receipt.state.as_str().to_owned(),
                reason: receipt.reason.unwrap_or_default(),
                proposal_id: receipt.opened.map(|opened| opened.id).unwrap_or_default(),
            })
        };
        self.call("GetReceipt", request, read).await
    }

    async fn list_decisions(&self, request: Request<AggregateRef>) -> RpcResult<Decisions> {
        let list = |caller, message: AggregateRef| async move {
            let id = id(message.id)?.ok_or_else(|| Rule::Invalid.because("id is empty"))?;
            let decisions = self.0.decisions(&self.0.aggregate(&caller, id)?.head);
            let decisions = decisions.into_iter().map(party_decision).collect();
            Ok::<_, Refusal>(Decisions { decisions })
        };
        self.call("ListDecisions", request, list).await
    }
}

fn party_decision(decision: Decision) -> PartyDecision {
    PartyDecision {
        cooperative: decision.cooperative.to_string(),
        state: decision.state.to_string(),
        proposal_id: decision.proposal_id.map(String::from).unwrap_or_default(),
        proposal_status: decision.proposal_status.unwrap_or_default(),
    }
}
