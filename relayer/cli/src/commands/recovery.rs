//! `folkmoot recovery`.

mod printed_code;

use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, Initiator, KeysView, RecoveryPlan, SeatId};
use folkmoot_api::wallet::Wallet;
use folkmoot_words::Words;
use serde::Serialize;

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::{Sent, Transaction};
use crate::commands::propose;
use crate::names::NameCache;
use crate::output::Report;
use crate::signing::recovery_code::RecoveryCode;
use crate::{CliError, Output, display, parse};

const NOT_STARTED: &str = "No recovery has started yet. It takes the same wallet from more than half of the guardians \
                           and at least 2, or from all other voting members if there are at most 10.";
const ENDED: &str = "The recovery has ended. You keep your wallets.";
const WOULD_END: &str = "The recovery would end. You would keep your wallets.";
const COMPLETED: &str = "The recovery is complete. Your new wallet is now your only wallet.";
const WOULD_COMPLETE: &str =
    "The recovery would be complete. Your new wallet would be your only wallet.";
const KEEP_CODE: &str = "Print it or write it down now, because it isn't saved. Anybody who has it can start a recovery of your membership.";
const HOW_TO_SETTLE: &str = "The member's money is frozen until a decision settles this. Any member can propose a settlement with `folkmoot recovery settle`. The recovery also ends if the member's code or guardians name the wallet that contested.";

/// Regain access after losing your keys, prepare for that, or contest it
#[derive(Args, Debug)]
#[command(
    after_help = "A recovery gives the same person a new wallet, after a notice of at least 7 days. Stake, votes and roles stay.\n\nExample:\n  folkmoot recovery propose wasm1… Ann wasm1newphone…\n  folkmoot recovery complete wasm1… Ann --key newphone"
)]
pub struct RecoveryArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show a member's recovery plan, any recovery in progress, and every pending change to their keys
    #[command(after_help = "Example:\n  folkmoot recovery show wasm1… Ann")]
    Show {
        #[command(flatten)]
        target: Target,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Name your guardians and recovery code; this replaces your whole plan after the notice
    #[command(
        after_help = "Example:\n  folkmoot recovery plan wasm1… --guardian Ben --guardian Cleo --code-key 0x…\n  folkmoot recovery plan wasm1… --keep"
    )]
    Plan {
        #[command(flatten)]
        own: OwnSeat,
        #[command(flatten)]
        plan: PlanArgs,
    },
    /// Print a recovery code to keep on paper. It replaces your old code after the notice, and your guardians stay
    #[command(after_help = "Example:\n  folkmoot recovery new-code wasm1…")]
    NewCode(OwnSeat),
    /// Start the recovery of your membership with a printed code from `new-code` or the web app
    #[command(
        after_help = "Example:\n  folkmoot recovery enter-code wasm1… wasm1newphone… --key newphone --relayer https://vote.example.org"
    )]
    EnterCode(EnterCode),
    /// Propose a new wallet for a member who has lost their keys
    #[command(after_help = "Example:\n  folkmoot recovery propose wasm1… Ann wasm1newphone…")]
    Propose(NewWallet),
    /// As a guardian or a member of a small group, approve a new wallet; first check it with the member in person or by voice
    #[command(after_help = "Example:\n  folkmoot recovery approve wasm1… Ann wasm1newphone…")]
    Approve(NewWallet),
    /// Start the recovery of your membership, signing with the key that you gave to `plan --code-key`
    #[command(
        after_help = "Example:\n  folkmoot recovery use-code wasm1… Ann wasm1newphone… --key code --relayer https://relay.example.org"
    )]
    UseCode(NewWallet),
    /// Stop a recovery of your membership that you didn't ask for
    #[command(after_help = "Example:\n  folkmoot recovery contest wasm1…")]
    Contest(OwnSeat),
    /// Propose to settle a contested recovery, or to end any recovery
    #[command(
        after_help = "Example:\n  folkmoot recovery settle wasm1… Ann --give-to wasm1newphone…\n  folkmoot recovery settle wasm1… Ann --end"
    )]
    Settle {
        #[command(flatten)]
        target: Target,
        /// The wallet that gets the membership
        #[arg(long, value_name = "WALLET", value_parser = parse::wallet, required_unless_present = "end")]
        give_to: Option<Wallet>,
        /// Let the member keep their current wallets
        #[arg(long, conflicts_with = "give_to")]
        end: bool,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// After the notice, take back your membership with the new wallet that you sign with
    #[command(after_help = "Example:\n  folkmoot recovery complete wasm1… Ann --key newphone")]
    Complete {
        #[command(flatten)]
        target: Target,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
}

#[derive(Args, Debug)]
struct Target {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The member's number or name
    seat: SeatId,
}

#[derive(Args, Debug)]
struct OwnSeat {
    /// The group, by its address or name
    #[arg(value_parser = parse::address)]
    group: String,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
struct NewWallet {
    #[command(flatten)]
    target: Target,
    /// The member's new wallet
    #[arg(value_parser = parse::wallet)]
    wallet: Wallet,
    #[command(flatten)]
    sign: Box<ActingArgs>,
}

#[derive(Args, Debug)]
struct EnterCode {
    #[command(flatten)]
    own: OwnSeat,
    /// Your new wallet
    #[arg(value_parser = parse::wallet)]
    wallet: Wallet,
    /// A file that contains only the code [default: a prompt, or standard input]
    #[arg(long, value_name = "FILE")]
    code_file: Option<PathBuf>,
    /// Your member number. Needed only if several members have the same code
    #[arg(long)]
    seat: Option<SeatId>,
}

#[derive(Args, Debug)]
#[group(required = true)]
struct PlanArgs {
    /// Another member; name 2 to 10. More than half of them, and at least 2, must approve a recovery
    #[arg(long, value_name = "SEAT")]
    guardian: Vec<SeatId>,
    /// The address of a key that you store separately, and that can only start a recovery
    #[arg(long, value_name = "WALLET", value_parser = parse::wallet)]
    code_key: Option<Wallet>,
    /// Remove your own guardians and your recovery code
    #[arg(long, conflicts_with_all = ["guardian", "code_key", "keep"])]
    clear: bool,
    /// Cancel a pending change to the plan
    #[arg(long, conflicts_with_all = ["guardian", "code_key"])]
    keep: bool,
}

impl PlanArgs {
    fn message(self) -> ExecuteMsg {
        let plan = match (self.keep, self.clear) {
            (true, _) => return ExecuteMsg::KeepRecoveryPlan {},
            (_, true) => RecoveryPlan::default(),
            _ => RecoveryPlan {
                guardians: self.guardian,
                code: self.code_key,
            },
        };
        ExecuteMsg::SetRecoveryPlan { plan }
    }
}

/// A seat's keys after a command; in a dry run, as they are now.
#[derive(Debug, Serialize)]
struct Status {
    group: String,
    seat: SeatId,
    keys: Option<KeysView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    recovery_code: Option<String>,
    #[serde(flatten)]
    transaction: Option<Transaction>,
    #[serde(skip)]
    lines: Vec<String>,
}

pub async fn run(args: RecoveryArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show { target, chain } => {
            let client = folkmoot_chain::Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &target.group);
            output.print(&Status::read(&reader, target.seat, None).await?)
        }
        Command::Plan { own, plan } => send_own(own, plan.message(), output).await,
        Command::NewCode(own) => output.print(&new_code(own).await?),
        Command::EnterCode(args) => output.print(&enter_code(args).await?),
        Command::Contest(own) => send_own(own, ExecuteMsg::ContestRecovery {}, output).await,
        Command::Approve(args) => {
            let (seat, wallet) = (args.target.seat, args.wallet);
            let message = ExecuteMsg::ApproveRecovery { seat, wallet };
            send(
                &Session::acting(&args.sign).await?,
                args.target,
                message,
                output,
            )
            .await
        }
        Command::UseCode(args) => {
            let (seat, wallet) = (args.target.seat, args.wallet);
            let message = ExecuteMsg::RecoverWithCode { seat, wallet };
            send(
                &Session::acting(&args.sign).await?,
                args.target,
                message,
                output,
            )
            .await
        }
        Command::Complete { target, sign } => {
            let message = ExecuteMsg::CompleteRecovery { seat: target.seat };
            send(&Session::acting(&sign).await?, target, message, output).await
        }
        Command::Propose(args) => {
            let (seat, wallet) = (args.target.seat, args.wallet);
            let action = Action::RecoverSeat { seat, wallet };
            open(&args.sign, args.target, "Recover", action, output).await
        }
        Command::Settle {
            target,
            give_to,
            end,
            sign,
        } => {
            let (seat, wallet) = (target.seat, give_to.filter(|_| !end));
            let action = Action::SettleRecovery { seat, wallet };
            open(&sign, target, "Settle the recovery of", action, output).await
        }
    }
}

async fn new_code(own: OwnSeat) -> Result<Status, CliError> {
    let (session, code) = (Session::acting(&own.sign).await?, RecoveryCode::random());
    let (seat, sent) = printed_code::save(&session, &own.group, &code).await?;
    let mut status = Status::after(&session, &own.group, seat, &sent).await?;
    status.recovery_code = (!session.dry_run).then(|| code.printed());
    Ok(status)
}

async fn enter_code(args: EnterCode) -> Result<Status, CliError> {
    let code = printed_code::read(args.code_file.as_deref())?;
    crate::signing::site_token::use_code(&code);
    let (session, group) = (Session::acting(&args.own.sign).await?, &args.own.group);
    let (seat, sent) =
        printed_code::recover(&session, group, &code, args.seat, args.wallet).await?;
    Status::after(&session, group, seat, &sent).await
}

async fn send_own(own: OwnSeat, message: ExecuteMsg, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&own.sign).await?;
    let reader = Reader::new(&session.client, &own.group);
    let seat = reader.require_seat(&session.address).await?.seat;
    let group = own.group.clone();
    send(&session, Target { group, seat }, message, output).await
}

async fn send(
    session: &Session,
    target: Target,
    message: ExecuteMsg,
    output: &mut Output,
) -> Result<(), CliError> {
    let reader = Reader::new(&session.client, &target.group);
    // This fails early, with the remedy, if the group's contract has no recovery.
    let before = reader.keys(target.seat).await?;
    // A contest ends a recovery that all other members started, and freezes any other.
    let ends_recovery = matches!(message, ExecuteMsg::ContestRecovery {})
        && before
            .and_then(|keys| keys.recovery)
            .is_some_and(|recovery| recovery.initiator == Initiator::AllOthers);
    let completes = matches!(message, ExecuteMsg::CompleteRecovery { .. });
    let sent = session.act(&target.group, message).await?;
    let mut status = Status::after(session, &target.group, target.seat, &sent).await?;
    let is_gone = status
        .keys
        .as_ref()
        .is_none_or(|keys| keys.recovery.is_none());
    if ends_recovery && session.dry_run {
        status.lines.push(WOULD_END.to_owned());
    } else if ends_recovery && is_gone {
        status.lines.push(ENDED.to_owned());
    } else if completes && session.dry_run {
        status.lines.push(WOULD_COMPLETE.to_owned());
    } else if completes {
        status.lines.push(COMPLETED.to_owned());
    }
    output.print(&status)
}

async fn open(
    sign: &ActingArgs,
    target: Target,
    verb: &str,
    action: Action,
    output: &mut Output,
) -> Result<(), CliError> {
    let session = Session::acting(sign).await?;
    let reader = Reader::new(&session.client, &target.group);
    reader.keys(target.seat).await?;
    let name = reader.seat(target.seat).await?.name;
    let title = display::title_with(
        format!("{verb} seat {}", target.seat),
        ", ",
        &display::line(&name),
    );
    output.print(&propose::open_with_action(&session, &target.group, title, action).await?)
}

impl Status {
    async fn after(
        session: &Session,
        group: &str,
        seat: SeatId,
        sent: &Sent,
    ) -> Result<Self, CliError> {
        let reader = Reader::new(&session.client, group);
        Self::read(&reader, seat, Some(Transaction::from(sent))).await
    }

    async fn read(
        reader: &Reader<'_>,
        seat: SeatId,
        transaction: Option<Transaction>,
    ) -> Result<Self, CliError> {
        let mut lines = vec![display::seat(&reader.seat(seat).await?)];
        let keys = reader.keys(seat).await?;
        lines.extend(describe(&NameCache::seats_of(reader).await, keys.as_ref()));
        Ok(Self {
            group: reader.address().to_owned(),
            seat,
            keys,
            recovery_code: None,
            transaction,
            lines,
        })
    }
}

fn describe(named: &Words, keys: Option<&KeysView>) -> Vec<String> {
    let Some(keys) = keys else {
        return vec![named.recovery_plan(&RecoveryPlan::default())];
    };
    let mut lines = vec![named.recovery_plan(&keys.plan)];
    lines.extend(keys.pending.iter().map(|one| named.pending_change(one)));
    lines.extend(keys.approvals.iter().map(|one| {
        let (seat, until) = (named.seat(one.seat), display::instant(one.until));
        format!(
            "Member {seat} approves wallet {} until {until}.",
            one.wallet
        )
    }));
    lines.extend(keys.recovery.iter().map(|one| named.recovery(one)));
    match &keys.recovery {
        None if !keys.approvals.is_empty() => lines.push(NOT_STARTED.to_owned()),
        Some(recovery) if recovery.is_contested() => lines.push(HOW_TO_SETTLE.to_owned()),
        _ => {}
    }
    lines
}

impl Report for Status {
    fn words(&self) -> String {
        let mut lines = self.lines.clone();
        lines.extend(self.transaction.iter().map(Transaction::words));
        if let Some(code) = &self.recovery_code {
            lines.push(format!("\nYour recovery code:\n\n  {code}\n\n{KEEP_CODE}"));
        }
        lines.join("\n")
    }
}
