//! `folkmoot aid`.

use clap::Subcommand;
use folkmoot_commons::wire::Request;
use folkmoot_commons::{AidAcceptance, AidOffer, AidRequest, Fact, Kind, Money, Uuid};

use super::session::{CommonCommand, CommonsSession, RecordId};
use crate::{CliError, parse};

/// What can be done about mutual aid.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Ask all cooperatives for help
    #[command(after_help = "Example:\n  folkmoot aid request \"Our cellar is flooded\"")]
    Request {
        /// What you need
        need: String,
        /// A longer description
        description: Option<String>,
    },
    /// Offer help in answer to a request
    #[command(after_help = "Example:\n  folkmoot aid offer ID \"Two pumps\" --amount 200EUR")]
    Offer {
        /// The request's ID
        id: Uuid,
        /// The help that you offer
        what: String,
        /// Money, if that is part of it
        #[arg(long, value_parser = parse::money)]
        amount: Option<Money>,
    },
    /// Accept an offer. Both cooperatives must then approve it
    #[command(after_help = "Example:\n  folkmoot aid accept ID farm.coop")]
    Accept {
        /// The request's ID
        id: Uuid,
        /// The domain of the cooperative that made the offer
        domain: String,
    },
    /// Confirm that the help has arrived
    #[command(after_help = "Example:\n  folkmoot aid fulfilled ID")]
    Fulfilled(RecordId),
    #[command(flatten)]
    Any(CommonCommand),
}

impl Command {
    pub(super) async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::Request { need, description } => {
                session
                    .submit(Fact::AidRequested(AidRequest {
                        need,
                        description: description.unwrap_or_default(),
                    }))
                    .await
            }
            Self::Offer { id, what, amount } => {
                session
                    .submit(Request::about(
                        id,
                        Fact::AidOffered(AidOffer { help: what, amount }),
                    ))
                    .await
            }
            Self::Accept { id, domain } => {
                let cooperative = session.cooperative(Some(&domain)).await?;
                session
                    .submit(Request::about(
                        id,
                        Fact::AidAccepted(AidAcceptance { cooperative }),
                    ))
                    .await
            }
            Self::Fulfilled(which) => session.step(which, Fact::AidFulfilled).await,
            Self::Any(command) => session.run_common(Kind::MutualAid, command).await,
        }
    }
}
