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

mod archive;
mod blocks;
mod check;
mod cursor;
mod dues;
mod error;
mod event;
mod follower;
mod freeze;
mod history;
mod inbox;
mod location;
mod model;
mod needs;
mod news;
mod pooling;
mod postgres;
mod reading;
mod record;
mod recoveries;
mod rows;
mod safeguards;
mod sqlite;
mod stale;
mod state;
mod store;
mod succession;

pub use blocks::events_of;
pub use check::{Checked, Difference};
pub use dues::{Due, Dues, dues};
pub use error::JournalError;
pub use event::{Entry, Event, Hash, Place, names};
pub use follower::{Follower, Snapshot};
pub use freeze::freezes_seat;
pub use history::{History, Movement, Step, Timeline};
pub use inbox::{InboxItem, SeatEffect, Topic};
pub use location::Location;
pub use model::{Group, Model};
pub use needs::{Matter, Need};
pub use news::{Happening, News};
pub use record::{Record, RecordError, hash_of};
pub use recoveries::RecoveryNeed;
pub use safeguards::Departure;
pub use sqlite::SqliteStore;
pub use state::{About, Notice, Proposal, SeatSet, Seats, State, Treasury};
pub use store::{Row, Store, verify};
pub use succession::Succession;
