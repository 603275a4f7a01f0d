//! Gives the web app and the commons access to the relayer: signed messages, transactions and the creation of groups.

use std::sync::Arc;

use async_trait::async_trait;
use cosmos_sdk_proto::Any;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::{BroadcastHook, Job, PendingTx, TxHash, WriteError, Writer, execute};
use folkmoot_engine::Context;
use folkmoot_engine::accounts::CARRY_ORDERS;
use folkmoot_founding::{CodeInfo, Founding};
use folkmoot_pages::{Call, Intake, Refusal};
use folkmoot_protocol::intake::{self, Code, Service};
use folkmoot_rules::SeatId;
use folkmoot_store::StoreError;
use serde_json::Value;

use super::{AppState, Problem, admission, transactions};
use crate::config::MAX_HOSTED;

/// The creation of all groups shares one group's daily budget, under this name.
const FOUNDINGS: &str = "foundings";

/// Implements the traits through which the web app and the commons reach the relayer.
pub(crate) struct LocalClient {
    state: AppState,
    /// The contract code for new groups.
    code_id: Option<u64>,
}

impl LocalClient {
    pub(crate) fn new(state: AppState, code_id: Option<u64>) -> Self {
        Self { state, code_id }
    }

    /// Sends messages within a group's budget. Returns the height of their block.
    async fn write(
        &self,
        writer: &Writer,
        group: &str,
        messages: Vec<Any>,
    ) -> Result<u64, Problem> {
        let context = &self.state.context;
        admission::check_payer(&self.state, group, CARRY_ORDERS, context.pulse.chain_time())
            .await?;
        let charge = BudgetCharge {
            context: context.clone(),
            group: group.to_owned(),
        };
        Ok(writer
            .write(Job::of(messages).announced_to(Arc::new(charge)))
            .await
            .map_err(unwritten)?
            .height)
    }

    fn writer(&self, group: &str) -> Result<Writer, Problem> {
        let writer = self.state.context.any_writer(group);
        writer.map_err(|error| {
            Problem::new(Code::NoCarrier, error.to_string())
                .titled("Nothing is carried for it here")
        })
    }
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Self {
        intake::Problem::from(problem).into()
    }
}

#[async_trait]
impl Intake for LocalClient {
    fn service(&self) -> Box<dyn Service + '_> {
        Box::new(self.state.clone())
    }

    async fn call(&self, group: &str, seat: SeatId, message: &ExecuteMsg) -> Result<u64, Refusal> {
        self.state.limiter.count_for_seat(group, seat)?;
        let writer = self.writer(group)?;
        let call = execute(writer.address(), group, message, Vec::new()).map_err(Problem::from)?;
        Ok(self.write(&writer, group, vec![call]).await?)
    }

    async fn draft(&self, call: Call<'_>) -> Result<Value, Refusal> {
        self.state.limiter.count_transaction(call.from)?;
        Ok(transactions::draft(&self.state.context, call).await?)
    }

    async fn send(&self, call: Call<'_>, answer: &Value) -> Result<(u64, String), Refusal> {
        self.state.limiter.count_transaction(call.from)?;
        Ok(transactions::send(&self.state.context, call, answer).await?)
    }

    async fn founder(&self) -> Result<(String, CodeInfo), Refusal> {
        self.state.limiter.count_founding()?;
        let groups = self.state.context.accounts.operated().len();
        if groups >= MAX_HOSTED {
            let why = format!(
                "this relayer works for {groups} groups, and founds none beyond {MAX_HOSTED}"
            );
            return Err(transactions::refused(&why).into());
        }
        let id = self.code_id.unwrap_or_default();
        let code = self
            .state
            .context
            .client
            .code_info(id)
            .await
            .map_err(Problem::from)?;
        let code = code.ok_or_else(|| {
            transactions::refused(&format!(
                "this relayer's code_id is {id}, and there is no such code"
            ))
        })?;
        Ok((self.writer(FOUNDINGS)?.address().to_owned(), code))
    }

    async fn found(&self, founding: &Founding) -> Result<(), Refusal> {
        let (context, writer) = (&self.state.context, self.writer(FOUNDINGS)?);
        let planned = founding
            .address()
            .and_then(|address| Ok((address, founding.batches(None)?)));
        let (address, batches) =
            planned.map_err(|error| transactions::refused(&error.to_string()))?;
        if self.state.engine.is_dropped(&address) {
            let why = format!("whoever runs this site has dropped group {address}");
            return Err(transactions::refused(&why).into());
        }
        if context
            .client
            .contract_info(&address)
            .await
            .map_err(Problem::from)?
            .is_none()
        {
            self.write(
                &writer,
                FOUNDINGS,
                batches
                    .into_iter()
                    .flat_map(|batch| batch.messages)
                    .collect(),
            )
            .await?;
        }
        Ok(self
            .state
            .engine
            .host(&address)
            .await
            .map_err(|_| Problem::starting())?)
    }

    fn now(&self) -> u64 {
        self.state.context.clock.now()
    }

    fn group_signer(&self, group: &str) -> Option<Arc<dyn folkmoot_chain::Signer>> {
        self.state.context.accounts.signer(group)
    }
}

impl folkmoot_hub::Relayer for LocalClient {
    fn signer(&self, group: &str) -> Option<Arc<dyn folkmoot_chain::Signer>> {
        self.state.context.accounts.signer(group)
    }

    fn service(&self) -> Box<dyn Service + '_> {
        Box::new(self.state.clone())
    }
}

fn unwritten(error: WriteError) -> Problem {
    match error.refusal() {
        Some(refusal) => transactions::refused(&refusal.log),
        None => Problem::new(Code::NotSent, error.to_string()),
    }
}

/// Charges a transaction to a group's budget for orders.
struct BudgetCharge {
    context: Context,
    group: String,
}

#[async_trait]
impl BroadcastHook for BudgetCharge {
    async fn signed(&self, pending: &PendingTx) -> Result<(), String> {
        let noting = async {
            let mut store = self.context.store.begin().await?;
            let allowed = self
                .context
                .record_fee(store.as_mut(), &self.group, CARRY_ORDERS, pending)
                .await?;
            store.save().await.map(|()| allowed)
        };
        noting
            .await
            .map_err(|error: StoreError| error.to_string())?
    }

    async fn included(&self, hash: TxHash) {
        self.context.mark_paid(&hash.to_string()).await;
    }
}
