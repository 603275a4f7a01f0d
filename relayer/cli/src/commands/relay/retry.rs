//! `folkmoot relay retry`.

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_plan::Key;
use folkmoot_store::{DutyFilter, DutyState, MAX_PAGE, PageRequest, Store};
use serde::Serialize;

use super::storage;
use crate::output::Report;
use crate::{CliError, Output};

#[derive(Debug, Serialize)]
struct Reopened {
    keys: Vec<String>,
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
            repository.duties().reopen(&key, now, now).await?;
            keys.push(key);
        }
        None => {
            let filter = DutyFilter {
                state: Some(DutyState::Failed),
                ..DutyFilter::default()
            };
            // A reopened job leaves the list, so the first page always holds the next ones.
            loop {
                let request = PageRequest::first(MAX_PAGE);
                let page = repository.duties().list(&filter, request).await?;
                for duty in &page.items {
                    repository.duties().reopen(&duty.key, now, now).await?;
                }
                keys.extend(page.items.into_iter().map(|duty| duty.key));
                if page.next.is_none() {
                    break;
                }
            }
        }
    }
    repository.save().await?;
    output.print(&Reopened { keys })
}

/// Adds the chain ID to a job's key. An invalid key is returned unchanged, and is later reported as unknown.
fn key_on(chain: String, key: String) -> String {
    Key::on(&chain, &key).map_or(key, |key| key.to_string())
}

impl Report for Reopened {
    fn words(&self) -> String {
        let mut lines = vec![match self.keys.len() {
            0 => "No duty has failed.".to_owned(),
            _ => "Will be tried again:".to_owned(),
        }];
        lines.extend(self.keys.iter().map(|key| format!("  {key}")));
        lines.join("\n")
    }
}
