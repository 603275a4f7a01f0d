//! The options of `folkmoot doctor`.

use std::path::PathBuf;

use clap::Args;

use crate::args::{ChainArgs, KeystoreArgs};
use crate::chain::code::CodeArgs;

/// Check this computer's set-up, and suggest fixes. For a relayer's fees and groups, use `relay check`
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot doctor --config relay.toml")]
pub struct DoctorArgs {
    /// Check the setup of the relayer that uses this configuration file
    #[arg(
        long,
        value_name = "FILE",
        env = "FOLKMOOT_CONFIG",
        hide_env_values = true
    )]
    pub(super) config: Option<PathBuf>,
    #[command(flatten)]
    pub(super) code: CodeArgs,
    /// The chain ID that the node should report
    #[arg(long, value_name = "ID")]
    pub(super) chain_id: Option<String>,
    /// The denomination to pay fees in
    #[arg(long, env = "FOLKMOOT_DENOM", default_value = "ustake", hide = true)]
    pub(super) denom: String,
    #[command(flatten)]
    pub(super) keys: KeystoreArgs,
    #[command(flatten)]
    pub(super) chain: ChainArgs,
}
