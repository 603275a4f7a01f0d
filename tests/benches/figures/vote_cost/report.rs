//! Prints the samples as a Markdown table, with ratios if there is a baseline.

use super::Sizes;
use super::run::{Run, Votes};
use crate::common::say;

const SECONDS_A_DAY: f64 = 86_400.0;

pub fn print(runs: &[Run], sizes: Sizes) {
    say(match runs {
        [_] => "\n| Measurement | Current |\n|---|--:|",
        _ => "\n| Measurement | Current | Baseline | Ratio |\n|---|--:|--:|--:|",
    });
    print_votes(runs);
    row(runs, "One vote with its round of mail, CPU ms", |run| {
        cpu_per_vote(run, run.with_mail.as_ref())
    });
    print_crowd(runs, sizes.crowd);
    row(runs, "Idle, MB written a day", |run| {
        let idle = run.idle?;
        Some(idle.written as f64 / 1e6 / idle.elapsed.as_secs_f64() * SECONDS_A_DAY)
    });
    row(runs, "Idle, CPU ms a second", |run| {
        let idle = run.idle?;
        Some(1e3 * idle.cpu.div_duration_f64(idle.elapsed))
    });
}

/// Returns a vote's CPU time in milliseconds, less that of the idle site if it was measured.
fn cpu_per_vote(run: &Run, votes: Option<&Votes>) -> Option<f64> {
    let votes = votes?;
    let usage = run.idle.map_or(votes.usage, |idle| votes.usage.above(idle));
    Some(1e3 * usage.cpu.as_secs_f64() / votes.count as f64)
}

fn print_votes(runs: &[Run]) {
    row(runs, "One vote without mail, CPU ms", |run| {
        cpu_per_vote(run, run.without_mail.as_ref())
    });
    row(runs, "One vote, kB written", |run| {
        let votes = run.without_mail.as_ref()?;
        Some(votes.usage.written as f64 / 1e3 / votes.count as f64)
    });
    row(runs, "One vote, ms until the updated page", |run| {
        let votes = run.without_mail.as_ref()?;
        Some(1e3 * votes.waited.as_secs_f64() / votes.count as f64)
    });
}

fn print_crowd(runs: &[Run], people: usize) {
    let label = |figure: &str| format!("{people} at once, {figure}");
    row(runs, &label("s until all are counted"), |run| {
        Some(run.crowd.as_ref()?.until_counted.as_secs_f64())
    });
    row(runs, &label("the site's CPU s"), |run| {
        Some(run.crowd.as_ref()?.usage.cpu.as_secs_f64())
    });
    row(runs, &label("the same with the round of mail"), |run| {
        let usage = run.crowd.as_ref()?.with_mail;
        Some(
            run.idle
                .map_or(usage, |idle| usage.above(idle))
                .cpu
                .as_secs_f64(),
        )
    });
    row(runs, &label("the clients' CPU s"), |run| {
        Some(run.crowd.as_ref()?.client_cpu.as_secs_f64())
    });
    row(runs, &label("the site's peak memory, MB"), |run| {
        Some(run.crowd.as_ref()?.peak_memory as f64 / 1e6)
    });
    row(runs, &label("MB written"), |run| {
        Some(run.crowd.as_ref()?.usage.written as f64 / 1e6)
    });
}

/// Prints nothing for a part that was skipped.
fn row(runs: &[Run], label: &str, figure: impl Fn(&Run) -> Option<f64>) {
    match runs.iter().filter_map(figure).collect::<Vec<_>>()[..] {
        [current] => say(&format!("| {label} | {current:.2} |")),
        [current, baseline] => {
            let ratio = current / baseline;
            say(&format!(
                "| {label} | {current:.2} | {baseline:.2} | {ratio:.2} |"
            ));
        }
        _ => {}
    }
}
