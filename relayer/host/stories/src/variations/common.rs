//! Setup and expected balances that several variations share.

use crate::charters::Terms;
use crate::client::proposal::Proposal;
use crate::error::{Context, StoryResult};
use crate::host::{Account, Host};
use crate::joint_venture::participants::Venture;
use crate::narration::step::Treasuries;

/// The balances if the caterer is not paid.
pub(super) const UNPAID: Treasuries = Treasuries {
    committee: 500,
    oem: 2_600,
    swim_buddies: 300,
    caterer: 0,
};
/// The balances if the caterer is paid.
pub(super) const PAID: Treasuries = Treasuries {
    committee: 0,
    caterer: 500,
    ..UNPAID
};

/// Sets up the main story, up to the point where both clubs have joined the committee.
pub(super) async fn joined(host: &dyn Host) -> StoryResult<Venture<'_>> {
    Venture::joined(host, Terms::standard(&host.setting().denom)).await
}

/// Rolls up a mirror from the account `by`. `what` describes the action in an error.
pub(super) async fn roll_up_by(mirror: &Proposal<'_>, by: &Account, what: &str) -> StoryResult<()> {
    mirror.roll_up(by).await.context(what).map(|_| ())
}
