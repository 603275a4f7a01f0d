//! `folkmoot seat`.

mod admit;
mod list;

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, SeatId, SeatView, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use serde::Serialize;

use crate::args::ActingArgs;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::propose;
use crate::output::Report;
use crate::{CliError, Output, display, parse};

/// List members, propose to admit or change them, or manage your wallets
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot seat add-wallet wasm1… wasm1newphone…")]
pub struct SeatArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    List(list::ListArgs),
    Admit(Box<admit::AdmitArgs>),
    /// Add a wallet to your membership. The wallet can act for you once it accepts with `confirm-wallet`
    #[command(after_help = "Example:\n  folkmoot seat add-wallet wasm1… wasm1newphone…")]
    AddWallet(WalletArgs),
    /// Accept a member's invitation to add the wallet that you sign with
    #[command(after_help = "Example:\n  folkmoot seat confirm-wallet wasm1… 3 --key newphone")]
    ConfirmWallet {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The member's number or name
        seat: SeatId,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// Remove one of your wallets after the waiting period. The signing wallet or an unconfirmed one is removed immediately
    #[command(after_help = "Example:\n  folkmoot seat drop-wallet wasm1… wasm1lostphone…")]
    DropWallet(WalletArgs),
    /// Cancel the pending removal of a wallet
    #[command(after_help = "Example:\n  folkmoot seat keep-wallet wasm1… wasm1lostphone…")]
    KeepWallet(WalletArgs),
    /// Update a member group's number of votes to match its current membership. Anyone can do this
    #[command(after_help = "Example:\n  folkmoot seat refresh-weight wasm1… 2")]
    RefreshWeight {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The member group's number or name
        seat: SeatId,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// Propose changing a member's name, standing, holder or votes. Anything that you omit stays the same
    #[command(
        after_help = "Example:\n  folkmoot seat change wasm1… 3 --standing contributor\n  folkmoot seat change wasm1… 3 --holder 2of:0xa…+0xb…"
    )]
    Change {
        #[command(flatten)]
        changes: Changes,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
}

#[derive(Args, Debug)]
struct WalletArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The wallet: a Cosmos address, or an Ethereum address (0x…)
    #[arg(value_parser = parse::wallet)]
    wallet: Wallet,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

/// What changes.
#[derive(Args, Debug)]
struct Changes {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The member's number or name
    seat: SeatId,
    /// The member's new name
    #[arg(long, value_parser = parse::public_name)]
    name: Option<String>,
    /// The new standing: core, contributor or observer
    #[arg(long, value_parser = parse::standing)]
    standing: Option<Standing>,
    /// The new holder: a wallet, several wallets as A+B or 2of:A+B+C, or contract:ADDRESS
    #[arg(long, value_parser = parse::holder)]
    holder: Option<Holder>,
    /// The new number of votes, if the group uses fixed weighting
    #[arg(long)]
    weight: Option<u64>,
}

/// The report for a change to a seat's wallets or weight.
#[derive(Debug, Serialize)]
struct SeatReport {
    group: String,
    group_name: String,
    /// The seat after the command or, in a dry run, as it is now.
    seat: SeatView,
    #[serde(flatten)]
    transaction: Transaction,
    #[serde(skip)]
    what: String,
}

pub async fn run(args: SeatArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List(args) => list::run(args, output).await,
        Command::Admit(args) => admit::run(*args, output).await,
        Command::AddWallet(args) => {
            let what = format!(
                "{} is invited, and can act for the member once it accepts (folkmoot seat confirm-wallet)",
                args.wallet
            );
            let wallet = args.wallet.clone();
            send_for_own_seat(args, ExecuteMsg::AddWallet { wallet }, what, output).await
        }
        Command::ConfirmWallet { group, seat, sign } => {
            let session = Session::acting(&sign).await?;
            let what = format!("{} can now act for the member too", session.address);
            let message = ExecuteMsg::ConfirmWallet { seat };
            send_for_seat(&session, (group, seat), message, what, output).await
        }
        Command::RefreshWeight { group, seat, sign } => {
            let session = Session::acting(&sign).await?;
            let what = "the member group's votes follow its number of members, and an increase applies after the waiting period".into();
            let message = ExecuteMsg::RefreshWeight { seat };
            send_for_seat(&session, (group, seat), message, what, output).await
        }
        Command::DropWallet(args) => {
            let what = format!(
                "{} will be removed after the waiting period, or immediately if it signed this request. Until then, \
                 any of the member's wallets can cancel the removal",
                args.wallet
            );
            let wallet = args.wallet.clone();
            send_for_own_seat(args, ExecuteMsg::DropWallet { wallet }, what, output).await
        }
        Command::KeepWallet(args) => {
            let what = format!("{} will not be removed", args.wallet);
            let wallet = args.wallet.clone();
            send_for_own_seat(args, ExecuteMsg::KeepWallet { wallet }, what, output).await
        }
        Command::Change { changes, sign } => change(changes, &sign, output).await,
    }
}

async fn send_for_own_seat(
    args: WalletArgs,
    message: ExecuteMsg,
    what: String,
    output: &mut Output,
) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    let reader = Reader::new(&session.client, &args.group);
    let group_name = reader.group().await?.name;
    let own = reader.require_seat(&session.address).await?;
    let sent = session.act(&args.group, message).await;
    let sent = sent.map_err(|error| suggest_keeping(error, &args, &own))?;
    output.print(&SeatReport {
        // Look the seat up by number, because the signing wallet may just have been removed.
        seat: reader.seat(own.seat).await?,
        group: args.group.clone(),
        group_name,
        transaction: Transaction::from(&sent),
        what,
    })
}

/// Adds the remedy to a refusal that the pending removal of another wallet may have caused.
fn suggest_keeping(error: CliError, args: &WalletArgs, own: &SeatView) -> CliError {
    let mut removed = own.dropping.iter().map(|one| one.wallet.key());
    match (error, removed.find(|key| *key != args.wallet.key())) {
        (
            reason @ (CliError::Refused(_)
            | CliError::Contract { .. }
            | CliError::RelayerRefused { .. }),
            Some(wallet),
        ) => CliError::refused(format!(
            "{reason}. Wallet {wallet} is being removed from your membership. If you didn't ask for that, run \
             `folkmoot seat keep-wallet {} {wallet}` and try again",
            args.group
        )),
        (error, _) => error,
    }
}

async fn send_for_seat(
    session: &Session,
    (group, seat): (String, SeatId),
    message: ExecuteMsg,
    what: String,
    output: &mut Output,
) -> Result<(), CliError> {
    let reader = Reader::new(&session.client, &group);
    let group_name = reader.group().await?.name;
    let sent = session.act(&group, message).await?;
    output.print(&SeatReport {
        seat: reader.seat(seat).await?,
        group,
        group_name,
        transaction: Transaction::from(&sent),
        what,
    })
}

async fn change(changes: Changes, sign: &ActingArgs, output: &mut Output) -> Result<(), CliError> {
    let Changes {
        group,
        seat,
        name,
        standing,
        holder,
        weight,
    } = changes;
    if name.is_none() && standing.is_none() && holder.is_none() && weight.is_none() {
        return Err(CliError::refused(
            "nothing to change: use --name, --standing, --holder or --weight",
        ));
    }
    let session = Session::acting(sign).await?;
    let before = Reader::new(&session.client, &group).seat(seat).await?;
    if let Some(name) = &name {
        parse::seat_name(name, holder.as_ref().unwrap_or(&before.holder))?;
    }
    let title = display::title_with(
        format!("Change seat {seat}"),
        ", ",
        &display::line(&before.name),
    );
    let action = Action::ChangeSeat {
        seat,
        revision: before.revision,
        name,
        standing,
        holder,
        weight,
    };
    let opened = propose::open_with_action(&session, &group, title, action).await?;
    output.print(&opened)
}

impl Report for SeatReport {
    fn words(&self) -> String {
        let head = self.transaction.tense("would be updated", "was updated");
        format!(
            "Member {} of {} {head}: {}.\n{}\n{}",
            self.seat.seat,
            display::line(&self.group_name),
            self.what,
            display::seat(&self.seat),
            self.transaction.words()
        )
    }
}
