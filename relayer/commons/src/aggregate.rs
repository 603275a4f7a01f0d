//! What a stream of events amounts to.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::{
    Actor, Booking, Cooperative, Days, Dispute, Exchange, Investment, Labour, Member, Money,
    Motion, MutualAid, Payment, Period, Proof, Resource,
};

crate::words! {
    /// Where an aggregate stands.
    Status {
        /// A cooperative, a member or a resource takes part.
        Active = "active",
        /// A request for aid or a dispute waits for an answer.
        Open = "open",
        /// Cooperatives are deciding.
        Proposed = "proposed",
        /// All have decided for it.
        Approved = "approved",
        /// A booking is on the waiting list.
        Waiting = "waiting",
        /// Its time is held until all have confirmed.
        Held = "held",
        /// Labour waits for its confirmation.
        Recorded = "recorded",
        /// A booking or labour is confirmed.
        Confirmed = "confirmed",
        /// The resource was handed over.
        InUse = "in_use",
        /// It was done, and something is still owed.
        Executed = "executed",
        /// Nothing is owed any more.
        Settled = "settled",
        /// The help has arrived.
        Fulfilled = "fulfilled",
        /// A dispute is over.
        Resolved = "resolved",
        /// A booking was given up.
        Cancelled = "cancelled",
        /// It was taken back.
        Withdrawn = "withdrawn",
        /// Its time ran out.
        Lapsed = "lapsed",
        /// A dispute's resolution ended it.
        Annulled = "annulled",
    }
}

/// What all aggregates have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Head {
    /// Its id.
    pub id: Uuid,
    /// The number of its events.
    pub version: u32,
    /// What people call it.
    pub title: String,
    /// Where it stands.
    pub status: Status,
    /// Who created it.
    pub initiator: Actor,
    /// When.
    pub created_at: DateTime<Utc>,
    /// The cooperative whose server writes its events.
    pub home: Uuid,
    /// The cooperatives that it affects.
    pub participants: Vec<Uuid>,
    /// Whether all others may read it too. Its readers never change, so nobody has half a stream.
    pub public: bool,
    /// The money that it is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// The cooperatives whose confirmation the next step lacks.
    pub awaiting: Vec<Uuid>,
    /// What is to be decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub motion: Option<Box<Motion>>,
    /// When it lapses if nothing happens.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lapses_at: Option<DateTime<Utc>>,
    /// The decisions that it rests on.
    pub proofs: Vec<Proof>,
    /// What was paid.
    pub paid: Vec<Payment>,
}

/// A cooperative, a booking, an exchange and so on, as it is now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Aggregate {
    /// What all have.
    #[serde(flatten)]
    pub head: Head,
    /// What its kind has.
    #[serde(flatten)]
    pub body: Body,
}

macro_rules! kinds {
    ($(#[doc = $doc:tt] $kind:ident, $as:ident = $word:tt;)+) => {
        crate::words! {
            /// What an aggregate is.
            Kind { $(#[doc = $doc] $kind = $word,)+ }
        }

        /// What an aggregate of one kind has.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        #[serde(tag = "kind", content = "details")]
        pub enum Body {
            $(#[doc = $doc] #[serde(rename = $word)] $kind($kind),)+
        }

        impl Aggregate {
            /// What it is.
            pub fn kind(&self) -> Kind {
                match self.body {
                    $(Body::$kind(_) => Kind::$kind,)+
                }
            }

            $(
                /// Its details, if it is of this kind.
                pub fn $as(&self) -> Option<&$kind> {
                    match &self.body {
                        Body::$kind(details) => Some(details),
                        _ => None,
                    }
                }
            )+
        }
    };
}

kinds! {
    /// A group that takes part.
    Cooperative, cooperative = "cooperative";
    /// The holder of one of its seats.
    Member, member = "member";
    /// Something that is shared.
    Resource, resource = "resource";
    /// A resource for a time.
    Booking, booking = "booking";
    /// A resource for money, barter or hours.
    Exchange, exchange = "exchange";
    /// Help without a return.
    MutualAid, mutual_aid = "mutual_aid";
    /// Work that was done.
    Labour, labour = "labor";
    /// Something that several pay for.
    Investment, investment = "investment";
    /// A disagreement.
    Dispute, dispute = "dispute";
}

impl Kind {
    /// Whether something may be owed by it. A dispute holds such an aggregate, and may annul it.
    pub fn is_dealing(self) -> bool {
        matches!(
            self,
            Self::Booking | Self::Exchange | Self::MutualAid | Self::Labour | Self::Investment
        )
    }
}

impl Aggregate {
    /// The resource and the time that it keeps from everybody else.
    pub fn slot(&self) -> Option<(Uuid, Period)> {
        let request = &self.booking()?.request;
        matches!(
            self.head.status,
            Status::Held | Status::Confirmed | Status::InUse
        )
        .then_some((request.resource_id, request.period))
    }

    /// Returns the amount to show to members: `None` for a booking that was cancelled or lapsed without a fee.
    /// `head.amount` can still hold its price, because stored events repeat that amount.
    pub fn effective_amount(&self) -> Option<Money> {
        let head = &self.head;
        let is_called_off = self.kind() == Kind::Booking
            && matches!(head.status, Status::Cancelled | Status::Lapsed);
        let is_charged = !head.paid.is_empty() || !head.owed().is_empty();
        head.amount.filter(|_| is_charged || !is_called_off)
    }

    /// Returns the resource and the days that an exchange reserves.
    pub(crate) fn held_days(&self) -> Option<(Uuid, Days)> {
        let proposal = &self.exchange()?.proposal;
        let days = proposal.requested_period?;
        (matches!(self.head.status, Status::Proposed | Status::Approved) && days.is_reservable())
            .then_some((proposal.resource_id, days))
    }

    /// Whether it is a dispute that is not over, with or without a resolution to vote on.
    pub fn is_open_dispute(&self) -> bool {
        self.dispute().is_some() && matches!(self.head.status, Status::Open | Status::Proposed)
    }
}

impl Head {
    /// What treasuries have still to pay.
    pub fn owed(&self) -> &[Payment] {
        self.motion.as_ref().map_or(&[], |motion| &motion.payments)
    }
}
