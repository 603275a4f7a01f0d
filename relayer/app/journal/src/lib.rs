//! A permanent, ordered log of what happened in each group, and the read models built from it.
//!
//! Data flows one way:
//!
//! ```text
//! blocks ─► events ─► store ─► history ─────────────────────────┐
//!                       └───► stale parts ─► contract state ─┴─► model
//! ```
//!
//! [`events_of`] and [`History::apply`] are pure, and the [`Store`] trait abstracts the database. Only the [`Follower`]
//! and [`Model::read`] talk to a chain.

#![expect(
    missing_docs,
    reason = "an item has a comment only where its name and type say too little"
)]

mod block_events;
mod decision_record;
mod error;
mod event;
mod follower;
mod group_cache;
mod inbox;
pub mod internal;
mod model;
mod notifications;
mod reader;
mod store;

pub use block_events::events_of;
pub use decision_record::{Record, RecordError};
pub use error::JournalError;
pub use event::{Entry, Event, Hash, Place, names};
pub use follower::diff::{CheckReport, Difference};
pub use follower::{Follower, Snapshot};
pub use group_cache::{GroupCache, MovementCache};
pub use inbox::item::{InboxItem, RecoveryNeed, SeatEffect, Topic};
pub use inbox::recovery::Approvers;
pub use model::books::RecordedEntry;
pub use model::bylaws::BoxBallotSummary;
pub use model::content_hash::hash_of;
pub use model::copies::BooksHistory;
pub use model::dues::DuesPayments;
pub use model::dues::{Due, Dues, dues};
pub use model::freeze::freezes_seat;
pub use model::history::{History, Movement, Step, Timeline};
pub use model::joint_books::{
    DirectDebt, DirectDebtKind, HandoverPart, HolderChange, LateClaim, SettledPeriod, Settlements,
};
pub use model::paid_cost::PaidCost;
pub use model::private::reveal_proposal;
pub use model::private_texts::PrivateTexts;
pub use model::remote::{Proxy, ProxyRequest, Remote, home_number};
/// For the services, which decide whose mail to check.
pub use model::routine::RoutineChanges;
pub use model::seats::{Departure, SeatSet, Seats};
pub use model::state::{About, Notice, Proposal, State, Treasury};
pub use model::succession::{SeatHandover, Succession};
pub use model::{Group, Model};
pub use notifications::{News, NewsKind, reminder_time};
pub use store::location::Location;
pub use store::sql::{SqlStore, schema};
pub use store::{Row, Store, verify};
