//! Drives a run's relayers: restarts them after a crash, and advances simulated time while they are idle. Faults only
//! affect the first relayer.

use std::future::Future;
use std::pin::pin;
use std::time::Duration;

use folkmoot_rules::Seconds;
use futures::future::select_all;

use crate::machine::{Machine, Peers};
use crate::process::Process;
use crate::relayer::Order;
use crate::town::Town;
use crate::world::Stage;

/// The largest single jump in simulated time during a wait, in seconds.
const MAX_STEP: u64 = 1_200;
/// The interval between idle checks. Checking costs about as much as the relayers' own work.
const BETWEEN_LOOKS: Duration = Duration::from_millis(15);
/// The seconds after which a relayer takes over a job that it left to a peer.
const TURN: u64 = 60;
/// The number of consecutive idle checks that must pass before time advances.
const QUIET: u32 = 2;
/// The same after a rate limit. The relayer then waits up to a second of real time between requests.
const QUIET_IF_THROTTLED: u32 = 80;
/// The minimum timeout on real nodes, where days are shortened but a relayer's retry delays aren't. For example, a
/// transaction that is lost with its node is resent after 15 s.
const REAL_PATIENCE: Duration = Duration::from_secs(25);

/// Why an operation on a relayer didn't finish.
#[derive(Debug, Clone)]
pub enum Stuck {
    /// It timed out after this many seconds.
    Late(u64),
    /// The relayer exited by itself with this error.
    Ended(String),
}

pub struct Relayers<'a> {
    town: &'a Town,
    machines: Vec<Machine<'a>>,
}

impl<'a> Relayers<'a> {
    /// Prepares `count` relayers without starting them.
    pub async fn new(stage: &'a Stage, town: &'a Town, count: usize, second_node: bool) -> Self {
        // Each run has its own loopback address, so that nothing else takes a relayer's port while it is down.
        let [_, one, two, three] = std::process::id().to_be_bytes();
        let last = town.seed % 256;
        let address = |nth| format!("127.{}.{}.{last}:{}", one ^ two | 1, three, 8_080 + nth);
        let mut machines = Vec::with_capacity(count);
        for nth in 0..count {
            let peers = Peers {
                own: address(nth),
                others: (0..count)
                    .filter(|other| *other != nth)
                    .map(address)
                    .collect(),
            };
            machines.push(Machine::new(stage, town, nth, second_node, peers).await);
        }
        Self { town, machines }
    }

    pub fn count(&self) -> usize {
        self.machines.len()
    }

    /// The total number of crashes so far.
    pub fn deaths(&self) -> u32 {
        self.machines.iter().map(|machine| machine.deaths).sum()
    }

    /// The machine that faults are injected into.
    pub fn first(&mut self) -> &mut Machine<'a> {
        &mut self.machines[0]
    }

    /// Kills every relayer. They start again when one of them is needed.
    pub fn kill_all(&mut self) {
        for machine in &mut self.machines {
            machine.dies();
        }
    }

    /// Advances time for the chain and every relayer.
    pub async fn pass(&self, seconds: u64) {
        self.town.world.pass(seconds).await;
        for machine in &self.machines {
            machine.tell(&Order::Pass(seconds));
        }
    }

    /// Runs `act` with the `nth` relayer's process and API URL, and retries it after any crash. Time advances while the
    /// relayers are idle.
    ///
    /// # Errors
    /// Fails if `act` takes more than `seconds` of simulated time, or a relayer exits by itself.
    pub async fn does<T>(
        &mut self,
        nth: usize,
        seconds: u64,
        act: impl AsyncFn(&Process, &str) -> T,
    ) -> Result<T, Stuck> {
        let mut left = seconds;
        loop {
            for machine in &mut self.machines {
                machine.starts();
            }
            let process = self.machines[nth].process();
            let deaths = self
                .machines
                .iter()
                .map(|machine| Box::pin(machine.death()));
            let acting = async {
                tokio::select! {
                    done = async { act(process, &process.api().await).await } => Ok(done),
                    (words, dead, _) = select_all(deaths) => Err((words, dead)),
                }
            };
            match self.patiently(&mut left, acting).await? {
                Ok(done) => return Ok(done),
                Err((Some(words), _)) => return Err(Stuck::Ended(words)),
                Err((None, dead)) => self.machines[dead].dies(),
            }
        }
    }

    /// Waits until no relayer has a job due, including jobs that it left to a peer.
    ///
    /// # Errors
    /// See [`Relayers::does`].
    pub async fn settle(&mut self, seconds: u64) -> Result<(), Stuck> {
        self.all_settle(seconds).await?;
        if self.machines.len() > 1 {
            self.pass(TURN).await;
            self.all_settle(seconds).await?;
        }
        Ok(())
    }

    async fn all_settle(&mut self, seconds: u64) -> Result<(), Stuck> {
        for nth in 0..self.machines.len() {
            let settle = async |process: &Process, _: &str| process.settle().await;
            self.does(nth, seconds, settle).await?;
        }
        Ok(())
    }

    /// Waits for `work` for at most `left` simulated seconds, advancing time in growing steps whenever the relayers are
    /// idle.
    async fn patiently<T>(
        &self,
        left: &mut u64,
        work: impl Future<Output = T>,
    ) -> Result<T, Stuck> {
        if self.town.world.set_time().is_none() {
            return self.in_real_time(*left, work).await;
        }
        let mut work = pin!(work);
        let (mut waited, mut step) = (0, 1);
        loop {
            tokio::select! {
                biased;
                done = &mut work => return Ok(done),
                () = self.stand_still() => {}
            }
            if *left == 0 {
                return Err(Stuck::Late(waited));
            }
            step = (step * 3).min(MAX_STEP).min(*left);
            self.pass(step).await;
            waited += step;
            *left -= step;
        }
    }

    async fn in_real_time<T>(
        &self,
        seconds: u64,
        work: impl Future<Output = T>,
    ) -> Result<T, Stuck> {
        let most = self.town.world.on_chain(Seconds(seconds)).0;
        let most = Duration::from_secs(most).max(REAL_PATIENCE);
        let done = tokio::time::timeout(most, work).await;
        done.map_err(|_| Stuck::Late(most.as_secs()))
    }

    /// Waits until the relayers are blocked on their clocks. Each has one main thread and a database thread. If those
    /// and the chain have all replied, and no new request has arrived, nothing is running, however loaded the host is.
    async fn stand_still(&self) {
        let requests = || {
            let counts = self.machines.iter().map(|machine| machine.proxy.requests());
            counts
                .flat_map(std::collections::BTreeMap::into_values)
                .sum::<u64>()
        };
        let (mut seen, mut quiet) = (requests(), 0);
        let needed = if self.machines.iter().any(|machine| machine.is_throttled) {
            QUIET_IF_THROTTLED
        } else {
            QUIET
        };
        while quiet < needed {
            tokio::time::sleep(BETWEEN_LOOKS).await;
            if requests() == seen {
                self.town.world.take_turn().await;
                for machine in &self.machines {
                    machine.process().take_turn().await;
                }
            }
            let now = requests();
            quiet = if now == seen { quiet + 1 } else { 0 };
            seen = now;
        }
    }
}
