//! `folkmoot relay plan`: lists the jobs that are due, with their state in the database.

use std::collections::BTreeMap;
use std::sync::Arc;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_daemon::relay::survey;
use folkmoot_plan::Key;
use folkmoot_store::{Job, JobState, SqlStore, Store};
use serde::Serialize;

use super::watch_only::watch_only_signers;
use crate::output::{Report, bad, bold, good, warn};
use crate::{CliError, Output, display};

#[derive(Debug, Serialize)]
struct PlanReport {
    chain_id: String,
    /// The number of groups that the relayer follows.
    groups: usize,
    /// The due jobs, most urgent first.
    due: Vec<Due>,
    /// The error for each unreadable group, by address.
    unread: BTreeMap<String, String>,
}

#[derive(Debug, Serialize)]
struct Due {
    key: String,
    kind: &'static str,
    #[serde(flatten)]
    next: Next,
}

/// When a due job will run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "next", rename_all = "snake_case")]
pub enum Next {
    /// On the relayer's next pass.
    Now,
    /// The job is running now.
    Running,
    /// Not before `until`, in Unix seconds, because the last attempt failed.
    Waits { until: u64, error: String },
    /// Only after the state changes, because the contract rejected the job.
    GivenUp {
        /// The contract's error.
        error: String,
    },
    /// Never, because the operator has skipped the job.
    Skipped,
}

/// The stored state of jobs. If the database doesn't exist, no job has been tried.
pub struct JobRecords {
    store: Option<SqlStore>,
    skip: std::collections::BTreeSet<String>,
}

impl JobRecords {
    /// Opens the configured database, if it exists.
    pub async fn open(config: &Config) -> Result<Self, CliError> {
        let store = super::storage::existing_database(config).await?;
        let skip = config.skip.clone();
        Ok(Self { store, skip })
    }

    /// Returns a job's record, and whether the job is skipped.
    pub async fn of(&self, key: &Key) -> Result<(Option<Job>, bool), CliError> {
        let is_configured = self.skip.contains(&key.without_chain());
        let Some(store) = &self.store else {
            return Ok((None, is_configured));
        };
        let key = key.to_string();
        let mut repository = store.read().await?;
        let entry = repository.jobs().lookup(&key).await?;
        let is_skipped = repository.skips().list().await?.contains(&key);
        repository.cancel().await?;
        Ok((entry, is_configured || is_skipped))
    }
}

/// Works out from its record when a due job will run.
pub fn next(entry: Option<&Job>, is_skipped: bool, now: u64) -> Next {
    if is_skipped {
        return Next::Skipped;
    }
    let error = entry.and_then(|entry| entry.last_error.clone());
    let error = error.unwrap_or_default();
    match entry.map(|entry| (entry.state, entry.not_before)) {
        Some((JobState::Running, _)) => Next::Running,
        Some((JobState::Planned, until)) if until > now => Next::Waits { until, error },
        Some((JobState::Failed | JobState::Missed, _)) => Next::GivenUp { error },
        _ => Next::Now,
    }
}

pub async fn run(config: &Config, output: &mut Output) -> Result<(), CliError> {
    let clock = Arc::new(SystemClock);
    let seen = survey(config, watch_only_signers(config)?, clock)
        .await
        .map_err(|error| CliError::other("the groups can't be read", error))?;
    let records = JobRecords::open(config).await?;
    let mut due = Vec::with_capacity(seen.due.len());
    for job in &seen.due {
        let key = job.key(&seen.view.chain);
        let (entry, is_skipped) = records.of(&key).await?;
        due.push(Due {
            next: next(entry.as_ref(), is_skipped, SystemClock.now()),
            kind: key.kind.as_str(),
            key: key.without_chain(),
        });
    }
    output.print(&PlanReport {
        chain_id: seen.view.chain,
        groups: seen.view.groups.len(),
        due,
        unread: seen.unread,
    })
}

impl Next {
    /// Describes the state in a phrase.
    pub fn words(&self) -> String {
        match self {
            Self::Now => good("now"),
            Self::Running => good("in progress"),
            Self::Waits { until, error } => format!(
                "{} {}: {}",
                warn("next try"),
                display::until(*until, SystemClock.now()),
                display::line(error)
            ),
            Self::GivenUp { error } => {
                format!(
                    "{}: {}",
                    bad("failed, and won't be retried until the group's state changes"),
                    display::line(error)
                )
            }
            Self::Skipped => warn("skipped by the operator"),
        }
    }
}

impl Report for PlanReport {
    fn words(&self) -> String {
        let groups = display::count(self.groups as u128, "group");
        let mut lines = vec![match self.due.len() {
            0 => format!("Nothing is due in {groups} of {}.", self.chain_id),
            due => format!(
                "{} due in {groups} of {}:",
                bold(&format!(
                    "{due} {}",
                    if due == 1 { "job is" } else { "jobs are" }
                )),
                self.chain_id
            ),
        }];
        lines.extend(
            self.due
                .iter()
                .map(|due| format!("  {}  {}", due.key, due.next.words())),
        );
        lines.extend(self.unread.iter().map(|(group, why)| {
            format!("  {} {group}: {}", bad("can't be read"), display::line(why))
        }));
        lines.join("\n")
    }
}
