//! `folkmoot exchange`.

use chrono::NaiveDate;
use clap::{Args, Subcommand};
use folkmoot_commons::wire::Request;
use folkmoot_commons::{Days, ExchangeProposal, ExchangeTerms, Fact, Kind, Money, StepDone, Uuid};

use super::session::{CommonCommand, CommonsSession, RecordId};
use crate::{CliError, parse};

/// What can be done with exchanges.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Propose terms for using another cooperative's resource
    #[command(
        after_help = "Example:\n  folkmoot exchange propose ID --pay 300EUR --barter '40 loaves' --step delivery --step return"
    )]
    Propose(Box<Terms>),
    /// Confirm that an agreed step is done. Both sides must confirm
    #[command(after_help = "Example:\n  folkmoot exchange confirm ID 1")]
    Confirm {
        /// The exchange's ID
        id: Uuid,
        /// The step's number, starting at 1
        step: usize,
    },
    /// Confirm that the agreed goods, services and hours of work were provided. Both sides must confirm
    #[command(after_help = "Example:\n  folkmoot exchange compensated ID")]
    Compensated(RecordId),
    #[command(flatten)]
    Any(CommonCommand),
}

/// The terms of an exchange.
#[derive(Debug, Args)]
pub struct Terms {
    /// The resource's ID
    resource: Uuid,
    /// Reserve these days, in the resource's time zone
    #[arg(long, num_args = 2, value_names = ["FIRST", "LAST"])]
    days: Vec<NaiveDate>,
    /// The money that you offer
    #[arg(long, value_name = "AMOUNT", value_parser = parse::money)]
    pay: Option<Money>,
    /// The goods or services that you offer
    #[arg(long)]
    barter: Option<String>,
    /// The hours of work that you offer
    #[arg(long, default_value_t = 0)]
    hours: u32,
    /// What you need the resource for
    #[arg(long)]
    purpose: Option<String>,
    /// State that insurance is arranged
    #[arg(long)]
    insured: bool,
    /// A step that both sides will confirm, such as delivery; may be repeated
    #[arg(long = "step", value_name = "TEXT")]
    steps: Vec<String>,
}

impl Command {
    pub(super) async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::Propose(terms) => {
                let owner = session
                    .client
                    .aggregate(session.client.aggregate(terms.resource).await?.head.home)
                    .await?;
                let taken = owner
                    .cooperative()
                    .map(|one| one.registration.tender.currency);
                if let Some((pay, taken)) = terms
                    .pay
                    .zip(taken)
                    .filter(|(pay, taken)| pay.currency != *taken)
                {
                    return Err(CliError::refused(format!(
                        "--pay is {pay}, but {} accepts only {taken}",
                        owner.head.title
                    )));
                }
                let proposal = ExchangeProposal {
                    resource_id: terms.resource,
                    requesting_cooperative: session.cooperative(None).await?,
                    offering_cooperative: owner.head.id,
                    requested_period: terms.days.first_chunk().map(|&[start_date, end_date]| {
                        Days {
                            start_date,
                            end_date,
                        }
                    }),
                    exchange_terms: ExchangeTerms {
                        cost_sharing_amount: terms.pay.map_or(0, |pay| pay.cents),
                        barter_offered: terms.barter.unwrap_or_default(),
                        labor_exchange_hours: terms.hours,
                    },
                    purpose: terms.purpose.unwrap_or_default(),
                    insurance_arranged: terms.insured,
                    steps: terms.steps,
                };
                session.submit(Fact::ExchangeProposed(proposal)).await
            }
            Self::Confirm { id, step } => {
                session
                    .submit(Request::about(
                        id,
                        Fact::ExchangeStepConfirmed(StepDone { step }),
                    ))
                    .await
            }
            Self::Compensated(which) => session.step(which, Fact::ExchangeCompensated).await,
            Self::Any(command) => session.run_common(Kind::Exchange, command).await,
        }
    }
}
