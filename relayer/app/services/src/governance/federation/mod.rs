//! A federation: a group with its own officers and books, whose voting members are co-ops.
//!
//! A co-op's seat is held by its own group, on any site, or by a delegate, whose seat has the co-op's name. Officers have
//! seats without a vote. Groups join through the plans in `ventures`, people join through `invitations`, and the dues are
//! in `books::accounts`.

mod changes;
mod conversion;
pub(crate) mod coops;
pub mod handover;
mod notices;
pub mod routes;
pub mod voters;
pub mod votes;

pub use changes::proposal;
pub use conversion::check_can_become;
pub use coops::{list, own_coop, own_delegate, without_office};
pub(crate) use notices::notices;
