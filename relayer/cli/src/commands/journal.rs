//! `folkmoot journal`: lists, checks and rebuilds the events and read models behind the web app. The relayer may be
//! running.

use std::collections::BTreeSet;
use std::sync::Arc;

use clap::{Args, Subcommand};
use folkmoot_chain::Client;
use folkmoot_chain::clock::SystemClock;
use folkmoot_daemon::config::Config;
use folkmoot_journal::{CheckReport, Difference, Event, Follower, JournalError, Location, Store};
use serde::Serialize;

use crate::commands::relay::ConfigArgs;
use crate::output::{Report, bad, good};
use crate::{CliError, Output, display, input};

/// List, check or rebuild the relayer's history of events
#[derive(Debug, Args)]
#[command(after_help = "Example:\n  folkmoot journal check")]
pub struct JournalArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check the journal's hashes and compare its data with the contracts. Differences are recorded as events and read again
    #[command(after_help = "Example:\n  folkmoot journal check")]
    Check(ConfigArgs),
    /// Verify the journal's hashes, rules and signed checkpoints without a node
    #[command(
        after_help = "Example:\n  folkmoot journal verify --json > kept.json\n  folkmoot journal verify --against kept.json"
    )]
    Verify {
        /// The --json output of an earlier run. Checks that everything signed at that time is still in the journal
        #[arg(long, value_name = "FILE")]
        against: Option<std::path::PathBuf>,
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Rebuild the tables that the web app reads (the read models) from the events and the contracts
    #[command(after_help = "Example:\n  folkmoot journal rebuild")]
    Rebuild(ConfigArgs),
    /// List the journal's events in order
    #[command(after_help = "Example:\n  folkmoot journal events --after 1200")]
    Events {
        /// Start after this position in the log
        #[arg(long, value_name = "POSITION", default_value_t = 0)]
        after: u32,
        /// The maximum number of events to list
        #[arg(long, value_name = "NUMBER", default_value_t = 100)]
        limit: u32,
        #[command(flatten)]
        config: ConfigArgs,
    },
}

pub async fn run(args: JournalArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Check(config) => {
            let checked = follower(&read(&config).await?)
                .await?
                .check(&BTreeSet::new())
                .await?;
            output.print(&checked)?;
            if checked.differences.is_empty() && checked.unread.is_empty() {
                Ok(())
            } else {
                Err(CliError::Failed(
                    "the journal does not fully match the chain: check again to see which differences remain".to_owned(),
                ))
            }
        }
        Command::Verify { against, config } => {
            output.print(&verify(&read(&config).await?, against.as_deref()).await?)
        }
        Command::Rebuild(config) => {
            let mut follower = follower(&read(&config).await?).await?;
            follower.rebuild(&BTreeSet::new()).await?;
            let model = follower.model();
            match model.unread.first_key_value() {
                Some((group, reason)) => Err(CliError::Failed(format!(
                    "group {group} can't be read: {reason}"
                ))),
                None => output.print(&Rebuilt {
                    groups: model.groups.len(),
                    events: model.position,
                }),
            }
        }
        Command::Events {
            after,
            limit,
            config,
        } => {
            for entry in store(&read(&config).await?)
                .await?
                .entries(after.into(), limit)
                .await?
            {
                let event = entry.event().map_err(JournalError::from)?;
                output.print(&EventReport {
                    position: entry.position,
                    hash: hex::encode(entry.hash),
                    event,
                })?;
            }
            Ok(())
        }
    }
}

async fn read(args: &ConfigArgs) -> Result<Config, CliError> {
    args.back_up_before_migration().await?;
    let config = folkmoot_daemon::relay::effective_storage(&args.read()?).await;
    config.map_err(|error| CliError::other("the journal can't be found", error))
}

async fn store(config: &Config) -> Result<Arc<dyn Store>, CliError> {
    let location = config.journal()?;
    if let Location::Sqlite(path) = &location
        && !path.exists()
    {
        return Err(CliError::refused(format!(
            "there is no journal {}: to have the relayer keep one, set `pages = true` in its configuration",
            path.display()
        )));
    }
    Ok(location.open().await?)
}

async fn follower(config: &Config) -> Result<Follower, CliError> {
    let store = store(config).await?;
    let client = Client::connect_within(
        &config.nodes,
        config.requests_per_second,
        Arc::new(SystemClock),
    )
    .await?;
    Ok(Follower::open(store, client, config.journal_reads()).await?)
}

impl Report for CheckReport {
    fn words(&self) -> String {
        let mut lines = vec![format!(
            "{}, with an unbroken hash chain; the last hash is {}.",
            display::count(self.events, "event"),
            self.hash
        )];
        lines.extend(self.unread.iter().map(|(group, reason)| {
            format!("{} {group}: {}", bad("not read"), display::line(reason))
        }));
        lines.extend(self.differences.iter().map(
            |Difference {
                 group,
                 path,
                 kept,
                 found,
             }| {
                // JSON output keeps the journal's own value.
                let kept = match kept.as_str() {
                    "less than nothing" => "a negative balance",
                    other => other,
                };
                format!(
                    "{} {}",
                    bad("differs"),
                    display::line(&format!(
                        "{group} {path}: the journal has {kept}, but the chain has {found}"
                    ))
                )
            },
        ));
        if lines.len() == 1 {
            lines.push(good(&format!(
                "All rows of {} match the chain.",
                display::count(self.groups as u64, "group")
            )));
        }
        lines.extend(self.incomplete.iter().map(|(group, to)| {
            format!("The movements of {group} were not checked: blocks up to {to} are missing.")
        }));
        lines.join("\n")
    }
}

#[derive(Serialize)]
struct Rebuilt {
    groups: usize,
    events: u64,
}

impl Report for Rebuilt {
    fn words(&self) -> String {
        format!(
            "Rebuilt {} from {} and the contracts.",
            display::count(self.groups as u64, "group"),
            display::count(self.events, "event")
        )
    }
}

#[derive(Serialize)]
struct EventReport {
    position: u64,
    hash: String,
    event: Event,
}

impl Report for EventReport {
    fn words(&self) -> String {
        let Event {
            at,
            name,
            stream,
            data,
            ..
        } = &self.event;
        display::line(&format!(
            "{} {} {name} {stream} {data:?}",
            self.position,
            display::instant(*at)
        ))
    }
}

/// The result of a successful `journal verify`, which `--against` reads back.
#[derive(Serialize, serde::Deserialize)]
struct Verification {
    events: u64,
    hash: String,
    commons: Option<folkmoot_hub::Verified>,
}

async fn verify(
    config: &Config,
    against: Option<&std::path::Path>,
) -> Result<Verification, CliError> {
    let journal = store(config).await?;
    let (events, hash) = folkmoot_journal::verify(&*journal).await?;
    let mut verification = Verification {
        events,
        hash: hex::encode(hash),
        commons: None,
    };
    let earlier = against
        .map(|path| input::read_json::<Verification>(path, "journal verify report"))
        .transpose()?;
    let kept = earlier
        .and_then(|earlier| earlier.commons)
        .map(|commons| commons.checkpoints)
        .unwrap_or_default();
    if let Some(path) = against.filter(|_| kept.is_empty()) {
        return Err(CliError::refused(format!(
            "{} has no checkpoint: a server with shared resources signs one every minute",
            path.display()
        )));
    }
    let commons = config.commons_database()?;
    let is_used = folkmoot_hub::is_used(&commons).await;
    let is_used = is_used.map_err(|error| CliError::Failed(error.to_string()))?;
    if is_used || config.commons.is_some() || against.is_some() {
        let verified = folkmoot_hub::verify(&commons, &*journal, kept).await;
        verification.commons = Some(verified.map_err(|error| CliError::Failed(error.to_string()))?);
    }
    Ok(verification)
}

impl Report for Verification {
    fn words(&self) -> String {
        let mut lines = vec![format!(
            "The journal is intact: {}, up to the hash {}.",
            display::count(self.events, "event"),
            self.hash
        )];
        if let Some(commons) = &self.commons {
            lines.push(format!(
                "The log of shared resources is intact and follows the rules: {}, up to the hash {}.",
                display::count(commons.events, "event"),
                commons.hash
            ));
            lines.push(match commons.checkpoints.len() {
                0 => "There is nothing to sign yet.".to_owned(),
                all => format!("All {all} checkpoints match:"),
            });
            for one in &commons.checkpoints {
                lines.extend(one.seals.iter().map(|seal| {
                    display::line(&format!(
                        "{} has signed the {} up to event {}, for {}.",
                        seal.account, one.log, one.position, seal.group
                    ))
                }));
            }
        }
        lines.join("\n")
    }
}
