//! `folkmoot token`.

use clap::{Args, Subcommand};
use folkmoot_protocol::site_api::Done;
use folkmoot_services::api_tokens::routes::{
    ApiToken, ApiTokens, CREATE, CreatedApiToken, LIST, NewApiToken, REVOKE,
};
use folkmoot_services::api_tokens::{DEFAULT_DAYS, MAX_DAYS, TokenAccess};
use folkmoot_words::Words;
use serde::Serialize;

use crate::output::Report;
use crate::signing::web_app::{OnSite, SignInArgs, WebApp};
use crate::{CliError, Output, display};

/// Create, list or revoke the tokens with which your scripts use a site's REST API
#[derive(Args, Debug)]
#[command(
    after_help = "These commands sign in to the group's site with your key. A token covers one group, and can't sign for you. It ends when it expires, when you leave the group or remove the key, or when your account is frozen.\n\nExample:\n  folkmoot token create wasm1… \"Monthly report\""
)]
pub struct TokenArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Create a token for one group, and print its secret once
    #[command(after_help = "Example:\n  folkmoot token create wasm1… \"Monthly report\" --days 30")]
    Create {
        #[command(flatten)]
        site: OnSite,
        /// What the token is for
        name: String,
        /// Also let it make changes that need no signature, such as posting comments
        #[arg(long)]
        write: bool,
        /// The days until it expires
        #[arg(long, default_value_t = DEFAULT_DAYS, value_parser = clap::value_parser!(u32).range(1..=i64::from(MAX_DAYS)))]
        days: u32,
    },
    /// List your key's tokens
    #[command(after_help = "Example:\n  folkmoot token list")]
    List {
        #[command(flatten)]
        sign_in: Box<SignInArgs>,
    },
    /// Revoke a token
    #[command(after_help = "Example:\n  folkmoot token revoke 3f9c2a71d04e")]
    Revoke {
        /// The token's ID, from `folkmoot token list`
        id: String,
        #[command(flatten)]
        sign_in: Box<SignInArgs>,
    },
}

#[derive(Serialize)]
struct Revoked {
    revoked: String,
}

pub async fn run(mut args: TokenArgs, output: &mut Output) -> Result<(), CliError> {
    match &mut args.command {
        Command::Create { site, .. } => site.sign_in.require_key(),
        Command::List { sign_in } | Command::Revoke { sign_in, .. } => sign_in.require_key(),
    }
    match args.command {
        Command::Create {
            site,
            name,
            write,
            days,
        } => {
            let token = NewApiToken {
                name,
                access: write.then_some(TokenAccess::Write),
                days: Some(days),
            };
            let work = async |app: &WebApp| app.call(&CREATE, &[&site.group], &token).await;
            site.report(output, work).await
        }
        Command::List { sign_in } => {
            let work = async |app: &WebApp| app.call(&LIST, &[], &()).await;
            output.print(&WebApp::with(&sign_in, work).await?)
        }
        Command::Revoke { id, sign_in } => {
            let work = async |app: &WebApp| app.call(&REVOKE, &[&id], &Done {}).await;
            WebApp::with(&sign_in, work).await?;
            output.print(&Revoked { revoked: id })
        }
    }
}

fn describe(token: &ApiToken) -> String {
    display::line(&format!(
        "{}  {}: {} access to {}, until {}",
        token.id,
        token.name,
        token.access.as_str(),
        token.group_name,
        Words::default().instant(token.expires_at)
    ))
}

impl Report for CreatedApiToken {
    fn words(&self) -> String {
        format!(
            "{}\n\n{}\n\nCopy this secret now, because it is shown only once. Send it as `Authorization: Bearer SECRET`.",
            describe(&self.token),
            display::line(&self.secret)
        )
    }
}

impl Report for ApiTokens {
    fn words(&self) -> String {
        if self.tokens.is_empty() {
            "You have no tokens.".to_owned()
        } else {
            self.tokens
                .iter()
                .map(describe)
                .collect::<Vec<_>>()
                .join("\n")
        }
    }
}

impl Report for Revoked {
    fn words(&self) -> String {
        format!("Revoked token {}.", display::line(&self.revoked))
    }
}
