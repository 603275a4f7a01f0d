//! Prints the samples of both sites as Markdown tables.

use std::time::Duration;

use super::pages;
use super::run::{PageSamples, Run, Work};
use super::site::Usage;
use crate::common::{Failure, say};

const MAX_WORK_RATIO: f64 = 1.5;
const MAX_PAGE_RATIO: f64 = 2.0;
const MAX_P95_MS: f64 = 25.0;
const MAX_PAGE_KB: f64 = 100.0;
const MAX_MEMORY_MB: f64 = 200.0;

#[derive(Clone, Copy)]
enum Goal {
    None,
    /// The most that the large group may cost, as a multiple of the small one.
    Ratio(f64),
    /// The most that either may cost.
    AtMost(f64),
}

fn milliseconds(time: Duration) -> f64 {
    time.as_secs_f64() * 1_000.0
}

pub fn percentile(values: impl Iterator<Item = f64>, percent: usize) -> f64 {
    let mut values: Vec<_> = values.collect();
    values.sort_by(f64::total_cmp);
    values[(values.len() * percent).div_ceil(100) - 1]
}

fn median_cpu(samples: &[Usage]) -> f64 {
    percentile(samples.iter().map(|usage| milliseconds(usage.cpu)), 50)
}

fn p95(page: &PageSamples) -> f64 {
    let all = page.first.iter().chain(&page.later);
    percentile(all.map(|usage| milliseconds(usage.elapsed)), 95)
}

fn marked(value: f64, limit: f64) -> String {
    if value <= limit {
        format!("{value:.1}")
    } else {
        format!("**{value:.1}**")
    }
}

fn row(label: &str, [small, large]: [f64; 2], goal: Goal) {
    let ratio = large / small;
    let (goal, is_met) = match goal {
        Goal::None => (String::new(), true),
        Goal::Ratio(limit) => (format!("{limit} times"), ratio <= limit),
        Goal::AtMost(limit) => (limit.to_string(), small.max(large) <= limit),
    };
    let verdict = if is_met { "" } else { ", **missed**" };
    say(&format!(
        "| {label} | {small:.1} | {large:.1} | {ratio:.2} | {goal}{verdict} |"
    ));
}

pub(super) fn print(runs: [&Run; 2]) -> Result<(), Failure> {
    print_pages(runs);
    let [small, large] = runs.map(|run| run.group.members);
    say(&format!(
        "\n| Measurement | {small} | {large} | Ratio | Goal |\n|---|--:|--:|--:|---|"
    ));
    let written = runs.map(|run| {
        let votes = run.work[Work::Vote as usize].iter();
        percentile(votes.map(|usage| usage.written as f64 / 1e3), 50)
    });
    row(
        "Written to disk for one vote, kB",
        written,
        Goal::Ratio(MAX_WORK_RATIO),
    );
    for work in Work::ALL {
        let cpu = runs.map(|run| median_cpu(&run.work[work as usize]));
        row(
            &format!("{}, CPU ms", work.label()),
            cpu,
            Goal::Ratio(MAX_WORK_RATIO),
        );
        if let [Some(small), Some(large)] = runs.map(|run| run.mail[work as usize]) {
            let cpu = [small, large].map(|round| milliseconds(round.cpu));
            row("  its round of mail, once", cpu, Goal::None);
        }
    }
    print_worst_page(runs, "CPU ms", |page| median_cpu(&page.later));
    print_worst_page(runs, "CPU ms after a change", |page| {
        median_cpu(&page.first)
    });
    let highest = |figure: fn(&PageSamples) -> f64| {
        runs.map(|run| run.pages.iter().map(figure).fold(0.0, f64::max))
    };
    row(
        "Slowest page, p95 ms",
        highest(p95),
        Goal::AtMost(MAX_P95_MS),
    );
    let sizes = highest(|page| page.bytes as f64 / 1e3);
    row("Largest page, kB", sizes, Goal::AtMost(MAX_PAGE_KB));
    let idle = runs.map(|run| milliseconds(run.idle.cpu) / run.idle.elapsed.as_secs_f64());
    row("Idle, CPU ms a second", idle, Goal::None);
    let memory = [runs[0].site.peak_memory()?, runs[1].site.peak_memory()?];
    let memory = memory.map(|bytes| bytes as f64 / 1e6);
    row("Peak memory, MB", memory, Goal::AtMost(MAX_MEMORY_MB));
    Ok(())
}

/// Prints the page whose cost grows most.
fn print_worst_page(runs: [&Run; 2], unit: &str, figure: fn(&PageSamples) -> f64) {
    let all = pages::all(&runs[0].group).into_iter().enumerate();
    let costs = all.map(|(page, (label, ..))| (label, runs.map(|run| figure(&run.pages[page]))));
    let ratio = |[small, large]: [f64; 2]| large / small;
    let worst = costs.max_by(|(_, first), (_, second)| ratio(*first).total_cmp(&ratio(*second)));
    if let Some((label, costs)) = worst {
        let label = format!("Page that grows most ({label}), {unit}");
        row(&label, costs, Goal::Ratio(MAX_PAGE_RATIO));
    }
}

fn print_pages(runs: [&Run; 2]) {
    let [small, large] = runs.map(|run| run.group.members);
    say(&format!(
        "\n| Page | CPU ms, {small} | {large} | Ratio | After a change, {small} | {large} | Ratio \
         | p95 ms, {small} | {large} | kB, {small} | {large} |\n|---|{}",
        "--:|".repeat(10)
    ));
    for (page, (label, ..)) in pages::all(&runs[0].group).into_iter().enumerate() {
        let samples = runs.map(|run| &run.pages[page]);
        let later = samples.map(|page| median_cpu(&page.later));
        let first = samples.map(|page| median_cpu(&page.first));
        let mut cells = vec![label.to_owned()];
        for [small, large] in [later, first] {
            cells.push(format!("{small:.1} | {large:.1}"));
            cells.push(marked(large / small, MAX_PAGE_RATIO));
        }
        cells.extend(samples.map(|page| marked(p95(page), MAX_P95_MS)));
        cells.extend(samples.map(|page| marked(page.bytes as f64 / 1e3, MAX_PAGE_KB)));
        say(&format!("| {} |", cells.join(" | ")));
    }
}
