//! Signs in to a site's web app with a member's key, to reach the data that isn't on the chain.

use std::path::Path;
use std::time::Duration;

use clap::Args;
use cookie::Cookie;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::site::SignInChallenge;
use folkmoot_protocol::site_api::{Method, Route};
use reqwest::header::{ACCEPT, CONTENT_TYPE, COOKIE, LOCATION, SET_COOKIE};
use reqwest::redirect::Policy;
use reqwest::{RequestBuilder, Response, StatusCode, Url};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::text_signer::TextSigner;
use crate::args::{ActingArgs, ChainArgs, SignerArgs};
use crate::output::{Report, sanitize};
use crate::{CliError, Output, display, parse};

/// Allows for making the keys of 10,000 invitations.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(120);

/// Options for signing in to a site.
#[derive(Args, Debug)]
pub struct SignInArgs {
    /// The address of the group's site
    #[arg(
        long,
        env = "FOLKMOOT_RELAYER",
        value_name = "URL",
        hide_env_values = true
    )]
    relayer: Option<String>,
    #[command(flatten)]
    chain: ChainArgs,
    #[command(flatten)]
    signer: SignerArgs,
}

impl From<&ActingArgs> for SignInArgs {
    fn from(args: &ActingArgs) -> Self {
        Self {
            relayer: args.relayer.clone(),
            chain: args.sign.chain.clone(),
            signer: args.sign.signer.clone(),
        }
    }
}

#[derive(Args, Debug)]
pub struct OnSite {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    pub group: String,
    #[command(flatten)]
    pub sign_in: Box<SignInArgs>,
}

impl OnSite {
    /// Signs in, and prints the result of `work`.
    pub async fn report<R: Report>(
        &self,
        output: &mut Output,
        work: impl AsyncFnOnce(&WebApp) -> Result<R, CliError>,
    ) -> Result<(), CliError> {
        output.print(&WebApp::with(&self.sign_in, work).await?)
    }
}

pub struct WebApp {
    origin: String,
    http: reqwest::Client,
    key: TextSigner,
    csrf: String,
    cookies: Vec<String>,
}

impl WebApp {
    /// Signs in, runs `work`, and signs out even if that failed.
    pub async fn with<T>(
        args: &SignInArgs,
        work: impl AsyncFnOnce(&Self) -> Result<T, CliError>,
    ) -> Result<T, CliError> {
        let app = Self::sign_in(args).await?;
        let result = work(&app).await;
        // If this fails, the session's only cookie still ends with this process.
        drop(app.post("/wallet", &[("form", "forget")], None).await);
        result
    }

    async fn sign_in(args: &SignInArgs) -> Result<Self, CliError> {
        let given = args.relayer.as_deref().unwrap_or_default();
        let url = Url::parse(given)
            .ok()
            .filter(|url| matches!(url.scheme(), "http" | "https"));
        let url = url.ok_or_else(|| {
            CliError::refused(format!(
                "--relayer must be the address of the group's site, such as https://vote.example.org, but is {given:?}"
            ))
        })?;
        let http = reqwest::Client::builder()
            .redirect(Policy::none())
            .timeout(REQUEST_TIMEOUT);
        let csrf = hex::encode(rand::random::<[u8; 16]>());
        let mut app = Self {
            origin: url.origin().ascii_serialization(),
            http: http.build().map_err(request_failed)?,
            key: TextSigner::load(&args.signer, &args.chain.prefix)?,
            // The cookie's name depends on whether the site's public address uses HTTPS.
            cookies: vec![format!("folkmoot-csrf={csrf}; __Host-folkmoot-csrf={csrf}")],
            csrf,
        };
        let wallet = app.key.address()?;
        let fields = [("form", "challenge"), ("wallet", wallet.as_str())];
        let SignInChallenge { challenge, text } =
            read_json(app.post("/wallet", &fields, None).await?).await?;
        // The site in the home folder is reached on loopback, and not at its public address.
        let running = args.signer.keys.home.site().and_then(|home| home.running());
        let is_own = running.is_some_and(|site| site.api == app.origin);
        check_challenge(&text, (!is_own).then_some(app.origin.as_str()))?;
        let signature = app.sign(&text).await?;
        let fields = [
            ("form", "connect"),
            ("challenge", challenge.as_str()),
            ("signature", signature.as_str()),
        ];
        let response = app.post("/wallet", &fields, None).await?;
        let cookies = response.headers().get_all(SET_COOKIE).iter();
        let cookies = cookies.filter_map(|header| Cookie::parse(header.to_str().ok()?).ok());
        app.cookies
            .extend(cookies.map(|cookie| cookie.stripped().to_string()));
        Ok(app)
    }

    pub fn wallet(&self) -> Result<String, CliError> {
        self.key.address()
    }

    /// Returns the signature in hex. The caller must check a text that came from the site, which could be an order.
    pub async fn sign(&self, text: &str) -> Result<String, CliError> {
        let signed = self.key.sign(text).await?;
        Ok(hex::encode(signed.signature.as_slice()))
    }

    /// Calls a REST route. `parameters` fill its path, in order.
    pub async fn call<I: Serialize, O: DeserializeOwned>(
        &self,
        route: &Route<I, O>,
        parameters: &[&str],
        input: &I,
    ) -> Result<O, CliError> {
        let output = self.call_if_supported(route, parameters, input).await?;
        output.ok_or_else(|| {
            CliError::refused(format!(
                "{} doesn't support this command: ask its host to update Folkmoot",
                self.origin
            ))
        })
    }

    /// Like [`Self::call`], but returns `None` if the site runs a release that lacks the route.
    pub async fn call_if_supported<I: Serialize, O: DeserializeOwned>(
        &self,
        route: &Route<I, O>,
        parameters: &[&str],
        input: &I,
    ) -> Result<Option<O>, CliError> {
        let mut url = Url::parse(&self.origin)
            .map_err(|error| CliError::other("the site's address can't be read", error))?;
        if let Ok(mut path) = url.path_segments_mut() {
            path.clear().extend(route.info.segments(parameters));
        }
        let request = match route.info.method {
            Method::Get => self.http.get(url).query(input),
            Method::Post => self.http.post(url).json(input),
        };
        let response = request.bearer_auth(self.session_token()).send().await;
        let response = response.map_err(request_failed)?;
        let status = response.status();
        if status.is_success() {
            return read_json(response).await.map(Some);
        }
        let problem: Problem = read_json(response).await.unwrap_or_default();
        let explanation = match &problem.code {
            Code::NoSuchPath => return Ok(None),
            code if code.as_str() == "/problems/members-only" => String::new(),
            Code::Other(_) if problem.title != problem.detail => {
                format!("{} {}", problem.title, problem.detail)
            }
            _ => problem.detail,
        };
        self.refuse(status, &explanation)
    }

    /// The session's cookie also serves as the bearer token.
    fn session_token(&self) -> &str {
        let mut cookies = self.cookies.iter();
        let found = cookies.find_map(|cookie| cookie.split_once("folkmoot-session="));
        found.map_or("", |(_, token)| token)
    }

    pub async fn get(&self, path: &str) -> Result<Response, CliError> {
        self.send(self.http.get(self.url(path))).await
    }

    /// Posts a form. Its field `form` says which of the page's forms it is.
    pub async fn post(
        &self,
        path: &str,
        fields: &[(&str, &str)],
        file: Option<&Path>,
    ) -> Result<Response, CliError> {
        let (boundary, mut body) = (hex::encode(rand::random::<[u8; 16]>()), Vec::<u8>::new());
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
            self.http
                .post(self.url(path))
                .header(CONTENT_TYPE, kind)
                .body(body),
        )
        .await
    }

    /// Posts a form, and returns the path of the next page. A page ignores a form that it doesn't offer to this member.
    pub async fn submit(
        &self,
        path: &str,
        fields: &[(&str, &str)],
        file: Option<&Path>,
    ) -> Result<String, CliError> {
        let response = self.post(path, fields, file).await?;
        let next = response
            .headers()
            .get(LOCATION)
            .and_then(|next| next.to_str().ok());
        next.map(str::to_owned).ok_or_else(not_offered)
    }

    /// Prints one of a page's exports, as CSV or as a JSON object for each row.
    pub async fn print_table(
        &self,
        path: &str,
        table: &str,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let format = if output.is_json() { "json" } else { "csv" };
        let response = self
            .get(&format!("{path}?table={table}&format={format}"))
            .await?;
        if output.is_json() {
            let rows: Vec<serde_json::Value> = read_json(response).await?;
            return rows.iter().try_for_each(|row| output.object(row));
        }
        let text = read_data(response).await?;
        let rows = sanitize(text.trim_start_matches('\u{feff}').trim_end());
        // The byte order mark tells a spreadsheet that this is UTF-8.
        output.line(&format!("\u{feff}{rows}"))
    }

    fn url(&self, path: &str) -> String {
        format!("{}/{}", self.origin, path.trim_start_matches('/'))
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
        self.refuse(status, &detail)
    }

    fn refuse<T>(&self, status: StatusCode, explanation: &str) -> Result<T, CliError> {
        Err(CliError::refused(match (explanation, status) {
            ("", StatusCode::FORBIDDEN) => format!(
                "the site doesn't know {} as a member of this group: choose a member's key with --key",
                self.key.address()?
            ),
            ("", _) => format!("{} responded with {status}", self.origin),
            (errors, _) => format!("the site refused: {}", display::line(errors)),
        }))
    }
}

/// Refuses anything but a sign-in message for this origin. A site could otherwise obtain a vote, or a session elsewhere.
fn check_challenge(text: &str, origin: Option<&str>) -> Result<(), CliError> {
    let is_sign_in = text.split_once(' ').is_some_and(|(host, rest)| {
        !host.contains('\n') && rest.starts_with("wants you to sign in with your ")
    });
    let named = text.lines().find_map(|line| line.strip_prefix("URI: "));
    match (named.filter(|_| is_sign_in), origin) {
        (None, _) => Err(CliError::refused(
            "the site asked you to sign something other than a sign-in message",
        )),
        (Some(named), Some(origin)) if named != origin => Err(CliError::refused(format!(
            "{origin} asked you to sign in to {named:?}: if that is your site, pass that address to --relayer"
        ))),
        _ => Ok(()),
    }
}

/// Returns a response's body, unless the site sent an ordinary page instead of data.
pub async fn read_data(response: Response) -> Result<String, CliError> {
    let kind = response.headers().get(CONTENT_TYPE);
    if kind.is_none_or(|kind| kind.as_bytes().starts_with(b"text/html")) {
        return Err(not_offered());
    }
    response.text().await.map_err(request_failed)
}

pub async fn read_json<T: DeserializeOwned>(response: Response) -> Result<T, CliError> {
    serde_json::from_str(&read_data(response).await?)
        .map_err(|error| CliError::other("the site's response can't be read", error))
}

fn not_offered() -> CliError {
    CliError::refused(
        "the site doesn't offer this to your key: --help says which members can use this command",
    )
}

fn request_failed(error: reqwest::Error) -> CliError {
    CliError::other("the site can't be reached", error)
}

#[cfg(test)]
mod tests {
    use folkmoot_api::wallet::Wallet;
    use folkmoot_wallets::SignIn;

    use super::*;

    #[test]
    fn only_a_sign_in_message_for_the_named_site_is_signed() {
        let (wallet, origin) = (
            Wallet::Cosmos("wasm1ann".to_owned()),
            "https://vote.example.org",
        );
        let text = SignIn {
            wallet: &wallet,
            origin,
            chain_id: "coop",
            nonce: "1",
            issued: 0,
            expires: 60,
        }
        .to_string();
        assert!(check_challenge(&text, Some(origin)).is_ok());
        assert!(check_challenge(&text, Some("https://other.example.org")).is_err());
        assert!(check_challenge(&format!("Folkmoot order\n{text}"), None).is_err());
    }
}
