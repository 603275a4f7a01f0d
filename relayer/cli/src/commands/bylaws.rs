//! `folkmoot bylaws`.

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use folkmoot_api::bylaws::{Bylaws, BylawsView};
use folkmoot_chain::Client;
use folkmoot_embedded::BALLOT_BOX_WASM;
use folkmoot_founding::StandardBox;
use folkmoot_input::document::{Format, from_value};
use folkmoot_presets::{Preset, Setting, default_bylaws};
use folkmoot_protocol::changes::bylaws_action;
use serde::Serialize;
use serde_json::{Map, Value};

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::commands::propose::open_with_action;
use crate::output::{Report, indent, print_stderr, warn};
use crate::{CliError, Output, display, input, parse};

pub const UNKNOWN_BOX: &str = "Warning: the ballot box is not the one that this version of Folkmoot ships, and it decides the result of every vote that it counts.";

/// Show or propose the rules for notice, elections, secret ballots and proxies
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot bylaws show wasm1…\n  folkmoot bylaws propose wasm1… --preset consumer-cooperative"
)]
pub struct BylawsArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Show a group's bylaws
    #[command(after_help = "Example:\n  folkmoot bylaws show wasm1… --json > bylaws.json")]
    Show {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Propose new bylaws. If the chain has no ballot box yet, this deploys one
    #[command(
        after_help = "Example:\n  folkmoot bylaws propose wasm1… --preset consumer-cooperative\n  folkmoot bylaws propose wasm1… --file bylaws.json"
    )]
    Propose(Box<ProposeArgs>),
}

#[derive(Args, Debug)]
struct ProposeArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// Start from this preset's bylaws [default: the current bylaws, or else ones that suit the group's rules]
    #[arg(long, value_parser = parse::preset)]
    preset: Option<Preset>,
    /// Change the settings that this JSON file has. `bylaws show --json` prints the format
    #[arg(long)]
    file: Option<PathBuf>,
    /// The proposal's title
    #[arg(long, default_value = "Adopt bylaws", value_parser = parse::title)]
    title: String,
    #[command(flatten)]
    sign: ActingArgs,
}

#[derive(Serialize)]
struct Shown {
    #[serde(flatten)]
    view: BylawsView,
    standard_box: bool,
}

/// A dry run on a chain without a ballot box, where the proposal can't be simulated.
#[derive(Serialize)]
struct WouldDeploy {
    dry_run: bool,
    bylaws: Bylaws,
}

pub async fn run(args: BylawsArgs, output: &mut Output) -> Result<(), CliError> {
    let standard = StandardBox::new(BALLOT_BOX_WASM);
    match args.command {
        Command::Propose(args) => propose(*args, standard, output).await,
        Command::Show { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            let view = Reader::new(&client, &group).bylaws().await?;
            let standard_box = match &view.bylaws {
                Some(bylaws) => standard.runs_at(&client, &bylaws.ballot_box).await?,
                None => false,
            };
            output.print(&Shown { view, standard_box })
        }
    }
}

async fn propose(
    args: ProposeArgs,
    standard: StandardBox<'_>,
    output: &mut Output,
) -> Result<(), CliError> {
    let session = &Session::acting(&args.sign).await?;
    let (client, sender) = (&session.client, &session.address);
    let reader = Reader::new(client, &args.group);
    let mut bylaws = starting_point(&reader, args.preset).await?;
    if let Some(path) = &args.file {
        bylaws = with_file(&bylaws, path)?;
    }
    if !bylaws.ballot_box.is_empty() {
        if !standard.runs_at(client, &bylaws.ballot_box).await? {
            print_stderr(&warn(UNKNOWN_BOX));
        }
    } else if let Some(found) = standard.find_current(client).await? {
        bylaws.ballot_box = found;
    } else if session.check_can_send().is_err()
        && let Some(earlier) = standard.find(client).await?
    {
        bylaws.ballot_box = earlier;
    } else {
        reader.require_seat(sender).await?;
        session
            .check_can_send()
            .map_err(|error| CliError::other("the ballot box must be deployed first", error))?;
        if session.dry_run {
            bylaws.ballot_box = standard.address_for(sender)?;
            return output.print(&WouldDeploy {
                dry_run: true,
                bylaws,
            });
        }
        let send = |message| async move { session.send(vec![message]).await.map(drop) };
        bylaws.ballot_box = standard.ensure(client, sender, send).await?;
        let outcome = if standard.is_earlier_at(client, &bylaws.ballot_box).await? {
            "The current ballot box couldn't be deployed. Using the earlier one"
        } else {
            "Deployed the ballot box"
        };
        print_stderr(&format!("{outcome} at {}.", bylaws.ballot_box));
    }
    let current = reader.bylaws().await?.bylaws;
    let action = bylaws_action(&reader.group().await?, current.as_ref(), bylaws);
    output.print(&open_with_action(session, &args.group, args.title, action).await?)
}

/// Keeps the group's ballot box, because the tellers' key is in it. The address is empty if the group has none.
async fn starting_point(reader: &Reader<'_>, preset: Option<Preset>) -> Result<Bylaws, CliError> {
    match (preset, reader.bylaws().await?.bylaws) {
        (None, Some(current)) => Ok(current),
        (None, None) => Ok(default_bylaws(&reader.charter().await?.charter, "")),
        (Some(preset), current) => {
            let ballot_box = current.map(|bylaws| bylaws.ballot_box).unwrap_or_default();
            preset.bylaws(&Setting::default(), &ballot_box).ok_or_else(|| {
                CliError::refused(format!("preset {} has no bylaws: leave out --preset to get ones that suit the group's rules", preset.name()))
            })
        }
    }
}

fn with_file(bylaws: &Bylaws, path: &Path) -> Result<Bylaws, CliError> {
    let mut merged = serde_json::to_value(bylaws).map_err(CliError::Json)?;
    input::read_document(path, Format::Json, "bylaws file", |file| {
        for (key, value) in file.read_nested::<Map<String, Value>>("bylaws")? {
            merged[key] = value;
        }
        from_value(&merged).map_err(|error| file.locate(error))
    })
}

impl Report for Shown {
    fn words(&self) -> String {
        let Some(bylaws) = &self.view.bylaws else {
            return "The group has no bylaws. Propose some with `folkmoot bylaws propose`."
                .to_owned();
        };
        let mut lines = display::bylaws(bylaws);
        lines.extend((!self.standard_box).then(|| warn(UNKNOWN_BOX)));
        let secrecy = match (&self.view.tellers, self.view.key_ready) {
            (None, _) => "They need tellers: see `folkmoot teller appoint`",
            (Some(_), false) => {
                "The tellers must first set up their key: see `folkmoot teller show`"
            }
            (Some(_), true) => "The tellers' key is ready",
        };
        lines.push(format!("Secret ballots are experimental. {secrecy}."));
        lines.join("\n")
    }
}

impl Report for WouldDeploy {
    fn words(&self) -> String {
        let bylaws = indent(&display::bylaws(&self.bylaws).join("\n"));
        format!(
            "The ballot box would be deployed, and these bylaws proposed:\n{bylaws}\nNothing was sent."
        )
    }
}
