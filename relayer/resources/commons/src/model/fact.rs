//! The table of event types, with each type's data, ValueFlows class and required permission.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::resource::MAX_RULES;
use crate::error::string_enum;
use crate::{
    AidAcceptance, AidOffer, AidRequest, Annulment, Arrangements, BookingRequest, Complaint,
    Correction, Enrolment, ExchangeProposal, InvestmentProposal, Labour, Permission, Profile,
    Recurrence, Registration, Resolution, Resource, Return, Roles, StepDone,
};

string_enum! {
    /// The class of an event in the ValueFlows vocabulary.
    ValueFlows {
        /// Concerns a cooperative or a member.
        Agent = "vf:Agent",
        /// Concerns a shared resource.
        Resource = "vf:EconomicResource",
        /// A request or an offer, which is not binding.
        Intent = "vf:Intent",
        /// A promise. Its proofs are the `vf:Agreement`.
        Commitment = "vf:Commitment",
        /// An action that has taken place.
        Event = "vf:EconomicEvent",
        /// A claim that the record is wrong.
        Claim = "vf:Claim",
    }
}

/// The empty data of a fact that needs only its name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Nothing {}

macro_rules! facts {
    ($(#[doc = $doc:tt] $variant:ident($data:ident) = $name:tt, $flow:ident, $permission:ident;)+) => {
        /// The change that a command requests and an event records.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        #[serde(tag = "event_type", content = "data")]
        pub enum Fact {
            $(#[doc = $doc] #[serde(rename = $name)] $variant($data),)+
        }

        impl Fact {
            /// Every `event_type`.
            pub const NAMES: &[&str] = &[$($name),+];

            /// Returns the `event_type`.
            pub const fn name(&self) -> &'static str {
                match self {
                    $(Self::$variant(_) => $name,)+
                }
            }

            /// Returns the class in the ValueFlows vocabulary.
            pub const fn valueflows(&self) -> ValueFlows {
                match self {
                    $(Self::$variant(_) => ValueFlows::$flow,)+
                }
            }

            /// Returns the permission needed to request this fact.
            pub const fn permission(&self) -> Permission {
                match self {
                    $(Self::$variant(_) => Permission::$permission,)+
                }
            }
        }
    };
}

impl Fact {
    /// Returns the other aggregates that the rules will look up for this fact, so that they can be fetched together.
    pub fn references(&self) -> impl Iterator<Item = uuid::Uuid> + use<> {
        let ids = match self {
            Self::BookingRequested(one) | Self::BookingQueued(one) => {
                [Some(one.resource_id), one.exchange_id]
            }
            Self::ExchangeProposed(one) => [Some(one.resource_id), None],
            Self::DisputeRaised(one) => [Some(one.about), None],
            _ => [None, None],
        };
        ids.into_iter().flatten()
    }

    /// Returns the opening hours that the fact sets.
    pub fn schedule(&self) -> &[Recurrence] {
        match self {
            Self::ResourceRegistered(one) | Self::ResourceRevised(one) => {
                &one.availability_schedule
            }
            _ => &[],
        }
    }

    /// Returns the number of days examined to compile the fact's opening hours. It compiles them to find out.
    pub fn schedule_cost(&self) -> usize {
        // A longer schedule is refused before it is compiled.
        let rules = self.schedule().iter().take(MAX_RULES);
        rules.map(Recurrence::cost).sum()
    }

    /// Whether the fact always puts terms to a vote. A cancellation or a return does so only if money is owed.
    pub const fn proposes(&self) -> bool {
        matches!(
            self,
            Self::CooperativeProposed(_)
                | Self::ArrangementsProposed(_)
                | Self::ExchangeProposed(_)
                | Self::AidAccepted(_)
                | Self::InvestmentProposed(_)
                | Self::TrancheCalled(_)
                | Self::ResolutionProposed(_)
        )
    }
}

facts! {
    /// A member of a group proposes that it joins the commons.
    CooperativeProposed(Registration) = "cooperative_proposed", Agent, Apply;
    /// A member proposes new arrangements for a cooperative.
    ArrangementsProposed(Arrangements) = "cooperative_arrangements_proposed", Agent, TakePart;
    /// The group has adopted its registration or its new arrangements.
    CooperativeRegistered(Nothing) = "cooperative_registered", Agent, Conclude;
    /// The holder of a seat registers as a member.
    MemberRegistered(Enrolment) = "member_registered", Agent, Conclude;
    /// A member's encrypted email address and skills are replaced.
    ProfileChanged(Profile) = "member_profile_changed", Agent, Conclude;
    /// The key to all versions of a member's profile is destroyed.
    MemberErased(Nothing) = "member_erased", Agent, Conclude;
    /// A member's roles are replaced.
    RolesAssigned(Roles) = "member_roles_assigned", Agent, AssignRoles;
    /// A cooperative offers a resource.
    ResourceRegistered(Resource) = "resource_registered", Resource, Offer;
    /// A resource's terms change. Existing bookings keep their terms.
    ResourceRevised(Resource) = "resource_revised", Resource, Offer;
    /// A member requests a period, which is held until all parties have confirmed.
    BookingRequested(BookingRequest) = "booking_requested", Intent, TakePart;
    /// A member joins the waiting list for a period.
    BookingQueued(BookingRequest) = "booking_queued", Intent, TakePart;
    /// The period of a waiting booking has become free, and is held for it.
    BookingOffered(Nothing) = "booking_offered", Intent, Conclude;
    /// One cooperative confirms a booking.
    BookingConfirmed(Nothing) = "booking_confirmed", Commitment, Represent;
    /// A booking is cancelled. A late cancellation may cost a fee.
    BookingCancelled(Nothing) = "booking_cancelled", Commitment, Represent;
    /// One side confirms the hand-over.
    BookingHandedOver(Nothing) = "booking_handed_over", Event, Represent;
    /// One side confirms the return, and any damage.
    BookingReturned(Return) = "booking_returned", Event, Represent;
    /// An exchange is proposed to both cooperatives.
    ExchangeProposed(ExchangeProposal) = "resource_exchange_proposed", Intent, TakePart;
    /// Both cooperatives have approved the exchange.
    ExchangeApproved(Nothing) = "resource_exchange_approved", Commitment, Conclude;
    /// One side confirms a step of the exchange.
    ExchangeStepConfirmed(StepDone) = "resource_exchange_step_confirmed", Event, Represent;
    /// Both sides have confirmed all steps.
    ExchangeExecuted(Nothing) = "resource_exchange_executed", Event, Conclude;
    /// One side confirms that the barter and the hours of work were delivered.
    ExchangeCompensated(Nothing) = "resource_exchange_compensated", Event, Represent;
    /// Nothing more is owed for the exchange.
    ExchangeSettled(Nothing) = "resource_exchange_settled", Event, Conclude;
    /// A cooperative asks all others for help.
    AidRequested(AidRequest) = "mutual_aid_requested", Intent, TakePart;
    /// Another cooperative offers help.
    AidOffered(AidOffer) = "mutual_aid_offered", Intent, TakePart;
    /// An offer of help is put to a vote in both cooperatives.
    AidAccepted(AidAcceptance) = "mutual_aid_accepted", Intent, Represent;
    /// Both cooperatives have approved the offer.
    AidApproved(Nothing) = "mutual_aid_approved", Commitment, Conclude;
    /// The help has arrived.
    AidFulfilled(Nothing) = "mutual_aid_fulfilled", Event, Represent;
    /// A member records work that they did.
    LabourRecorded(Labour) = "labor_contribution_recorded", Event, TakePart;
    /// Another member, from the cooperative that benefited, confirms the work.
    LabourConfirmed(Nothing) = "labor_contribution_confirmed", Event, TakePart;
    /// Several cooperatives are asked to pay for something together.
    InvestmentProposed(InvestmentProposal) = "infrastructure_investment_proposed", Intent, TakePart;
    /// All cooperatives have approved the investment.
    InvestmentApproved(Nothing) = "infrastructure_investment_approved", Commitment, Conclude;
    /// The recipient of an investment requests the next tranche.
    TrancheCalled(Nothing) = "infrastructure_tranche_called", Commitment, Represent;
    /// A treasury has paid what it owed.
    PaymentMade(Nothing) = "payment_made", Event, Conclude;
    /// Something that is not yet binding is withdrawn.
    Withdrawn(Nothing) = "withdrawn", Intent, Represent;
    /// The deadline for a confirmation or a decision has passed.
    Lapsed(Nothing) = "lapsed", Intent, Conclude;
    /// A mistake in an earlier event is noted. That event stays unchanged.
    Corrected(Correction) = "correction_recorded", Claim, Represent;
    /// A member disagrees, or a server has found that two logs differ.
    DisputeRaised(Complaint) = "dispute_raised", Claim, TakePart;
    /// A resolution is put to a vote of all parties to the dispute.
    ResolutionProposed(Resolution) = "dispute_resolution_proposed", Intent, Represent;
    /// All parties have adopted the resolution.
    DisputeResolved(Nothing) = "dispute_resolved", Commitment, Conclude;
    /// A dispute's resolution has ended the agreement, and nothing more is owed.
    Annulled(Annulment) = "annulled", Commitment, Conclude;
}
