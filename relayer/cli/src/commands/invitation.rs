//! `folkmoot invitation`.

use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use clap::{Args, Subcommand};
use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::invitation::{Batch, Invitation, InvitationClaim, claim_text};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::{ChainError, Client};
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use serde::{Deserialize, Serialize};

use crate::args::{ActingArgs, ChainArgs, SignArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::names::NameCache;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);

/// List a group's invitations, join with one, or propose to cancel some
#[derive(Args, Debug)]
#[command(
    after_help = "Send invitations in the web app, which keeps the list of names and addresses off the chain.\n\nExample:\n  folkmoot invitation show wasm1…"
)]
pub struct InvitationArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the batches of invitations, and how many people have joined
    #[command(after_help = "Example:\n  folkmoot invitation show wasm1…")]
    Show {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Join a group with an invitation's link, in a transaction of your own
    #[command(
        after_help = "Example:\n  folkmoot invitation claim 'https://vote.example.org/join/…#…'"
    )]
    Claim {
        /// The whole link, in quotes
        link: String,
        /// The wallet that becomes the member. Default: the account that signs
        #[arg(long, value_name = "WALLET", value_parser = parse::wallet)]
        wallet: Option<Wallet>,
        #[command(flatten)]
        sign: Box<SignArgs>,
    },
    /// Propose to cancel the unused invitations of a batch
    #[command(after_help = "Example:\n  folkmoot invitation cancel wasm1… 2")]
    Cancel {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The batch's number, as `invitation show` prints it
        batch: u32,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
}

#[derive(Debug, Serialize)]
struct Batches {
    group: String,
    batches: Vec<Batch>,
    #[serde(skip)]
    lines: Vec<String>,
}

#[derive(Debug, Serialize)]
struct Joined {
    group: String,
    wallet: Wallet,
    #[serde(flatten)]
    transaction: Transaction,
}

/// What the site publishes about an invitation. The contract checks all of it.
#[derive(Deserialize)]
struct Published {
    group: String,
    batch: u32,
    invitation: Invitation,
    proof: Vec<HexBinary>,
}

pub async fn run(args: InvitationArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            output.tell(&Batches::read(&Reader::new(&client, &group)).await?)
        }
        Command::Claim { link, wallet, sign } => output.tell(&claim(&link, wallet, &sign).await?),
        Command::Cancel { group, batch, sign } => {
            let session = Session::acting(&sign).await?;
            Batches::read(&Reader::new(&session.client, &group)).await?;
            let title = format!("Cancel the unused invitations of batch {batch}");
            let action = Action::CancelInvitations { batch };
            output.tell(&propose::open_with_action(&session, &group, title, action).await?)
        }
    }
}

async fn claim(link: &str, wallet: Option<Wallet>, sign: &SignArgs) -> Result<Joined, CliError> {
    // No error quotes the link, because it holds the secret.
    let (page, secret) = link.trim().split_once('#').unwrap_or_default();
    let key = BASE64_URL_SAFE_NO_PAD.decode(secret).ok();
    let key = key.and_then(|secret| SigningKey::from_slice(&secret).ok());
    let key = key.ok_or_else(|| {
        CliError::refused("the link is incomplete: copy all of it, including the part after #")
    })?;
    let Published {
        group,
        batch,
        invitation,
        proof,
    } = fetch(page).await?;
    let session = Session::open(sign).await?;
    let wallet = wallet.unwrap_or_else(|| Wallet::Cosmos(session.address.clone()));
    let text = claim_text(
        session.client.chain_id(),
        &group,
        batch,
        invitation.index,
        wallet.key(),
    );
    let signature: Signature = key.sign(text.as_bytes());
    let claim = InvitationClaim {
        batch,
        invitation,
        proof,
        wallet: wallet.clone(),
        signature: signature.to_vec().into(),
    };
    let sent = session
        .act(&group, ExecuteMsg::ClaimInvitation(claim.into()))
        .await?;
    Ok(Joined {
        group,
        wallet,
        transaction: Transaction::from(&sent),
    })
}

async fn fetch(page: &str) -> Result<Published, CliError> {
    let request = reqwest::Client::new().get(format!("{page}?format=json"));
    let response = request.timeout(REQUEST_TIMEOUT).send().await;
    let response = response.map_err(|error| {
        CliError::other("the link's site can't be reached", error.without_url())
    })?;
    let closed =
        "this invitation is used, expired or withdrawn: open its link in a browser to see which";
    response.json().await.map_err(|_| CliError::refused(closed))
}

impl Batches {
    async fn read(reader: &Reader<'_>) -> Result<Self, CliError> {
        let answer = reader.with_error::<ChainError>().invitations().await;
        let batches = reader.needs_upgrade_for("invitations", answer).await?;
        let (named, now) = (NameCache::seats_of(reader).await, reader.now().await?);
        let lines = batches.iter().flat_map(|one| {
            let (number, joined, count) = (one.batch, one.claimed, one.spec.count);
            let (inviter, end) = (named.seat(one.spec.inviter), display::until(one.until, now));
            let waits = one.waits_until(now).map(|until| {
                format!(
                    "  Proposals can start once more than half have joined, or at {}.",
                    display::instant(until)
                )
            });
            [format!(
                "Batch {number}: {joined} of {count} joined. Inviter: member {inviter}. Ends {end}."
            )]
            .into_iter()
            .chain(waits)
        });
        Ok(Self {
            group: reader.address().to_owned(),
            lines: lines.collect(),
            batches,
        })
    }
}

impl Report for Batches {
    fn words(&self) -> String {
        match self.lines.is_empty() {
            true => "This group has approved no invitations.".to_owned(),
            false => self.lines.join("\n"),
        }
    }
}

impl Report for Joined {
    fn words(&self) -> String {
        let Self {
            group,
            wallet,
            transaction,
        } = self;
        let verb = transaction.tense("would join", "has joined");
        format!(
            "{wallet} {verb} group {}.\n{}",
            display::line(group),
            transaction.words()
        )
    }
}
