//! The rules for resources, labour and money that cooperatives share. This crate is pure: it has no clock, storage or
//! chain.
//!
//! ```text
//! command + state ─► authorize ─► decide ─► event + aggregate, or a refusal that names the rule
//! ```
//!
//! A [`Command`] asks for a [`Fact`] to be recorded. Each [`Aggregate`] is written by the server of one cooperative,
//! its home. Other servers [`replay`] its events under the same rules. An aggregate that needs a vote has a [`Motion`]
//! until there is a [`Proof`] for each cooperative that it binds. Names on the wire follow the Intercooperative Network
//! (ICN). `docs/commons.md` shows the state machines.
//!
//! The modules form layers. `model` has the data types, `state` stores and indexes them, and `rules` decides commands.

mod access;
mod aggregate;
mod aid;
mod booking;
mod commitments;
mod cooperative;
mod decide;
mod dispute;
mod due;
mod event;
mod exchange;
mod fact;
mod investment;
mod labour;
mod member;
mod money;
mod motion;
mod refusal;
mod report;
mod resource;
mod schedule;
mod search;
mod state;
mod step;
pub mod wire;

pub use access::{Caller, Permission, Role, authorize};
pub use aggregate::{Aggregate, Body, Head, Kind, Status};
pub use aid::{AidAcceptance, AidOffer, AidRequest, MutualAid};
pub use booking::{Booking, BookingRequest, Return, Share};
pub use cooperative::{Arrangements, Cooperative, GovernanceModel, Registration, Tender};
pub use decide::{Decided, decide, replay};
pub use dispute::{Annulment, Complaint, Correction, Dispute, Resolution};
pub use due::{carrying, due};
pub use event::{Actor, Caveats, Command, Event, Seal};
pub use exchange::{Days, Exchange, ExchangeProposal, ExchangeTerms, StepDone};
pub use fact::{Fact, Nothing, ValueFlows};
pub use investment::{Investment, InvestmentProposal};
pub use labour::Labour;
pub use member::{Enrolment, Member, Profile, Roles};
pub use money::{Currency, Money};
pub use motion::{Motion, Payment, Proof};
pub use refusal::{Refusal, Rule};
pub use report::Report;
pub use resource::{Access, Cancellation, CostModel, Degrees, Location, Resource, Unit};
pub use schedule::{Period, Recurrence};
pub use search::{Found, Matches, Scan, Search};
pub use state::{State, Undo};
pub use step::{DECIDING, MAX_LIST, MAX_NAME, MAX_TEXT};
pub use uuid::Uuid;

/// Defines an enum that is serialized, displayed and parsed as one string for each variant.
///
/// It is in this module because parsing fails with a [`Refusal`], whose [`Rule`] is itself such an enum.
macro_rules! words {
    ($(#[doc = $about:tt])+ $name:ident { $($(#[doc = $doc:tt])+ $variant:ident = $word:tt,)+ }) => {
        $(#[doc = $about])+
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(serde::Serialize, serde::Deserialize, utoipa::ToSchema)]
        pub enum $name {
            $($(#[doc = $doc])+ #[serde(rename = $word)] $variant,)+
        }

        impl $name {
            /// Every variant, in declaration order.
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            /// Returns the name used on the wire.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                }
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(self.as_str())
            }
        }

        impl std::str::FromStr for $name {
            type Err = crate::Refusal;

            fn from_str(word: &str) -> Result<Self, Self::Err> {
                let found = Self::ALL.iter().copied().find(|one| one.as_str() == word);
                found.ok_or_else(|| crate::Rule::Invalid.because(format!("{word:?} is none of {}", [$($word),+].join(", "))))
            }
        }
    };
}
pub(crate) use words;
