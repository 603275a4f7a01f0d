//! The seat behind a ballot.

use folkmoot_api::msg::{BallotView, SeatView};
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};

/// A voter's seat, and its voting state on chain.
pub(super) struct Voter {
    pub seat: SeatView,
    /// How many of the seat's wallets must sign.
    pub signatures: usize,
    /// The seat's weight in the proposal.
    pub weight: u64,
    /// The seat's current ballot on chain.
    pub before: Option<BallotView>,
    /// The next revision according to the chain.
    pub next_revision: u32,
    /// Whether the current ballot may be changed.
    pub may_change: bool,
}

impl Voter {
    /// Checks that the ballot has as many signatures as the seat needs.
    pub(super) fn check_count(&self, found: usize) -> Result<(), Problem> {
        let (seat, needed) = (self.seat.seat, self.signatures);
        if found >= needed {
            return Ok(());
        }
        let detail = detail!("ballot-signature-count", seat, needed, found);
        Err(Problem::new(Code::SignatureCount, detail)
            .with("needed", needed)
            .with("found", found))
    }
}
