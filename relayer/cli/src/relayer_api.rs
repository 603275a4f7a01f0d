//! A client for a relayer's REST API: signing forms, submissions and receipts.

use std::time::Duration;

use folkmoot_api::msg::ProposalId;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::{connection_failure, no_scheme, token_for};
use folkmoot_protocol::intake::{
    self, Code, Problem, ReceiptProof, ReceiptState, Submission, Submitted, paths,
};
use folkmoot_protocol::site_api::Route;
use reqwest::StatusCode;
use reqwest::header::RETRY_AFTER;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::CliError;

/// The interval at which a receipt is polled.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The timeout for a single request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);
const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// The longest `Retry-After` that is honoured when the relayer rate-limits a request.
const MAX_RETRY_DELAY: Duration = Duration::from_secs(10);
/// How many times a rate-limited request is retried.
const MAX_RETRIES: u32 = 6;

#[derive(Debug, Clone)]
pub struct RelayerApi {
    url: String,
    http: reqwest::Client,
}

/// The fields of a relayer's receipt that commands report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Receipt {
    pub receipt: String,
    pub state: ReceiptState,
    /// The hash of the transaction that includes it.
    pub tx: Option<String>,
    /// The height of that transaction's block.
    pub height: Option<u64>,
    /// Why it was rejected.
    pub reason: Option<String>,
    /// The error's code and values, if the group's contract rejected it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub contract_error: Option<String>,
    /// The extra fields that `folkmoot verify` needs, if a site has signed the receipt.
    #[serde(flatten)]
    pub signed: Option<Signed>,
}

/// A site's proof, and the fields of a receipt that `verify` needs with it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Signed {
    group: String,
    proposal: Option<ProposalId>,
    seat: u64,
    /// A partial export shows ballots by their signers.
    wallet: String,
    proof: Box<ReceiptProof>,
}

impl From<intake::Receipt> for Receipt {
    fn from(full: intake::Receipt) -> Self {
        let signed = full.seat.zip(full.proof).map(|(seat, proof)| Signed {
            group: full.group,
            proposal: full.proposal,
            seat,
            wallet: full.wallet,
            proof: Box::new(proof),
        });
        Self {
            receipt: full.receipt,
            state: full.state,
            tx: full.tx,
            height: full.height,
            reason: full.reason,
            contract_error: full.contract_error,
            signed,
        }
    }
}

impl Receipt {
    /// Returns the reason if the ballot or order was rejected.
    pub fn refusal(&self) -> Option<&str> {
        let reason = self.reason.as_deref().unwrap_or("no reason was given");
        (self.state == ReceiptState::Refused).then_some(reason)
    }

    /// Describes the status in one line.
    pub fn words(&self) -> String {
        let receipt = &self.receipt;
        match (&self.state, &self.tx, self.height) {
            (ReceiptState::Carried, Some(tx), Some(height)) => {
                format!("Submitted in transaction {tx} in block {height}; receipt {receipt}.")
            }
            (ReceiptState::Carried, _, _) => format!("Submitted; receipt {receipt}."),
            _ => format!("The relayer has it and will submit it; receipt {receipt}."),
        }
    }
}

impl RelayerApi {
    /// Creates a client. Fails if `url` isn't an HTTP or HTTPS address, or the HTTP client can't be built.
    pub fn at(url: &str) -> Result<Self, CliError> {
        check_address(url)?;
        let http = folkmoot_outbound::tls::http_client()
            .timeout(REQUEST_TIMEOUT)
            .build();
        Ok(Self {
            url: url.trim_end_matches('/').to_owned(),
            http: http.map_err(|error| unreachable(url, &error))?,
        })
    }

    /// Whether the relayer is running.
    pub async fn is_up(&self) -> bool {
        let probe = self.http.get(format!("{}/healthz", self.url));
        let response = probe.timeout(PROBE_TIMEOUT).send().await;
        response.is_ok_and(|response| !response.status().is_server_error())
    }

    /// Posts JSON to a path below `/api/v1/`. Fails if the relayer is unreachable or rejects the request.
    pub async fn post<R: DeserializeOwned>(
        &self,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Result<R, CliError> {
        let url = format!("{}/api/v1/{path}", self.url);
        self.send(|| self.http.post(&url).json(body)).await
    }

    /// Calls a route that needs no sign-in. `parameters` fill its path, in order.
    pub async fn get<R: DeserializeOwned>(
        &self,
        route: &Route<(), R>,
        parameters: &[&str],
    ) -> Result<R, CliError> {
        let url = format!("{}/{}", self.url, route.info.segments(parameters).join("/"));
        self.send(|| self.http.get(&url)).await
    }

    /// Like [`Self::post`], but returns only the problem that the relayer reports, if any.
    pub async fn problem_with(
        &self,
        path: &str,
        body: &(impl Serialize + Sync),
    ) -> Option<Problem> {
        let url = format!("{}/api/v1/{path}", self.url);
        let (status, body) = self.fetch(|| self.http.post(&url).json(body)).await.ok()?;
        serde_json::from_slice(body.as_bytes())
            .ok()
            .filter(|_| !status.is_success())
    }

    /// Submits a ballot or an order, and returns the receipt's ID.
    pub async fn submit(&self, group: &str, submission: &Submission) -> Result<String, CliError> {
        let submitted: Submitted = self.post(&submission.path(group), submission).await?;
        Ok(submitted.receipt)
    }

    /// Returns the URL at which a receipt can be read.
    pub fn receipt_url(&self, number: &str) -> String {
        format!("{}/api/v1/{}", self.url, paths::receipt(number))
    }

    /// Polls a receipt until it is final or `wait` has passed. Giving up doesn't stop the relayer from submitting it.
    pub async fn receipt(&self, number: &str, wait: Duration) -> Result<Receipt, CliError> {
        let url = self.receipt_url(number);
        let mut left = wait;
        loop {
            let response = self.send(|| self.http.get(&url)).await;
            let receipt: intake::Receipt = response.map_err(|error| {
                let what = format!(
                    "it was sent to the relayer, and may still be submitted; its receipt is {url}"
                );
                CliError::other(what, error)
            })?;
            if receipt.state != ReceiptState::Received || left.is_zero() {
                return Ok(receipt.into());
            }
            let pause = POLL_INTERVAL.min(left);
            SystemClock.sleep(pause).await;
            left = left.saturating_sub(pause);
        }
    }

    async fn send<R: DeserializeOwned>(
        &self,
        request: impl Fn() -> reqwest::RequestBuilder,
    ) -> Result<R, CliError> {
        let (status, body) = self.fetch(request).await?;
        self.read(status, &body)
    }

    /// Sends a request, and retries it if it needs a sign-in or is rate-limited for a short time.
    async fn fetch(
        &self,
        request: impl Fn() -> reqwest::RequestBuilder,
    ) -> Result<(StatusCode, String), CliError> {
        let failed = |error| unreachable(&self.url, &error);
        let mut retries = 0;
        let mut token = None;
        loop {
            let request = match &token {
                Some(token) => request().bearer_auth(token),
                None => request(),
            };
            let response = request.send().await.map_err(failed)?;
            let status = response.status();
            // A site takes the same token for its forms as for its node.
            if status == StatusCode::UNAUTHORIZED
                && token.is_none()
                && let Some(found) = token_for(&format!("{}/rpc", self.url)).await
            {
                let refused = |reason| CliError::refused(format!("relayer {}: {reason}", self.url));
                token = Some(found.map_err(refused)?);
                continue;
            }
            let pause = response.headers().get(RETRY_AFTER);
            let pause = pause.and_then(|pause| pause.to_str().ok()?.parse().ok());
            let pause = pause.map(Duration::from_secs);
            let body = response.text().await.map_err(failed)?;
            if let Some(pause) = pause
                && status == StatusCode::TOO_MANY_REQUESTS
                && pause <= MAX_RETRY_DELAY
                && retries < MAX_RETRIES
            {
                retries += 1;
                SystemClock.sleep(pause).await;
                continue;
            }
            return Ok((status, body));
        }
    }

    pub fn read<R: DeserializeOwned>(&self, status: StatusCode, body: &str) -> Result<R, CliError> {
        let url = &self.url;
        if !status.is_success() {
            let problem = problem(body);
            let Problem { code, .. } = serde_json::from_slice(body.as_bytes()).unwrap_or_default();
            if code == Code::CannotPay {
                let url = url.clone();
                return Err(CliError::RelayerCannotPay { url, problem });
            }
            return Err(if status.is_server_error() {
                CliError::refused(format!(
                    "relayer {url} is unavailable ({status}): {problem}"
                ))
            } else {
                CliError::RelayerRefused {
                    url: url.clone(),
                    status,
                    problem,
                }
            });
        }
        serde_json::from_slice(body.as_bytes()).map_err(|error| {
            let what = format!("relayer {url} gave an answer that can't be read");
            CliError::other(what, error)
        })
    }
}

/// Whether the relayer refused a request, as opposed to being down or giving an unreadable answer.
pub fn is_refusal(error: &CliError) -> bool {
    matches!(
        error,
        CliError::RelayerRefused { .. } | CliError::RelayerCannotPay { .. }
    )
}

/// Extracts the message of a problem document (RFC 9457), or else returns the start of the body.
pub fn problem(body: &str) -> String {
    let Problem { detail, title, .. } = serde_json::from_slice(body.as_bytes()).unwrap_or_default();
    [String::from(detail), title]
        .into_iter()
        .find(|text| !text.is_empty())
        .unwrap_or_else(|| body.chars().take(300).collect())
}

/// Rejects a relayer address that doesn't begin with `http://` or `https://`.
pub fn check_address(relayer: &str) -> Result<(), CliError> {
    no_scheme(relayer).map_or(Ok(()), |reason| {
        let text = format!("relayer address {relayer} can't be used: {reason}");
        Err(CliError::refused(text))
    })
}

fn unreachable(relayer: &str, error: &reqwest::Error) -> CliError {
    let reason = if error.is_timeout() {
        format!(
            "the request timed out after {} s",
            REQUEST_TIMEOUT.as_secs()
        )
    } else if error.is_connect() || error.is_builder() {
        connection_failure(relayer, error)
    } else {
        "the connection was lost".to_owned()
    };
    CliError::refused(format!("relayer {relayer} does not answer: {reason}"))
}
