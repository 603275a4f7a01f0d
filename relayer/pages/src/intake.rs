//! The interface through which the web app reaches the relayer.

use std::sync::Arc;

use async_trait::async_trait;
use axum::http::StatusCode;
use cosmwasm_std::Coin;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_chain::Signer;
use folkmoot_founding::{CodeInfo, Founding};
use folkmoot_rules::SeatId;
use folkmoot_words::Words;
use serde_json::Value;

/// A contract call that a member sends and pays for from their own account.
#[derive(Debug, Clone, Copy)]
pub struct Call<'a> {
    /// The client's IP address, or `None` if the client is exempt from rate limits.
    pub from: Option<std::net::IpAddr>,
    /// The member's account.
    pub sender: &'a str,
    /// The address of the group's contract.
    pub group: &'a str,
    /// The message to execute.
    pub message: &'a ExecuteMsg,
    /// The coins to send with the message.
    pub funds: &'a [Coin],
}

/// The relayer, as the web app uses it: for queries, signed messages and the creation of groups.
#[async_trait]
pub trait Intake: Send + Sync {
    /// Calls the REST API (`docs/api.md`) at a path under `/api/v1/`. Uses POST if there is a body.
    async fn ask(&self, path: &str, body: Option<Value>) -> Result<Value, Refusal>;

    /// Sends a permissionless message at a seat's request and the group's expense. Returns the block height.
    async fn call(&self, group: &str, seat: SeatId, message: &ExecuteMsg) -> Result<u64, Refusal>;

    /// Builds the amino document that a Cosmos wallet signs to send the call itself.
    async fn draft(&self, call: Call<'_>) -> Result<Value, Refusal>;

    /// Broadcasts a drafted call with the wallet's signed response. Returns the block height and the transaction hash.
    async fn send(&self, call: Call<'_>, answer: &Value) -> Result<(u64, String), Refusal>;

    /// Returns the account that creates groups, and the contract code that they run.
    async fn founder(&self) -> Result<(String, CodeInfo), Refusal>;

    /// Creates a group unless it already exists, and starts relaying for it.
    async fn found(&self, founding: &Founding) -> Result<(), Refusal>;

    /// Returns the relayer's wall clock in Unix seconds.
    fn now(&self) -> u64;

    /// The key of a group's account, for signing downloads. By default there is none, and downloads are unsigned.
    fn group_signer(&self, _group: &str) -> Option<Arc<dyn Signer>> {
        None
    }
}

/// The reason why a request failed, with its HTTP status.
#[derive(Debug, Clone)]
pub struct Refusal {
    pub(crate) status: StatusCode,
    /// The problem type, as the REST API names it.
    slug: String,
    /// The specifics, such as amounts and limits, in English.
    pub(crate) detail: String,
}

impl Refusal {
    /// Converts a problem details object from the REST API.
    pub fn of_problem(problem: &Value) -> Self {
        let text = |key: &str| problem[key].as_str().unwrap_or_default();
        let status = problem["status"]
            .to_string()
            .parse()
            .unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
        Self::new(status, text("type").trim_start_matches("/problems/")).because(text("detail"))
    }

    pub(crate) fn new(status: StatusCode, slug: &str) -> Self {
        Self {
            status,
            slug: slug.to_owned(),
            detail: String::new(),
        }
    }

    pub(crate) fn missing(slug: &str) -> Self {
        Self::new(StatusCode::NOT_FOUND, slug)
    }

    pub(crate) fn forbidden(slug: &str) -> Self {
        Self::new(StatusCode::FORBIDDEN, slug)
    }

    pub(crate) fn because(self, detail: impl ToString) -> Self {
        Self {
            detail: detail.to_string(),
            ..self
        }
    }

    /// Explains what happened and what to do about it, in the reader's language.
    pub(crate) fn sentence(&self, words: &Words) -> String {
        let slug = match self.slug.as_str() {
            slug if words.knows(&format!("problem-{slug}")) => slug,
            _ if self.status.is_server_error() => "try-later",
            _ => "refused",
        };
        words.term("problem", slug)
    }
}

impl From<folkmoot_commons::Refusal> for Refusal {
    fn from(folkmoot_commons::Refusal { rule, detail }: folkmoot_commons::Refusal) -> Self {
        let status = StatusCode::from_u16(rule.status()).unwrap_or(StatusCode::SERVICE_UNAVAILABLE);
        Self::new(status, &format!("commons-{rule}")).because(detail)
    }
}

impl From<Refusal> for folkmoot_commons::Refusal {
    fn from(refusal: Refusal) -> Self {
        let kind = refusal.slug.trim_start_matches("commons-").to_owned();
        folkmoot_commons::wire::Problem {
            kind,
            title: String::new(),
            status: refusal.status.as_u16(),
            detail: refusal.detail,
        }
        .into()
    }
}
