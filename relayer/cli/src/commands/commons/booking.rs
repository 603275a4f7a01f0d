//! `folkmoot booking`.

use chrono::{DateTime, Utc};
use clap::{Args, Subcommand};
use folkmoot_commons::wire::{Request, Reservation, Series};
use folkmoot_commons::{Fact, Kind, Money, Period, Return, Share, Status, Uuid};

use super::session::{CommonCommand, CommonsSession, RecordId, time};
use super::time_zone;
use crate::output::print_stderr;
use crate::{CliError, parse};

/// What can be done with bookings.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Book a resource
    #[command(
        after_help = "Example:\n  folkmoot booking request ID 2027-01-04T09:00 2027-01-04T12:00 --repeat 'FREQ=WEEKLY;COUNT=4'"
    )]
    Request(Box<RequestArgs>),
    /// Confirm a booking that is on hold
    #[command(after_help = "Example:\n  folkmoot booking confirm ID")]
    Confirm(RecordId),
    /// Cancel a booking
    #[command(after_help = "Example:\n  folkmoot booking cancel ID")]
    Cancel(RecordId),
    /// Confirm that the resource was handed over. Both sides must confirm
    #[command(after_help = "Example:\n  folkmoot booking hand-over ID")]
    HandOver(RecordId),
    /// Confirm that the resource was returned. Both sides must confirm
    #[command(after_help = "Example:\n  folkmoot booking return ID --damage 20EUR")]
    Return {
        /// The booking's ID
        id: Uuid,
        /// The amount to pay for damage. Both sides must give the same amount
        #[arg(long, value_name = "AMOUNT", value_parser = parse::money)]
        damage: Option<Money>,
    },
    #[command(flatten)]
    Any(CommonCommand),
}

/// A reservation.
#[derive(Debug, Args)]
pub struct RequestArgs {
    /// The resource's ID
    resource: Uuid,
    /// The start time, such as 2027-01-04T09:00
    #[arg(value_parser = time)]
    start: DateTime<Utc>,
    /// The end time
    #[arg(value_parser = time)]
    end: DateTime<Utc>,
    /// How the booking repeats, in the resource's time zone or else in yours
    #[arg(long, value_name = "RRULE")]
    repeat: Option<String>,
    /// What you need the resource for
    #[arg(long)]
    purpose: Option<String>,
    /// Split the cost equally with this cooperative; may be repeated
    #[arg(long, value_name = "DOMAIN")]
    share_with: Vec<String>,
    /// Confirm that you meet the resource's requirements
    #[arg(long)]
    meets_requirements: bool,
    /// Hold the slot for 24 hours without confirming the booking
    #[arg(long)]
    hold: bool,
    /// Join the waiting list if the slot is taken
    #[arg(long)]
    wait: bool,
    /// Book under this approved exchange
    #[arg(long, value_name = "ID")]
    exchange: Option<Uuid>,
}

impl Command {
    pub(super) async fn run(self, session: CommonsSession<'_>) -> Result<(), CliError> {
        match self {
            Self::Request(request) => {
                let RequestArgs {
                    resource,
                    start,
                    end,
                    repeat,
                    purpose,
                    share_with,
                    meets_requirements,
                    hold,
                    wait,
                    exchange,
                } = *request;
                let mut shares = Vec::new();
                for named in [None].into_iter().chain(share_with.into_iter().map(Some)) {
                    shares.push(Share {
                        cooperative: session.cooperative(named.as_deref()).await?,
                        weight: 1,
                    });
                }
                let mut series = None;
                if let Some(rrule) = repeat {
                    let booked = session.client.aggregate(resource).await?;
                    let time_zone = time_zone::of_series(booked.resource(), start)?;
                    series = Some(Series { rrule, time_zone });
                }
                let reservation = Reservation {
                    period: Period { start, end },
                    series,
                    purpose: purpose.unwrap_or_default(),
                    shares,
                    meets_requirements,
                    hold,
                    wait,
                    exchange_id: exchange,
                };
                let answer = session
                    .client
                    .reserve(&session.key, resource, &reservation)
                    .await;
                session.report(answer).await
            }
            Self::Confirm(which) => session.step(which, Fact::BookingConfirmed).await,
            Self::Cancel(which) => session.step(which, Fact::BookingCancelled).await,
            Self::HandOver(which) => session.step(which, Fact::BookingHandedOver).await,
            Self::Return { id, damage } => confirm_return(session, id, damage).await,
            Self::Any(command) => session.run_common(Kind::Booking, command).await,
        }
    }
}

/// Confirms a return, and reports on stderr if that cancels the other side's confirmation.
async fn confirm_return(
    session: CommonsSession<'_>,
    id: Uuid,
    damage: Option<Money>,
) -> Result<(), CliError> {
    let replaced = conflicting_damage(&session, id, damage).await;
    let request = Request::about(id, Fact::BookingReturned(Return { damage }));
    session.submit(request).await?;
    if let Some(stated) = replaced {
        print_stderr(&format!(
            "The other side stated {stated}. Your amount replaces theirs, so they must confirm the return again."
        ));
    }
    Ok(())
}

/// Describes the damage that the other side has confirmed, if it differs from `damage`.
///
/// Returns `None` if the booking can't be read, so that the command itself reports the error.
async fn conflicting_damage(
    session: &CommonsSession<'_>,
    id: Uuid,
    damage: Option<Money>,
) -> Option<String> {
    let record = session.client.aggregate(id).await.ok()?;
    let own = session.client.me().await.ok()?.cooperative()?;
    let (head, stated) = (&record.head, record.booking()?.damage);
    let other_has_confirmed = head.status == Status::InUse
        && head.home != head.initiator.cooperative
        && head.awaiting == [own];
    let differs = stated != damage.filter(|damage| damage.cents != 0);
    (other_has_confirmed && differs).then(|| match stated {
        Some(amount) => format!("damage of {amount}"),
        None => "that there was no damage".to_owned(),
    })
}
