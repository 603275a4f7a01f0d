//! Gives the web app and the commons access to the relayer: signed messages, transactions and the creation of groups.

use std::sync::Arc;

use async_trait::async_trait;
use cosmos_sdk_proto::Any;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::founding::SetUp;
use folkmoot_api::invitation::{BatchSpec, InvitationClaim};
use folkmoot_api::joint_books::BooksTerms;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::clock::{Clock, Uptime};
use folkmoot_chain::{Client, execute};
use folkmoot_detail::detail;
use folkmoot_engine::intake::problems::{node_error, refused, starting};
use folkmoot_founding::{Batch, CodeInfo, Founding, FoundingError};
use folkmoot_pages::{Call, Intake, Refusal};
use folkmoot_protocol::intake::{Problem, Service};
use folkmoot_protocol::links::Links;
use folkmoot_rules::SeatId;
use serde_json::Value;

use super::AppState;
use super::ballot_boxes::BallotBoxes;
use super::group_code::GroupCode;
use crate::config::MAX_HOSTED;

/// The creation of all groups shares one group's daily budget, under this name.
const FOUNDINGS: &str = "foundings";

/// Implements the traits through which the web app and the commons reach the relayer.
pub(crate) struct LocalClient {
    state: AppState,
    /// The contract code for new groups.
    code_id: Option<u64>,
    boxes: BallotBoxes,
    code: GroupCode,
}

impl LocalClient {
    pub(crate) fn new(state: AppState, code_id: Option<u64>) -> Self {
        Self {
            state,
            code_id,
            boxes: BallotBoxes::default(),
            code: GroupCode::default(),
        }
    }

    /// Sends the messages that create a group, unless it exists, and starts relaying for it.
    async fn create(
        &self,
        founding: &Founding,
        messages: Result<Vec<Any>, FoundingError>,
    ) -> Result<(), Refusal> {
        let AppState {
            context,
            engine,
            intake,
            ..
        } = &self.state;
        let writer = intake.sponsor_of(FOUNDINGS)?;
        let planned = founding
            .address()
            .and_then(|address| Ok((address, messages?)));
        let (address, messages) = planned.map_err(|error| refused(error.to_string()))?;
        if engine.is_dropped(&address) {
            let why = detail!("group-dropped", group = address);
            return Err(refused(why).into());
        }
        let existing = context.client.contract_info(&address).await;
        if existing.map_err(node_error)?.is_none() {
            intake.sponsor(&writer, FOUNDINGS, messages).await?;
        }
        Ok(engine.host(&address).await.map_err(|_| starting())?)
    }
}

fn flatten(batches: Vec<Batch>) -> Vec<Any> {
    batches.into_iter().flat_map(|one| one.messages).collect()
}

#[async_trait]
impl Intake for LocalClient {
    fn service(&self) -> Box<dyn Service + '_> {
        Box::new(self.state.intake.clone())
    }

    async fn call(&self, group: &str, seat: SeatId, message: &ExecuteMsg) -> Result<u64, Refusal> {
        Ok(self.state.intake.sponsor_call(group, seat, message).await?)
    }

    async fn draft(&self, call: Call<'_>) -> Result<Value, Refusal> {
        self.state.limiter.count_transaction(call.from)?;
        Ok(self.state.intake.draft_transaction(call).await?)
    }

    async fn send(&self, call: Call<'_>, answer: &Value) -> Result<(u64, String), Refusal> {
        self.state.limiter.count_transaction(call.from)?;
        Ok(self.state.intake.send_transaction(call, answer).await?)
    }

    async fn founder(&self) -> Result<(String, CodeInfo), Refusal> {
        self.state.limiter.count_founding()?;
        let groups = self.state.context.accounts.operated().len();
        if groups >= MAX_HOSTED {
            let why = detail!("too-many-groups", groups, max_groups = MAX_HOSTED);
            return Err(refused(why).into());
        }
        let id = self.code_id.unwrap_or_default();
        let code = self.state.context.client.code_info(id).await;
        let code = code
            .map_err(node_error)?
            .ok_or_else(|| refused(detail!("code-id-unknown", id)))?;
        let writer = self.state.intake.sponsor_of(FOUNDINGS)?;
        Ok((writer.address().to_owned(), code))
    }

    async fn found(&self, founding: &Founding) -> Result<(), Refusal> {
        let messages = founding.batches(None).map(flatten);
        self.create(founding, messages).await
    }

    async fn found_with_invitations(
        &self,
        founding: &Founding,
        invitations: BatchSpec,
        wait_until: u64,
    ) -> Result<(), Refusal> {
        let messages = founding.with_invitations(invitations, wait_until);
        self.create(founding, messages).await
    }

    async fn found_with_bylaws(
        &self,
        founding: &Founding,
        bylaws: &Bylaws,
        invitations: Option<(BatchSpec, u64)>,
    ) -> Result<(), Refusal> {
        let bylaws = Some(bylaws);
        let messages = match invitations {
            Some((batch, until)) => founding.with_invitations_and_bylaws(batch, until, bylaws),
            None => founding.batches_with_bylaws(None, bylaws).map(flatten),
        };
        self.create(founding, messages).await
    }

    async fn found_with_set_up(
        &self,
        founding: &Founding,
        invitations: Option<(BatchSpec, u64)>,
        bylaws: Option<&Bylaws>,
        set_up: SetUp,
    ) -> Result<(), Refusal> {
        let messages = founding.with_set_up(invitations, bylaws, set_up);
        self.create(founding, messages).await
    }

    async fn found_venture(
        &self,
        founding: &Founding,
        terms: BooksTerms,
        agree_by: u64,
    ) -> Result<(), Refusal> {
        let messages = founding.with_venture_terms(terms, agree_by);
        self.create(founding, messages).await
    }

    async fn ballot_box(&self) -> Result<String, Refusal> {
        let (client, intake) = (&self.state.context.client, &self.state.intake);
        Ok(self.boxes.ensure(client, intake, FOUNDINGS).await?)
    }

    async fn is_standard_box(&self, address: &str) -> Result<bool, Refusal> {
        let client = &self.state.context.client;
        Ok(self.boxes.is_standard(client, address).await?)
    }

    async fn upgrades_by_vote(&self) -> Result<bool, Refusal> {
        Ok(!self.code.is_native(&self.state.context.client).await?)
    }

    async fn current_code(&self) -> Result<u64, Refusal> {
        let client = &self.state.context.client;
        Ok(self
            .code
            .ensure(client, &self.state.intake, FOUNDINGS, self.code_id)
            .await?)
    }

    async fn is_current_code(&self, id: u64) -> Result<bool, Refusal> {
        Ok(self.code.is_current(&self.state.context.client, id).await?)
    }

    async fn current_ballot_box(&self) -> Result<String, Refusal> {
        let client = &self.state.context.client;
        Ok(self
            .boxes
            .ensure_current(client, &self.state.intake, FOUNDINGS)
            .await?)
    }

    async fn is_earlier_box(&self, address: &str) -> Result<bool, Refusal> {
        let client = &self.state.context.client;
        Ok(self.boxes.is_earlier(client, address).await?)
    }

    fn uptime(&self) -> Uptime {
        self.state.context.clock.uptime()
    }

    fn links(&self) -> Option<&dyn Links> {
        Some(&self.state.links)
    }

    fn chain(&self) -> Option<&Client> {
        Some(&self.state.context.client)
    }

    async fn claim_invitation(&self, group: &str, claim: InvitationClaim) -> Result<u64, Refusal> {
        let intake = &self.state.intake;
        let (writer, claim) = (
            intake.sponsor_of(group)?,
            ExecuteMsg::ClaimInvitation(claim.into()),
        );
        intake.check_texts(group, claim.clone()).await?;
        let call = execute(writer.address(), group, &claim, Vec::new()).map_err(node_error)?;
        Ok(intake.sponsor(&writer, group, vec![call]).await?)
    }

    fn now(&self) -> u64 {
        self.state.context.clock.now()
    }

    fn clock(&self) -> Arc<dyn Clock> {
        Arc::clone(&self.state.context.clock)
    }

    fn group_signer(&self, group: &str) -> Option<Arc<dyn folkmoot_chain::Signer>> {
        self.state.context.accounts.signer(group)
    }
}

#[async_trait]
impl folkmoot_hub::Relayer for LocalClient {
    async fn seal(
        &self,
        group: &str,
        wallet: &str,
        act: ExecuteMsg,
    ) -> Result<ExecuteMsg, Problem> {
        let Some(sealer) = self.state.sealer.get() else {
            return Ok(act);
        };
        Box::pin(sealer.seal(group, wallet, act)).await
    }

    fn is_suspended(&self, group: &str) -> bool {
        self.state.intake.is_suspended(group)
    }

    fn may_read(&self, wallet: &str, group: &str) -> bool {
        let check = self.state.read_check.get();
        self.state.hosting.is_none() || check.is_some_and(|may_read| may_read(wallet, group))
    }

    fn signer(&self, group: &str) -> Option<Arc<dyn folkmoot_chain::Signer>> {
        self.state.context.accounts.signer(group)
    }

    fn service(&self) -> Box<dyn Service + '_> {
        Box::new(self.state.intake.clone())
    }
}
