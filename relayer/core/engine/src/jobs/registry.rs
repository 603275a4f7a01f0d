//! Maps each planned job to its implementation.

use folkmoot_plan::Duty;

use super::carry_ballots::Handover;
use super::perform::{Perform, boxed};
use super::{
    carry_ballots, count_absent, end_venture, execute, fan_out, move_on, refer, refresh_weight,
    refuse_ballots, report_veto, roll_up, settle_books,
};

/// Returns the implementation of a planned job. Each is named after its [`folkmoot_plan::Kind`].
pub fn performer(duty: Duty) -> Box<dyn Perform> {
    performer_with(duty, None)
}

/// Only the job that submits ballots uses a `handover`.
pub(crate) fn performer_with(duty: Duty, handover: Option<Handover>) -> Box<dyn Perform> {
    match duty {
        Duty::FanOut { group, proposal } => boxed(fan_out::FanOut { group, proposal }),
        Duty::RollUp { group, mirror, .. } => boxed(roll_up::RollUp { group, mirror }),
        Duty::MoveOn { group, proposal } => boxed(move_on::MoveOn { group, proposal }),
        Duty::Refer { group, proposal } => boxed(refer::Refer { group, proposal }),
        Duty::Execute { group, proposal } => boxed(execute::Execute { group, proposal }),
        Duty::EndVenture { group } => boxed(end_venture::EndVenture { group }),
        Duty::SettleBooks { group } => boxed(settle_books::SettleBooks { group }),
        Duty::ReportVeto { group, proposal } => boxed(report_veto::ReportVeto { group, proposal }),
        Duty::RefreshWeight { group, seat } => boxed(refresh_weight::RefreshWeight { group, seat }),
        Duty::CountAbsent {
            group,
            proposal,
            seats,
        } => boxed(count_absent::CountAbsent {
            group,
            proposal,
            seats,
        }),
        Duty::CarryBallots {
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
        Duty::RefuseBallots { group, refused, .. } => {
            boxed(refuse_ballots::RefuseBallots { group, refused })
        }
    }
}
