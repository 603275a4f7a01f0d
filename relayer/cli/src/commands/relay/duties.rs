//! `folkmoot relay duties`.

use std::collections::BTreeMap;

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_plan::Kind;
use folkmoot_store::{Job, JobFilter, JobState, MAX_PAGE, PageRequest, Store};
use serde::Serialize;

use super::storage;
use crate::output::{Report, bad, good, indent, warn};
use crate::{CliError, Output, display};

#[derive(Debug, Serialize)]
struct JobList {
    #[serde(rename = "duties")]
    jobs: Vec<Job>,
    /// A sentence for each upstream vote and each missed deadline, by key.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    outcomes: BTreeMap<String, String>,
    /// The keys of the jobs that the operator has skipped, whether or not they were ever tried.
    skipped: Vec<String>,
    /// Whether `--limit` cut the list short.
    more: bool,
}

pub async fn run(
    config: &Config,
    state: Option<JobState>,
    group: Option<String>,
    limit: u32,
    output: &mut Output,
) -> Result<(), CliError> {
    let store = storage::open_database(config).await?;
    let filter = JobFilter {
        state,
        group,
        ..JobFilter::default()
    };
    let mut page = PageRequest::latest(limit.min(MAX_PAGE));
    let wanted = usize::try_from(limit).unwrap_or(usize::MAX);
    let mut list = JobList {
        jobs: Vec::new(),
        outcomes: BTreeMap::new(),
        skipped: Vec::new(),
        more: true,
    };
    let mut repository = store.read().await?;
    list.skipped = repository.skips().list().await?;
    while list.more && list.jobs.len() < wanted {
        let found = repository.jobs().list(&filter, page).await?;
        list.jobs.extend(found.items);
        list.more = found.next.is_some();
        page = found.next.map_or(page, |mark| page.after(mark));
    }
    list.more |= list.jobs.len() > wanted;
    list.jobs.truncate(wanted);
    for job in &list.jobs {
        if let Some(outcome) = repository.jobs().outcome(&job.key).await? {
            list.outcomes.insert(outcome.key, outcome.sentence);
        }
    }
    repository.cancel().await?;
    output.print(&list)
}

impl Report for JobList {
    fn words(&self) -> String {
        let describe = |one: &Job| job(one, self.outcomes.get(&one.key));
        let mut lines: Vec<String> = self.jobs.iter().map(describe).collect();
        if lines.is_empty() {
            lines.push("No jobs found.".to_owned());
        }
        if !self.skipped.is_empty() {
            lines.push(warn("Skipped at your request:"));
            lines.extend(self.skipped.iter().map(|key| format!("  {key}")));
        }
        if self.more {
            lines.push("There are more: raise --limit to see them.".to_owned());
        }
        lines.join("\n")
    }
}

/// The job for a proposal's ballots runs again for each batch, so a high count doesn't mean that it failed.
pub(super) fn attempts(job: &Job) -> String {
    match (job.kind == Kind::CarryBallots.as_str(), job.attempts) {
        (true, 1) => "1 batch".to_owned(),
        (true, count) => format!("{count} batches"),
        (false, count) => display::count(count, "attempt"),
    }
}

fn job(job: &Job, outcome: Option<&String>) -> String {
    let state = match job.state {
        JobState::Done => good(job.state.name()),
        JobState::Failed | JobState::Missed => bad(job.state.name()),
        JobState::Planned | JobState::Running => job.state.name().to_owned(),
    };
    let proposal = job
        .proposal
        .map(|proposal| format!(" #{proposal}"))
        .unwrap_or_default();
    let subject = match outcome {
        Some(sentence) => display::line(sentence),
        None => format!("{}{proposal}", job.group),
    };
    let attempts = attempts(job);
    let mut lines = vec![format!("{state}  {}  {subject}  {attempts}", job.kind)];
    lines.push(format!(
        "{}, last change {}",
        job.key,
        display::instant(job.updated_at)
    ));
    let now = SystemClock.now();
    if job.state == JobState::Planned && job.not_before > now {
        lines.push(format!("next try {}", display::until(job.not_before, now)));
    }
    lines.extend(
        job.last_error
            .clone()
            .filter(|error| Some(error) != outcome),
    );
    let (head, rest) = (lines.remove(0), lines.join("\n"));
    format!("{head}\n{}", indent(&rest))
}
