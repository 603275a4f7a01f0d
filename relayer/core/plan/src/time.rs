//! The planner's two clocks.

/// The current time on two clocks. The chain's time decides what is due, and the relayer's decides when to retry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// The latest block's time, in Unix seconds.
    pub chain: u64,
    /// The relayer's own time, in Unix seconds.
    pub clock: u64,
}
