//! `folkmoot simulate`: random votes, judged by the contract's own rules.

use std::path::PathBuf;

use clap::{Args, value_parser};
use folkmoot_chain::Client;
use folkmoot_protocol::reader::GroupReader;
use folkmoot_rules::{
    BallotOptions, Choice, Electorate, Outcome, ProposalId, Rule, Seconds, Tally, outcome,
};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use serde::Serialize;

use crate::args::ChainArgs;
use crate::chain::reader::Reader;
use crate::commands::group::PresetArgs;
use crate::input::read_charter;
use crate::output::{Report, bold};
use crate::{CliError, Output, display, parse};

/// The width of a full bar, in characters.
const WIDTH: usize = 40;

/// Test rules on random votes before you adopt them
#[derive(Debug, Args)]
#[command(
    after_help = "Example:\n  folkmoot simulate charter.json --like wasm1…\n  folkmoot simulate --preset worker-cooperative --seats 40 --turnout 55"
)]
pub struct SimulateArgs {
    /// A JSON file with the rules [default: the preset]
    #[arg(conflicts_with = "PresetArgs")]
    file: Option<PathBuf>,
    /// Use this group's number of members, and its turnout over the past year
    #[arg(long, value_name = "GROUP", value_parser = parse::address, conflicts_with_all = ["seats", "turnout"])]
    like: Option<String>,
    /// The number of members, each with one vote
    #[arg(long, default_value_t = 30, value_parser = value_parser!(u32).range(1..=5_000))]
    seats: u32,
    /// The percentage of members who vote
    #[arg(long, default_value_t = 60, value_parser = value_parser!(u8).range(..=100))]
    turnout: u8,
    /// The percentage of voters who vote yes
    #[arg(long, default_value_t = 75, value_parser = value_parser!(u8).range(..=100))]
    support: u8,
    /// The percentage of the other voters who block, if the rule allows blocks
    #[arg(long, default_value_t = 10, value_parser = value_parser!(u8).range(..=100))]
    blocking: u8,
    /// The most that turnout and support vary up or down in each vote, in percentage points
    #[arg(long, default_value_t = 15, value_parser = value_parser!(u8).range(..=100))]
    spread: u8,
    /// The number of votes to simulate for each result
    #[arg(long, default_value_t = 2_000, value_parser = value_parser!(u32).range(1..=1_000_000))]
    runs: u32,
    /// The random seed. The same seed gives the same results
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    chain: ChainArgs,
    #[command(flatten)]
    preset: PresetArgs,
}

/// Counts how the first rounds of the simulated votes ended.
#[derive(Debug, Default, Serialize)]
struct Outcomes {
    passed: u32,
    failed: u32,
    no_quorum: u32,
}

#[derive(Serialize)]
struct Simulated {
    procedure: String,
    seed: u64,
    runs: u32,
    seats: u32,
    sentence: String,
    outcomes: Outcomes,
    by_turnout: Vec<(u8, Outcomes)>,
}

/// Simulates votes and prints a report for each procedure.
pub async fn run(mut args: SimulateArgs, output: &mut Output) -> Result<(), CliError> {
    let charter = args
        .file
        .as_deref()
        .map_or_else(|| args.preset.charter(&[]), read_charter)?;
    let (mut past, mut like) = (Vec::new(), format!("about {}% taking part", args.turnout));
    if let Some(group) = &args.like {
        (args.seats, past) = last_year(&Client::connect(&args.chain.node).await?, group).await?;
        like = format!(
            "turnout like last year's ({})",
            display::count(past.len() as u64, "vote")
        );
    }
    for (name, round) in charter
        .procedures
        .iter()
        .filter_map(|one| Some((&one.name, one.round()?)))
    {
        let around = |percent| args.play(&round.rule, |random| args.around(percent, random));
        let outcomes = match past.len() {
            0 => around(args.turnout)?,
            votes => args.play(&round.rule, |random| past[random.gen_range(0..votes)])?,
        };
        let [missed, passed] =
            [outcomes.no_quorum, outcomes.passed].map(|count| odds(count, args.runs));
        output.print(&Simulated {
            procedure: name.clone(),
            seed: args.seed,
            runs: args.runs,
            seats: args.seats,
            sentence: format!(
                "With {like}, {missed} decisions would miss the quorum, and at {}% support {passed} would pass.", args.support
            ),
            outcomes,
            by_turnout: (20..=100)
                .step_by(10)
                .map(|percent| Ok((percent, around(percent)?)))
                .collect::<Result<_, CliError>>()?,
        })?;
    }
    Ok(())
}

/// Returns a group's number of seats, and the turnout of each vote that opened in the last year and was decided.
async fn last_year(client: &Client, address: &str) -> Result<(u32, Vec<f64>), CliError> {
    let (group, now, mut past) = (
        Reader::new(client, address).group().await?,
        folkmoot_chain::Node::status(client).await?.time,
        Vec::new(),
    );
    for proposal in (1..=group.proposals).rev().map(ProposalId) {
        let view = GroupReader::new(client, address).proposal(proposal).await?;
        if Seconds::days(365).after(view.opened_at) < now {
            break;
        }
        if view.outcome != Outcome::Undecided && view.electorate.seats > 0 {
            past.push(view.tally.seats.present() as f64 / f64::from(view.electorate.seats));
        }
    }
    if past.is_empty() {
        return Err(CliError::refused(format!(
            "group {address} has made no decisions in the past year: use --seats and --turnout instead"
        )));
    }
    Ok((group.electorate.seats, past))
}

impl SimulateArgs {
    fn around(&self, percent: u8, random: &mut StdRng) -> f64 {
        ((f64::from(percent) + f64::from(self.spread) * random.gen_range(-1.0..=1.0)) / 100.0)
            .clamp(0.0, 1.0)
    }

    fn play(
        &self,
        rule: &Rule,
        turnout: impl Fn(&mut StdRng) -> f64,
    ) -> Result<Outcomes, CliError> {
        let (mut random, mut outcomes) = (StdRng::seed_from_u64(self.seed), Outcomes::default());
        for _ in 0..self.runs {
            let (turnout, support, mut tally) = (
                turnout(&mut random).min(1.0),
                self.around(self.support, &mut random),
                Tally::default(),
            );
            for _ in 0..self.seats {
                let choice = match () {
                    () if !random.gen_bool(turnout) => continue,
                    () if random.gen_bool(support) => Choice::Yes,
                    () if rule.ballot_options() == BallotOptions::Vote => Choice::No,
                    () if random.gen_ratio(self.blocking.into(), 100) => Choice::Block,
                    () => Choice::StandAside,
                };
                tally
                    .add_ballot(choice, 1)
                    .map_err(|error| CliError::other("the ballots can't be counted", error))?;
            }
            match outcome(
                rule,
                &Electorate {
                    weight: self.seats.into(),
                    seats: self.seats,
                },
                &tally,
            ) {
                Outcome::Passed => outcomes.passed += 1,
                Outcome::NoQuorum => outcomes.no_quorum += 1,
                _ => outcomes.failed += 1,
            }
        }
        Ok(outcomes)
    }
}

fn odds(count: u32, runs: u32) -> String {
    match count {
        0 => format!("none of {runs}"),
        _ if count * 4 <= runs => format!("one in {}", (runs + count / 2) / count),
        _ => format!("{} in 100", count * 100 / runs),
    }
}

impl Report for Simulated {
    fn words(&self) -> String {
        let mut lines = vec![
            format!(
                "{}: {}, first round only, seed {}",
                bold(&display::line(&self.procedure)),
                display::count(self.seats, "member"),
                self.seed
            ),
            "turnout  █ passes  ▒ fails  · no quorum".to_owned(),
        ];
        for (percent, Outcomes { passed, failed, .. }) in &self.by_turnout {
            let [passed, decided] = [*passed, passed + failed].map(|count| {
                (count as usize * WIDTH + self.runs as usize / 2) / self.runs as usize
            });
            lines.push(format!(
                "  {percent:3}%  {}{}{}",
                "█".repeat(passed),
                "▒".repeat(decided - passed),
                "·".repeat(WIDTH - decided)
            ));
        }
        format!("{}\n{}\n", lines.join("\n"), self.sentence)
    }
}
