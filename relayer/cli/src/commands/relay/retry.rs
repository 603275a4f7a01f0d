//! `folkmoot relay retry`.

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_plan::Key;
use folkmoot_store::{JobFilter, JobState, MAX_PAGE, PageRequest, Store};
use serde::Serialize;

use super::storage;
use crate::output::Report;
use crate::{CliError, Output, display};

#[derive(Debug, Serialize)]
struct Reopened {
    keys: Vec<String>,
    #[serde(skip)]
    too_late: u64,
}

/// Reopens one job, or every failed job.
pub async fn run(
    config: &Config,
    key: Option<String>,
    output: &mut Output,
) -> Result<(), CliError> {
    let store = storage::open_database(config).await?;
    let now = SystemClock.now();
    let mut keys = Vec::new();
    let chain = store.chain_id().await?.unwrap_or_default();
    let mut repository = store.begin().await?;
    match key {
        Some(key) => {
            let key = key_on(chain, key);
            let outcome = repository.jobs().outcome(&key).await?;
            if let Some(missed) = outcome.filter(|outcome| outcome.missed_at.is_some()) {
                let sentence = display::line(&missed.sentence);
                return Err(CliError::refused(format!(
                    "it is too late to try again: {sentence}"
                )));
            }
            repository.jobs().reopen(&key, now, now).await?;
            keys.push(key);
        }
        None => {
            let filter = JobFilter {
                state: Some(JobState::Failed),
                ..JobFilter::default()
            };
            let mut request = Some(PageRequest::first(MAX_PAGE));
            while let Some(current) = request {
                let page = repository.jobs().list(&filter, current).await?;
                request = page.next.map(|mark| current.after(mark));
                keys.extend(page.items.into_iter().map(|job| job.key));
            }
            for key in &keys {
                repository.jobs().reopen(key, now, now).await?;
            }
        }
    }
    let too_late = repository.jobs().count(JobState::Missed).await?;
    repository.save().await?;
    output.print(&Reopened { keys, too_late })
}

/// Adds the chain ID to a job's key. An invalid key is returned unchanged, and is later reported as unknown.
fn key_on(chain: String, key: String) -> String {
    Key::on(&chain, &key).map_or(key, |key| key.to_string())
}

impl Report for Reopened {
    fn words(&self) -> String {
        let mut lines = vec![match self.keys.len() {
            0 if self.too_late > 0 => {
                "No job has failed. Jobs that missed their deadline can't be tried again."
                    .to_owned()
            }
            0 => "No job has failed.".to_owned(),
            _ => "Will be tried again:".to_owned(),
        }];
        lines.extend(self.keys.iter().map(|key| format!("  {key}")));
        lines.join("\n")
    }
}
