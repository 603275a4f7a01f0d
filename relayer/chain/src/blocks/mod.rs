//! Reads blocks in order, and shares them with the writers.

mod feed;
mod intervals;
mod reader;
mod subscription;

pub use feed::BlockFeed;
pub(crate) use feed::{FeedOutcome, FeedReceiver};
pub use reader::{BlockReader, PollConfig};
pub use subscription::BlockSubscription;
