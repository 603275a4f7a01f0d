//! Summarises votes, periods and balances for the steps of the joint venture.

use folkmoot_api::msg::ProposalView;
use folkmoot_rules::Seconds;

use crate::client::proposal::Turnout;
use crate::narration::step::{Percent, Signed, Treasuries};

pub(super) fn signed_by_members(turnout: Turnout) -> Signed {
    Signed::Members {
        by_transaction: turnout.by_transaction,
        by_signed_ballot: turnout.by_signature,
    }
}

pub(super) fn treasuries(committee: u64, oem: u64, swim_buddies: u64, caterer: u64) -> Treasuries {
    Treasuries {
        committee,
        oem,
        swim_buddies,
        caterer,
    }
}

/// Describes a tally as a sentence, without the full stop.
pub(super) fn describe_tally(view: &ProposalView) -> String {
    let (weight, seats) = (&view.tally.weight, &view.tally.seats);
    let all = view.electorate.seats;
    if seats.no == 0 {
        return format!(
            "Of its {all} members, {} vote yes and none vote no",
            seats.yes
        );
    }
    let taking_part = Percent::of(weight.present(), view.electorate.units());
    format!(
        "The count is {} yes and {} no: {} in favour, with {taking_part} turnout",
        seats.yes,
        seats.no,
        Percent::share(weight)
    )
}

/// Formats a period in whole days.
pub(super) fn days(period: Seconds) -> String {
    format!("{} days", period.0 / Seconds::days(1).0)
}
