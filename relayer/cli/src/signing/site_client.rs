//! Sends requests to a site's REST API, and explains its refusals.

use std::time::Duration;

use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::site_api::{Method, Route, RouteInfo};
use reqwest::header::CONTENT_TYPE;
use reqwest::redirect::Policy;
use reqwest::{Body, RequestBuilder, Response, StatusCode, Url};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{CliError, display};

/// Allows for making the keys of 10,000 invitations.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(120);
/// Allows for a large archive on a slow connection.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(24 * 3_600);

pub struct SiteClient {
    /// Such as `https://vote.example.org`.
    pub origin: String,
    http: reqwest::Client,
    /// The address of the key that signs in. `None` for a script's token.
    pub wallet: Option<String>,
}

impl SiteClient {
    pub fn new(address: &str) -> Result<Self, CliError> {
        let url = Url::parse(address)
            .ok()
            .filter(|url| matches!(url.scheme(), "http" | "https"));
        let url = url.ok_or_else(|| {
            CliError::refused(format!(
                "--relayer must be the address of the group's site, such as https://vote.example.org, but is {address:?}"
            ))
        })?;
        let http = folkmoot_outbound::tls::http_client()
            .redirect(Policy::none())
            .timeout(REQUEST_TIMEOUT);
        Ok(Self {
            origin: url.origin().ascii_serialization(),
            http: http.build().map_err(request_failed)?,
            wallet: None,
        })
    }

    /// `parameters` fill its path, in order.
    pub async fn call<I: Serialize, O: DeserializeOwned>(
        &self,
        token: Option<&str>,
        route: &Route<I, O>,
        parameters: &[&str],
        input: &I,
    ) -> Result<O, CliError> {
        let request = self.request(token, route.info, parameters)?;
        let request = match route.info.method {
            Method::Get => request.query(input),
            Method::Post => request.json(input),
        };
        let response = self.send(request).await?;
        parse_json(&response.text().await.map_err(request_failed)?)
    }

    /// Like [`Self::call`], for JSON of any size. The caller reads the response.
    pub async fn transfer(
        &self,
        token: &str,
        route: RouteInfo,
        parameters: &[&str],
        body: Option<Body>,
    ) -> Result<Response, CliError> {
        let mut request = self.request(Some(token), route, parameters)?;
        if let Some(body) = body {
            request = request.header(CONTENT_TYPE, "application/json").body(body);
        }
        self.send(request.timeout(TRANSFER_TIMEOUT)).await
    }

    fn request(
        &self,
        token: Option<&str>,
        route: RouteInfo,
        parameters: &[&str],
    ) -> Result<RequestBuilder, CliError> {
        let mut url = Url::parse(&self.origin)
            .map_err(|error| CliError::other("the site's address can't be read", error))?;
        if let Ok(mut path) = url.path_segments_mut() {
            path.clear().extend(route.segments(parameters));
        }
        let request = match route.method {
            Method::Get => self.http.get(url),
            Method::Post => self.http.post(url),
        };
        Ok(match token {
            Some(token) => request.bearer_auth(token),
            None => request,
        })
    }

    async fn send(&self, request: RequestBuilder) -> Result<Response, CliError> {
        let response = request.send().await.map_err(request_failed)?;
        let status = response.status();
        if status.is_success() {
            return Ok(response);
        }
        let body = response.text().await.map_err(request_failed)?;
        // A proxy in front of the site may have answered with a page of its own.
        let problem: Problem = parse_json(&body).unwrap_or_default();
        let explanation = match &problem.code {
            Code::NoSuchPath => return Err(self.unsupported()),
            code if code.as_str() == "/problems/members-only" => String::new(),
            Code::Other(_) if problem.detail != problem.title => {
                format!("{} {}", problem.title, problem.detail.as_str())
            }
            _ => problem.detail.into(),
        };
        Err(self.refusal(status, &explanation))
    }

    fn unsupported(&self) -> CliError {
        let feature = match self.wallet {
            Some(_) => "this command",
            None => "tokens for scripts",
        };
        CliError::refused(format!(
            "{} doesn't support {feature}: ask its host to update Folkmoot",
            self.origin
        ))
    }

    fn refusal(&self, status: StatusCode, explanation: &str) -> CliError {
        CliError::refused(match (explanation, status, &self.wallet) {
            (_, StatusCode::UNAUTHORIZED, None) => format!(
                "{} doesn't accept the token in FOLKMOOT_TOKEN: it may have expired, or been revoked",
                self.origin
            ),
            ("", StatusCode::FORBIDDEN, None) => {
                "the token in FOLKMOOT_TOKEN isn't for this group".to_owned()
            }
            ("", StatusCode::FORBIDDEN, Some(wallet)) => format!(
                "the site doesn't know {wallet} as a member of this group: choose a member's key with --key"
            ),
            ("", ..) => format!("{} responded with {status}", self.origin),
            (errors, ..) => format!("the site refused: {}", display::line(errors)),
        })
    }
}

fn parse_json<T: DeserializeOwned>(body: &str) -> Result<T, CliError> {
    serde_json::from_slice(body.as_bytes())
        .map_err(|error| CliError::other("the site's response can't be read", error))
}

fn request_failed(error: reqwest::Error) -> CliError {
    CliError::other("the site can't be reached", error)
}
