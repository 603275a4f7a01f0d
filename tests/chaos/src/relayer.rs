//! The relayer child process. It reads an ordinary configuration file, and takes commands on standard input that set
//! its clock and choose where it crashes.

use std::future::pending;
use std::io::{BufRead, Write, stdin, stdout};
use std::path::Path;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use folkmoot_chain::clock::{Clock, ManualClock, SystemClock};
use folkmoot_daemon::config::{Config, Home};
use folkmoot_daemon::log;
use folkmoot_daemon::relay::{Environment, Relay, Signers};
use folkmoot_engine::faults::{FaultPoint, Faults};
use futures::future::BoxFuture;
use serde::{Deserialize, Serialize};
use tokio::sync::mpsc;

use crate::world::account;

/// A command from the parent, sent as one line of JSON.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum Order {
    /// Reply with [`Answer::Done`] once no jobs are due.
    Settle(u64),
    /// Reply with [`Answer::Done`] once the other runnable tasks have had a chance to run.
    TakeTurn(u64),
    /// Reply with [`Answer::Missed`] about the job with this key.
    HasMissed(u64, String),
    /// Advance the manual clock by this many seconds.
    Pass(u64),
    /// Skew the clock by this many seconds.
    BeWrong(i64),
    /// Crash at a fault point, given as its index in [`FaultPoint::ALL`] and the number of hits. `None` disarms it.
    Die(Option<(usize, u32)>),
}

/// A message to the parent, sent as one line of JSON.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum Answer {
    /// The relayer is running, with its API at this URL.
    Started(String),
    /// The command with this number has finished.
    Done(u64),
    /// Whether the job that the command with this number asked about has missed its deadline.
    Missed(u64, bool),
    /// The relayer stopped, or failed to start, with this error.
    Ended(String),
}

/// The startup parameters, passed as a JSON argument.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Start {
    /// The namespace from which this run's keys are derived.
    pub edition: String,
    /// The manual clock's initial Unix time, or `None` to use the system clock.
    pub now: Option<u64>,
}

/// Runs the relayer until it is killed or its standard input closes.
///
/// # Errors
/// Fails if `start` isn't a valid [`Start`], or the configuration is invalid.
pub async fn serve(config: &Path, start: &str) -> anyhow::Result<()> {
    let start: Start = serde_json::from_str(start)?;
    let config = Config::read(Some(config), &Home::find(config.parent())?)?;
    log::start(config.log_format, log::filter(&config.log)?, None)?;
    let clock = Arc::new(Told::at(start.now));
    let death = Arc::new(Death::default());
    let mut orders = orders();
    let signers = signers(&config, &start.edition);
    let starting = folkmoot_daemon::relay::start(
        &config,
        signers,
        Environment {
            faults: death.clone(),
            ..Environment::new(clock.clone())
        },
    );
    tokio::pin!(starting);
    let relay = loop {
        tokio::select! {
            started = &mut starting => match started {
                Ok(relay) => break Arc::new(relay),
                Err(error) => {
                    say(&Answer::Ended(error.to_string()));
                    return Ok(());
                }
            },
            order = orders.recv() => match order {
                Some(Order::TakeTurn(number)) => say(&Answer::Done(number)),
                Some(order) => change(&order, &clock, &death),
                None => return Ok(()),
            },
        }
    };
    say(&Answer::Started(relay.api_url()));
    while let Some(order) = orders.recv().await {
        match order {
            Order::Settle(number) => drop(tokio::spawn(settle(Arc::clone(&relay), number))),
            Order::TakeTurn(number) => {
                take_turn(&relay).await;
                say(&Answer::Done(number));
            }
            Order::HasMissed(number, key) => {
                say(&Answer::Missed(number, has_missed(&relay, &key).await?));
            }
            order => change(&order, &clock, &death),
        }
    }
    Ok(())
}

fn signers(config: &Config, edition: &str) -> Signers {
    let key = |name: &str| Arc::new(account(edition, name));
    let mut signers = Signers::default();
    if let Some(carrier) = &config.carrier {
        signers = signers.with_carrier(key(&carrier.to_string()));
    }
    for group in &config.groups {
        signers = signers.with_group(&group.address, key(&group.key.to_string()));
    }
    signers
}

async fn settle(relay: Arc<Relay>, number: u64) {
    match relay.settle().await {
        Ok(()) => say(&Answer::Done(number)),
        Err(error) => {
            say(&Answer::Ended(error.to_string()));
            std::process::exit(1);
        }
    }
}

/// Waits for a round trip to the database. Everything else runs on one thread, so the relayer is idle once it replies.
async fn take_turn(relay: &Relay) {
    // An error from a full disk also counts as a reply.
    if let Ok(turn) = relay.store().begin().await {
        let _ = turn.cancel().await;
    }
}

async fn has_missed(relay: &Relay, key: &str) -> anyhow::Result<bool> {
    let mut store = relay.store().read().await?;
    let job = store.jobs().lookup(key).await?;
    store.cancel().await?;
    Ok(job.is_some_and(|job| job.state.name() == "missed"))
}

fn change(order: &Order, clock: &Told, death: &Death) {
    match *order {
        Order::Pass(seconds) => clock.pass(seconds),
        Order::BeWrong(by) => clock.wrong_by.store(by, Ordering::SeqCst),
        Order::Die(place) => *death.0.lock().unwrap() = place,
        Order::Settle(_) | Order::TakeTurn(_) | Order::HasMissed(..) => {}
    }
}

/// Reads commands from standard input on a separate thread.
fn orders() -> mpsc::UnboundedReceiver<Order> {
    let (given, orders) = mpsc::unbounded_channel();
    std::thread::spawn(move || {
        for line in stdin().lock().lines().map_while(Result::ok) {
            let order = serde_json::from_str(&line).expect("an order");
            if given.send(order).is_err() {
                return;
            }
        }
    });
    orders
}

fn say(answer: &Answer) {
    let line = serde_json::to_string(answer).expect("plain data");
    let mut out = stdout().lock();
    // The write only fails if the parent has exited.
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}

/// A manual or system clock with an adjustable skew.
#[derive(Debug)]
struct Told {
    clock: Option<ManualClock>,
    wrong_by: AtomicI64,
}

impl Told {
    fn at(now: Option<u64>) -> Self {
        Self {
            clock: now.map(ManualClock::at),
            wrong_by: AtomicI64::new(0),
        }
    }

    fn pass(&self, seconds: u64) {
        if let Some(clock) = &self.clock {
            clock.advance(Duration::from_secs(seconds));
        }
    }

    fn right(&self) -> &dyn Clock {
        match &self.clock {
            Some(clock) => clock,
            None => &SystemClock,
        }
    }
}

impl Clock for Told {
    fn now(&self) -> u64 {
        let wrong_by = self.wrong_by.load(Ordering::SeqCst);
        self.right().now().saturating_add_signed(wrong_by)
    }

    fn sleep(&self, duration: Duration) -> BoxFuture<'_, ()> {
        self.right().sleep(duration)
    }
}

/// Kills the process when it reaches the armed fault point.
#[derive(Debug, Default)]
struct Death(Mutex<Option<(usize, u32)>>);

impl Faults for Death {
    fn reach(&self, point: FaultPoint) -> BoxFuture<'_, ()> {
        let mut place = self.0.lock().unwrap();
        let here = place
            .as_mut()
            .filter(|(at, _)| FaultPoint::ALL[*at] == point);
        let Some((_, left)) = here else {
            return Box::pin(std::future::ready(()));
        };
        *left -= 1;
        if *left > 0 {
            return Box::pin(std::future::ready(()));
        }
        kill_this_process();
        Box::pin(pending())
    }
}

#[cfg(unix)]
fn kill_this_process() {
    use rustix::process::{Signal, getpid, kill_process};
    kill_process(getpid(), Signal::KILL).expect("one may kill oneself");
}

#[cfg(not(unix))]
fn kill_this_process() {
    std::process::abort();
}
