//! A message that is waiting for signatures. Each request has its own URL, so it survives a reload, and another device
//! or another signer of the seat can complete it.

use cosmwasm_std::HexBinary;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::msg::{ExecuteMsg, SignedBallot, SignedOrder, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{self, Message};
use folkmoot_rules::{ProposalId, SeatId, Seconds};
use folkmoot_services::deciding::choices::Choices;
use folkmoot_services::preflight::Warning;
use folkmoot_services::register::unsigned::Prepared;
use folkmoot_services::sessions::Expiring;
use folkmoot_wallets::NormalizeError;
use folkmoot_wallets::{normalize_signature, normalize_text_signature};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::member_list::restore_list;
use crate::error::Refusal;
use crate::request::{Answer, RequestContext, Submission};

#[derive(Serialize, Deserialize)]
pub(crate) struct SigningRequest {
    pub(crate) kind: SigningKind,
    pub(crate) group: String,
    pub(crate) message: Message,
    /// How many of the seat's wallets must sign.
    pub(crate) needed: usize,
    /// The wallets that may sign and haven't yet.
    pub(crate) wallets: Vec<Wallet>,
    pub(crate) signatures: Vec<WalletSignature>,
    /// The form that led to this request.
    pub(crate) submission: Submission,
    /// The [browser ID](crate::request::RequestContext::browser_id) of the request's creator. A sign-in is valid only in that browser.
    pub(crate) author: String,
    /// Whether it has private data, so that only its signers may see it, after signing in.
    #[serde(default)]
    pub(super) is_private: bool,
    /// The ID of the receipt, once the message has been submitted.
    pub(crate) receipt: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub(crate) enum SigningKind {
    Ballot {
        proposal: ProposalId,
        ballot: SignedBallot,
        /// The version of the proposal that the message names.
        content_hash: HexBinary,
    },
    Order {
        order: SignedOrder,
        /// The catalog key of the action's name.
        name: String,
        /// The fields that the member filled in.
        summary: Vec<(String, String)>,
        #[serde(default)]
        warnings: Vec<Warning>,
        /// Who else could decide a proposal.
        #[serde(default)]
        choices: Choices,
        /// Whether the proposer can vote Yes with the same signature.
        #[serde(default)]
        may_vote: bool,
    },
    SignIn {
        nonce: String,
        issued: u64,
    },
    BankDetails {
        seat: SeatId,
        details: String,
    },
    GroupAccount {
        seat: SeatId,
        id: String,
        details: String,
    },
    Minutes {
        meeting: i64,
        seat: SeatId,
        text: String,
        /// Where the closing notes begin in the text.
        #[serde(default)]
        notes_start: Option<usize>,
        #[serde(default)]
        codes_start: Option<usize>,
    },
}

impl SigningRequest {
    /// Gives the form back the values that aren't stored with the request, if the visitor may have them.
    pub(crate) async fn restore_form(&mut self, req: &RequestContext) {
        if let SigningKind::Order { order, .. } = &self.kind {
            restore_list(req, &self.group, &order.act, &mut self.submission).await;
        }
    }
}

impl Expiring for SigningRequest {
    const KIND: &'static str = "signing";
    const LIFETIME: Seconds = Seconds::days(1);

    /// A lone signer who loses a ballot's request only has to vote again. Once it has a receipt, the relayer holds the
    /// ballot.
    fn needs_sync(&self) -> bool {
        !matches!(self.kind, SigningKind::Ballot { .. }) || self.needed > 1
    }
}

/// Whether an order casts a ballot in an election or a secret vote.
fn is_box_ballot(order: &SignedOrder) -> bool {
    matches!(
        *order.act,
        ExecuteMsg::BallotBox {
            request: Request::Vote { .. } | Request::SecretVote { .. },
            ..
        }
    )
}

impl SigningKind {
    /// Redirects to the page for signing, or to the receipt.
    pub(crate) fn continue_at(&self, path: String) -> Answer {
        match self {
            Self::Ballot { .. } => Answer::NextVotingStep(path),
            Self::Order { order, .. } if is_box_ballot(order) => Answer::NextVotingStep(path),
            _ => Answer::redirect(path),
        }
    }

    /// False if the signed message stays on this site.
    pub(super) const fn is_relayed(&self) -> bool {
        matches!(self, Self::Ballot { .. } | Self::Order { .. })
    }

    /// Like [`Self::submit`], and lets the members read the hidden texts that the message refers to.
    pub(crate) async fn submit_and_publish(
        &self,
        req: &RequestContext,
        group: &str,
        signatures: Vec<WalletSignature>,
    ) -> Result<String, Refusal> {
        req.services().mail_hints.only_caller();
        let texts = self.texts(req).await?;
        texts.keep(&req.site.db).await?;
        let submitted = self.submit(req, group, signatures).await;
        // The relayer doesn't hold a message that it has refused, and the message can be retried only until it expires.
        let is_refused = (submitted.as_ref()).is_err_and(|refusal| self.is_refused_by(refusal));
        if is_refused && let Some(expires) = self.expires() {
            texts.expire_at(&req.site.db, expires).await?;
        }
        let receipt = submitted?;
        // If this fails, the texts are published once the chain refers to them.
        drop(texts.publish(&req.site.db).await);
        Ok(receipt)
    }

    /// Whether an error from [`Self::submit`] shows that the relayer hasn't stored the message.
    fn is_refused_by(&self, refusal: &Refusal) -> bool {
        match self {
            // Storing a ballot is the last step that can fail.
            Self::Ballot { .. } => !refusal.is_problem(&intake::Code::DatabaseUnavailable),
            _ => refusal.status.is_client_error(),
        }
    }

    /// Submits the ballot or order to the relayer, and returns the ID of its receipt.
    pub(super) async fn submit(
        &self,
        req: &RequestContext,
        group: &str,
        signatures: Vec<WalletSignature>,
    ) -> Result<String, Refusal> {
        let service = req.site.service();
        match self {
            Self::Ballot {
                proposal, ballot, ..
            } => {
                let mut signed = ballot.clone();
                signed.signatures = signatures;
                Ok(service.submit_ballot(group, *proposal, signed).await?)
            }
            Self::Order { order, .. } => {
                let mut signed = order.clone();
                signed.signatures = signatures;
                Ok(service.submit_order(group, signed).await?)
            }
            Self::SignIn { .. }
            | Self::BankDetails { .. }
            | Self::GroupAccount { .. }
            | Self::Minutes { .. } => Err(Refusal::missing("paper-gone")),
        }
    }

    /// Returns the visitor's hidden texts that the ballot or order refers to.
    pub(crate) async fn texts(&self, req: &RequestContext) -> Result<Prepared, Refusal> {
        let message = match self {
            Self::Ballot { ballot, .. } => json!(ballot.reason),
            Self::Order { order, .. } => json!(order.act),
            Self::SignIn { .. }
            | Self::BankDetails { .. }
            | Self::GroupAccount { .. }
            | Self::Minutes { .. } => Value::Null,
        };
        Ok(Prepared::of(req.services(), &message).await?)
    }

    /// Returns the Unix time from which the contract refuses the ballot or order.
    const fn expires(&self) -> Option<u64> {
        match self {
            Self::Ballot { ballot, .. } => Some(ballot.expires),
            Self::Order { order, .. } => Some(order.expires),
            Self::SignIn { .. }
            | Self::BankDetails { .. }
            | Self::GroupAccount { .. }
            | Self::Minutes { .. } => None,
        }
    }
}

impl SigningRequest {
    /// Refuses a visitor who may not see the request. Its link alone isn't enough, because a browser's history keeps that.
    pub(crate) fn check_reader(&self, req: &RequestContext) -> Result<(), Refusal> {
        let is_private = match self.kind {
            SigningKind::BankDetails { .. }
            | SigningKind::GroupAccount { .. }
            | SigningKind::Minutes { .. } => true,
            SigningKind::Ballot { .. } | SigningKind::Order { .. } => self.is_private,
            SigningKind::SignIn { .. } => false,
        };
        let signed = self.signatures.iter().map(|signature| &signature.wallet);
        let mut signers = self.wallets.iter().chain(signed);
        match req.signed_in() {
            _ if !is_private => Ok(()),
            Some(key) if signers.any(|wallet| wallet.key() == key) => Ok(()),
            Some(_) => Err(Refusal::forbidden("signer-only")),
            None => Err(Refusal::members_only()),
        }
    }

    /// Only its author can change a request, and only until somebody has signed it.
    pub(super) fn is_changeable(&self, req: &RequestContext) -> bool {
        self.author == req.browser_id() && self.signatures.is_empty()
    }

    /// Returns the number of signatures that are still needed.
    pub(crate) fn missing(&self) -> usize {
        self.needed.saturating_sub(self.signatures.len())
    }

    /// Extracts the signature from a wallet's response, and checks that it is from a wallet that may sign.
    pub(crate) fn read(&self, answer: &str) -> Result<WalletSignature, Refusal> {
        let (answer, text) = (parse_answer(answer), &self.message.text);
        let mut refusal = Refusal::forbidden("signature-foreign");
        for wallet in &self.wallets {
            let verified = match self.kind {
                SigningKind::Ballot { .. } | SigningKind::Order { .. } => {
                    let mut digest = [0; 32];
                    hex::decode_to_slice(&self.message.digest, &mut digest)
                        .map_err(|error| refusal.clone().because(error))?;
                    normalize_signature(wallet, &answer, &digest, text)
                }
                _ => normalize_text_signature(wallet, &answer, text),
            };
            match verified {
                Ok(signature) => return Ok(signature),
                Err(error) => refusal = wrong_signer(&answer, wallet, &error),
            }
        }
        Err(refusal)
    }

    pub(crate) fn add(&mut self, signature: WalletSignature) {
        if self.missing() > 0 && self.wallets.contains(&signature.wallet) {
            self.wallets.retain(|wallet| *wallet != signature.wallet);
            self.signatures.push(signature);
        }
    }
}

/// Explains why a response isn't a wallet's signature. Keys and formats mean nothing to the owner of a passkey.
pub(crate) fn wrong_signer(answer: &Value, wallet: &Wallet, error: &NormalizeError) -> Refusal {
    match answer.get("authenticatorData") {
        Some(_) => Refusal::forbidden("wrong-passkey"),
        None => Refusal::forbidden("signature-foreign").because(detail!(
            "wallet-invalid",
            wallet,
            reason = error.detail()
        )),
    }
}

/// Parses a wallet's response, which is either a JSON object or an encoded signature.
pub(crate) fn parse_answer(answer: &str) -> Value {
    serde_json::from_slice(answer.as_bytes())
        .ok()
        .filter(Value::is_object)
        .unwrap_or_else(|| answer.into())
}
