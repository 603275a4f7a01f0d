//! Signs in to a site with a member's key or a script's token, to reach the data that isn't on the chain.

use clap::Args;
use folkmoot_protocol::site_api::paging::{MAX_PAGE_SIZE, PageQuery, Paged};
use folkmoot_protocol::site_api::sign_in::{
    CHALLENGE, ChallengeRequest, SIGN_IN, SIGN_OUT, SignedChallenge,
};
use folkmoot_protocol::site_api::{Done, Route, RouteInfo};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::recovery_code::RecoveryCode;
use super::site_client::SiteClient;
use super::text_signer::TextSigner;
use crate::args::{ActingArgs, ChainArgs, SignerArgs};
use crate::output::Report;
use crate::{CliError, Output, parse};

/// The environment variable that may hold a script's token.
const TOKEN_VARIABLE: &str = "FOLKMOOT_TOKEN";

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
    /// Whether a script's token won't do, for example because the command goes on to sign something.
    #[arg(skip)]
    needs_key: bool,
}

impl SignInArgs {
    /// A script's token will do, unless `signer` names a key.
    pub fn new(site: String, chain: &ChainArgs, signer: &SignerArgs) -> Self {
        Self {
            relayer: Some(site),
            chain: chain.clone(),
            signer: signer.clone(),
            needs_key: false,
        }
    }

    pub fn address(&self) -> &str {
        self.relayer.as_deref().unwrap_or_default()
    }

    /// Signs in with a key even if a script's token is set.
    pub const fn require_key(&mut self) {
        self.needs_key = true;
    }
}

impl From<&ActingArgs> for SignInArgs {
    fn from(args: &ActingArgs) -> Self {
        Self {
            relayer: args.relayer.clone(),
            chain: args.sign.chain.clone(),
            signer: args.sign.signer.clone(),
            needs_key: true,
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

pub fn script_token() -> Option<String> {
    let token = std::env::var(TOKEN_VARIABLE).ok()?;
    Some(token.trim().to_owned()).filter(|token| !token.is_empty())
}

pub struct WebApp {
    site: SiteClient,
    key: Option<TextSigner>,
    credential: Credential,
}

enum Credential {
    /// A session of the REST API.
    Session(String),
    ScriptToken(String),
}

impl WebApp {
    /// Signs in, runs `work`, and signs out even if that failed. Without `--key`, it uses any token in `FOLKMOOT_TOKEN`.
    pub async fn with<T>(
        args: &SignInArgs,
        work: impl AsyncFnOnce(&Self) -> Result<T, CliError>,
    ) -> Result<T, CliError> {
        let address = args.address();
        let token = script_token().filter(|_| !args.needs_key && args.signer.key.is_none());
        let app = match token {
            Some(token) => Self::with_token(address, token)?,
            None => Box::pin(Self::sign_in(address, &args.signer, &args.chain.prefix)).await?,
        };
        let result = work(&app).await;
        app.sign_out().await;
        result
    }

    pub fn with_token(address: &str, token: String) -> Result<Self, CliError> {
        Ok(Self {
            site: SiteClient::new(address)?,
            key: None,
            credential: Credential::ScriptToken(token),
        })
    }

    pub async fn sign_in(
        address: &str,
        signer: &SignerArgs,
        prefix: &str,
    ) -> Result<Self, CliError> {
        let mut site = SiteClient::new(address)?;
        let key = TextSigner::load(signer, prefix)?;
        let wallet = key.address()?;
        site.wallet = Some(wallet.clone());
        // The site in the home folder is reached on loopback, and not at its public address.
        let running = signer.keys.home.site().and_then(|home| home.running());
        let is_own = running.is_some_and(|own| own.api == site.origin);
        let origin = (!is_own).then_some(site.origin.as_str());
        let request = ChallengeRequest { wallet };
        let form = site.call(None, &CHALLENGE, &[], &request).await?;
        let signed = SignedChallenge {
            signature: sign_challenge(&key, &form.text, origin).await?.into(),
            challenge: form.challenge,
        };
        let session = site.call(None, &SIGN_IN, &[], &signed).await?;
        let credential = Credential::Session(session.token);
        Ok(Self {
            site,
            key: Some(key),
            credential,
        })
    }

    /// Signs in as a recovery code, which may read the seat that it belongs to.
    pub async fn sign_in_with_code(address: &str, code: &RecoveryCode) -> Result<Self, CliError> {
        let site = SiteClient::new(address)?;
        let wallet = code.wallet().key().to_owned();
        let request = ChallengeRequest { wallet };
        let form = site.call(None, &CHALLENGE, &[], &request).await?;
        check_challenge(&form.text, Some(&site.origin))?;
        let signed = SignedChallenge {
            signature: code.answer(origin_in(&form.text).unwrap_or_default(), &form.text),
            challenge: form.challenge,
        };
        let session = site.call(None, &SIGN_IN, &[], &signed).await?;
        Ok(Self {
            site,
            key: None,
            credential: Credential::Session(session.token),
        })
    }

    /// Ignores a failure, because the session's only token still ends with this process.
    pub async fn sign_out(self) {
        match &self.credential {
            Credential::Session(_) => drop(self.call(&SIGN_OUT, &[], &Done {}).await),
            Credential::ScriptToken(_) => {}
        }
    }

    pub fn token(&self) -> &str {
        match &self.credential {
            Credential::Session(token) | Credential::ScriptToken(token) => token,
        }
    }

    fn key(&self) -> Result<&TextSigner, CliError> {
        self.key.as_ref().ok_or_else(|| {
            CliError::refused(format!(
                "this needs a signature, which the token in {TOKEN_VARIABLE} can't give: choose a key with --key"
            ))
        })
    }

    pub fn wallet(&self) -> Result<String, CliError> {
        self.key()?.address()
    }

    /// Returns the signature in hex. The caller must check a text that came from the site, which could be an order.
    pub async fn sign(&self, text: &str) -> Result<String, CliError> {
        let signed = self.key()?.sign(text).await?;
        Ok(hex::encode(signed.signature.as_slice()))
    }

    /// Calls a REST route. `parameters` fill its path, in order.
    pub async fn call<I: Serialize, O: DeserializeOwned>(
        &self,
        route: &Route<I, O>,
        parameters: &[&str],
        input: &I,
    ) -> Result<O, CliError> {
        self.site
            .call(Some(self.token()), route, parameters, input)
            .await
    }

    /// Like [`Self::call`], for JSON of any size. The caller reads the response.
    pub async fn transfer(
        &self,
        route: RouteInfo,
        parameters: &[&str],
        body: Option<reqwest::Body>,
    ) -> Result<reqwest::Response, CliError> {
        self.site
            .transfer(self.token(), route, parameters, body)
            .await
    }

    /// Like [`Self::call`], for all the pages of a list.
    pub async fn list<T: DeserializeOwned>(
        &self,
        route: &Route<PageQuery, Paged<T>>,
        parameters: &[&str],
    ) -> Result<Vec<T>, CliError> {
        let mut items = Vec::new();
        let mut query = PageQuery {
            cursor: None,
            limit: Some(MAX_PAGE_SIZE),
        };
        loop {
            let page = self.call(route, parameters, &query).await?;
            items.extend(page.items);
            if page.next.is_none() {
                return Ok(items);
            }
            query.cursor = page.next;
        }
    }
}

async fn sign_challenge(
    key: &TextSigner,
    text: &str,
    origin: Option<&str>,
) -> Result<String, CliError> {
    check_challenge(text, origin)?;
    Ok(hex::encode(key.sign(text).await?.signature.as_slice()))
}

fn origin_in(challenge: &str) -> Option<&str> {
    let mut lines = challenge.lines();
    lines.find_map(|line| line.strip_prefix("URI: "))
}

/// Refuses anything but a sign-in message for this origin. A site could otherwise obtain a vote, or a session elsewhere.
pub fn check_challenge(text: &str, origin: Option<&str>) -> Result<(), CliError> {
    let is_sign_in = text.split_once(' ').is_some_and(|(host, rest)| {
        !host.contains('\n') && rest.starts_with("wants you to sign in with your ")
    });
    // A site without a public address calls itself localhost, and reports its node at 127.0.0.1.
    let by_name = |origin: &str| origin.replacen("://127.0.0.1:", "://localhost:", 1);
    match (origin_in(text).filter(|_| is_sign_in), origin) {
        (None, _) => Err(CliError::refused(
            "the site asked you to sign something other than a sign-in message",
        )),
        (Some(named), Some(origin)) if by_name(named) != by_name(origin) => {
            Err(CliError::refused(format!(
                "{origin} asked you to sign in to {named:?}: if that is your site, pass that address to --relayer"
            )))
        }
        _ => Ok(()),
    }
}
