//! Reads private names and texts from a group's site, for any command that prints them.

use std::collections::BTreeSet;
use std::io::IsTerminal;
use std::time::Duration;

use folkmoot_protocol::site_api::texts::{MAX_REFERENCES, READ, References};
use folkmoot_site::OPERATOR_KEY;
use tokio::runtime::Runtime;

use super::web_app::{WebApp, script_token};
use crate::CliError;
use crate::args::{HomeArgs, KeystoreArgs, SignerArgs};
use crate::argv::CommandLine;
use crate::output::print_stderr;
use crate::private_texts::{self, Demand, Source, Texts};

/// How long a command waits for one step. Its own work needs only the chain, so a stalled site mustn't stop it.
const TIMEOUT: Duration = Duration::from_secs(20);

const HOW_TO_UNLOCK: &str = "hint: to see this group's private names and texts, add --show-private";

struct SiteTexts {
    address: Option<String>,
    login: Login,
    demand: Demand,
    /// The session lasts until the command ends. Its connections belong to the runtime.
    session: Option<(Runtime, WebApp)>,
}

enum Login {
    Token(String),
    Key {
        signer: Box<SignerArgs>,
        prefix: String,
    },
    /// The command line names a viewer who isn't one of the user's keys.
    Nobody,
}

/// Lets the command's output show private texts. Nothing is read until a reference is printed.
pub fn start(line: &CommandLine<'_>) {
    let home = HomeArgs::at(line.setting("home").map(Into::into));
    let text = |id: &str| line.setting(id)?.into_string().ok();
    let key = text("viewer").or_else(|| text("key"));
    let own_site = || Some(home.site()?.running()?.api);
    let named_site = text("relayer").or_else(own_site);
    // A token is a secret, so it goes only to a site that the user has named. A sign-in is valid for one site.
    let token = script_token().filter(|_| named_site.is_some() && text("key").is_none());
    let address = named_site.or_else(|| {
        Some(
            text("node")?
                .trim_end_matches('/')
                .strip_suffix("/rpc")?
                .to_owned(),
        )
    });
    let is_scripted = token.is_some() && !line.has_option("key");
    let demand = match line.is_set("show_private") || is_scripted {
        true => Demand::Required,
        false => Demand::IfPossible,
    };
    let login = match (token, key.map(|name| name.parse()).transpose()) {
        (Some(token), _) => Login::Token(token),
        (None, Err(_)) => Login::Nobody,
        (None, Ok(key)) => Login::Key {
            signer: Box::new(SignerArgs {
                key,
                keys: KeystoreArgs {
                    home,
                    keystore: line.setting("keystore").map(Into::into),
                    passphrase_file: line.setting("passphrase_file").map(Into::into),
                },
                gas_price: None,
                denom: String::new(),
                gas_percent: None,
            }),
            prefix: text("prefix").unwrap_or_else(|| "wasm".to_owned()),
        },
    };
    let source = SiteTexts {
        address,
        login,
        demand,
        session: None,
    };
    private_texts::start(Box::new(source), demand);
}

impl SiteTexts {
    fn connect(&self) -> Result<(Runtime, WebApp), CliError> {
        let address = self.address.as_deref().ok_or_else(|| {
            CliError::refused(
                "private texts are on the group's site: set FOLKMOOT_RELAYER to its address",
            )
        })?;
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build();
        let runtime =
            runtime.map_err(|error| CliError::other("the site can't be reached", error))?;
        let app = match &self.login {
            Login::Token(token) => WebApp::with_token(address, token.clone())?,
            Login::Nobody => {
                return Err(CliError::refused(
                    "to sign in, --as must name one of your keys",
                ));
            }
            Login::Key { signer, prefix } if self.demand == Demand::Required => {
                runtime.block_on(WebApp::sign_in(address, signer, prefix))?
            }
            Login::Key { signer, prefix } => {
                check_unattended(signer)?;
                runtime.block_on(in_time(WebApp::sign_in(address, signer, prefix)))?
            }
        };
        Ok((runtime, app))
    }

    fn read_blocking(
        &mut self,
        groups: &[String],
        references: BTreeSet<String>,
    ) -> Result<Texts, CliError> {
        let session = self.session.take().map_or_else(|| self.connect(), Ok)?;
        let (runtime, app) = self.session.insert(session);
        let mut texts = Texts::new();
        for chunk in Vec::from_iter(references).chunks(MAX_REFERENCES) {
            let request = References {
                references: chunk.iter().cloned().collect(),
            };
            texts.extend(runtime.block_on(in_time(read_in_any(app, groups, &request)))?);
        }
        Ok(texts)
    }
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

/// Any group that the caller may read gives access to the texts of all such groups.
async fn read_in_any(
    app: &WebApp,
    groups: &[String],
    request: &References,
) -> Result<Texts, CliError> {
    let mut result = Ok(Texts::new());
    for group in groups {
        result = app
            .call(&READ, &[group], request)
            .await
            .map(|read| read.texts);
        if result.is_ok() {
            break;
        }
    }
    result
}

async fn in_time<T>(work: impl Future<Output = Result<T, CliError>>) -> Result<T, CliError> {
    let result = tokio::time::timeout(TIMEOUT, work).await;
    result.map_err(|error| CliError::other("the site didn't respond in time", error))?
}

/// Commands print from inside their own runtime, where a thread can't wait on another.
fn on_own_thread<T: Send>(work: impl FnOnce() -> T + Send) -> T {
    let result = std::thread::scope(|scope| scope.spawn(work).join());
    result.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

impl Source for SiteTexts {
    fn read(&mut self, groups: &[String], references: BTreeSet<String>) -> Result<Texts, CliError> {
        on_own_thread(|| self.read_blocking(groups, references))
    }
}

impl Drop for SiteTexts {
    fn drop(&mut self) {
        if let Some((runtime, app)) = self.session.take() {
            on_own_thread(move || {
                runtime
                    .block_on(async { tokio::time::timeout(TIMEOUT, app.sign_out()).await.is_ok() })
            });
        }
    }
}
