//! Reads blocks in order, detects rollbacks, and shares the blocks with the writers.

mod feed;
mod intervals;
mod reader;
mod rollback;
mod subscription;
mod unsaved;

pub use feed::BlockFeed;
pub(crate) use feed::{FeedOutcome, FeedReceiver};
pub use reader::{BlockReader, PollConfig};
pub use rollback::{KnownBlocks, LagTimer};
pub use subscription::BlockSubscription;
pub use unsaved::UnsavedBlocks;
