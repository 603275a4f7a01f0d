//! Executes chaos runs in parallel, prints the results by fault, and lists the seeds of any runs that failed.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use chaos::{Plan, Real, Stage};
use clap::{Parser, Subcommand};
use folkmoot_wasmd::{Network, Options};
use tempfile::TempDir;
use tokio::runtime::{Builder, Runtime};

/// Run joint decisions in random groups while injecting faults into their relayers.
#[derive(Parser)]
#[command(name = "cargo xtask chaos")]
struct Args {
    /// The number of runs
    #[arg(long, default_value_t = 20)]
    runs: usize,
    /// The first run's seed, which increases by one for each later run. Random by default
    #[arg(long)]
    seed: Option<u64>,
    /// The number of parallel runs. Defaults to 8, or to all of them on real nodes, where runs mostly wait
    #[arg(long)]
    threads: Option<usize>,
    /// Skip seeds whose description doesn't contain this text, such as "disk lost"
    #[arg(long, value_name = "TEXT", default_value = "")]
    with: String,
    /// Print each run's plan
    #[arg(long)]
    show: bool,
    /// Keep the relayers' logs in this folder
    #[arg(long, value_name = "FOLDER")]
    logs: Option<PathBuf>,
    /// Use a wasmd network with this many validators instead of embedded chains. If there are several, one is always
    /// down
    #[arg(long, value_name = "VALIDATORS")]
    wasmd: Option<usize>,
    /// The length of a simulated day on wasmd, in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    day: u64,
    #[command(subcommand)]
    part: Option<Part>,
}

#[derive(Subcommand)]
enum Part {
    /// Run as a relayer. A chaos run starts this as a child process
    #[command(hide = true)]
    Relayer { config: PathBuf, start: String },
}

/// The number of runs between progress reports.
const TOLD_EACH: u64 = 50;
/// How long a validator stays down before it is restarted and the next one is killed.
const DEAD_FOR: Duration = Duration::from_secs(30);

/// A finished run.
struct Ended {
    plan: Plan,
    /// The number of relayer crashes, or the reason that the run failed.
    result: Result<u32, String>,
}

/// A row of the results table.
#[derive(Default)]
struct Line {
    runs: u32,
    broken: u32,
}

fn main() -> Result<()> {
    let args = Args::parse();
    if let Some(Part::Relayer { config, start }) = &args.part {
        return runtime()?.block_on(chaos::relayer::serve(config, start));
    }
    if let Some(logs) = &args.logs {
        std::fs::create_dir_all(logs)
            .with_context(|| format!("{} can't be made", logs.display()))?;
    }
    let mut stage = Stage {
        program: std::env::current_exe()?,
        real: None,
        logs: args.logs.clone(),
    };
    let network = args.wasmd.map(RealNetwork::start).transpose()?;
    if let Some(network) = &network {
        stage.real = Some(Arc::new(network.stage(args.day)?));
    }
    play_and_tell(&args, &stage)
}

fn runtime() -> Result<Runtime> {
    Ok(Builder::new_current_thread().enable_all().build()?)
}

fn play_and_tell(args: &Args, stage: &Stage) -> Result<()> {
    let seed = args.seed.unwrap_or_else(|| rand::random::<u32>().into());
    let from = Instant::now();
    println!("{} runs from seed {seed}", args.runs);
    let (mut table, mut broken, mut deaths) = (BTreeMap::<_, Line>::new(), Vec::new(), 0);
    for (done, Ended { plan, result }) in (1..).zip(play_all(args, stage, seed)) {
        if done % TOLD_EACH == 0 {
            println!("{done} played, {} not right", broken.len());
        }
        if args.show {
            println!("seed {}\n{plan}", plan.seed);
        }
        for name in plan.troubles() {
            let line = table.entry(name).or_default();
            line.runs += 1;
            line.broken += u32::from(result.is_err());
        }
        match result {
            Ok(died) => deaths += died,
            Err(why) => {
                println!("seed {}: {why}\n{plan}", plan.seed);
                broken.push(plan.seed);
            }
        }
    }
    println!("| what went wrong | runs | not right |\n|---|--:|--:|");
    for (name, Line { runs, broken }) in table {
        println!("| {name} | {runs} | {broken} |");
    }
    let seconds = from.elapsed().as_secs();
    println!(
        "{} runs in {seconds} s, {deaths} deaths, {} not right",
        args.runs,
        broken.len()
    );
    broken.sort_unstable();
    ensure!(
        broken.is_empty(),
        "not right: seeds {broken:?}; `cargo xtask chaos --runs 1 --seed N` plays one again"
    );
    Ok(())
}

/// Executes the runs on a pool of threads, and yields each as it finishes.
fn play_all(args: &Args, stage: &Stage, seed: u64) -> impl Iterator<Item = Ended> + use<> {
    let (ended, all) = channel();
    let with = args.with.clone();
    let seeds = (seed..).filter(move |seed| Plan::draw(*seed).to_string().contains(&with));
    let seeds = Arc::new(Mutex::new(seeds.take(args.runs)));
    let usual = if args.wasmd.is_some() { args.runs } else { 8 };
    for _ in 0..args.threads.unwrap_or(usual).max(1) {
        let (ended, seeds, stage) = (ended.clone(), Arc::clone(&seeds), stage.clone());
        let next = move || seeds.lock().unwrap_or_else(PoisonError::into_inner).next();
        thread::spawn(move || {
            while let Some(seed) = next() {
                if ended.send(play(&stage, seed)).is_err() {
                    return;
                }
            }
        });
    }
    all.into_iter()
}

fn play(stage: &Stage, seed: u64) -> Ended {
    let plan = match stage.real {
        Some(_) => Plan::draw(seed).on_real_nodes(),
        None => Plan::draw(seed),
    };
    let played = catch_unwind(AssertUnwindSafe(|| {
        let runtime = runtime().map_err(|error| error.to_string())?;
        runtime.block_on(chaos::play(stage, &plan))
    }));
    let result = played.unwrap_or_else(|_| Err("it ended in the panic above".to_owned()));
    Ended { plan, result }
}

/// A wasmd network whose validators are killed in turn, if it has more than one. Dropping it stops the network.
struct RealNetwork {
    description: folkmoot_wasmd::Description,
    /// Dropping this sender stops the thread, so it must be dropped before the join.
    stop: Option<Sender<()>>,
    dying: Option<JoinHandle<()>>,
    _folder: TempDir,
}

impl RealNetwork {
    fn start(validators: usize) -> Result<Self> {
        let folder = tempfile::tempdir()?;
        let network = Network::start(&Options::new(folder.path()).validators(validators))?;
        let description = network.description().clone();
        let (stop, stopped) = channel();
        let dying = thread::spawn(move || {
            let mut network = network;
            for dead in (0..validators).cycle() {
                if stopped.recv_timeout(DEAD_FOR) != Err(RecvTimeoutError::Timeout) {
                    return;
                }
                if validators > 1 {
                    let before = (dead + validators - 1) % validators;
                    let changed = network.restart(before).and_then(|()| network.kill(dead));
                    changed.expect("nodes can be killed and started");
                }
            }
        });
        Ok(Self {
            description,
            stop: Some(stop),
            dying: Some(dying),
            _folder: folder,
        })
    }

    fn stage(&self, day: u64) -> Result<Real> {
        let wasm = std::env::var_os("FOLKMOOT_WASM").map(PathBuf::from);
        let wasm = wasm.unwrap_or_else(|| "artifacts/folkmoot_group.wasm".into());
        let real = Real::on(&self.description, &wasm, day);
        runtime()?
            .block_on(real)
            .context("the group's code can't be stored")
    }
}

impl Drop for RealNetwork {
    fn drop(&mut self) {
        drop(self.stop.take());
        if let Some(dying) = self.dying.take() {
            // If the thread panicked, it has already printed the message.
            let _ = dying.join();
        }
    }
}
