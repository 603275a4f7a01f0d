//! The relayers of a town. What goes wrong does so with the first; a second one, if there is one, is always well.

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

/// The longest step of time while somebody waits, in seconds.
const MAX_STEP: u64 = 1_200;
/// From one look to the next: looking costs as much as the relayers' own work.
const BETWEEN_LOOKS: Duration = Duration::from_millis(15);
/// After so many seconds a relayer looks after what it has left to another.
const TURN: u64 = 60;
/// Looks in a row that find nothing moving before time goes on.
const QUIET: u32 = 2;
/// What is waited for at least where time passes by itself: days are short there, and a relayer's waits are not. A
/// transaction that dies with its node is sent again after 15 s.
const REAL_PATIENCE: Duration = Duration::from_secs(25);

/// Why something was not done.
#[derive(Debug, Clone)]
pub enum Stuck {
    /// It was waited for so many seconds.
    Late(u64),
    /// The relayer ended by itself, with these words.
    Ended(String),
}

/// The relayers of a town.
pub struct Relayers<'a> {
    town: &'a Town,
    machines: Vec<Machine<'a>>,
}

impl<'a> Relayers<'a> {
    /// So many, none of which runs yet.
    pub async fn new(stage: &'a Stage, town: &'a Town, count: usize, second_node: bool) -> Self {
        // an address of its own for each run, so that nobody else takes a port while its relayer is dead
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

    /// How many there are.
    pub fn count(&self) -> usize {
        self.machines.len()
    }

    /// How often they have died.
    pub fn deaths(&self) -> u32 {
        self.machines.iter().map(|machine| machine.deaths).sum()
    }

    /// The one that things happen to.
    pub fn first(&mut self) -> &mut Machine<'a> {
        &mut self.machines[0]
    }

    /// Lets time pass in the world, for all of them.
    pub async fn pass(&self, seconds: u64) {
        self.town.world.pass(seconds).await;
        for machine in &self.machines {
            machine.tell(Order::Pass(seconds));
        }
    }

    /// Does something with one of them, again if it dies by it. Time goes on while nothing moves.
    ///
    /// # Errors
    /// Not done in so many seconds, or a relayer has ended by itself.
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

    /// Until nothing is due with any of them, nor left by one to another.
    ///
    /// # Errors
    /// As [`Relayers::does`].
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

    /// Waits for something, `left` seconds at most. Whenever nothing moves for a moment, some time passes in the world.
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

    /// Until the relayers wait for their clocks. Each works in a thread of its own, and in its database's: so once those and
    /// the chain have answered, and no request has come meanwhile, nobody is at work, however busy the machine.
    async fn stand_still(&self) {
        let requests = || {
            let counts = self.machines.iter().map(|machine| machine.proxy.requests());
            counts
                .flat_map(std::collections::BTreeMap::into_values)
                .sum::<u64>()
        };
        let (mut seen, mut quiet) = (requests(), 0);
        while quiet < QUIET {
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
