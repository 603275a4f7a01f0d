//! Signs in to a site in the background of any command, with the key or token that its command line names.

use std::io::IsTerminal;
use std::time::Duration;

use folkmoot_site::OPERATOR_KEY;
use tokio::runtime::Runtime;

use super::recovery_code::RecoveryCode;
use super::web_app::{WebApp, script_token};
use crate::CliError;
use crate::args::{HomeArgs, KeyCache, KeystoreArgs, SignerArgs};
use crate::argv::CommandLine;
use crate::output::print_stderr;

/// How long a command waits for one step, so that a stalled site doesn't stop it.
const TIMEOUT: Duration = Duration::from_secs(20);

const HOW_TO_UNLOCK: &str = "hint: to see this group's private names and texts, add --show-private";

pub struct SiteLogin {
    /// The site that the command line names, or else the one whose node it names.
    pub address: Option<String>,
    credential: Credential,
}

enum Credential {
    Token(String),
    Key {
        signer: Box<SignerArgs>,
        prefix: String,
    },
    RecoveryCode(Box<RecoveryCode>),
    /// The command line names a viewer who isn't one of the user's keys.
    Nobody,
}

/// A session with the runtime that its connections belong to.
pub struct SiteSession {
    pub runtime: Runtime,
    pub app: WebApp,
}

/// Returns the address of the site that serves a node, if the URL has that form.
pub fn site_of_node(node: &str) -> Option<&str> {
    node.trim_end_matches('/').strip_suffix("/rpc")
}

impl SiteLogin {
    pub fn of(line: &CommandLine<'_>) -> Self {
        let home = HomeArgs::at(line.setting("home").map(Into::into));
        let text = |id: &str| line.setting(id)?.into_string().ok();
        let key = text("viewer").or_else(|| text("key"));
        let own_site = || Some(home.site()?.running()?.api);
        let named_site = text("relayer").or_else(own_site);
        // A token is a secret, so it goes only to a site that the user has named. A sign-in is valid for one site.
        let token = script_token().filter(|_| named_site.is_some() && text("key").is_none());
        let address = named_site.or_else(|| Some(site_of_node(&text("node")?)?.to_owned()));
        let credential = match (token, key.map(|name| name.parse()).transpose()) {
            (Some(token), _) => Credential::Token(token),
            (None, Err(_)) => Credential::Nobody,
            (None, Ok(key)) => Credential::Key {
                signer: Box::new(SignerArgs {
                    key,
                    keys: KeystoreArgs {
                        home,
                        keystore: line.setting("keystore").map(Into::into),
                        passphrase_file: line.setting("passphrase_file").map(Into::into),
                        cosmos_key: KeyCache::default(),
                        ethereum_key: KeyCache::default(),
                    },
                    gas_price: None,
                    denom: String::new(),
                    gas_percent: None,
                }),
                prefix: text("prefix").unwrap_or_else(|| "wasm".to_owned()),
            },
        };
        Self {
            address,
            credential,
        }
    }

    pub fn use_code(&mut self, code: &RecoveryCode) {
        self.credential = Credential::RecoveryCode(Box::new(code.clone()));
    }

    pub const fn has_token(&self) -> bool {
        matches!(self.credential, Credential::Token(_))
    }

    /// Signs in, and may ask for the keystore's passphrase. It must not be called from inside a runtime.
    pub fn open(&self, address: &str) -> Result<SiteSession, CliError> {
        let runtime = new_runtime()?;
        let app = runtime.block_on(self.sign_in(address))?;
        Ok(SiteSession { runtime, app })
    }

    /// Like [`Self::open`], but neither prompts nor waits long.
    pub fn open_unattended(&self, address: &str) -> Result<SiteSession, CliError> {
        if let Credential::Key { signer, .. } = &self.credential {
            check_unattended(signer)?;
        }
        let runtime = new_runtime()?;
        let app = runtime.block_on(in_time(self.sign_in(address)))?;
        Ok(SiteSession { runtime, app })
    }

    async fn sign_in(&self, address: &str) -> Result<WebApp, CliError> {
        match &self.credential {
            Credential::Token(token) => WebApp::with_token(address, token.clone()),
            Credential::Key { signer, prefix } => WebApp::sign_in(address, signer, prefix).await,
            Credential::RecoveryCode(code) => WebApp::sign_in_with_code(address, code).await,
            Credential::Nobody => Err(CliError::refused(
                "to sign in, --as must name one of your keys",
            )),
        }
    }
}

impl SiteSession {
    pub fn close(self) {
        let Self { runtime, app } = self;
        on_own_thread(move || {
            runtime.block_on(async { tokio::time::timeout(TIMEOUT, app.sign_out()).await.is_ok() })
        });
    }
}

fn new_runtime() -> Result<Runtime, CliError> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    runtime.map_err(|error| CliError::other("the site can't be reached", error))
}

/// Refuses to sign in if that would prompt for a passphrase, or use the key of a site's operator, who is no member.
fn check_unattended(signer: &SignerArgs) -> Result<(), CliError> {
    if signer.is_mnemonic() {
        return Ok(());
    }
    if signer.key()?.name.is(OPERATOR_KEY) && signer.keys.site().is_some() {
        return Err(CliError::refused("the site's operator is not a member"));
    }
    if signer.keys.is_unlocked() {
        return Ok(());
    }
    if std::io::stderr().is_terminal() {
        print_stderr(HOW_TO_UNLOCK);
    }
    Err(CliError::refused("the keystore is locked"))
}

pub async fn in_time<T>(work: impl Future<Output = Result<T, CliError>>) -> Result<T, CliError> {
    let result = tokio::time::timeout(TIMEOUT, work).await;
    result.map_err(|error| CliError::other("the site didn't respond in time", error))?
}

/// Commands print from inside their own runtime, where a thread can't wait on another.
pub fn on_own_thread<T: Send>(work: impl FnOnce() -> T + Send) -> T {
    let result = std::thread::scope(|scope| scope.spawn(work).join());
    result.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}
