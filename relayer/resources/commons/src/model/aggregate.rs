//! Aggregates: the current state of each event stream.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::error::string_enum;
use crate::{
    Actor, Booking, Cooperative, Days, Dispute, Exchange, Investment, Labour, Member, Money,
    Motion, MutualAid, Payment, Period, Proof, Resource,
};

string_enum! {
    /// The stage of an aggregate's life cycle.
    Status {
        /// A cooperative, a member or a resource is registered.
        Active = "active",
        /// A request for aid or a dispute is waiting for a response.
        Open = "open",
        /// The cooperatives are voting.
        Proposed = "proposed",
        /// All cooperatives have approved it.
        Approved = "approved",
        /// A booking is on the waiting list.
        Waiting = "waiting",
        /// A booking's period is held until all parties have confirmed.
        Held = "held",
        /// Labour is waiting for confirmation.
        Recorded = "recorded",
        /// A booking or labour is confirmed.
        Confirmed = "confirmed",
        /// The resource was handed over.
        InUse = "in_use",
        /// The booking or exchange has taken place, and something is still owed.
        Executed = "executed",
        /// Nothing is owed any more.
        Settled = "settled",
        /// The requested aid has arrived.
        Fulfilled = "fulfilled",
        /// The parties to a dispute have adopted a resolution.
        Resolved = "resolved",
        /// A booking was cancelled.
        Cancelled = "cancelled",
        /// A proposal, request, resource or labour record was withdrawn.
        Withdrawn = "withdrawn",
        /// A deadline passed without the required decision or confirmation.
        Lapsed = "lapsed",
        /// A dispute's resolution ended it.
        Annulled = "annulled",
    }
}

/// The fields that aggregates of every kind have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Head {
    /// The `aggregate_id` of its events.
    pub id: Uuid,
    /// The number of events in its stream.
    pub version: u32,
    /// The display name.
    pub title: String,
    /// The stage of its life cycle.
    pub status: Status,
    /// The actor who created the aggregate.
    pub initiator: Actor,
    /// The time of its first event.
    pub created_at: DateTime<Utc>,
    /// The cooperative whose server writes its events.
    pub home: Uuid,
    /// The cooperatives that it affects.
    pub participants: Vec<Uuid>,
    /// Whether all other cooperatives may read it too. This never changes, so no reader has only part of a stream.
    pub public: bool,
    /// The price, fee or other sum involved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<Money>,
    /// The cooperatives that still have to confirm the next step.
    pub awaiting: Vec<Uuid>,
    /// The terms or payments that are waiting for a vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub motion: Option<Box<Motion>>,
    /// When it lapses unless it moves on first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lapses_at: Option<DateTime<Utc>>,
    /// The on-chain decisions that authorize it.
    pub proofs: Vec<Proof>,
    /// The payments made so far.
    pub paid: Vec<Payment>,
}

/// The current state of a cooperative, a booking, an exchange or another entity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Aggregate {
    /// The fields common to all kinds.
    #[serde(flatten)]
    pub head: Head,
    /// The fields specific to its kind.
    #[serde(flatten)]
    pub body: Body,
}

macro_rules! kinds {
    ($(#[doc = $doc:tt] $kind:ident, $as:ident = $word:tt;)+) => {
        string_enum! {
            /// The type of an aggregate.
            Kind { $(#[doc = $doc] $kind = $word,)+ }
        }

        /// The fields specific to one kind of aggregate.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        #[serde(tag = "kind", content = "details")]
        pub enum Body {
            $(#[doc = $doc] #[serde(rename = $word)] $kind($kind),)+
        }

        impl Aggregate {
            /// Returns the kind that matches its body.
            pub fn kind(&self) -> Kind {
                match self.body {
                    $(Body::$kind(_) => Kind::$kind,)+
                }
            }

            $(
                /// Returns the details if the aggregate is of this kind.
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
    /// A group that has joined the commons, or is voting on joining.
    Cooperative, cooperative = "cooperative";
    /// The holder of a seat in a cooperative.
    Member, member = "member";
    /// Something that a cooperative shares.
    Resource, resource = "resource";
    /// The use of a resource for a period.
    Booking, booking = "booking";
    /// The use of a resource in return for money, barter or hours of work.
    Exchange, exchange = "exchange";
    /// Help given with nothing in return.
    MutualAid, mutual_aid = "mutual_aid";
    /// A record of work done.
    Labour, labour = "labor";
    /// A project that several cooperatives pay for.
    Investment, investment = "investment";
    /// A disagreement about another aggregate.
    Dispute, dispute = "dispute";
}

impl Kind {
    /// Whether this kind is an agreement that can create obligations. A dispute suspends an agreement, and may annul
    /// it.
    pub fn is_dealing(self) -> bool {
        matches!(
            self,
            Self::Booking | Self::Exchange | Self::MutualAid | Self::Labour | Self::Investment
        )
    }
}

impl Aggregate {
    /// Returns the resource and the period that a held, confirmed or running booking reserves.
    pub fn slot(&self) -> Option<(Uuid, Period)> {
        let request = &self.booking()?.request;
        matches!(
            self.head.status,
            Status::Held | Status::Confirmed | Status::InUse
        )
        .then_some((request.resource_id, request.period))
    }

    /// Returns what each cooperative pays for a booking. The owner pays nothing. Until the booking ends, the cost is its
    /// price. Afterwards it is what was charged, with any damage or the fee for cancelling.
    pub fn booking_costs(&self) -> Vec<(Uuid, Money)> {
        let head = &self.head;
        let Some(booking) = self.booking() else {
            return Vec::new();
        };
        if self.slot().is_some() || head.status == Status::Waiting {
            return booking.request.costs(head.home, head.amount);
        }
        let payments = head.paid.iter().chain(head.owed());
        payments
            .map(|payment| (payment.from, payment.amount))
            .collect()
    }

    /// Returns the amount to show to members. For a booking, that is the total of [`Self::booking_costs`], or `None` if
    /// nobody pays. `head.amount` keeps the price, because stored events repeat that amount.
    pub fn effective_amount(&self) -> Option<Money> {
        if self.kind() != Kind::Booking {
            return self.head.amount;
        }
        let amounts = self.booking_costs().into_iter().map(|(_, amount)| amount);
        amounts.reduce(|total, next| total.currency.cents(total.cents.saturating_add(next.cents)))
    }

    /// Returns the resource and the days that an exchange reserves.
    pub(crate) fn held_days(&self) -> Option<(Uuid, Days)> {
        let proposal = &self.exchange()?.proposal;
        let days = proposal.requested_period?;
        (matches!(self.head.status, Status::Proposed | Status::Approved) && days.is_reservable())
            .then_some((proposal.resource_id, days))
    }

    /// Whether this is an unresolved dispute, with or without a resolution to vote on.
    pub fn is_open_dispute(&self) -> bool {
        self.dispute().is_some() && matches!(self.head.status, Status::Open | Status::Proposed)
    }
}

impl Head {
    /// Returns each approved payment with the proof of its approval.
    pub fn paid_with_proofs(&self) -> impl Iterator<Item = (&Payment, &Proof)> {
        let proofs = self.proofs.iter();
        let of_payments = proofs.filter(|proof| proof.document_version.is_none());
        self.paid.iter().zip(of_payments)
    }

    /// Returns the payments that treasuries still have to make.
    pub fn owed(&self) -> &[Payment] {
        self.motion.as_ref().map_or(&[], |motion| &motion.payments)
    }
}
