//! `folkmoot invitation`.

mod create;
mod hosted;
mod issue;
mod list;
mod people;
mod published;
mod requests;
mod review;
mod status;

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::invitation::{Batch, InvitationClaim, claim_text};
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::ChainError;
use folkmoot_chain::Client;
use folkmoot_wallets::InvitationKey;
use serde::Serialize;

use self::issue::{Change, ListArgs, Selection};
use self::published::Published;
use self::status::{BatchState, read_batches};
use crate::args::{ActingArgs, ChainArgs, SignArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::{Sent, Transaction};
use crate::commands::propose;
use crate::names::NameCache;
use crate::output::Report;
use crate::signing::text_signer::TextSigner;
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display, input, parse};

pub use self::hosted::mail_first_batch;
pub use self::list::InvitationList;

const ORDER_IS_PUBLIC: &str = "This list wasn't shuffled. Anybody who can guess the order of its rows can tell from the chain which member is who.";

/// Invite people from a spreadsheet, manage their links, or join with one
#[derive(Args, Debug)]
#[command(
    after_help = "For people who will join in a browser, use `upload` and `send`, which keep the list on the group's site.\nWithout a site, use `create` and `issue`. Those links are claimed on the command line, with a wallet.\n\nExample:\n  folkmoot invitation upload wasm1… people.csv\n  folkmoot invitation send wasm1… 1"
)]
pub struct InvitationArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// As a core member, propose to invite people through the group's site. A membership officer needs no vote
    #[command(
        after_help = "Example:\n  folkmoot invitation upload wasm1… people.csv --relayer https://vote.example.org"
    )]
    Upload {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// Names and email addresses, as CSV, .xlsx, .ods or vCard. Members and invited people are left out
        file: PathBuf,
        /// Invite the people in these rows although they look repeated or lapsed
        #[arg(long, value_name = "ROW", value_delimiter = ',')]
        include: Vec<usize>,
        /// What a value in the list means, as in Status:Junior=observer: voter, contributor, observer or leave-out
        #[arg(long, value_name = "ANSWER")]
        status: Vec<String>,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    Send(Box<hosted::SendArgs>),
    /// As a core member, list the people who have asked to join on the group's site
    #[command(after_help = "Example:\n  folkmoot invitation requests wasm1… --link on")]
    Requests {
        #[command(flatten)]
        site: OnSite,
        /// Turn the link for asking to join on or off. Turning it on again makes a new link
        #[arg(long, value_name = "STATE", value_parser = ["on", "off"])]
        link: Option<String>,
    },
    /// As a core member, propose to invite people who have asked to join. A membership officer needs no vote
    #[command(after_help = "Example:\n  folkmoot invitation approve wasm1… ben@example.org")]
    Approve {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        people: requests::Applicants,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// As a core member, delete requests to join. The people aren't notified
    #[command(after_help = "Example:\n  folkmoot invitation decline wasm1… ben@example.org")]
    Decline {
        #[command(flatten)]
        site: OnSite,
        #[command(flatten)]
        people: requests::Applicants,
    },
    /// Propose to invite people from a list that stays on your computer. A membership officer needs no vote
    #[command(after_help = "Example:\n  folkmoot invitation create wasm1… people.csv")]
    Create {
        /// The group, by its address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// CSV with the columns name and email. The list is saved beside it, in a folder with the extension .invitations
        file: PathBuf,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// Print a link, as CSV, for each person on an approved list who has none or whose link has expired
    #[command(
        after_help = "Example:\n  folkmoot invitation issue people.invitations --site https://example.org/invitations"
    )]
    Issue {
        /// The web address to which you will upload the contents of FOLDER/public. It is remembered
        #[arg(long, value_name = "URL", value_parser = issue::parse_site)]
        site: Option<String>,
        #[command(flatten)]
        list: ListArgs,
    },
    /// Print new links for some people. Their old links stop working
    #[command(
        after_help = "Example:\n  folkmoot invitation resend people.invitations ben@example.org"
    )]
    Resend {
        #[command(flatten)]
        list: ListArgs,
        #[command(flatten)]
        people: Selection,
    },
    /// Stop some people's links from working
    #[command(
        after_help = "Example:\n  folkmoot invitation revoke people.invitations ben@example.org"
    )]
    Revoke {
        #[command(flatten)]
        list: ListArgs,
        #[command(flatten)]
        people: Selection,
    },
    /// Show who on your list has joined, and whose link still works
    #[command(after_help = "Example:\n  folkmoot invitation status people.invitations")]
    Status {
        /// The folder that `invitation create` or `group create --invite` made
        folder: PathBuf,
        #[command(flatten)]
        chain: ChainArgs,
    },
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
        /// Read the invitation from this copy of the inviter's folder `public`, instead of the link's site
        #[arg(long, value_name = "FOLDER")]
        from: Option<PathBuf>,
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
    /// `None` if the site sent the transaction.
    #[serde(flatten)]
    transaction: Option<Transaction>,
}

pub async fn run(args: InvitationArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Upload {
            group,
            file,
            include,
            status,
            sign,
        } => output.print(&hosted::upload(&group, &file, &include, &status, &sign).await?),
        Command::Send(args) => hosted::send(&args, output).await,
        Command::Requests { site, link } => {
            let work = async |app: &WebApp| requests::list(app, &site.group, link.as_deref()).await;
            site.report(output, work).await
        }
        Command::Approve {
            group,
            people,
            sign,
        } => output.print(&requests::approve(&group, &people, &sign).await?),
        Command::Decline { site, people } => {
            let work = async |app: &WebApp| requests::decline(app, &site.group, &people).await;
            site.report(output, work).await
        }
        Command::Create { group, file, sign } => {
            output.print(&create::create(&group, &file, &sign).await?)
        }
        Command::Issue { list, site } => issue::run(list, Change::Issue { site }, output).await,
        Command::Resend { list, people } => issue::run(list, Change::Resend(people), output).await,
        Command::Revoke { list, people } => issue::run(list, Change::Revoke(people), output).await,
        Command::Status { folder, chain } => {
            let list = InvitationList::open(&folder)?;
            if list.reveals_order() {
                input::warn(&folder, ORDER_IS_PUBLIC);
            }
            let client = Client::connect(&chain.node).await?;
            output.print(&BatchState::read(&client, &list, false).await?.report(&list))
        }
        Command::Show { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            output.print(&Batches::read(&Reader::new(&client, &group)).await?)
        }
        Command::Claim {
            link,
            from,
            wallet,
            sign,
        } => output.print(&claim(&link, from.as_deref(), wallet, &sign).await?),
        Command::Cancel { group, batch, sign } => {
            let session = Session::acting(&sign).await?;
            Batches::read(&Reader::new(&session.client, &group)).await?;
            let title = format!("Cancel the unused invitations of batch {batch}");
            let action = Action::CancelInvitations { batch };
            output.print(&propose::open_with_action(&session, &group, title, action).await?)
        }
    }
}

async fn claim(
    link: &str,
    from: Option<&Path>,
    wallet: Option<Wallet>,
    sign: &SignArgs,
) -> Result<Joined, CliError> {
    // No error quotes the link, because it holds the secret.
    let (page, key) = InvitationKey::from_link(link).ok_or_else(|| {
        CliError::refused("the link is incomplete: copy all of it, including the part after #")
    })?;
    let published = Published::read(page, from).await?;
    if published.invitation.key != key.public_key() {
        return Err(CliError::refused(
            "this link doesn't match its invitation: it was replaced, or the inviter hasn't published the latest files",
        ));
    }
    let on_site = ActingArgs::through(page.to_owned(), sign);
    let session = if from.is_none() && wallet.is_none() {
        match Session::acting(&on_site).await {
            // The link is enough for a newcomer who has named no node.
            Err(CliError::Chain(ChainError::NoNode { .. })) if !sign.dry_run => {
                return claim_without_node(page, &key, published, &on_site).await;
            }
            session => session?,
        }
    } else {
        Session::open(sign).await?
    };
    let Published {
        chain,
        group,
        batch,
        invitation,
        proof,
    } = published;
    if chain != session.client.chain_id() {
        return Err(CliError::refused(format!(
            "the invitation is for chain {chain:?}, but the node is on {}",
            session.client.chain_id()
        )));
    }
    let wallet = wallet.map_or_else(|| parse::wallet(&session.address), Ok)?;
    let text = claim_text(&chain, &group, batch, invitation.index, wallet.key());
    let claim = InvitationClaim {
        batch,
        invitation,
        proof,
        wallet: wallet.clone(),
        signature: key.sign(&text).into(),
    };
    let transaction = if session.check_can_send().is_ok() {
        let message = ExecuteMsg::ClaimInvitation(claim.into());
        Some(Transaction::from(&session.act(&group, message).await?))
    } else if session.dry_run {
        Some(Transaction::from(&Sent::Unsigned))
    } else {
        hosted::claim(page, &claim.signature, &on_site).await?;
        None
    };
    Ok(Joined {
        group,
        wallet,
        transaction,
    })
}

async fn claim_without_node(
    page: &str,
    key: &InvitationKey,
    published: Published,
    on_site: &ActingArgs,
) -> Result<Joined, CliError> {
    let signer = TextSigner::load(&on_site.sign.signer, &on_site.sign.chain.prefix)?;
    let wallet = parse::wallet(&signer.address()?)?;
    let Published {
        chain,
        group,
        batch,
        invitation,
        ..
    } = published;
    let text = claim_text(&chain, &group, batch, invitation.index, wallet.key());
    hosted::claim(page, &key.sign(&text).into(), on_site).await?;
    Ok(Joined {
        group,
        wallet,
        transaction: None,
    })
}

impl Batches {
    async fn read(reader: &Reader<'_>) -> Result<Self, CliError> {
        let batches = read_batches(reader).await?;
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
        if self.lines.is_empty() {
            "This group has approved no invitations.".to_owned()
        } else {
            self.lines.join("\n")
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
        let Some(transaction) = transaction else {
            return format!("{wallet} has joined group {}.", display::line(group));
        };
        let verb = transaction.tense("would join", "has joined");
        format!(
            "{wallet} {verb} group {}.\n{}",
            display::line(group),
            transaction.words()
        )
    }
}
