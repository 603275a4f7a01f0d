//! `folkmoot relay replay`.

use folkmoot_chain::{Client, Node};
use folkmoot_daemon::config::Config;
use folkmoot_store::Store;
use serde::Serialize;

use super::storage;
use crate::output::Report;
use crate::{CliError, Output};

#[derive(Debug, Serialize)]
struct CursorReport {
    chain_id: String,
    from: Option<u64>,
    next_height: u64,
}

/// Moves the block cursor. A running relayer notices within a second.
pub async fn run(config: &Config, from: u64, output: &mut Output) -> Result<(), CliError> {
    let store = storage::open_database(config).await?;
    let asked = async { Client::connect_any(&config.nodes).await?.status().await };
    let (chain_id, height) = match asked.await {
        Ok(status) => (status.chain_id, Some(status.height)),
        Err(_) => (storage::chain_id(config, &store).await?, None),
    };
    store.bind(&chain_id).await?;
    let mut repository = store.begin().await?;
    let before = repository.cursor().next_height(&chain_id).await?;
    let last = height.map(|height| height.saturating_add(1)).or(before);
    if let Some(last) = last.filter(|last| from > *last) {
        return Err(CliError::refused(format!(
            "height {from} is in the future: the chain is at {}",
            last.saturating_sub(1)
        )));
    }
    match before {
        Some(before) => {
            let mut cursor = repository.cursor();
            cursor.advance(&chain_id, before, from).await?;
        }
        None => {
            repository.cursor().start(&chain_id, from).await?;
        }
    }
    repository.save().await?;
    output.print(&CursorReport {
        chain_id,
        from: before,
        next_height: from,
    })
}

impl Report for CursorReport {
    fn words(&self) -> String {
        let before = self
            .from
            .map(|from| format!(" instead of {from}"))
            .unwrap_or_default();
        format!(
            "The relayer will read {} starting at block {}{before}. Completed jobs won't be repeated.",
            self.chain_id, self.next_height
        )
    }
}
