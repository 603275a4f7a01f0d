//! `folkmoot relay`: runs the relayer, and inspects and controls it.

pub(crate) mod check;
mod config;
mod duties;
mod explain;
pub(crate) mod init;
mod move_to_postgres;
pub(crate) mod plan;
mod reload;
mod replay;
mod retry;
mod run;
mod skip;
pub(crate) mod status;
pub(super) mod storage;
mod watch_only;

use clap::{Args, Subcommand};
use folkmoot_store::JobState;

use crate::runtime::with_log;
use crate::{CliError, Output};

pub use config::ConfigArgs;

/// Run, inspect or control the relayer, which submits votes and executes proposals
#[derive(Args, Debug)]
#[command(
    args_conflicts_with_subcommands = true,
    after_help = "Example:\n  folkmoot relay --config relay.toml"
)]
pub struct RelayArgs {
    #[command(flatten)]
    config: ConfigArgs,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Write a configuration file that lists every setting, with the details of the chain and your keys filled in
    #[command(after_help = "Example:\n  folkmoot relay init --node https://rpc.example.org")]
    Init(init::InitArgs),
    /// Check the nodes, accounts, groups, disk and clock, and suggest fixes
    #[command(after_help = "Example:\n  folkmoot relay check")]
    Check {
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// List the jobs that are due now. Needs no passphrase and changes nothing
    #[command(after_help = "Example:\n  folkmoot relay plan")]
    Plan {
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Explain why a job is or isn't done, how often it was tried and when it will be retried
    #[command(after_help = "Example:\n  folkmoot relay explain wasm1…/7/execute")]
    Explain {
        /// The job's key, as shown by `relay duties` and `relay plan`
        key: String,
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Make this relayer skip a job. A running relayer picks this up within a second
    #[command(after_help = "Example:\n  folkmoot relay skip wasm1…/7/execute")]
    Skip {
        /// The job's key, as shown by `relay duties` and `relay plan`
        key: String,
        /// Stop skipping the job
        #[arg(long)]
        undo: bool,
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Show how far the relayer has come, and the deadlines that it has missed
    #[command(after_help = "Example:\n  folkmoot relay status --config relay.toml")]
    Status {
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// List the jobs in the relayer's database, newest first. `plan` asks the chain instead
    #[command(after_help = "Example:\n  folkmoot relay duties --state failed")]
    Duties {
        /// Only jobs in this state: planned, running, done, failed or missed
        #[arg(long, value_parser = job_state)]
        state: Option<JobState>,
        /// Only jobs for this group
        #[arg(long, value_name = "GROUP")]
        group: Option<String>,
        /// The maximum number of jobs to list
        #[arg(long, value_name = "NUMBER", default_value_t = 50)]
        limit: u32,
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Retry one job or all failed jobs now. A running relayer picks this up within a second
    #[command(after_help = "Example:\n  folkmoot relay retry --all")]
    Retry {
        /// The job's key, as shown by `relay duties`
        #[arg(required_unless_present = "all", conflicts_with = "all")]
        key: Option<String>,
        /// Retry every failed job
        #[arg(long)]
        all: bool,
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Read the chain again from a given block. Completed jobs aren't repeated
    #[command(after_help = "Example:\n  folkmoot relay replay --from 1")]
    Replay {
        /// The height of the first block to read
        #[arg(long, value_name = "HEIGHT", value_parser = clap::value_parser!(u64).range(1..))]
        from: u64,
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// Move a stopped relayer's or site's SQLite databases into the PostgreSQL database that the configuration names
    #[command(after_help = "Example:\n  folkmoot relay move-to-postgres")]
    MoveToPostgres {
        #[command(flatten)]
        config: ConfigArgs,
    },
}

impl Command {
    const fn config(&self) -> Option<&ConfigArgs> {
        match self {
            Self::Init(_) => None,
            Self::Check { config }
            | Self::Plan { config }
            | Self::Explain { config, .. }
            | Self::Skip { config, .. }
            | Self::Status { config }
            | Self::Duties { config, .. }
            | Self::Retry { config, .. }
            | Self::Replay { config, .. }
            | Self::MoveToPostgres { config } => Some(config),
        }
    }
}

fn job_state(text: &str) -> Result<JobState, String> {
    JobState::of_name(text).ok_or_else(|| {
        let names = JobState::ALL.map(JobState::name);
        format!("choose from {}", names.join(", "))
    })
}

pub async fn run(args: RelayArgs, output: &mut Output) -> Result<(), CliError> {
    let Some(command) = args.command else {
        let watcher = reload::ConfigWatcher::new(&args.config)?;
        let config = args.config.read()?;
        let running = run::run(&config, args.config.layout()?, watcher, output);
        return with_log(&config, running).await;
    };
    if let Some(config) = command.config() {
        config.back_up_before_migration().await?;
    }
    match command {
        Command::Init(args) => init::run(args, output).await,
        Command::Check { config } => {
            check::run(&config.read_with_site_groups().await?, output).await
        }
        Command::Plan { config } => plan::run(&config.read_with_site_groups().await?, output).await,
        Command::Explain { key, config } => {
            explain::run(&config.read_with_site_groups().await?, &key, output).await
        }
        Command::Skip { key, undo, config } => {
            skip::run(&config.read_even_if_stopped()?, &key, undo, output).await
        }
        Command::Status { config } => status::run(&config.read()?, output).await,
        Command::Duties {
            state,
            group,
            limit,
            config,
        } => duties::run(&config.read_even_if_stopped()?, state, group, limit, output).await,
        Command::Retry { key, config, .. } => {
            retry::run(&config.read_even_if_stopped()?, key, output).await
        }
        Command::MoveToPostgres { config } => move_to_postgres::run(&config, output).await,
        Command::Replay { from, config } => replay::run(&config.read()?, from, output).await,
    }
}
