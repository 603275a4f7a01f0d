//! Keeps a copy of a group's seats current, at a cost that follows the changes and not the group's size.

mod changes;
mod map;
mod table;
#[cfg(test)]
mod tests;

pub use changes::SeatChanges;
pub use map::{OfSeat, SeatMap, chunk_number};
pub use table::SeatTable;
