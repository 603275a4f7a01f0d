//! Model-checks the contract's own code against every ordering of calls, lost calls, repeated calls and passing time.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use folkmoot_rules::ReviewMode;
use model::joint::Joint;
use model::referred::Referred;
use model::search::{Bounds, Found, search};

/// The scenario to check.
#[derive(ValueEnum, Clone, Copy, Debug, PartialEq, Eq)]
enum Scenario {
    /// Two groups decide together.
    Joint,
    /// An oversight group may veto a decision.
    Notice,
    /// An oversight group must ratify a decision.
    Ratify,
    /// A linked group decides what a group could not resolve.
    Escalate,
}

/// The arguments of `cargo xtask model`.
#[derive(Args, Debug)]
pub struct Options {
    /// The scenario to check
    #[arg(value_enum, default_value = "joint")]
    story: Scenario,
    /// The sizes of the two groups, or the size of the oversight group and the number of vetoes that it opens
    #[arg(long, value_names = ["FIRST", "SECOND"], num_args = 2, default_values_t = [2, 3])]
    members: Vec<u8>,
    /// Explore more points in time
    #[arg(long)]
    more_turns: bool,
    /// Leave out calls that run out of gas
    #[arg(long)]
    fed: bool,
    /// Stop after this many distinct states
    #[arg(long)]
    states: Option<usize>,
    /// Stop after this many minutes
    #[arg(long)]
    minutes: Option<u64>,
    /// Number of threads
    #[arg(long, default_value_t = 2)]
    threads: usize,
}

/// Runs the search, prints the result, and fails if a property does not hold.
pub fn run(options: &Options) -> Result<()> {
    match options.story {
        Scenario::Joint => joint(options),
        Scenario::Notice => referred(options, ReviewMode::Optimistic),
        Scenario::Ratify => referred(options, ReviewMode::Ratify),
        Scenario::Escalate => referred(options, ReviewMode::Escalate),
    }
}

#[expect(clippy::print_stdout, reason = "a command's output")]
fn joint(options: &Options) -> Result<()> {
    let [first, second] = options.sizes();
    let joint = Joint {
        members: [first, second],
        starving: !options.fed,
        days: if options.more_turns {
            Joint::MORE_TURNS.to_vec()
        } else {
            Joint::TURNS.to_vec()
        },
    };
    println!("{joint}");
    report(&timed(|| search(joint, options.bounds())))
}

#[expect(clippy::print_stdout, reason = "a command's output")]
fn referred(options: &Options, mode: ReviewMode) -> Result<()> {
    let [members, vetoes] = options.sizes();
    let hours = match (mode != ReviewMode::Optimistic, options.more_turns) {
        (true, false) => Referred::RATIFIED.to_vec(),
        (true, true) => Referred::RATIFIED_MORE.to_vec(),
        (false, false) => Referred::BY_NOTICE.to_vec(),
        (false, true) => Referred::BY_NOTICE_MORE.to_vec(),
    };
    let referred = Referred {
        mode,
        members,
        vetoes: usize::from(vetoes),
        starving: !options.fed,
        hours,
    };
    println!("{referred}");
    report(&timed(|| search(referred, options.bounds())))
}

impl Options {
    fn sizes(&self) -> [u8; 2] {
        let members = self.members.iter().copied();
        members.collect::<Vec<_>>().try_into().unwrap_or([1, 1])
    }

    fn bounds(&self) -> Bounds {
        Bounds {
            states: self.states,
            time: self
                .minutes
                .map(|minutes| Duration::from_secs(60 * minutes)),
            threads: self.threads,
        }
    }
}

fn timed(work: impl FnOnce() -> Found) -> (Found, Duration) {
    let from = Instant::now();
    (work(), from.elapsed())
}

#[expect(clippy::print_stdout, reason = "a command's output")]
fn report((found, took): &(Found, Duration)) -> Result<()> {
    print!("{found}");
    println!("{} s", took.as_secs());
    ensure!(found.broken.is_empty(), "a property does not hold");
    Ok(())
}
