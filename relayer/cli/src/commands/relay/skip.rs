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
            "the configuration skips {short}: remove it from `skip` there, and restart the relayer"
        )));
    }
    let mut repository = store.begin().await?;
    let changed = if undo {
        repository.skips().take_up(&key.to_string()).await?
    } else {
        repository
            .skips()
            .skip(&key.to_string(), SystemClock.now())
            .await?
    };
    repository.save().await?;
    output.print(&Skipped {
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
                "{key} will be skipped from now on. Other relayers and members may still do it. Use `--undo` to stop \
                 skipping it."
            ),
            (true, false) => format!("{key} is already skipped."),
            (false, true) => format!("{key} is no longer skipped, and will run when it is due."),
            (false, false) => format!("{key} was not being skipped."),
        }
    }
}
