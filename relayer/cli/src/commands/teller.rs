//! `folkmoot teller`.

mod device;
mod show;

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Tellers;
use folkmoot_audit::{read_ceremony, read_record};
use folkmoot_booth::{TellerCode, key_step, share};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_rules::{SeatId, Status};
use rand::Rng;
use rand::rngs::OsRng;
use serde::Serialize;
use zeroize::Zeroizing;

use self::device::DeviceArgs;
use crate::args::{ActingArgs, ProposalArgs};
use crate::ballot_box::sender::{Details, Sender};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::commands::group::describe_status;
use crate::commands::propose::open_with_action;
use crate::output::{Report, bold};
use crate::{CliError, Output, parse};

/// Appoint tellers, set up their key and count secret ballots (experimental)
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot teller appoint wasm1… Ann Bob Cy\n  folkmoot teller new-code\n  folkmoot teller step wasm1…\n  folkmoot teller count wasm1… 4"
)]
pub struct TellerArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    Show(show::ShowArgs),
    /// Propose 3 to 9 members as the group's tellers
    #[command(
        after_help = "Example:\n  folkmoot teller appoint wasm1… Ann Bob Cy Di Eve --threshold 3"
    )]
    Appoint(AppointArgs),
    /// Print a new secret code for a teller to keep on paper. Works offline
    #[command(after_help = "Example:\n  folkmoot teller new-code")]
    NewCode,
    /// Take your next step in setting up the tellers' key. Every teller takes three
    #[command(after_help = "Example:\n  folkmoot teller step wasm1…")]
    Step {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        device: DeviceArgs,
    },
    /// Check every ballot of a secret vote, and do your part in decrypting their sum
    #[command(after_help = "Example:\n  folkmoot teller count wasm1… 4")]
    Count {
        #[command(flatten)]
        on: ProposalArgs,
        #[command(flatten)]
        device: DeviceArgs,
    },
}

#[derive(Args, Debug)]
struct AppointArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The tellers' names or member numbers
    #[arg(value_name = "SEAT", required = true)]
    seats: Vec<SeatId>,
    /// How many it takes to count. That many could also read ballots together [default: just over half]
    #[arg(long, value_name = "NUMBER")]
    threshold: Option<u8>,
    /// The proposal's title
    #[arg(long, default_value = "Appoint tellers", value_parser = parse::title)]
    title: String,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Serialize)]
struct NewCode<'a> {
    code: &'a str,
}

pub async fn run(args: TellerArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Show(args) => show::run(args, output).await,
        Command::Appoint(args) => appoint(args, output).await,
        Command::NewCode => {
            let code = Zeroizing::new(TellerCode::from_entropy(OsRng.r#gen()).printed());
            output.print(&NewCode { code: &code })
        }
        Command::Step { group, device } => step(&group, &device, output).await,
        Command::Count { on, device } => count(&on, &device, output).await,
    }
}

async fn appoint(args: AppointArgs, output: &mut Output) -> Result<(), CliError> {
    let session = Session::acting(&args.sign).await?;
    // This explains a contract that is too old. Tellers may be proposed while the bylaws are still being decided.
    Reader::new(&session.client, &args.group).bylaws().await?;
    let majority = u8::try_from(args.seats.len() / 2 + 1).unwrap_or(u8::MAX);
    let action = Action::AppointTellers(Tellers {
        seats: args.seats,
        threshold: args.threshold.unwrap_or(majority),
    });
    output.print(&open_with_action(&session, &args.group, args.title, action).await?)
}

async fn step(group: &str, device: &DeviceArgs, output: &mut Output) -> Result<(), CliError> {
    let sender = Sender::open(&device.sender).await?;
    let (reader, seat) = (sender.reader(group), sender.seat(group).await?.seat);
    reader.require_bylaws().await?;
    let ceremony = read_ceremony(reader.client(), group).await?;
    let prepared = key_step(&ceremony, seat, &device.code()?, &device.memory()?)?;
    device.accept(&prepared, sender.is_dry_run())?;
    let mut details = Details {
        fingerprint: prepared.fingerprint,
        ..Details::default()
    };
    if !details.fingerprint.is_empty() {
        details
            .lines
            .push(format!("The key's fingerprint is {}.", details.fingerprint));
    }
    details.lines.push(format!(
        "To see whose turn it is: folkmoot teller show {group}"
    ));
    sender
        .send(group, ceremony.proposal, prepared.request, details, output)
        .await
}

async fn count(
    on: &ProposalArgs,
    device: &DeviceArgs,
    output: &mut Output,
) -> Result<(), CliError> {
    let (sender, group, id) = (Sender::open(&device.sender).await?, &on.group, on.proposal);
    let (reader, seat) = (sender.reader(group), sender.seat(group).await?.seat);
    // The box doesn't know of a withdrawal, and even a refused share helps to reveal the sum.
    let view = reader.proposal(id).await?;
    if view.status != Status::Open {
        let status = describe_status(&reader, id).await?;
        return Err(CliError::refused(format!(
            "proposal {id} needs no count: {status}"
        )));
    }
    let record = read_record(reader.client(), group, id).await?;
    let prepared = share(
        &record,
        &device.code()?,
        &device.memory()?,
        SystemClock.now(),
    )?;
    if prepared.seat != seat {
        return Err(CliError::refused(format!(
            "this is the code of member {}, but you are acting as member {seat}",
            prepared.seat
        )));
    }
    device.accept(&prepared, sender.is_dry_run())?;
    let details = Details {
        lines: vec![
            format!(
                "All {} ballots are valid. Their sum has the fingerprint {}.",
                record.ballots.len(),
                prepared.fingerprint
            ),
            format!("To see the result: folkmoot group show {group} --proposal {id}"),
        ],
        fingerprint: prepared.fingerprint,
        tracking_code: None,
    };
    sender
        .send(group, id, prepared.request, details, output)
        .await
}

impl Report for NewCode<'_> {
    fn words(&self) -> String {
        format!(
            "{}\nWrite this code down, and show it to nobody. You need it to set up the key and for every count.\nIt isn't stored anywhere, so it can't be recovered.",
            bold(self.code)
        )
    }
}
