//! Runs random scenarios, and counts the events that they reach.

#![expect(
    clippy::print_stdout,
    reason = "a story that fails is found again by what is printed"
)]

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::str::FromStr;
use std::sync::Mutex;
use std::thread;

use proptest::strategy::Strategy;
use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestError, TestRng, TestRunner};
use test_support::effort;

/// How often each event happened.
pub type Tale<K> = BTreeMap<K, u32>;

/// The settings for a deterministic run of random scenarios.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Plays {
    /// The plural name of the scenarios, for output.
    pub called: &'static str,
    /// The number of scenarios to run.
    pub cases: u32,
    pub seed: u64,
    /// The maximum number of shrinking steps for a failing scenario.
    pub shrinks: u32,
}

impl Plays {
    /// Plays only the first `quick` scenarios, unless the run is thorough.
    pub fn or_first(self, quick: u32) -> Self {
        Self {
            cases: effort::cases(quick, self.cases),
            ..self
        }
    }

    /// Applies `FOLKMOOT_MACHINE_SEED` and `FOLKMOOT_MACHINE_CASES` if they are set, and prints the result.
    pub fn or_as_chosen(self) -> Self {
        let Self { cases, seed, .. } = self;
        let chosen = Self {
            seed: from_env("FOLKMOOT_MACHINE_SEED", seed),
            cases: from_env("FOLKMOOT_MACHINE_CASES", cases),
            ..self
        };
        let Self {
            called,
            cases,
            seed,
            ..
        } = chosen;
        println!("{cases} {called} from seed {seed}");
        chosen
    }

    /// Runs the scenarios and prints the event counts, even if one fails.
    #[track_caller]
    pub fn play<S: Strategy<Value: Send>, K: Ord + Debug + Send>(
        &self,
        story: &S,
        live: impl Fn(S::Value) -> Tale<K> + Sync,
    ) -> Tale<K> {
        let mut seed = [0; 32];
        seed[..8].copy_from_slice(&self.seed.to_le_bytes());
        let config = Config {
            cases: self.cases,
            max_shrink_iters: self.shrinks,
            ..Config::default()
        };
        // Shrinking is sequential, so a failure plays the scenarios again on this thread.
        let (tale, result) = match play_in_parallel(&seed, config.clone(), story, &live) {
            Some(tale) => (tale, Ok(())),
            None => play(&seed, config, story, live),
        };
        println!("{tale:#?}");
        if let Err(failure) = result {
            panic!("seed {}: {failure}", self.seed);
        }
        tale
    }
}

/// Runs scenarios from a seed, and sums their event counts.
pub fn play<S: Strategy, K: Ord>(
    seed: &[u8; 32],
    config: Config,
    story: &S,
    live: impl Fn(S::Value) -> Tale<K>,
) -> (Tale<K>, Result<(), TestError<S::Value>>) {
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, seed);
    let config = Config {
        failure_persistence: None,
        ..config
    };
    let tale = RefCell::new(Tale::new());
    let result = TestRunner::new_with_rng(config, rng).run(story, |drawn| {
        for (what, count) in live(drawn) {
            *tale.borrow_mut().entry(what).or_default() += count;
        }
        Ok::<(), TestCaseError>(())
    });
    (tale.into_inner(), result)
}

/// Runs the same scenarios as [`play`] on all cores. Returns `None` if one fails.
fn play_in_parallel<S: Strategy<Value: Send>, K: Ord + Send>(
    seed: &[u8; 32],
    config: Config,
    story: &S,
    live: &(impl Fn(S::Value) -> Tale<K> + Sync),
) -> Option<Tale<K>> {
    let queue = Mutex::new(Vec::new());
    let (mut total, drawn) = play(seed, config, story, |scenario| {
        queue.lock().unwrap().push(scenario);
        Tale::new()
    });
    drawn.ok()?;
    let work = || {
        let scenarios = std::iter::from_fn(|| queue.lock().unwrap().pop());
        scenarios.flat_map(live).collect::<Vec<_>>()
    };
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let results: Vec<_> = thread::scope(|scope| {
        let workers: Vec<_> = (0..cores).map(|_| scope.spawn(work)).collect();
        workers.into_iter().map(|worker| worker.join()).collect()
    });
    for counts in results {
        for (event, count) in counts.ok()? {
            *total.entry(event).or_default() += count;
        }
    }
    Some(total)
}

fn from_env<T: FromStr>(name: &str, otherwise: T) -> T {
    let told = std::env::var(name).ok();
    told.and_then(|text| text.parse().ok()).unwrap_or(otherwise)
}
