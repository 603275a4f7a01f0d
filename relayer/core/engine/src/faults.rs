//! Fault injection: points at which tests can simulate a crash.

use futures::future::BoxFuture;

/// A point between two steps at which the process could crash.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FaultPoint {
    /// A ballot is stored, but its receipt hasn't been returned.
    BallotKept,
    /// Jobs are recorded as running, but haven't started.
    Claimed,
    /// A transaction is signed and recorded, but not broadcast.
    Signed,
    /// A transaction is in a block, but its results haven't been processed.
    Included,
    /// A job has run, but its result isn't recorded.
    Performed,
    /// A block has been read, but the cursor isn't saved.
    BlockRead,
}

impl FaultPoint {
    /// Every fault point.
    pub const ALL: [Self; 6] = [
        Self::BallotKept,
        Self::Claimed,
        Self::Signed,
        Self::Included,
        Self::Performed,
        Self::BlockRead,
    ];
}

/// A hook that is called at every fault point.
pub trait Faults: Send + Sync {
    /// Called when the relayer reaches `point`. A future that never resolves simulates a crash there.
    fn reach(&self, point: FaultPoint) -> BoxFuture<'_, ()>;
}

/// The production hook, which does nothing.
#[derive(Debug, Clone, Copy, Default)]
pub struct NoFaults;

impl Faults for NoFaults {
    fn reach(&self, _point: FaultPoint) -> BoxFuture<'_, ()> {
        Box::pin(std::future::ready(()))
    }
}
