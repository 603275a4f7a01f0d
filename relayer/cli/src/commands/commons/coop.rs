//! `folkmoot coop`.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_commons::wire::{Personal, Request};
use folkmoot_commons::{
    Arrangements, Currency, Fact, GovernanceModel, Kind, Money, Registration, Role, Roles, Tender,
    Uuid,
};
use serde_json::json;

use super::reports::Message;
use super::session::{CommonCommand, CommonsSession, RecordId};
use crate::{CliError, parse};

/// What can be done with cooperatives and members.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Propose that your group registers as a cooperative, to share resources
    #[command(
        after_help = "Example:\n  folkmoot coop register wasm1… --name Bakery --domain bakery.coop --currency EUR --coin 10000ueure --steward 1"
    )]
    Register(Box<Register>),
    /// Enrol as a member, or update your profile
    #[command(
        after_help = "Example:\n  folkmoot coop enrol --email ana@bakery.coop --skill baking"
    )]
    Enrol {
        /// Your email address
        #[arg(long)]
        email: Option<String>,
        /// One of your skills; may be repeated
        #[arg(long = "skill", value_name = "TEXT")]
        skills: Vec<String>,
    },
    /// List your cooperative's members
    #[command(after_help = "Example:\n  folkmoot coop members")]
    Members,
    /// Set a member's roles
    #[command(after_help = "Example:\n  folkmoot coop roles ID member coordinator")]
    Roles {
        /// The member's ID
        id: Uuid,
        /// The new roles: member, coordinator or both. Leave empty to remove them
        roles: Vec<Role>,
    },
    /// Permanently erase a member's personal data
    #[command(after_help = "Example:\n  folkmoot coop erase ID")]
    Erase(RecordId),
    /// Print an API access token that is valid for ten minutes
    #[command(after_help = "Example:\n  folkmoot coop token")]
    Token {
        /// Link your identity provider account to your membership, using the provider's token in this file
        #[arg(long, value_name = "FILE")]
        bind: Option<PathBuf>,
    },
    #[command(flatten)]
    Any(CommonCommand),
}

/// A registration.
#[derive(Debug, Args)]
pub struct Register {
    /// Your group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The cooperative's legal name
    #[arg(long)]
    name: String,
    /// The cooperative's internet domain, such as bakery.coop
    #[arg(long)]
    domain: String,
    /// How it decides: consensus, consensus_minus_one, majority, supermajority or sociocratic_circles
    #[arg(long, default_value = "majority")]
    model: GovernanceModel,
    /// The currency of its prices, such as EUR
    #[arg(long)]
    currency: Currency,
    /// The coins that its treasury accepts for one cent, such as 10000ueure
    #[arg(long, value_parser = parse::coin)]
    coin: cosmwasm_std::Coin,
    /// A member who assigns roles (a steward); may be repeated
    #[arg(long = "steward", value_name = "SEAT", required = true)]
    stewards: Vec<u32>,
    /// What one booking may cost without a vote, such as 200EUR
    #[arg(long, value_name = "AMOUNT", value_parser = parse::money)]
    mandate: Option<Money>,
}

impl Register {
    async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        let Self {
            group,
            name,
            domain,
            model,
            currency,
            coin,
            stewards,
            mandate,
        } = self;
        let units_per_cent = coin.amount.to_string().parse().map_err(|_| {
            CliError::refused(format!("--coin is {coin}, but the maximum is {}", u64::MAX))
        })?;
        let tender = Tender {
            currency,
            denom: coin.denom,
            units_per_cent,
        };
        // A server without a `public_url` calls itself `localhost`.
        let arrangements = Arrangements {
            server: session
                .origin
                .trim_end_matches('/')
                .replace("127.0.0.1:", "localhost:"),
            stewards,
            mandate,
        };
        session
            .submit(Fact::CooperativeProposed(Registration {
                legal_name: name,
                domain,
                governance_model: model,
                group,
                tender,
                arrangements,
            }))
            .await
    }
}

impl Command {
    pub(super) async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::Register(register) => register.run(session).await,
            Self::Enrol { email, skills } => {
                let answer = session
                    .client
                    .enrol(&session.key, &Personal { email, skills })
                    .await;
                session.report(answer).await
            }
            Self::Members => {
                session
                    .run_common(Kind::Member, CommonCommand::List { status: None })
                    .await
            }
            Self::Roles { id, roles } => {
                session
                    .submit(Request::about(
                        id,
                        Fact::RolesAssigned(Roles {
                            roles: roles.into_iter().collect(),
                        }),
                    ))
                    .await
            }
            Self::Erase(RecordId { id }) => {
                session.client.erase(id).await?;
                session.output.print(&Message(
                    json!({ "erased": id }),
                    format!("Erased the personal data of {id}."),
                ))
            }
            Self::Token { bind } => {
                let bind = bind
                    .map(|path| folkmoot_chain::read_text(&path).map_err(CliError::file(path)))
                    .transpose()?;
                let token = session
                    .sign_in(
                        session.client.me().await?.cooperative(),
                        bind.map(|token| token.trim().to_owned()),
                    )
                    .await?;
                session
                    .output
                    .print(&Message(json!({ "access_token": token }), token))
            }
            Self::Any(command) => session.run_common(Kind::Cooperative, command).await,
        }
    }
}
