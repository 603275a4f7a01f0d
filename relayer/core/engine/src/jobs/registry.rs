//! Maps each planned job to its implementation.

use folkmoot_plan::Job;

use super::carry_ballots::Handover;
use super::perform::{Perform, boxed};
use super::{
    carry_ballots, count_absent, end_venture, execute, fan_out, move_on, pay_claims, refer,
    refresh_weight, refuse_ballots, report_veto, roll_up, settle_books,
};

/// Returns the implementation of a planned job. Each is named after its [`folkmoot_plan::Kind`].
///
/// Only the job that submits ballots uses a `handover`.
pub(crate) fn performer(job: Job, handover: Option<Handover>) -> Box<dyn Perform> {
    match job {
        Job::FanOut { group, proposal } => boxed(fan_out::FanOut { group, proposal }),
        Job::RollUp { group, mirror, .. } => boxed(roll_up::RollUp { group, mirror }),
        Job::MoveOn { group, proposal } => boxed(move_on::MoveOn { group, proposal }),
        Job::Refer { group, proposal } => boxed(refer::Refer { group, proposal }),
        Job::Execute { group, proposal } => boxed(execute::Execute { group, proposal }),
        Job::EndVenture { group } => boxed(end_venture::EndVenture { group }),
        Job::SettleBooks { group } => boxed(settle_books::SettleBooks { group }),
        Job::PayClaims { group } => boxed(pay_claims::PayClaims { group }),
        Job::ReportVeto { group, proposal } => boxed(report_veto::ReportVeto { group, proposal }),
        Job::RefreshWeight { group, seat } => boxed(refresh_weight::RefreshWeight { group, seat }),
        Job::CountAbsent {
            group,
            proposal,
            seats,
        } => boxed(count_absent::CountAbsent {
            group,
            proposal,
            seats,
        }),
        Job::CarryBallots {
            group,
            proposal,
            receipts,
            then_roll_up,
        } => boxed(carry_ballots::CarryBallots {
            group,
            proposal,
            receipts,
            then_roll_up,
            handover,
        }),
        Job::RefuseBallots { group, refused, .. } => {
            boxed(refuse_ballots::RefuseBallots { group, refused })
        }
    }
}
