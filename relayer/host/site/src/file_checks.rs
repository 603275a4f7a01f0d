//! Refuses to start a site whose files are lost or damaged, and keeps watching them while it runs.

use std::convert::Infallible;
use std::time::{Duration, Instant};

use folkmoot_backup::Layout;
use folkmoot_backup::inspection::{Depth, Fault, FileStamps, Item, Problem, inspect};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::log::STATEMENT_LOG;
use folkmoot_services::health::{Check, Checks};
use folkmoot_words::{Words, say};
use tracing::{Instrument, debug, debug_span, error, warn};

use crate::SiteError;

const QUICK_INTERVAL: Duration = Duration::from_secs(10);
/// The longest time between inspections, while no file changes.
const IDLE_INTERVAL: Duration = Duration::from_secs(5 * 60);
const FULL_INTERVAL: Duration = Duration::from_secs(24 * 60 * 60);
/// How long to wait for a database that is unreachable at the start.
const RETRY_INTERVAL: Duration = Duration::from_secs(2);
/// The health check warns below this much free space.
const LOW_MEGABYTES: u64 = 100;

/// Call this before anything opens a database, which would create a missing one.
pub(crate) async fn check_before_start(layout: &Layout) -> Result<(), SiteError> {
    let mut inspection = inspect(layout, Depth::Start).await;
    while inspection.is_incomplete && !inspection.problems.iter().any(Problem::prevents_start) {
        if let Some(problem) = inspection.problems.first() {
            warn!(%problem, "waiting for the database");
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
        inspection = inspect(layout, Depth::Start).await;
    }
    let mut refusals = Vec::new();
    for problem in inspection.problems {
        if problem.prevents_start() {
            refusals.push(problem.to_string());
        } else if (problem.item, problem.fault) == (Item::Journal, Fault::Missing) {
            warn!(journal = %problem.place, "the journal is missing: rebuilding it from the chain");
        }
    }
    if !refusals.is_empty() {
        return Err(SiteError::DamagedFiles(refusals.join("\n")));
    }
    Ok(())
}

/// Feeds the health check `databases`.
pub(crate) struct FileChecks {
    layout: Layout,
    checks: Checks,
}

impl FileChecks {
    pub(crate) const fn new(layout: Layout, checks: Checks) -> Self {
        Self { layout, checks }
    }

    /// Inspects the files, records them, and returns the most serious problem.
    pub(crate) async fn run(&self, depth: Depth) -> Option<Problem> {
        let span = debug_span!(target: STATEMENT_LOG, "task", task = "file checks");
        let inspection = inspect(&self.layout, depth).instrument(span).await;
        // On a full disk the earlier record stays, and is still true.
        if let Err(error) = inspection.save(&self.layout).await {
            debug!(%error, "can't record the state of the site's files");
        }
        let problems = inspection.problems.into_iter();
        let worst = problems.min_by_key(|problem| !problem.prevents_start());
        self.checks.set(match &worst {
            Some(problem) => problem.check(),
            None => disk_check(self.layout.free_bytes()),
        });
        worst
    }

    /// The first inspection reads every page, including those of the large files that the start skipped.
    pub(crate) async fn watch(&self) -> Infallible {
        let mut last_full: Option<Instant> = None;
        let mut reported: Option<Problem> = None;
        let mut inspected_at = Instant::now();
        let mut inspected_stamps = None;
        loop {
            SystemClock.next_poll(QUICK_INTERVAL).await;
            let mut depth = Depth::Quick;
            if last_full.is_none_or(|last| last.elapsed() >= FULL_INTERVAL) {
                depth = Depth::Full;
                last_full = Some(Instant::now());
            }
            let stamps = FileStamps::read(&self.layout);
            let is_unchanged = stamps.is_some() && stamps == inspected_stamps;
            let is_due = depth == Depth::Full || inspected_at.elapsed() >= IDLE_INTERVAL;
            if is_unchanged && !is_due && reported.is_none() {
                self.checks.set(disk_check(self.layout.free_bytes()));
                continue;
            }
            inspected_at = Instant::now();
            inspected_stamps = stamps;
            let worst = self.run(depth).await;
            if let Some(problem) = worst.as_ref().filter(|_| worst != reported) {
                error!(%problem, "a file of the site needs attention");
            }
            reported = worst;
        }
    }
}

fn disk_check(free_bytes: Option<u64>) -> Check {
    let Some(megabytes) = free_bytes.map(|bytes| bytes / 1_000_000) else {
        return Check::ok("databases", |words| say!(words, "stored-intact"));
    };
    let found = move |words: &Words| {
        let free = match megabytes {
            ..10_000 => format!("{megabytes} MB"),
            _ => format!("{} GB", megabytes / 1_000),
        };
        say!(words, "stored-intact-with-room", free = free)
    };
    match megabytes {
        ..LOW_MEGABYTES => Check::warning("databases", found, |words| {
            say!(words, "stored-remedy-disk")
        }),
        _ => Check::ok("databases", found),
    }
}
