//! Submits proposals and ballots through the relayer. Each needs a signature from the member's wallet.

use std::sync::Arc;

use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_commons::wire::{NewProposal, NewVote, Results, Signature, Signing};
use folkmoot_commons::{Caller, Refusal, Rule, ensure};
use serde_json::{Value, json};
use uuid::Uuid;

use super::motions::Motions;
use super::proposals::Proposals;
use crate::event_store::EventStore;
use crate::relayer::Relayer;

pub(crate) struct Voting {
    store: Arc<EventStore>,
    motions: Arc<Motions>,
    proposals: Arc<Proposals>,
    relayer: Arc<dyn Relayer>,
}

impl Voting {
    pub fn new(
        store: &Arc<EventStore>,
        motions: &Arc<Motions>,
        proposals: &Arc<Proposals>,
        relayer: &Arc<dyn Relayer>,
    ) -> Self {
        Self {
            store: Arc::clone(store),
            motions: Arc::clone(motions),
            proposals: Arc::clone(proposals),
            relayer: Arc::clone(relayer),
        }
    }

    /// Opens a proposal at the relayer's expense.
    ///
    /// Without a signature, it only returns the text to sign.
    pub async fn propose(&self, caller: &Caller, new: NewProposal) -> Result<Signing, Refusal> {
        let (group, mut proposal) = match new
            .aggregate_id
            .map(|id| self.store.aggregate(caller, id))
            .transpose()?
        {
            Some(about) => {
                let decider = if about.cooperative().is_some() {
                    about.head.id
                } else {
                    caller.acting()?.cooperative
                };
                (
                    self.store.group_of(decider)?,
                    self.motions.proposal_for(&about.head, decider)?,
                )
            }
            None => (
                self.proposals.own_group(caller)?,
                ProposalSpec {
                    title: String::new(),
                    text: Text::None,
                    actions: Vec::new(),
                    parties: Vec::new(),
                },
            ),
        };
        proposal.title = new.title.unwrap_or(proposal.title);
        if let Some(text) = new.description {
            ensure!(
                proposal.text == Text::None,
                Invalid,
                "a payment has its terms as its text, and takes no description"
            );
            proposal.text = Text::Stored(text);
        }
        ensure!(
            !proposal.title.is_empty(),
            Invalid,
            "a proposal needs a title or an aggregate_id"
        );
        let request = json!({ "wallet": caller.wallet, "act": ExecuteMsg::Propose { proposal }, "expires": new.signed.as_ref().map(|signed| signed.expires) });
        let form = self
            .relayer
            .post(&format!("groups/{group}/order-form"), request)
            .await?;
        self.submit_signed(
            caller,
            &format!("groups/{group}/orders"),
            form["order"].clone(),
            &form,
            new.signed,
        )
        .await
    }

    /// Casts a ballot at the relayer's expense.
    ///
    /// Without a signature, it only returns the text to sign.
    pub async fn vote(&self, caller: &Caller, id: Uuid, new: NewVote) -> Result<Signing, Refusal> {
        let Results {
            group, proposal, ..
        } = self.proposals.results(caller, id)?;
        let (path, request) = (
            format!("groups/{group}/proposals/{proposal}"),
            json!({ "wallet": caller.wallet, "choice": new.vote_type, "reason": new.reasoning }),
        );
        let form = self
            .relayer
            .post(&format!("{path}/ballot-form"), request)
            .await?;
        let ballot = ["choice", "reason", "revision", "expires"]
            .into_iter()
            .map(|key| (key, form[key].clone()))
            .collect();
        self.submit_signed(
            caller,
            &format!("{path}/ballots"),
            ballot,
            &form,
            new.signed,
        )
        .await
    }

    /// Returns the receipt of a proposal or vote, in the format of the relayer's REST API.
    pub async fn receipt(&self, receipt: &str) -> Result<Value, Refusal> {
        ensure!(
            receipt.bytes().all(|byte| byte.is_ascii_alphanumeric()),
            Unknown,
            "there is no receipt {receipt:?}"
        );
        self.relayer.get(&format!("receipts/{receipt}")).await
    }

    /// Returns the text to sign from a relayer's form, and submits `body` if the caller has signed it.
    async fn submit_signed(
        &self,
        caller: &Caller,
        path: &str,
        mut body: Value,
        form: &Value,
        signed: Option<Signature>,
    ) -> Result<Signing, Refusal> {
        let field = |key: &str| form[key].as_str().unwrap_or_default();
        let mut signing = Signing {
            text: field("text").to_owned(),
            typed_data: form["typed_data"].clone(),
            expires: body["expires"].as_u64().unwrap_or_default(),
            receipt: None,
        };
        if let Some(Signature { signature, .. }) = signed {
            let wallet = folkmoot_wallets::wallet_of(&caller.wallet)
                .map_err(|error| Rule::Invalid.because(error))?;
            let digest = hex::FromHex::from_hex(field("digest"))
                .map_err(|error| Rule::Unavailable.because(error))?;
            let signature =
                folkmoot_wallets::normalize_signature(&wallet, &signature, &digest, &signing.text)
                    .map_err(|error| Rule::Forbidden.because(error))?;
            body["signatures"] = json!([signature]);
            signing.receipt = self.relayer.post(path, body).await?["receipt"]
                .as_str()
                .map(str::to_owned);
        }
        Ok(signing)
    }
}
