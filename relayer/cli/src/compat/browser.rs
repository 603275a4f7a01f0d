//! Acts as a browser towards a site that has no REST routes for private data: cookies, CSRF tokens and forms.

use std::path::Path;

use cookie::Cookie;
use folkmoot_protocol::intake::Problem;
use folkmoot_protocol::site::SignInChallenge;
use reqwest::header::{ACCEPT, CONTENT_TYPE, COOKIE, SET_COOKIE};
use reqwest::{RequestBuilder, Response, StatusCode};
use serde::de::DeserializeOwned;

use crate::signing::site_client::{SiteClient, parse_json, request_failed};
use crate::{CliError, display};

pub struct Browser {
    site: SiteClient,
    csrf: String,
    cookies: Vec<String>,
}

impl Browser {
    /// `sign` checks the site's sign-in message, and returns its signature.
    pub async fn sign_in(
        site: &SiteClient,
        wallet: &str,
        sign: impl AsyncFnOnce(&str) -> Result<String, CliError>,
    ) -> Result<Self, CliError> {
        let mut browser = Self::new(site);
        let fields = [("form", "challenge"), ("wallet", wallet)];
        let SignInChallenge { challenge, text } =
            read_json(browser.post("/wallet", &fields, None).await?).await?;
        let signature = sign(&text).await?;
        let fields = [
            ("form", "connect"),
            ("challenge", challenge.as_str()),
            ("signature", signature.as_str()),
        ];
        let response = browser.post("/wallet", &fields, None).await?;
        let cookies = response.headers().get_all(SET_COOKIE).iter();
        let cookies = cookies.filter_map(|header| Cookie::parse(header.to_str().ok()?).ok());
        browser
            .cookies
            .extend(cookies.map(|cookie| cookie.stripped().to_string()));
        Ok(browser)
    }

    fn new(site: &SiteClient) -> Self {
        let csrf = hex::encode(rand::random::<[u8; 16]>());
        Self {
            site: site.clone(),
            // The cookie's name depends on whether the site's public address uses HTTPS.
            cookies: vec![format!("folkmoot-csrf={csrf}; __Host-folkmoot-csrf={csrf}")],
            csrf,
        }
    }

    pub async fn sign_out(&self) -> Result<(), CliError> {
        let fields = [("form", "forget")];
        self.post("/wallet", &fields, None).await.map(drop)
    }

    pub(super) async fn get(&self, path: &str) -> Result<Response, CliError> {
        self.send(self.site.http.get(self.url(path))).await
    }

    /// Posts a form. Its field `form` says which of the page's forms it is.
    pub(super) async fn post(
        &self,
        path: &str,
        fields: &[(&str, &str)],
        file: Option<&Path>,
    ) -> Result<Response, CliError> {
        let boundary = hex::encode(rand::random::<[u8; 16]>());
        let mut body = Vec::<u8>::new();
        let start = format!("--{boundary}\r\nContent-Disposition: form-data; name=");
        for (name, value) in fields.iter().copied().chain([("csrf", self.csrf.as_str())]) {
            body.extend(format!("{start}\"{name}\"\r\n\r\n{value}\r\n").bytes());
        }
        if let Some(file) = file {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            let name = display::line(&name).replace(['"', '\\'], "_");
            body.extend(format!("{start}\"file\"; filename=\"{name}\"\r\n\r\n").bytes());
            body.extend(std::fs::read(file).map_err(CliError::file(file))?);
            body.extend(b"\r\n");
        }
        body.extend(format!("--{boundary}--\r\n").bytes());
        let kind = format!("multipart/form-data; boundary={boundary}");
        self.send(
            self.site
                .http
                .post(self.url(path))
                .header(CONTENT_TYPE, kind)
                .body(body),
        )
        .await
    }

    fn url(&self, path: &str) -> String {
        format!("{}/{}", self.site.origin, path.trim_start_matches('/'))
    }

    async fn send(&self, request: RequestBuilder) -> Result<Response, CliError> {
        let request = request
            .header(COOKIE, self.cookies.join("; "))
            .header(ACCEPT, "application/problem+json");
        let response = request.send().await.map_err(request_failed)?;
        let status = response.status();
        if status.is_success() || status == StatusCode::SEE_OTHER {
            return Ok(response);
        }
        // A proxy in front of the site may have answered with a page of its own.
        let Problem { detail, .. } = read_json(response).await.unwrap_or_default();
        Err(self.site.refusal(status, &detail))
    }
}

/// Returns a response's body, unless the site sent an ordinary page instead of data.
pub(super) async fn read_data(response: Response) -> Result<String, CliError> {
    let kind = response.headers().get(CONTENT_TYPE);
    if kind.is_none_or(|kind| kind.as_bytes().starts_with(b"text/html")) {
        return Err(not_offered());
    }
    response.text().await.map_err(request_failed)
}

pub(super) async fn read_json<T: DeserializeOwned>(response: Response) -> Result<T, CliError> {
    parse_json(&read_data(response).await?)
}

pub(super) fn not_offered() -> CliError {
    CliError::refused(
        "the site doesn't offer this to your key: --help says which members can use this command",
    )
}
