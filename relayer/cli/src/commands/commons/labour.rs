//! `folkmoot labour`.

use chrono::NaiveDate;
use clap::Subcommand;
use folkmoot_commons::{Fact, Kind};

use super::session::{CommonCommand, CommonsSession, RecordId};
use crate::CliError;

/// What can be done about labour.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Record work that you did
    #[command(
        after_help = "Example:\n  folkmoot labour record \"Picking apples\" 2027-01-04 240 --for farm.coop"
    )]
    Record {
        /// A description of the work
        work: String,
        /// The date of the work, such as 2027-01-04
        date: NaiveDate,
        /// The time spent, in minutes
        minutes: u32,
        /// The cooperative that the work was for [default: your own]
        #[arg(long = "for", value_name = "DOMAIN")]
        beneficiary: Option<String>,
    },
    /// Confirm work that someone else recorded
    #[command(after_help = "Example:\n  folkmoot labour confirm ID")]
    Confirm(RecordId),
    #[command(flatten)]
    Any(CommonCommand),
}

impl Command {
    pub(super) async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::Record {
                work,
                date,
                minutes,
                beneficiary,
            } => {
                let beneficiary = session.cooperative(beneficiary.as_deref()).await?;
                session
                    .submit(Fact::LabourRecorded(folkmoot_commons::Labour {
                        work,
                        beneficiary,
                        date,
                        minutes,
                    }))
                    .await
            }
            Self::Confirm(which) => session.step(which, Fact::LabourConfirmed).await,
            Self::Any(command) => session.run_common(Kind::Labour, command).await,
        }
    }
}
