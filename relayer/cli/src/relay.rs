//! `folkmoot relay`: runs the relayer, and inspects and controls it.

mod check;
mod duties;
mod explain;
mod init;
mod onlooker;
mod plan;
mod replay;
mod retry;
mod run;
mod skip;
mod status;

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use folkmoot_chain::Client;
use folkmoot_daemon::config::{Config, ConfigError, GroupAccount, Options};
use folkmoot_daemon::log;
use folkmoot_daemon::traces::Traces;
use folkmoot_site::Settings;
use folkmoot_store::{DutyState, SqliteStore};

use super::args::HomeArgs;
use super::{CliError, Output};

/// Run the relayer, which submits signed votes, passes votes between groups and executes passed proposals
#[derive(Args, Debug)]
#[command(
    args_conflicts_with_subcommands = true,
    after_help = "Example:\n  folkmoot relay --config relayer.toml"
)]
pub struct RelayArgs {
    #[command(flatten)]
    config: ConfigArgs,
    #[command(subcommand)]
    command: Option<Command>,
}

/// The relayer's configuration.
#[derive(Args, Debug, Clone)]
pub(crate) struct ConfigArgs {
    /// The TOML configuration file. FOLKMOOT_… variables override it [default: relay.toml in the home folder]
    #[arg(
        long,
        value_name = "FILE",
        env = "FOLKMOOT_CONFIG",
        hide_env_values = true
    )]
    pub config: Option<PathBuf>,
    #[command(flatten)]
    pub home: HomeArgs,
}

impl ConfigArgs {
    pub(crate) fn read(&self) -> Result<Config, CliError> {
        if let Some(site) = self.home.site().filter(|_| self.config.is_none())
            && let Some(running) = site.running()
        {
            let mut config = Settings::read(&site)?.relayer_config(&site, &running.node)?;
            // A site may have chosen any free port.
            let admin = running.admin.trim_start_matches("http://").parse();
            config.admin_listen = admin.unwrap_or(config.admin_listen);
            return Ok(config);
        }
        let home = self.home.find()?;
        let is_bare = self.config.is_none() && !home.config().exists();
        Config::read(self.config.as_deref(), &home).map_err(|error| match error {
            ConfigError::Shape(_) if is_bare => CliError::refused(format!(
                "there is no configuration {}: make it with `folkmoot relay init`, or name another with --config",
                home.config().display()
            )),
            error => error.into(),
        })
    }

    /// Like [`ConfigArgs::read`], but a site's groups are filled in. A site works for every contract on its chain.
    async fn read_with_groups(&self) -> Result<Config, CliError> {
        let mut config = self.read()?;
        let site = self.home.site().filter(|_| self.config.is_none());
        if let Some((running, key)) = site
            .and_then(|site| site.running())
            .zip(config.carrier.clone())
        {
            let client = Client::connect(&running.node).await?;
            let dropped: Vec<_> = config
                .pages
                .iter()
                .flat_map(|pages| pages.dropped.clone())
                .collect();
            for code in client.codes().await? {
                let addresses = client.contracts_by_code(code.id).await?.into_iter();
                let served = addresses.filter(|address| !dropped.contains(address));
                config.groups.extend(served.map(|address| GroupAccount {
                    address,
                    key: key.clone(),
                    account: None,
                }));
            }
        }
        Ok(config)
    }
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
    /// List the jobs (duties) that are due now. Needs no passphrase and changes nothing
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
    /// Show the relayer's progress
    #[command(after_help = "Example:\n  folkmoot relay status --config relayer.toml")]
    Status {
        #[command(flatten)]
        config: ConfigArgs,
    },
    /// List the relayer's jobs (duties), newest first
    #[command(after_help = "Example:\n  folkmoot relay duties --state failed")]
    Duties {
        /// Only jobs in this state: planned, running, done or failed
        #[arg(long, value_parser = duty_state)]
        state: Option<DutyState>,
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
}

fn duty_state(text: &str) -> Result<DutyState, String> {
    DutyState::of_name(text).ok_or_else(|| {
        let names = DutyState::ALL.map(DutyState::name);
        format!("there are {}", names.join(", "))
    })
}

pub async fn run(args: RelayArgs, output: &mut Output) -> Result<(), CliError> {
    let Some(command) = args.command else {
        let config = args.config.read()?;
        let options = Options::read(args.config.config.as_deref(), &args.config.home.find()?)?;
        return with_log(&config, run::run(&config, &options, output)).await;
    };
    match command {
        Command::Init(args) => init::run(args, output).await,
        Command::Check { config } => check::run(&config.read_with_groups().await?, output).await,
        Command::Plan { config } => plan::run(&config.read_with_groups().await?, output).await,
        Command::Explain { key, config } => {
            explain::run(&config.read_with_groups().await?, &key, output).await
        }
        Command::Skip { key, undo, config } => skip::run(&config.read()?, &key, undo, output).await,
        Command::Status { config } => status::run(&config.read()?, output).await,
        Command::Duties {
            state,
            group,
            limit,
            config,
        } => duties::run(&config.read()?, state, group, limit, output).await,
        Command::Retry { key, config, .. } => retry::run(&config.read()?, key, output).await,
        Command::Replay { from, config } => replay::run(&config.read()?, from, output).await,
    }
}

/// Runs a server with the logging and tracing that its configuration specifies.
pub(crate) async fn with_log(
    config: &Config,
    server: impl Future<Output = Result<(), CliError>>,
) -> Result<(), CliError> {
    let traces = config.collector.as_deref().map(Traces::to).transpose();
    let traces = traces.map_err(|error| CliError::other("spans can't be sent", error))?;
    let filter = log::filter(&config.log)?;
    log::start(config.log_format, filter, traces.as_ref())?;
    let ended = server.await;
    if let Some(traces) = traces {
        traces.end();
    }
    ended
}

/// Opens the relayer's database. Fails if it is missing, because inspecting a relayer must not create one.
async fn open(config: &Config) -> Result<SqliteStore, CliError> {
    if !config.database.exists() {
        return Err(CliError::refused(format!(
            "there is no database {}: has the relayer run with this configuration?",
            config.database.display()
        )));
    }
    Ok(SqliteStore::open(&config.database).await?)
}

/// Returns the chain ID from the database, or else from the configuration, without contacting a node.
async fn chain_of(config: &Config, store: &SqliteStore) -> Result<String, CliError> {
    let known = store.chain_id().await?.or_else(|| config.chain_id.clone());
    known.ok_or_else(|| {
        CliError::refused("the relayer has not run yet, and the configuration names no chain_id")
    })
}

/// Creates a folder that only its owner can access, unless it already exists.
fn make_folder(folder: &Path) -> Result<(), CliError> {
    let mut builder = std::fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(folder).map_err(CliError::file(folder))
}
