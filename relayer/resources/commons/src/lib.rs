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
//! (ICN). `docs/integrating/commons-api.md` shows the state machines.
//!
//! The modules form layers. `model` has the data types, `state` stores and indexes them, and `rules` decides commands.

mod error;
mod limits;
mod model;
mod rules;
mod schedule;
mod search;
mod state;
pub mod wire;

pub use error::{Refusal, Rule};
pub use folkmoot_detail::{Detail, detail};
pub use limits::{MAX_LIST, MAX_NAME, MAX_TEXT};
pub use model::aggregate::{Aggregate, Body, Head, Kind, Status};
pub use model::aid::{AidAcceptance, AidOffer, AidRequest, MutualAid};
pub use model::booking::{Booking, BookingRequest, Return, Share};
pub use model::cooperative::{Arrangements, Cooperative, GovernanceModel, Registration, Tender};
pub use model::dispute::{Annulment, Complaint, Correction, Dispute, Resolution};
pub use model::event::{Actor, Caveats, Command, Event, Seal};
pub use model::exchange::{Days, Exchange, ExchangeProposal, ExchangeTerms, StepDone};
pub use model::fact::{Fact, Nothing, ValueFlows};
pub use model::investment::{Investment, InvestmentProposal};
pub use model::labour::Labour;
pub use model::member::{Enrolment, Member, Profile, Roles};
pub use model::money::{Currency, Money};
pub use model::motion::{Motion, Payment, Proof};
pub use model::report::Report;
pub use model::resource::{Access, Cancellation, CostModel, Degrees, Location, Resource, Unit};
pub use model::role::{Permission, Role};
pub use rules::authorize::{Caller, authorize};
pub use rules::decide::{Decided, decide, replay};
pub use rules::due::{adoption_command, due};
pub use schedule::{Period, Recurrence};
pub use search::{Found, Matches, Scan, Search};
pub use state::aggregates::Archive;
pub use state::{State, Undo};
pub use uuid::Uuid;
