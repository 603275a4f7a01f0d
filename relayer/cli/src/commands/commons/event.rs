//! `folkmoot event`.

use std::path::PathBuf;

use clap::Subcommand;
use folkmoot_commons::Uuid;
use folkmoot_commons::wire::{EventQuery, Request};

use super::session::CommonsSession;
use crate::CliError;
use crate::input::read_json;

/// What can be done with the log.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// List events
    #[command(after_help = "Example:\n  folkmoot event list --type dispute_raised")]
    List {
        /// Only events of this type; `governance` lists what happened to proposals
        #[arg(long = "type", value_name = "TYPE")]
        event_type: Option<String>,
        /// Only events about this record
        #[arg(long, value_name = "ID")]
        about: Option<Uuid>,
        /// Start after this position in the log
        #[arg(long, value_name = "POSITION")]
        after: Option<u64>,
    },
    /// Record an event of any type, such as an investment, a correction or the resolution of a dispute
    #[command(after_help = "Example:\n  folkmoot event append investment.json")]
    Append {
        /// A JSON file with the request body for POST /api/v1/events
        file: PathBuf,
    },
    /// Summarise all the events that you are allowed to read
    #[command(after_help = "Example:\n  folkmoot event report")]
    Report,
}

impl Command {
    pub(super) async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::List {
                event_type,
                about,
                after,
            } => {
                session
                    .events(EventQuery {
                        event_type,
                        aggregate_id: about,
                        after,
                        limit: Some(u32::MAX),
                    })
                    .await
            }
            Self::Append { file } => session.submit(read_json::<Request>(&file, "event")?).await,
            Self::Report => session.output.print(&session.client.report().await?),
        }
    }
}
