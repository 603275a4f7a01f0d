//! Prints the samples as a Markdown table, with ratios if there is a baseline.

use std::time::Duration;

use super::Sizes;
use super::run::Run;
use crate::common::say;

const SECONDS_A_DAY: f64 = 86_400.0;

pub fn print(runs: &[Run], sizes: Sizes) {
    say(match runs {
        [_] => "\n| Measurement | Current |\n|---|--:|",
        _ => "\n| Measurement | Current | Baseline | Ratio | Goal |\n|---|--:|--:|--:|---|",
    });
    print_votes(runs, sizes.votes);
    print_mail(runs);
    print_crowd(runs, sizes.crowd);
    row(runs, "Idle, MB written a day", Some(0.1), |run| {
        let idle = run.idle?;
        Some(idle.written as f64 / 1e6 / idle.elapsed.as_secs_f64() * SECONDS_A_DAY)
    });
    row(runs, "Idle, CPU ms a second", None, |run| {
        let idle = run.idle?;
        Some(1e3 * idle.cpu.div_duration_f64(idle.elapsed))
    });
}

fn print_votes(runs: &[Run], votes: usize) {
    let mean_ms = |total: Duration| 1e3 * total.as_secs_f64() / votes as f64;
    let third = Some(1.0 / 3.0);
    row(
        runs,
        &format!("One vote (mean of {votes}), CPU ms"),
        third,
        |run| Some(mean_ms(run.votes.as_ref()?.usage.cpu)),
    );
    row(runs, "The same, less an idle site's CPU", third, |run| {
        Some(mean_ms(run.votes.as_ref()?.usage.above(run.idle?).cpu))
    });
    row(runs, "One vote, kB written", third, |run| {
        Some(run.votes.as_ref()?.usage.written as f64 / 1e3 / votes as f64)
    });
    row(runs, "One vote, ms until the updated page", None, |run| {
        Some(mean_ms(run.votes.as_ref()?.waited))
    });
}

fn print_mail(runs: &[Run]) {
    let label = "One vote and the minute after it, with a round of mail, CPU ms";
    row(runs, label, None, |run| {
        Some(1e3 * run.with_mail?.cpu.as_secs_f64())
    });
    row(runs, "The same, less an idle site's CPU", None, |run| {
        Some(1e3 * run.with_mail?.above(run.idle?).cpu.as_secs_f64())
    });
}

fn print_crowd(runs: &[Run], people: usize) {
    let label = |figure: &str| format!("{people} at once, {figure}");
    row(runs, &label("s until all are counted"), Some(0.5), |run| {
        Some(run.crowd.as_ref()?.until_counted.as_secs_f64())
    });
    row(runs, &label("the site's CPU s"), None, |run| {
        Some(run.crowd.as_ref()?.usage.cpu.as_secs_f64())
    });
    row(runs, &label("the clients' CPU s"), None, |run| {
        Some(run.crowd.as_ref()?.client_cpu.as_secs_f64())
    });
    row(runs, &label("the site's peak memory, MB"), None, |run| {
        Some(run.crowd.as_ref()?.peak_memory as f64 / 1e6)
    });
    row(runs, &label("MB written"), None, |run| {
        Some(run.crowd.as_ref()?.usage.written as f64 / 1e6)
    });
}

/// Prints nothing for a part that was skipped.
fn row(runs: &[Run], label: &str, max_ratio: Option<f64>, figure: impl Fn(&Run) -> Option<f64>) {
    match Vec::from_iter(runs.iter().filter_map(figure))[..] {
        [current] => say(&format!("| {label} | {current:.2} |")),
        [current, baseline] => {
            let ratio = current / baseline;
            let goal = match max_ratio {
                None => String::new(),
                Some(limit) if ratio <= limit => format!("{limit:.2}"),
                Some(limit) => format!("{limit:.2}, **missed**"),
            };
            say(&format!(
                "| {label} | {current:.2} | {baseline:.2} | {ratio:.2} | {goal} |"
            ));
        }
        _ => {}
    }
}
