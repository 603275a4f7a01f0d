//! `folkmoot relay skip`.

use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_daemon::config::Config;
use folkmoot_plan::Key;
use folkmoot_store::Store;
use serde::Serialize;

use super::storage;
use crate::output::{Report, bold};
use crate::{CliError, Output};

#[derive(Debug, Serialize)]
struct Skipped {
    key: String,
    /// Whether the job is now skipped.
    skipped: bool,
    /// Whether the command changed anything.
    changed: bool,
}

/// Skips a job or, with `undo`, stops skipping it.
pub async fn run(
    config: &Config,
    key: &str,
    undo: bool,
    output: &mut Output,
) -> Result<(), CliError> {
    let store = storage::open_database(config).await?;
    let chain = storage::chain_id(config, &store).await?;
    let key = Key::on(&chain, key).map_err(|error| CliError::refused(error.to_string()))?;
    let short = key.without_chain();
    if undo && config.skip.contains(&short) {
        return Err(CliError::refused(format!(
            "the configuration leaves {short} alone: take it out of `skip` there, and start the relayer again"
        )));
    }
    let mut repository = store.begin().await?;
    let changed = match undo {
        true => repository.skips().take_up(&key.to_string()).await?,
        false => {
            repository
                .skips()
                .skip(&key.to_string(), SystemClock.now())
                .await?
        }
    };
    repository.save().await?;
    output.tell(&Skipped {
        key: short,
        skipped: !undo,
        changed,
    })
}

impl Report for Skipped {
    fn words(&self) -> String {
        let key = bold(&self.key);
        match (self.skipped, self.changed) {
            (true, true) => format!(
                "{key} is left alone from now on. Other relayers and members may still do it; `--undo` takes it up again."
            ),
            (true, false) => format!("{key} was left alone already."),
            (false, true) => format!("{key} is done again as soon as it is due."),
            (false, false) => format!("{key} was not left alone."),
        }
    }
}
