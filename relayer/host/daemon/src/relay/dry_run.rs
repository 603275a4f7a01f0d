//! A dry run of the configured relayer.

use std::sync::Arc;

use folkmoot_chain::clock::Clock;
use folkmoot_engine::Survey;

use super::{RelayError, Signers};
use crate::config::Config;

/// Reads all groups that a relayer with this configuration follows, and plans their jobs. Nothing is signed or written: the
/// signers only supply addresses, and the database, if it exists, supplies pending ballots.
///
/// # Errors
/// No node of this chain responds, or nothing can be read.
pub async fn survey(
    config: &Config,
    signers: Signers,
    clock: Arc<dyn Clock>,
) -> Result<Survey, RelayError> {
    let settings = config.engine_settings()?;
    Ok(folkmoot_engine::survey(&settings, signers, clock).await?)
}
